package io.trefoil.core.clock;

import io.trefoil.core.machine.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Notices that the process was frozen, as by a long garbage collection or SIGSTOP, and estimates
/// how long requests have waited for it.
///
/// Requests pile up in socket buffers during a freeze, and do not say when they were sent. If they
/// got their full timeout afterwards, the node could execute a write long after its client has
/// given up. So [#waitedMillis] is subtracted from their timeout.
///
/// A running process handles an input at least every [#PULSE]. A clearly longer gap is a freeze.
/// The host then reads all its sockets once, and says that it has [#caughtUp]. A request that it
/// has read until then is assumed to be as old as the freeze was long. A later one was sent after
/// the freeze.
public final class FreezeDetector {

  /// How often the process shows that it works.
  public static final Duration PULSE = Duration.ofMillis(250);

  /// A freeze is forgotten this long after the host has caught up. What was read before and still
  /// goes on, such as a long listing, has its full timeouts again.
  public static final Duration MEMORY = Duration.ofSeconds(10);

  /// A gap may exceed [#PULSE] by this much without counting as a freeze.
  private static final long TOLERATED_MILLIS = 100;

  /// @param caughtUpNanos [Long#MAX_VALUE] until the host has caught up
  private record Freeze(Now thaw, long millis, long caughtUpNanos) {}

  /// The oldest first.
  private final List<Freeze> recent = new ArrayList<>();

  private boolean isWorking;
  private Now last = new Now(0, 0);
  private Now lastThaw = new Now(Long.MIN_VALUE, 0);

  /// Records that the process handles an input now.
  ///
  /// @return the nanoseconds for which it was frozen until now; 0 if it was not
  public long observe(Now now) {
    long idleNanos = isWorking ? now.nanosSince(last) : 0;
    isWorking = true;
    last = now;
    while (!recent.isEmpty() && recent.getFirst().caughtUpNanos < now.nanos() - MEMORY.toNanos()) {
      recent.removeFirst();
    }
    if (idleNanos / 1_000_000 <= PULSE.toMillis() + TOLERATED_MILLIS) {
      return 0;
    }
    lastThaw = now;
    recent.add(new Freeze(now, idleNanos / 1_000_000, Long.MAX_VALUE));
    return idleNanos;
  }

  /// When the process last continued after a freeze; before all other times if there was none.
  public Now lastThaw() {
    return lastThaw;
  }

  /// Records that the host has read all requests that waited when the process continued at `thaw`.
  public void caughtUp(Now thaw) {
    recent.replaceAll(
        each -> each.thaw.equals(thaw) ? new Freeze(thaw, each.millis, last.nanos()) : each);
  }

  /// How many milliseconds a request may have waited for a frozen process.
  ///
  /// @param ageNanos how long ago the host has read it
  public long waitedMillis(long ageNanos) {
    long millis = 0;
    for (Freeze freeze : recent) {
      if (last.nanos() - ageNanos < freeze.caughtUpNanos) {
        millis = Math.max(millis, freeze.millis);
      }
    }
    return millis;
  }
}
