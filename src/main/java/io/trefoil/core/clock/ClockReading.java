package io.trefoil.core.clock;

/// The clock fields in a packet's header (docs/internals/time.md).
///
/// @param wallMillis the sender's own wall clock, not corrected by others; milliseconds since 1970
/// @param nanos the sender's monotonic clock, in nanoseconds
/// @param echoRun the receiver's run that `echoNanos` belongs to; 0 if the sender has not heard the
///   receiver
/// @param echoNanos a lower bound on what the receiver's monotonic clock showed when the packet was
///   sent
/// @param agreedMillis an upper bound on the cluster's time, in milliseconds since 1970; 0 if the
///   sender has no agreed time
public record ClockReading(
    long wallMillis, long nanos, long echoRun, long echoNanos, long agreedMillis) {

  /// The reading of a sender that tells nothing about its clocks.
  public static final ClockReading NONE = new ClockReading(0, 0, 0, 0);

  /// The reading of a sender that does not know the cluster's time.
  public ClockReading(long wallMillis, long nanos, long echoRun, long echoNanos) {
    this(wallMillis, nanos, echoRun, echoNanos, 0);
  }
}
