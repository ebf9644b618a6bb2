package io.trefoil.core.register.coordinator;

import io.trefoil.core.clock.RttEstimator;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.quorum.LiveVoters;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Chooses the proposer for a batch: the first voter in ring order that is alive, has not been
/// silent lately, and does not lag behind the others. Deprioritized voters come last. All
/// coordinators usually choose the same node, so that a key's proposers do not outbid each other. A
/// bad choice only costs time, because Paxos is safe with any number of proposers.
final class ProposerChoice {

  /// The minimum timeout for a proposer, which may need several round trips to the voters.
  private static final long MIN_NANOS = 3 * RttEstimator.MIN_NANOS;

  /// How long a silent proposer is skipped. If it has died, the membership protocol suspects it by
  /// the end of this time.
  private static final long SILENCE_NANOS = Duration.ofSeconds(3).toNanos();

  /// The time that even a batch with a short timeout may spend on the first proposers.
  private static final long MIN_FAILOVER_NANOS = Duration.ofSeconds(1).toNanos();

  private final NodeId self;
  private final LiveVoters live;
  private final RttEstimator rtt = new RttEstimator();

  // Times on the monotonic clock. Only nodes that have been proposers for this node have entries.
  private final Map<NodeId, Long> answeredNanos = new LinkedHashMap<>();
  private final Map<NodeId, Long> silentUntilNanos = new LinkedHashMap<>();

  ProposerChoice(NodeId self, LiveVoters live) {
    this.self = self;
    this.live = live;
  }

  /// The proposer to try next; this node if no other voter is left.
  ///
  /// This node is also chosen when too few voters are alive for a quorum. The change will probably
  /// fail then. If it never leaves this node, the client can be told that it was not done, instead
  /// of that its outcome is unknown.
  ///
  /// @param tried the proposers that have already had this batch
  NodeId next(Key key, ReplicaSet voters, List<NodeId> tried, Now now) {
    Optional<NodeId> deprioritized = Optional.empty();
    if (live.areQuorum(voters)) {
      for (NodeId voter : voters.all()) {
        if (!tried.contains(voter) && isAnswering(voter, now) && !live.lags(voter, voters)) {
          // A starting node must practise being a proposer, too.
          if (!live.isDeprioritized(voter) || HiddenKeys.isOfWarmUp(key)) {
            return voter;
          }
          deprioritized = deprioritized.or(() -> Optional.of(voter));
        }
      }
    }
    return deprioritized.orElse(self);
  }

  /// Whether a proposer is alive, and is not being skipped because it was silent.
  boolean isAnswering(NodeId proposer, Now now) {
    Long until = silentUntilNanos.get(proposer);
    return live.contains(proposer) && (until == null || until <= now.nanos());
  }

  /// The time within which a proposer normally answers, estimated from its earlier answers.
  long timeoutNanos(NodeId proposer) {
    return Math.max(MIN_NANOS, rtt.timeoutNanos(proposer));
  }

  /// How long to wait for the last proposer in `tried` before the batch is sent again.
  ///
  /// Each further proposer gets more time, because the cause may be load that slows them all. The
  /// first proposers may all be dead while a quorum is still alive: one of three voters, or two of
  /// five. Each is asked twice, and together they get half of the batch's time at most, which
  /// leaves the other half for a live proposer.
  ///
  /// @param totalNanos the time from the creation of the batch to its first deadline
  long timeoutNanos(ReplicaSet voters, List<NodeId> tried, long totalNanos) {
    long failoverNanos = Math.max(MIN_FAILOVER_NANOS, totalNanos / 2);
    long nanos = timeoutNanos(tried.getLast()) * tried.size();
    int mayBeDead = (voters.old().size() - 1) / 2;
    return tried.size() <= mayBeDead ? Math.min(nanos, failoverNanos / (2L * mayBeDead)) : nanos;
  }

  /// Records that a proposer has answered a batch, and updates the estimate of its timeout.
  ///
  /// @param sinceNanos when the proposer was sent the batch
  void answered(NodeId proposer, long sinceNanos, Now now) {
    rtt.observe(proposer, now.nanos() - sinceNanos);
    answeredNanos.put(proposer, now.nanos());
  }

  /// Stops skipping a proposer, because it has answered some batch, even one that has already
  /// ended.
  void heard(NodeId proposer) {
    silentUntilNanos.remove(proposer);
  }

  /// Skips a proposer for [#SILENCE_NANOS], unless it has answered another batch after
  /// `sinceNanos`. In that case the node is working, and only one key is slow.
  void suspect(NodeId proposer, long sinceNanos, Now now) {
    if (answeredNanos.getOrDefault(proposer, Long.MIN_VALUE) <= sinceNanos) {
      silentUntilNanos.put(proposer, now.nanos() + SILENCE_NANOS);
    }
  }
}
