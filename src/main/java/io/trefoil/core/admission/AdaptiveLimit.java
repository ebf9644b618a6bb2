package io.trefoil.core.admission;

import java.time.Duration;

/// How much work may be under way at once, so that it takes about a target time on average.
///
/// More work at once than a server can handle only waits in its queues, where it may time out. So
/// each piece of work that took longer than the target lowers the limit, and each that was faster
/// raises it, in proportion to the difference. The limit settles at
///
///     limit = throughput * target + min
///
/// The second term keeps work flowing where a single round trip already takes longer than the
/// target. This is the delay-based congestion control of FAST TCP (Wei et al., 2006), with a fixed
/// target in place of the shortest round trip (docs/internals/overload.md).
public final class AdaptiveLimit {

  /// The share of the error that one round trip corrects. Correcting all of it would oscillate,
  /// because a measurement shows the load of one round trip earlier. The error counts as at most
  /// the whole limit, so that a pause of the process only halves the limit.
  private static final double GAIN = 0.5;

  /// This many bytes of values cost about as much as a small operation.
  private static final int BYTES_PER_UNIT = 16 << 10;

  private final long targetNanos;
  private final int min;
  private final int max;
  private double limit;

  /// A limit between two bounds, which are in the unit of [#weightOf].
  ///
  /// @param first the limit before any measurement. It should be low, because a process that has
  ///   just started is at its slowest
  public AdaptiveLimit(Duration target, int min, int first, int max) {
    this.targetNanos = target.toNanos();
    this.min = min;
    this.max = max;
    this.limit = first;
  }

  /// The weight of an operation or a message with so many bytes of values: 1 if it is small.
  public static int weightOf(int valueBytes) {
    return 1 + valueBytes / BYTES_PER_UNIT;
  }

  /// The present limit.
  public int get() {
    return (int) limit;
  }

  /// Adjusts the limit after a piece of work has ended, with or without success.
  ///
  /// @param nanos how long the work took
  /// @param mayRise false if little was under way, so that quick work says nothing about how much
  ///   more the server could take
  public void observe(int weight, long nanos, boolean mayRise) {
    double error = Math.max(-1, 1 - (double) nanos / targetNanos + min / limit);
    if (error < 0 || mayRise) {
      limit = Math.clamp(limit + GAIN * Math.min(weight, limit) * error, min, max);
    }
  }
}
