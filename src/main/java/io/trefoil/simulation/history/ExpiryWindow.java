package io.trefoil.simulation.history;

import java.util.Optional;

/// When a value expires. The time is computed by the node that carries out the write, and compared
/// by the node that is asked later. Their clocks differ by a bounded error. Within it, the value
/// may be gone or not.
///
/// @param earliestNanos virtual time
/// @param latestNanos virtual time
/// @param shownMillis the time that reads have shown, since 1970; 0 if none has
record ExpiryWindow(long earliestNanos, long latestNanos, long shownMillis) {

  static final ExpiryWindow NEVER = new ExpiryWindow(Long.MAX_VALUE, Long.MAX_VALUE, 0);

  private static final long NANOS_PER_MILLI = 1_000_000;

  /// The expiry that a call asks for.
  ///
  /// @param ttlMillis that of its request or of its program; 0 for never
  /// @param errorMillis the largest difference between the clocks of two nodes during the run
  static ExpiryWindow of(ClientCall call, long ttlMillis, long errorMillis) {
    if (ttlMillis == 0) {
      return NEVER;
    }
    long shortest = (ttlMillis - errorMillis) * NANOS_PER_MILLI;
    // A coordinator whose clock jumps gives up early. The proposer still has the rest of the time.
    long lateMillis = call.isUnknown() ? call.timeoutMillis() : 0;
    long longest = (ttlMillis + lateMillis + errorMillis) * NANOS_PER_MILLI;
    long latest = call.returned().map(end -> end.at().nanos() + longest).orElse(Long.MAX_VALUE);
    return new ExpiryWindow(call.invoked().nanos() + shortest, latest, 0);
  }

  boolean mayBeOverFor(ClientCall call) {
    return !equals(NEVER)
        && call.returned().filter(end -> end.at().nanos() < earliestNanos).isEmpty();
  }

  boolean mustBeOverFor(ClientCall call) {
    return call.invoked().nanos() > latestNanos;
  }

  /// The same after a read has shown this time, or 0 for never; empty if no read can.
  Optional<ExpiryWindow> showing(long millis) {
    boolean fits = equals(NEVER) || shownMillis != 0 ? millis == shownMillis : millis != 0;
    return fits
        ? Optional.of(new ExpiryWindow(earliestNanos, latestNanos, millis))
        : Optional.empty();
  }
}
