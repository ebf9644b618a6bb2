package io.trefoil.resp;

import io.trefoil.service.problem.ProblemException;
import java.time.Duration;

/// The time that is left for the oldest unanswered command of a connection.
///
/// A client whose timeout ends sends its whole pipeline again, also the writes that were done. So
/// the reply is due after 1.1 times `trefoil.resp.timeout`. By default that is 2.2 s. go-redis
/// waits for 3 s, and a busy event loop needs the difference to read the command and to send the
/// reply.
///
/// go-redis has one timeout for all replies of a pipeline, so the time counts from the arrival of
/// the command. It counts only from the command's turn, and a pipeline may be of any length, if the
/// client has named another library, or as long as sending the pipeline again would do no harm.
public final class ReplyClock {

  /// The failure of a command that has no time left to begin.
  @SuppressWarnings("StaticAssignmentOfThrowable") // It has no stack trace, and never changes.
  public static final ProblemException LATE =
      ProblemException.overloaded(
          "The pipeline took longer than trefoil.resp.timeout. This command was not run. For a bulk load, first send CLIENT SETINFO LIB-NAME import.");

  // In percent of the timeout: until when operations begin, when they end, and when the reply is
  // given without them.
  private static final int LAST_BEGIN = 85;
  private static final int LAST_END = 100;
  private static final int REPLY_DUE = 110;

  /// The time that is set aside for refusing each command that waits. A node that has just started
  /// needs that much on a busy machine.
  private static final int REFUSAL_MICROS = 50;

  /// The most that one operation gets in a pipeline, in percent, so that the others can go on if
  /// its key has no quorum.
  private static final int MAX_SHARE = 75;

  /// How long the rest of a pipeline may take to come from the buffers of its client's machine.
  private static final long TRANSFER_NANOS = 1_000_000_000;

  private final long timeoutMillis;
  private boolean isGoRedis;
  private boolean waitsForEachReply;

  // Of the current pipeline.
  private long beganNanos = System.nanoTime();
  private boolean hasCounted;
  private boolean hasCountedBeforeLast;
  private boolean hasFailed;
  private long commands;

  // Of the oldest command. The times are those of `System.nanoTime`.
  private long arrivedNanos;
  private long turnNanos;
  private long reserveNanos;
  private boolean isUnlimited;

  ReplyClock(Duration timeout) {
    this.timeoutMillis = timeout.toMillis();
  }

  /// Takes the name that the client gives with `CLIENT SETINFO LIB-NAME`.
  public void library(String name) {
    isGoRedis = name.startsWith("go-redis");
    waitsForEachReply = !isGoRedis && !name.isEmpty();
  }

  /// The client has got all its replies, and sends again.
  public void pipelineBegins() {
    beganNanos = System.nanoTime();
    hasCounted = false;
    hasFailed = false;
    commands = 0;
  }

  /// Notes the next command of the pipeline. A client without a name may only overwrite for as long
  /// as it takes, because that is how `redis-cli --pipe` loads data.
  public void received(CommandEffect effect) {
    commands++;
    hasCountedBeforeLast = hasCounted;
    hasCounted |= isGoRedis ? effect != CommandEffect.NONE : effect == CommandEffect.COUNTS;
  }

  /// A command of the pipeline has failed for a reason that may hold up the others too.
  public void failed() {
    hasFailed = true;
  }

  /// A command that arrived at this time is now the oldest.
  ///
  /// @param waiting about how many commands wait behind it
  public void turnOf(long arrived, long waiting) {
    reserveNanos = 1_000 * Math.min(waiting * REFUSAL_MICROS, timeoutMillis * 1_000 * 2 / 3);
    arrivedNanos = arrived;
    turnNanos = System.nanoTime();
    isUnlimited = false;
  }

  /// When the oldest command counts as read, to tell whether it has waited for a frozen process.
  /// That is when its pipeline began, because the socket's buffer may have held only a part of it.
  /// But the pipeline of a shared connection may never end.
  long readNanos() {
    return beganNanos + Math.max(0, arrivedNanos - TRANSFER_NANOS - beganNanos);
  }

  /// Lets the last command, which has many parts, take as long as it needs, unless that would make
  /// its client repeat an earlier one.
  void allowParts() {
    isUnlimited = !hasCountedBeforeLast;
  }

  /// Whether it is too late to begin an operation.
  public boolean isLate() {
    return millisUntil(LAST_BEGIN) < 0;
  }

  /// The timeout for an operation that begins now.
  ///
  /// @param isTransaction whether it gets all the time that is left
  /// @throws ProblemException if it [is too late][#isLate]
  public long timeoutMillis(boolean isTransaction) {
    if (isLate()) {
      throw LATE;
    }
    int share = isTransaction || commands < 2 || !countsFromArrival() ? LAST_END : MAX_SHARE;
    return Math.clamp(millisUntil(LAST_END), 1, timeoutMillis * share / 100);
  }

  /// How long the reply may still take; not positive if it is overdue.
  public long millisUntilDue() {
    return millisUntil(REPLY_DUE);
  }

  private boolean countsFromArrival() {
    return (hasCounted || hasFailed) && !waitsForEachReply;
  }

  private long millisUntil(int percent) {
    long since = countsFromArrival() ? arrivedNanos - reserveNanos : turnNanos;
    long used = isUnlimited ? 0 : (System.nanoTime() - since) / 1_000_000;
    return timeoutMillis * percent / 100 - used;
  }
}
