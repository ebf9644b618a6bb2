package io.trefoil.core.clock;

/// The clocks in a packet's header.
///
/// @param wallMillis the sender's own wall clock, not corrected by others; milliseconds since 1970
/// @param nanos the sender's monotonic clock
/// @param echoRun the receiver's run that `echoNanos` belongs to; 0 if the sender has not heard the
///   receiver
/// @param echoNanos what the receiver's monotonic clock showed when the packet was sent, or earlier
/// @param agreedMillis the latest that the cluster's time can be, as the sender knows it; 0 if it
///   does not
public record ClockReading(
    long wallMillis, long nanos, long echoRun, long echoNanos, long agreedMillis) {

  /// The reading of a sender that tells nothing about its clocks.
  public static final ClockReading NONE = new ClockReading(0, 0, 0, 0);

  /// The reading of a sender that does not know the cluster's time.
  public ClockReading(long wallMillis, long nanos, long echoRun, long echoNanos) {
    this(wallMillis, nanos, echoRun, echoNanos, 0);
  }
}
