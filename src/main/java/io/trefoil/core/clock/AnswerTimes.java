package io.trefoil.core.clock;

import io.trefoil.core.model.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// How long each peer takes to answer, and after which time a question to it counts as lost. The
/// estimate is that of TCP (RFC 6298): the smoothed time of an answer, and four times its
/// variation. So a slow peer is not asked again and again, which would make it slower.
public final class AnswerTimes {

  /// The shortest timeout.
  public static final long MIN_NANOS = 20_000_000;

  /// The timeout of a peer that has not answered yet.
  static final long FIRST_NANOS = 100_000_000;

  private static final long MAX_NANOS = 500_000_000;
  private static final int MAX_PEERS = 10_000;

  /// By peer; the one that answered first is forgotten first.
  private final Map<NodeId, Estimate> estimates =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<NodeId, Estimate> eldest) {
          return size() > MAX_PEERS;
        }
      };

  /// Counts the answer to a question that was asked once. An answer to a repeated question does not
  /// say which of them it answers (Karn and Partridge, 1987).
  public void observe(NodeId peer, long nanos) {
    Estimate estimate = estimates.get(peer);
    if (estimate == null) {
      estimates.put(peer, new Estimate(nanos));
    } else {
      estimate.add(nanos);
    }
  }

  /// A question to this peer counts as lost. Either it is, or the peer has become slower than its
  /// estimate. So the timeout is doubled until the next answer is observed.
  public void lost(NodeId peer) {
    Estimate estimate = estimates.get(peer);
    if (estimate != null) {
      estimate.leastNanos = Math.min(2 * estimate.timeoutNanos(), MAX_NANOS);
    }
  }

  /// Whether a question to this peer was lost, and it has not answered in time since.
  public boolean isLate(NodeId peer) {
    Estimate estimate = estimates.get(peer);
    return estimate != null && estimate.leastNanos > MIN_NANOS;
  }

  /// After how many nanoseconds a question to this peer is asked again.
  public long timeoutNanos(NodeId peer) {
    Estimate estimate = estimates.get(peer);
    return estimate == null ? FIRST_NANOS : estimate.timeoutNanos();
  }

  /// The shortest timeout of these peers, in nanoseconds; [#MIN_NANOS] if there are none.
  public long shortestTimeoutNanos(List<NodeId> peers) {
    long shortest = peers.isEmpty() ? MIN_NANOS : MAX_NANOS;
    for (NodeId peer : peers) {
      shortest = Math.min(shortest, timeoutNanos(peer));
    }
    return shortest;
  }

  private static final class Estimate {

    private long smoothed;
    private long variation;
    private long leastNanos = MIN_NANOS;

    Estimate(long first) {
      smoothed = first;
      variation = first / 2;
    }

    void add(long nanos) {
      variation += (Math.abs(nanos - smoothed) - variation) / 4;
      smoothed += (nanos - smoothed) / 8;
      leastNanos = MIN_NANOS;
    }

    long timeoutNanos() {
      return Math.clamp(smoothed + 4 * variation, leastNanos, MAX_NANOS);
    }
  }
}
