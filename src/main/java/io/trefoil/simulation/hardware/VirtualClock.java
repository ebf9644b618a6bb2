package io.trefoil.simulation.hardware;

import io.trefoil.core.machine.Now;

/// One host's clocks: a monotonic clock with its own origin, and a wall clock that may be wrong and
/// step. Both have the same speed, which may be wrong, too.
public final class VirtualClock {

  /// The time of a correct wall clock when the world begins: 2026-01-01T00:00:00Z.
  public static final long EPOCH_MILLIS = 1_767_225_600_000L;

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final double PARTS = 1e6;

  private long origin;
  private long offsetMillis;
  private double partsPerMillion;
  private long skewedSince;

  /// A correct clock.
  ///
  /// @param origin the monotonic time when the world begins, in nanoseconds
  public VirtualClock(long origin) {
    this.origin = origin;
  }

  /// What a correct wall clock shows, in milliseconds since 1970.
  ///
  /// @param nanos virtual time
  public static long trueMillis(long nanos) {
    return EPOCH_MILLIS + nanos / NANOS_PER_MILLI;
  }

  /// The time that the clocks show.
  ///
  /// @param nanos virtual time
  public Now at(long nanos) {
    return new Now(origin + nanos + drifted(nanos), trueMillis(nanos) + offsetMillis(nanos));
  }

  /// How far the wall clock is ahead.
  ///
  /// @param nanos virtual time
  public long offsetMillis(long nanos) {
    return offsetMillis + drifted(nanos) / NANOS_PER_MILLI;
  }

  private long drifted(long nanos) {
    return (long) ((nanos - skewedSince) * partsPerMillion / PARTS);
  }

  /// How much virtual time passes while the clocks go on by a time. Both in nanoseconds.
  public long virtualNanos(long clockNanos) {
    return (long) Math.ceil(clockNanos / speed());
  }

  /// How far the clocks go on in a virtual time. Both in nanoseconds.
  public long clockNanos(long virtualNanos) {
    return (long) Math.ceil(virtualNanos * speed());
  }

  /// Whether the clocks have the right speed.
  public boolean hasRightSpeed() {
    return partsPerMillion == 0;
  }

  private double speed() {
    return 1 + partsPerMillion / PARTS;
  }

  /// Steps the wall clock, forward or back.
  public void step(long millis) {
    offsetMillis += millis;
  }

  /// Lets the clocks run fast by a number of millionths from now on; slow if it is negative.
  public void skew(double partsPerMillion, long nanos) {
    offsetMillis = offsetMillis(nanos);
    origin += drifted(nanos);
    skewedSince = nanos;
    this.partsPerMillion = partsPerMillion;
  }

  /// The machine was suspended for a virtual time: the monotonic clock stood still meanwhile.
  public void stoodStill(long nanos) {
    origin -= clockNanos(nanos);
  }

  /// Corrects the wall clock. Its speed must be right already.
  public void correct() {
    offsetMillis = 0;
  }
}
