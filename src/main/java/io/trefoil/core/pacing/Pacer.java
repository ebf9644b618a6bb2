package io.trefoil.core.pacing;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Turn;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/// Throttles a node's background work, so that clients keep most of the node's time
/// (docs/internals/stabilization.md).
///
/// As with Garage's tranquilizer, each piece of work is followed by a pause in proportion to the
/// time that it took. With a share of 20 percent, 10 ms of work are followed by 40 ms of pause. On
/// a busy node the work takes longer, so the pauses grow by themselves. There are no pauses while
/// no client uses the node. A caller asks [#mayWork] before a piece of work, and calls [#worked]
/// after it.
///
/// Each [WorkKind] has its own pauses, so that no kind can starve another. Kinds that are active at
/// the same time divide the share by their weights. Only successful work is reported, so that
/// waiting for a dead peer causes no pause.
///
/// Copying has a second limit in bytes per second ([#mayCopy], [#copied]). All times are on the
/// monotonic clock.
public final class Pacer {

  /// Clients count as present for so long after a request.
  private static final long PRESENT_NANOS = Duration.ofSeconds(1).toNanos();

  /// Work may run this far ahead of its pace before it must pause. A higher value gives fewer
  /// pauses, but longer bursts.
  private static final long AHEAD_NANOS = Duration.ofMillis(100).toNanos();

  /// One piece of work counts as at most this long. A longer one has mostly waited, or the process
  /// was frozen.
  private static final long MAX_WORK_NANOS = Duration.ofSeconds(1).toNanos();

  /// The longest pause. Other nodes may be waiting for this work, and would otherwise time out.
  private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

  /// A time before all real times, far enough from [Long#MIN_VALUE] that arithmetic does not
  /// overflow.
  private static final long LONG_AGO = Long.MIN_VALUE / 2;

  private final int percent;
  private final long bytesPerSecond;
  private final Map<WorkKind, Account> accounts = new EnumMap<>(WorkKind.class);
  private long clientsUntilNanos = LONG_AGO;
  private long bytesPaidNanos = LONG_AGO;
  private boolean ignoresVotes;

  /// The state of one kind of work. `countedNanos` is the end of the last work that was counted,
  /// and `paidNanos` the end of the pause that all counted work has earned.
  private static final class Account {

    long countedNanos = LONG_AGO;
    long paidNanos = LONG_AGO;
  }

  /// @param percent the share of the time for all background work while there are clients, 1 to 100
  /// @param bytesPerSecond the limit on copying
  public Pacer(int percent, long bytesPerSecond) {
    this.percent = percent;
    this.bytesPerSecond = bytesPerSecond;
    for (WorkKind kind : WorkKind.values()) {
      accounts.put(kind, new Account());
    }
  }

  /// Records that the node works for one of its own clients.
  public void clientServed(Now now) {
    clientsUntilNanos = now.nanos() + PRESENT_NANOS;
  }

  /// Records that the node votes on the operation of any node's client.
  public void voted(Now now) {
    if (!ignoresVotes) {
      clientServed(now);
    }
  }

  /// Sets whether the other voters are a quorum without this node, so that no client waits for its
  /// votes.
  public void ignoreVotes(boolean value) {
    ignoresVotes = value;
  }

  /// Whether clients have used this node lately, so that background work is paced.
  public boolean hasClients(Now now) {
    return now.nanos() < clientsUntilNanos;
  }

  /// Records a successful piece of work, and extends the pause of its kind. If pieces of one kind
  /// overlap, the common time counts once.
  ///
  /// @param beganNanos when the piece began, on the monotonic clock
  public void worked(WorkKind kind, long beganNanos, Now now) {
    if (!hasClients(now)) {
      return;
    }
    Account own = accounts.get(kind);
    long took = Math.min(now.nanos() - Math.max(beganNanos, own.countedNanos), MAX_WORK_NANOS);
    long from = now.nanos() - took;
    long withPause = took * 100 * weightsAtWork(kind, from) / ((long) percent * kind.weight);
    own.countedNanos = now.nanos();
    own.paidNanos =
        Math.min(Math.max(own.paidNanos, from) + withPause, now.nanos() + MAX_PAUSE_NANOS);
  }

  /// The total weight of `own` and of the kinds that were still working or pausing at `nanos`.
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

  /// Counts copied bytes against the limit. A negative number corrects an earlier estimate that was
  /// too high.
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
