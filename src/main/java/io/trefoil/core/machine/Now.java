package io.trefoil.core.machine;

/// A reading of the node's two clocks. A machine gets one with every input, and never reads a clock
/// itself.
///
/// @param nanos the monotonic clock, in nanoseconds from an arbitrary origin; for durations
/// @param wallMillis the local wall clock, in milliseconds since 1970. It may be wrong and may
///   jump, so it is used for ballots and expiry, but never for safety
public record Now(long nanos, long wallMillis) {

  /// Monotonic time in milliseconds.
  public long millis() {
    return nanos / 1_000_000;
  }

  /// The wall clock minus the monotonic clock, in nanoseconds. It changes when somebody sets the
  /// wall clock, or when the monotonic clock stands still.
  public long leadNanos() {
    return wallMillis * 1_000_000 - nanos;
  }

  /// The nanoseconds since an earlier reading, by whichever clock has advanced more. The monotonic
  /// clock alone is not enough, because it can stand still while the computer is suspended.
  public long nanosSince(Now earlier) {
    return Math.max(nanos - earlier.nanos, (wallMillis - earlier.wallMillis) * 1_000_000);
  }

  /// The longest time that another node's clock may measure while this node's clock measures
  /// `duration`, in the same unit. Each clock is assumed to run at most a tenth too fast or too
  /// slow, which makes a difference of less than a quarter.
  public static long longestElsewhere(long duration) {
    return duration + duration / 4;
  }
}
