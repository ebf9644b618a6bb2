package io.trefoil.service.problem;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Reason;
import java.util.List;

/// The problems of operations that were not done, or whose outcome is unknown.
public final class OutcomeProblems {

  private OutcomeProblems() {}

  /// The same outcome.
  ///
  /// @throws ProblemException if it is invalid, not done, or unknown
  public static Outcome definite(Outcome outcome, boolean writes) {
    if (outcome instanceof Outcome.NotDone(var reason)) {
      throw notDone(reason);
    }
    if (outcome instanceof Outcome.Unknown(var reason)) {
      throw writes ? unknown(reason) : readFailed(reason);
    }
    if (outcome instanceof Outcome.Invalid(var cause)) {
      throw invalid(cause);
    }
    return outcome;
  }

  /// The operation was not done, and will not be.
  public static ProblemException notDone(Reason reason) {
    ProblemKind kind =
        switch (reason) {
          case Reason.NoQuorum _ -> ProblemKind.QUORUM_UNAVAILABLE;
          case Reason.TimedOut _ -> ProblemKind.TIMEOUT;
          case Reason.Contended _,
              Reason.Locked _,
              Reason.ClockOff _,
              Reason.Forgotten _,
              Reason.Superseded _ ->
              ProblemKind.CONTENDED;
          case Reason.TimeUnknown _, Reason.NotReady _, Reason.Late _ -> ProblemKind.NOT_READY;
          case Reason.Overloaded _ -> ProblemKind.OVERLOADED;
          case Reason.DiskFull _ -> ProblemKind.DISK_FULL;
        };
    return exception(kind, reason, " Nothing was done.");
  }

  /// The change cannot be applied to what the key holds.
  public static ProblemException invalid(ChangeResult.Cause cause) {
    return switch (cause) {
      case NOT_A_NUMBER ->
          unchanged(
              ProblemKind.NOT_A_NUMBER,
              "The key's value is not a whole decimal number of 64 bits.");
      case OVERFLOW ->
          unchanged(ProblemKind.NUMBER_OVERFLOW, "The sum would have more than 64 bits.");
      case OUT_OF_BOUNDS ->
          unchanged(ProblemKind.OUT_OF_BOUNDS, "The sum would be below min or above max.");
      case TRANSACTION_TOO_LARGE ->
          unchanged(
              ProblemKind.VALUE_TOO_LARGE,
              "A transaction may use 1,000 keys, read 4 MiB of values and write 1 MiB. Over HTTP with an"
                  + " Idempotency-Key, the values that it returns count as written.");
      case TOO_LARGE ->
          unchanged(
              ProblemKind.VALUE_TOO_LARGE,
              "The new value would be larger than trefoil.limits.value-bytes allows.");
      case IDEMPOTENCY_KEY_REUSED ->
          unchanged(
              ProblemKind.IDEMPOTENCY_KEY_REUSED,
              "The Idempotency-Key was used for this key with another method, condition, value or"
                  + " time to live; give each request its own.");
      case PROGRAM_TOO_LARGE ->
          unchanged(
              ProblemKind.VALUE_TOO_LARGE,
              "The commands and their arguments have more than %d bytes."
                  .formatted(Operation.Call.MAX_BYTES));
      case REPLY_TOO_LARGE ->
          unchanged(
              ProblemKind.VALUE_TOO_LARGE,
              "The reply to a change would have more than %d bytes; ask for less at once."
                  .formatted(Operation.Call.MAX_BYTES));
      case PROGRAM_FAILED ->
          unchanged(
              ProblemKind.INTERNAL_ERROR,
              "The request failed because of a defect. The cause is in the log of this node, or"
                  + " of a replica of the key.");
      case SUPERSEDED -> unknown(new Reason.Superseded());
      case DISK_FULL -> notDone(new Reason.DiskFull(List.of()));
      case TIME_UNKNOWN -> notDone(new Reason.TimeUnknown());
      case ALREADY_OPEN ->
          unchanged(
              ProblemKind.ALREADY_OPEN,
              "The cluster is open, so it takes no request with the header Trefoil-Restore.");
      case RESERVED_KEY ->
          unchanged(
              ProblemKind.BAD_KEY,
              "Keys that begin with " + IdempotencyRow.PREFIX + " belong to the store itself.");
    };
  }

  private static ProblemException unchanged(ProblemKind kind, String why) {
    return new ProblemException(Problem.of(kind, why + " Nothing was changed."));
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
          case Reason.TimeUnknown _, Reason.NotReady _, Reason.Late _ -> ProblemKind.NOT_READY;
          case Reason.Overloaded _ -> ProblemKind.OVERLOADED;
          case Reason.TimedOut _ -> ProblemKind.TIMEOUT;
          case Reason.Contended _, Reason.Locked _, Reason.ClockOff _ -> ProblemKind.CONTENDED;
          case Reason.NoQuorum _, Reason.Forgotten _, Reason.Superseded _, Reason.DiskFull _ ->
              ProblemKind.QUORUM_UNAVAILABLE;
        };
    return exception(kind, reason, " Nothing was read.");
  }

  private static ProblemException exception(ProblemKind kind, Reason reason, String consequence) {
    String cause =
        reason instanceof Reason.DiskFull && kind != ProblemKind.DISK_FULL
            ? "A needed replica has no space at all for this key's latest value. Make room on its disk, or start the members that are away."
            : explain(reason);
    return new ProblemException(Problem.of(kind, cause + consequence).missing(missing(reason)));
  }

  private static String explain(Reason reason) {
    return switch (reason) {
      case Reason.NoQuorum(List<NodeId> missing) ->
          "Too few replicas are left: %d cannot be reached.".formatted(missing.size());
      case Reason.TimedOut _ ->
          "The time for the request (Trefoil-Timeout) ended. Enough replicas seem to be alive, but"
              + " they may be slow, have no lease, or have just failed.";
      case Reason.Locked _ -> "Other transactions held a key until the time for the request ended.";
      case Reason.Contended _ -> "Nodes disagree on who changes the key.";
      case Reason.ClockOff _ ->
          "A clock is far off, or was when the key was last used: a replica refuses the time of"
              + " this change as too far ahead.";
      case Reason.TimeUnknown _ ->
          "This node cannot tell the time: the clocks that it hears disagree, or it hears none."
              + " Correct the clocks, or start the missing nodes. Writes without a TTL still work.";
      case Reason.NotReady.NO_MAP -> "This node has no cluster map yet.";
      case Reason.NotReady.NO_LEASE ->
          "This node has no lease yet: no majority of the council has confirmed it.";
      case Reason.NotReady.DUPLICATE ->
          "This node is a clone: a living member has its name and identity. Use another node.";
      case Reason.NotReady.OUTDATED ->
          "The council has refused this node: its data directory is an earlier copy.";
      case Reason.NotReady.NAME_TAKEN ->
          "This node is not a member of the cluster: a living member has its name.";
      case Reason.NotReady.REPLACING ->
          "This node is not a member yet: it waits to replace the member with its name.";
      case Reason.NotReady.SECOND_CLUSTER ->
          "This node is a cluster of its own, while another one has the same name. Use another node.";
      case Reason.NotReady.STOPPING -> "This node is stopping.";
      case Reason.NotReady.NOT_RUNNING -> "This node is starting or stopping.";
      case Reason.NotReady.SILENT -> "This node did not answer in time.";
      case Reason.Late _ ->
          "This node stood still, and the time for the request may have ended meanwhile.";
      case Reason.Overloaded _ ->
          "This node is overloaded, and could not begin the operation in time.";
      case Reason.Superseded _ ->
          "The key already has a later write of the session in the Idempotency-Key.";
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
          Reason.Locked _,
          Reason.ClockOff _,
          Reason.TimeUnknown _,
          Reason.TimedOut _,
          Reason.NotReady _,
          Reason.Late _,
          Reason.Overloaded _,
          Reason.Superseded _,
          Reason.Forgotten _ ->
          List.of();
    };
  }
}
