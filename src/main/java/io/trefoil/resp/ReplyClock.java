package io.trefoil.resp;

import io.trefoil.service.problem.ProblemException;
import java.time.Duration;

/// The time that is left for the oldest unanswered command of a connection.
///
/// Each command has `trefoil.resp.timeout` from its turn, so a pipeline may be of any length. Its
/// reply is due after 1.1 times that, because a client whose own timeout ends sends its whole
/// pipeline again, also the writes that were done.
///
/// go-redis has one timeout, of 3 s or more, for all replies of a pipeline. So for a client that
/// gives this name, the time counts from the arrival of the command.
@SuppressWarnings("StaticAssignmentOfThrowable") // They have no stack trace, and never change.
public final class ReplyClock {

  /// The failure of a command that has no time left to begin an operation.
  private static final ProblemException LATE =
      ProblemException.overloaded(
          "The time (trefoil.resp.timeout) has ended; for go-redis it counts for a whole pipeline. Nothing was done.");

  /// The failure of a command that must not overtake an earlier one. It is short, because a
  /// pipeline may get it a hundred thousand times.
  public static final ProblemException BEHIND_FAILURE =
      ProblemException.overloaded("It waited behind a failed command.");

  // In percent of the timeout: until when operations begin, when they end, and when the reply is
  // given without them.
  private static final int LAST_BEGIN = 85;
  private static final int LAST_END = 100;
  private static final int REPLY_DUE = 110;

  /// How long the rest of a pipeline may take to come from the buffers of its client's machine.
  private static final long TRANSFER_NANOS = 1_000_000_000;

  private final long timeoutMillis;
  private boolean isGoRedis;

  // Of the current pipeline. All times are those of `System.nanoTime`.
  private long beganNanos = System.nanoTime();
  private long turns;
  private boolean hasFailed;

  // Of the oldest command.
  private long arrivedNanos;
  private long sinceNanos;
  private boolean isUnlimited;

  ReplyClock(Duration timeout) {
    this.timeoutMillis = timeout.toMillis();
  }

  /// Takes the name that the client gives with `CLIENT SETINFO LIB-NAME`.
  public void library(String name) {
    isGoRedis = name.startsWith("go-redis");
  }

  /// The client has got all its replies, and sends again.
  public void pipelineBegins() {
    beganNanos = System.nanoTime();
    turns = 0;
    hasFailed = false;
  }

  /// No operation may begin for the rest of this pipeline.
  public void pipelineFailed() {
    hasFailed = true;
  }

  /// A command that arrived at this time is now the oldest.
  public void turnOf(long arrived) {
    turns++;
    arrivedNanos = arrived;
    sinceNanos = isGoRedis ? arrived : System.nanoTime();
    isUnlimited = false;
  }

  /// When the oldest command counts as read, to tell whether it has waited for a frozen process.
  /// That is when its pipeline began, because the socket's buffer may have held only a part of it.
  /// But the pipeline of a shared connection may never end.
  long readNanos() {
    return beganNanos + Math.max(0, arrivedNanos - TRANSFER_NANOS - beganNanos);
  }

  /// Lets a command with many parts take as long as it needs, unless go-redis would then repeat an
  /// earlier one.
  void allowParts() {
    isUnlimited = !isGoRedis || turns == 1;
  }

  /// Whether it is too late to begin an operation.
  public boolean isLate() {
    return millisUntil(LAST_BEGIN) < 0;
  }

  /// The timeout for an operation that begins now.
  ///
  /// @throws ProblemException if none may begin
  public long timeoutMillis() {
    requireTime();
    return Math.max(1, millisUntil(LAST_END));
  }

  /// Throws a [ProblemException] if no operation may begin.
  void requireTime() {
    if (hasFailed || isLate()) {
      throw hasFailed ? BEHIND_FAILURE : LATE;
    }
  }

  /// How long the reply may still take; not positive if it is overdue.
  public long millisUntilDue() {
    return millisUntil(REPLY_DUE);
  }

  /// Whether the client is about to give up on a command that arrived at this time, and to send its
  /// pipeline again.
  public boolean isAboutToRepeat(long arrived) {
    return isGoRedis && (System.nanoTime() - arrived) / 1_000_000 > timeoutMillis * REPLY_DUE / 100;
  }

  private long millisUntil(int percent) {
    long used = isUnlimited ? 0 : (System.nanoTime() - sinceNanos) / 1_000_000;
    return timeoutMillis * percent / 100 - used;
  }
}
