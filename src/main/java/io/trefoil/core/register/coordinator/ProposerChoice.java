package io.trefoil.core.register.coordinator;

import io.trefoil.core.clock.AnswerTimes;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.quorum.LiveVoters;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Chooses the proposer for a batch: the first voter that is alive and answers. All coordinators
/// usually choose the same. The choice decides speed, never safety.
final class ProposerChoice {

  /// A proposer may need several round trips, so it gets this long at least.
  private static final long MIN_NANOS = 3 * AnswerTimes.MIN_NANOS;

  /// How long a silent proposer is passed over. By then membership suspects one that has died.
  private static final long SILENCE_NANOS = Duration.ofSeconds(3).toNanos();

  /// The proposers that may be dead beside a quorum take this long together, at most: half of the
  /// usual time of a request.
  private static final long FAILOVER_NANOS = Duration.ofSeconds(1).toNanos();

  private final NodeId self;
  private final LiveVoters live;
  private final AnswerTimes answerTimes = new AnswerTimes();

  // On the monotonic clock, and only for nodes that were chosen.
  private final Map<NodeId, Long> answeredNanos = new LinkedHashMap<>();
  private final Map<NodeId, Long> silentUntilNanos = new LinkedHashMap<>();

  ProposerChoice(NodeId self, LiveVoters live) {
    this.self = self;
    this.live = live;
  }

  /// The next proposer. It is this node if no other is left. It is also this node if no quorum is
  /// expected: a change that never left it is known to be not done.
  ///
  /// @param tried those that had their turn
  NodeId next(ReplicaSet voters, List<NodeId> tried, Now now) {
    if (live.areQuorum(voters)) {
      for (NodeId voter : voters.all()) {
        if (!tried.contains(voter) && isAnswering(voter, now)) {
          return voter;
        }
      }
    }
    return self;
  }

  boolean isAnswering(NodeId proposer, Now now) {
    Long until = silentUntilNanos.get(proposer);
    return live.contains(proposer) && (until == null || until <= now.nanos());
  }

  /// How long an answer usually takes at most.
  long timeoutNanos(NodeId proposer) {
    return Math.max(MIN_NANOS, answerTimes.timeoutNanos(proposer));
  }

  /// How long the last of these proposers may be silent. It is asked twice. Each further one gets
  /// more time, because all may just be slow.
  long timeoutNanos(ReplicaSet voters, List<NodeId> tried) {
    long nanos = timeoutNanos(tried.getLast()) * tried.size();
    int mayBeDead = (voters.old().size() - 1) / 2;
    return tried.size() <= mayBeDead ? Math.min(nanos, FAILOVER_NANOS / (2 * mayBeDead)) : nanos;
  }

  /// A proposer answered a batch that it has worked on since that time.
  void answered(NodeId proposer, long sinceNanos, Now now) {
    answerTimes.observe(proposer, now.nanos() - sinceNanos);
    answeredNanos.put(proposer, now.nanos());
  }

  /// A proposer has applied some batch, so it is not silent.
  void heard(NodeId proposer) {
    silentUntilNanos.remove(proposer);
  }

  /// Passes over a proposer from now on, unless it has answered any batch since that time.
  void suspect(NodeId proposer, long sinceNanos, Now now) {
    if (answeredNanos.getOrDefault(proposer, Long.MIN_VALUE) <= sinceNanos) {
      silentUntilNanos.put(proposer, now.nanos() + SILENCE_NANOS);
    }
  }
}
