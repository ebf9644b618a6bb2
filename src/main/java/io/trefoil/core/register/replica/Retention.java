package io.trefoil.core.register.replica;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.HybridTimestamp;
import java.time.Duration;
import java.util.Set;

/// Decides when a stored outcome may be forgotten: when its time has come, by the cluster's time.
///
/// A clock that jumps forward must not end it early (!). So after such a jump, and after a start,
/// this node forgets nothing for one whole period, by its monotonic clock.
public final class Retention {

  private final HybridClock clock;
  private final long periodMillis;
  private final Set<Rule> rules;

  /// How far the cluster's time was ahead of the monotonic clock at the last look.
  private long leadMillis = Long.MIN_VALUE;

  private long steadySinceMillis;

  /// @param period how long an outcome is kept
  public Retention(HybridClock clock, Duration period, Set<Rule> rules) {
    this.clock = clock;
    this.periodMillis = period.toMillis();
    this.rules = rules;
  }

  /// Until when an outcome of that time is kept; both are milliseconds since 1970.
  public long endMillis(long wallMillis) {
    return Math.min(wallMillis + periodMillis, HybridTimestamp.LAST_MILLIS);
  }

  /// Looks at the clocks. This must happen about every second, or drift looks like a jump.
  public void observe(Now now) {
    long lead = clock.wallMillis(now) - now.millis();
    if (lead > leadMillis + HybridClock.MAX_AHEAD_MILLIS) {
      steadySinceMillis = now.millis();
    }
    leadMillis = lead;
  }

  /// Whether what is kept until that time may be forgotten; true for 0.
  public boolean isOver(long untilMillis, Now now) {
    return leftMillis(untilMillis, now) <= 0;
  }

  /// How long it must still be kept; 0 or less if it need not.
  long leftMillis(long untilMillis, Now now) {
    if (untilMillis == 0) {
      return 0;
    }
    observe(now);
    long left = untilMillis - clock.wallMillis(now);
    return rules.contains(Rule.DISTRUST_CLOCK_JUMPS)
        ? Math.max(left, steadySinceMillis + periodMillis - now.millis())
        : left;
  }
}
