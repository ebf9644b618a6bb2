package io.trefoil.core.register.quorum;

import io.trefoil.core.machine.Now;

/// When a client's time is over, by both clocks of this machine. A machine can be suspended with
/// its monotonic clock, so the wall clock counts too (decision 0027).
///
/// @param sinceNanos when the time began, on the monotonic clock
public record Deadline(long nanos, long wallMillis, long sinceNanos) {

  /// So many milliseconds from now.
  public static Deadline after(long millis, Now now) {
    return new Deadline(now.nanos() + millis * 1_000_000, now.wallMillis() + millis, now.nanos());
  }

  /// Whether one of the clocks has reached it.
  public boolean isOver(Now now) {
    return now.nanos() >= nanos || now.wallMillis() > wallMillis;
  }

  /// The time that is left on the monotonic clock, at least 0.
  public long leftNanos(Now now) {
    return Math.max(0, nanos - now.nanos());
  }

  /// The later of the two.
  public Deadline max(Deadline other) {
    return new Deadline(
        Math.max(nanos, other.nanos),
        Math.max(wallMillis, other.wallMillis),
        Math.max(sinceNanos, other.sinceNanos));
  }
}
