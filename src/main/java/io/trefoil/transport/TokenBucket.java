package io.trefoil.transport;

/// Limits the rate of datagrams to one peer: a token bucket that starts full, loses one token for
/// each datagram, and is refilled at a steady rate.
///
/// A receiver's socket may buffer only a hundred full datagrams. An unpaced burst on a fast network
/// would lose half of its datagrams there, and each loss costs a retransmission 20 ms later.
/// Without a token a message goes over a stream, which is slightly slower and loses nothing.
final class TokenBucket {

  /// The size of the bucket. With a larger one, more datagrams are lost when several peers answer
  /// at once.
  static final int BURST = 24;

  /// The time to refill one token: 20,000 datagrams a second, which is more than one event loop can
  /// read.
  static final long NANOS_EACH = 50_000;

  private long emptyUntil;

  /// A full bucket.
  ///
  /// @param nowNanos monotonic time
  TokenBucket(long nowNanos) {
    this.emptyUntil = nowNanos - BURST * NANOS_EACH;
  }

  /// Takes one token.
  ///
  /// @return false if the bucket is empty
  boolean take(long nowNanos) {
    long from = Math.max(emptyUntil - nowNanos, -BURST * NANOS_EACH);
    if (from + NANOS_EACH > 0) {
      return false;
    }
    emptyUntil = nowNanos + from + NANOS_EACH;
    return true;
  }
}
