package io.trefoil.core.register.quorum;

import io.trefoil.core.machine.Now;

/// The moment at which a client stops waiting, by both clocks of this machine. The monotonic clock
/// stands still while a machine is suspended, so the wall clock counts too.
///
/// @param nanos the deadline on the monotonic clock
/// @param wallMillis the deadline on this machine's wall clock, in milliseconds since 1970
/// @param sinceNanos when the wait began, on the monotonic clock
public record Deadline(long nanos, long wallMillis, long sinceNanos) {

  /// The deadline that is so many milliseconds from now.
  public static Deadline after(long millis, Now now) {
    return new Deadline(now.nanos() + millis * 1_000_000, now.wallMillis() + millis, now.nanos());
  }

  /// Whether either clock has reached the deadline.
  public boolean isOver(Now now) {
    return now.nanos() >= nanos || now.wallMillis() > wallMillis;
  }

  /// The time that is left on the monotonic clock, at least 0.
  public long leftNanos(Now now) {
    return Math.max(0, nanos - now.nanos());
  }

  /// Whether less time is left than has passed since the wait began.
  public boolean isHalfOver(Now now) {
    return leftNanos(now) < now.nanos() - sinceNanos;
  }

  /// The later of the two.
  public Deadline max(Deadline other) {
    return new Deadline(
        Math.max(nanos, other.nanos),
        Math.max(wallMillis, other.wallMillis),
        Math.max(sinceNanos, other.sinceNanos));
  }
}
