package io.trefoil.service.problem;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Outcome.Reason;
import java.util.List;

/// The problems of operations that were not done, or whose outcome is unknown.
public final class OutcomeProblems {

  private OutcomeProblems() {}

  /// The operation was not done, and will not be.
  public static ProblemException notDone(Reason reason) {
    ProblemKind kind =
        switch (reason) {
          case Reason.NoQuorum _ -> ProblemKind.QUORUM_UNAVAILABLE;
          case Reason.Contended _, Reason.Forgotten _ -> ProblemKind.CONTENDED;
          case Reason.NotReady _, Reason.Late _ -> ProblemKind.NOT_READY;
          case Reason.Overloaded _ -> ProblemKind.OVERLOADED;
          case Reason.DiskFull _ -> ProblemKind.DISK_FULL;
        };
    return exception(kind, reason, " Nothing was done.");
  }

  /// It is unknown whether the write was done.
  public static ProblemException unknown(Reason reason) {
    return exception(
        ProblemKind.OUTCOME_UNKNOWN, reason, " The write may or may not have been done.");
  }

  /// A read that got no answer. Reads change nothing, so the client can repeat it safely.
  public static ProblemException readFailed(Reason reason) {
    ProblemKind kind =
        switch (reason) {
          case Reason.NotReady _, Reason.Late _ -> ProblemKind.NOT_READY;
          case Reason.Overloaded _ -> ProblemKind.OVERLOADED;
          case Reason.NoQuorum _, Reason.Contended _, Reason.Forgotten _, Reason.DiskFull _ ->
              ProblemKind.QUORUM_UNAVAILABLE;
        };
    return exception(kind, reason, " Nothing was read.");
  }

  private static ProblemException exception(ProblemKind kind, Reason reason, String consequence) {
    return new ProblemException(
        Problem.of(kind, explain(reason) + consequence).missing(missing(reason)));
  }

  private static String explain(Reason reason) {
    return switch (reason) {
      case Reason.NoQuorum(List<NodeId> missing) ->
          "%d of the key's replicas did not answer in time.".formatted(missing.size());
      case Reason.Contended _ ->
          "Other operations on the key, or a clock that is far off, prevented this one.";
      case Reason.NotReady _ -> "This node has no cluster map or no lease yet, or is stopping.";
      case Reason.Late _ ->
          "This node stood still, and the time for the request may have ended meanwhile.";
      case Reason.Overloaded _ -> "This node is at its limit of simultaneous operations.";
      case Reason.Forgotten _ -> "The outcome could not be determined.";
      case Reason.DiskFull _ ->
          "Too few of the key's live replicas have space; reads and deletes still work.";
    };
  }

  private static List<NodeId> missing(Reason reason) {
    return switch (reason) {
      case Reason.NoQuorum(List<NodeId> missing) -> missing;
      case Reason.DiskFull(List<NodeId> full) -> full;
      case Reason.Contended _,
          Reason.NotReady _,
          Reason.Late _,
          Reason.Overloaded _,
          Reason.Forgotten _ ->
          List.of();
    };
  }
}
