package io.trefoil.core.watch.client;

import io.trefoil.core.model.Check;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;

/// Which barriers the reader of one log has passed. A *barrier* is a rising number that a request
/// carries and its response repeats. It is *passed* when such a response reaches the end of the
/// log: this node has then read all that the voter had logged before the barrier was raised.
final class BarrierProgress {

  /// The first barrier that was awaited. A response with a lower one belongs to a request from
  /// before this feed existed, and proves nothing.
  private long first;

  private long awaited;
  private long passed;

  /// [Changes#settledMillis] of the response that passed the last barrier.
  private long replicationLagMillis = Long.MAX_VALUE;

  /// Makes the next request carry a barrier.
  ///
  /// @return whether the caller must send that request now. If false, an earlier barrier is still
  ///   open. The voter responds to that one at once, and the request after it carries the new one
  boolean await(long barrier) {
    Check.that(passed <= barrier, "barriers rise");
    boolean isIdle = passed == awaited;
    first = first == 0 ? barrier : first;
    awaited = barrier;
    return isIdle;
  }

  /// The barrier that requests must carry until it is passed; 0 for none.
  long outstanding() {
    return passed == awaited ? 0 : awaited;
  }

  /// Passes the barrier of a response whose changes have been read, if it reaches the log's end.
  void advance(Changes response) {
    if (response.excerpt().to() >= response.end()
        && response.barrier() >= Math.max(first, passed)
        && response.barrier() <= awaited) {
      passed = response.barrier();
      replicationLagMillis = response.settledMillis().orElse(Long.MAX_VALUE);
    }
  }

  /// The log is read anew, so no barrier is passed any more.
  void reset() {
    passed = 0;
  }

  /// The latest barrier that was passed; 0 for none.
  long passed() {
    return passed;
  }

  /// Whether the voter's writes, up to `millis` before the last passed barrier, are on all voters.
  boolean isFullyReplicated(long millis) {
    return replicationLagMillis <= millis;
  }
}
