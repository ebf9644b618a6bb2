package io.trefoil.resp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.trefoil.redis.Bytes;
import io.trefoil.redis.CommandException;
import io.trefoil.redis.Reply;
import io.trefoil.service.problem.Problem;
import io.trefoil.service.problem.ProblemException;
import io.trefoil.service.problem.ProblemKind;
import org.jboss.logging.Logger;

/// Turns failures into error replies. A temporary failure is `NOTDONE` or `UNKNOWN`, because no
/// library knows these codes. After Redis's `TRYAGAIN`, go-redis would repeat its whole pipeline.
public final class ErrorReplies {

  private static final Logger LOG = Logger.getLogger(ErrorReplies.class);

  private ErrorReplies() {}

  /// The reply to a command that has failed. A defect is logged.
  public static Reply.Failure of(Throwable failure) {
    return new Reply.Failure(
        switch (failure) {
          case CommandException error -> error.getMessage();
          case ProblemException known ->
              code(known.problem())
                  + " "
                  + known.getMessage().replace("Trefoil-Timeout", "trefoil.resp.timeout");
          default -> {
            LOG.error("A command of the Redis protocol failed", failure);
            yield "UNKNOWN Internal error; the node's log has the cause.";
          }
        });
  }

  private static String code(Problem problem) {
    if (problem.effect() == ProblemKind.OperationEffect.UNKNOWN) {
      return "UNKNOWN";
    }
    return switch (problem.kind()) {
      case UNAUTHENTICATED -> "NOAUTH";
      case FORBIDDEN -> "NOPERM";
      default -> problem.kind().isTemporary() ? "NOTDONE" : "ERR";
    };
  }

  /// The same failure for a command that follows a write of its pipeline. A lost token is `NOPERM`
  /// there, because redis-py repeats the whole pipeline after `NOAUTH`.
  public static Throwable withoutNoAuth(Throwable failure) {
    return is(failure, ProblemKind.UNAUTHENTICATED)
        ? new ProblemException(Problem.of(ProblemKind.FORBIDDEN, failure.getMessage()))
        : failure;
  }

  /// The failure of a command whose earlier steps may have written.
  ///
  /// @param state a message that says what they may have left
  public static ProblemException partlyDone(String state, Throwable cause) {
    String why = of(cause).text().split(" ", 2)[1];
    return new ProblemException(
        Problem.of(ProblemKind.OUTCOME_UNKNOWN, state + " The step that failed: " + why));
  }

  /// Whether a failure is a problem of this kind.
  public static boolean is(Throwable failure, ProblemKind kind) {
    return failure instanceof ProblemException known && known.problem().kind() == kind;
  }

  /// Whether the same command may succeed soon.
  public static boolean isTemporary(Throwable failure) {
    return failure instanceof ProblemException known && known.problem().kind().isTemporary();
  }

  /// Whether a failure says that nothing was written.
  public static boolean didNothing(Throwable failure) {
    return failure instanceof CommandException
        || failure instanceof ProblemException known
            && known.problem().effect() != ProblemKind.OperationEffect.UNKNOWN;
  }

  /// The beginning of a client's word, for an error.
  public static String quoted(Bytes word) {
    return "'" + new String(word.array(), 0, Math.min(word.length(), 128), UTF_8) + "'";
  }
}
