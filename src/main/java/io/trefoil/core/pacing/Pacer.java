package io.trefoil.core.pacing;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Turn;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/// Decides when a node's background work may go on (decision 0076). The rule is that of Garage's
/// tranquilizer: work, then pause in proportion to the time that it took. Without clients there are
/// no pauses.
///
/// Each [WorkKind] pauses by itself, so none can stop another. Work is reported when it has
/// succeeded, so the wait for a dead peer costs nothing. All times are on the monotonic clock.
public final class Pacer {

  /// Clients count as present for so long after a request.
  private static final long PRESENT_NANOS = Duration.ofSeconds(1).toNanos();

  /// Work may be so far ahead of its pace. Higher: fewer pauses, but longer bursts.
  private static final long AHEAD_NANOS = Duration.ofMillis(100).toNanos();

  /// What seems to have taken longer has waited for something, or the process stood still.
  private static final long MAX_WORK_NANOS = Duration.ofSeconds(1).toNanos();

  /// No kind pauses for longer, or other nodes would give up on their questions.
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

  /// Before all times, with room for arithmetic.
  private static final long LONG_AGO = Long.MIN_VALUE / 2;

  private final int percent;
  private final long bytesPerSecond;
  private final Map<WorkKind, Account> accounts = new EnumMap<>(WorkKind.class);
  private long clientsUntilNanos = LONG_AGO;
  private long bytesPaidNanos = LONG_AGO;

  /// Until when a kind's work is counted, and when its pauses will have paid for it.
  private static final class Account {
    long countedNanos = LONG_AGO;
    long paidNanos = LONG_AGO;
  }

  /// @param percent the share of the time for all background work while there are clients, 1 to 100
  /// @param bytesPerSecond the limit on copying, with or without clients
  public Pacer(int percent, long bytesPerSecond) {
    this.percent = percent;
    this.bytesPerSecond = bytesPerSecond;
    for (WorkKind kind : WorkKind.values()) {
      accounts.put(kind, new Account());
    }
  }

  /// The node does something for a client: its own, or that of another node.
  public void clientServed(Now now) {
    clientsUntilNanos = now.nanos() + PRESENT_NANOS;
  }

  /// A piece of work has succeeded. The time in which pieces of one kind overlap counts once.
  public void worked(WorkKind kind, long beganNanos, Now now) {
    if (now.nanos() >= clientsUntilNanos) {
      return;
    }
    Account own = accounts.get(kind);
    long took = Math.min(now.nanos() - Math.max(beganNanos, own.countedNanos), MAX_WORK_NANOS);
    long from = now.nanos() - took;
    long withPause = took * 100 * weightsAtWork(kind, from) / (percent * kind.weight);
    own.countedNanos = now.nanos();
    own.paidNanos =
        Math.min(Math.max(own.paidNanos, from) + withPause, now.nanos() + MAX_PAUSE_NANOS);
  }

  private int weightsAtWork(WorkKind own, long nanos) {
    int sum = 0;
    for (WorkKind kind : accounts.keySet()) {
      sum += kind == own || accounts.get(kind).paidNanos > nanos ? kind.weight : 0;
    }
    return sum;
  }

  /// Whether work of a kind may begin now. If not, the alarm is set for the next try.
  public <A> boolean mayWork(WorkKind kind, A alarm, Turn<?, A, ?> turn) {
    long nanos = Math.min(accounts.get(kind).paidNanos - AHEAD_NANOS, clientsUntilNanos);
    return hasCome(nanos, alarm, turn);
  }

  /// Counts bytes against the limit; a negative number gives back what was counted too much.
  public void copied(long bytes, Now now) {
    bytesPaidNanos = Math.max(bytesPaidNanos, now.nanos()) + (long) (1e9 * bytes / bytesPerSecond);
  }

  /// Whether the limit allows more bytes now. If not, the alarm is set for the next try.
  public <A> boolean mayCopy(A alarm, Turn<?, A, ?> turn) {
    return hasCome(bytesPaidNanos - AHEAD_NANOS, alarm, turn);
  }

  private static <A> boolean hasCome(long nanos, A alarm, Turn<?, A, ?> turn) {
    if (nanos > turn.nanos()) {
      turn.wakeAt(alarm, nanos);
    }
    return nanos <= turn.nanos();
  }
}
