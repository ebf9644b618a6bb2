package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.machine.Check;
import java.time.Duration;

/// The operator's settings for copying.
///
/// @param bytesPerSecond the most that a node replicas from others, in bytes of registers. Higher:
///   fully replicated sooner, but clients wait longer meanwhile
/// @param percent the share of the time for all background work while there are clients. Lower:
///   less effect on clients, fully replicated later
/// @param scrubEvery the interval in which every partition is compared again as a check. Lower:
///   silent corruption is found sooner, all data is read more often
public record CopyPolicy(long bytesPerSecond, int percent, Duration scrubEvery) {

  /// The defaults: 64 MiB/s, which is half of a 1 Gbit/s network; clients keep 85 % of the time;
  /// all data is read and compared once an hour.
  public static final CopyPolicy DEFAULT = new CopyPolicy(64L << 20, 15, Duration.ofHours(1));

  /// Refuses values with which copying would never progress or never pause.
  public CopyPolicy {
    Check.that(bytesPerSecond > 0, "something is copied each second");
    Check.that(percent > 0 && percent <= 100, "the share is between 1 and 100 percent");
    Check.that(scrubEvery.isPositive(), "a scrub takes some time");
  }
}
