package io.trefoil.core.register.quorum;

import static io.trefoil.core.stabilization.StabilizationNetwork.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.clock.RttEstimator;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.StabilizationNetwork;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Node 1 coordinates. It and node 2 answer slowly.
class LiveVotersTest {

  private final StabilizationNetwork net = new StabilizationNetwork(7, 4);
  private final RttEstimator rtt = new RttEstimator();
  private final LiveVoters live =
      new LiveVoters(
          new NodeId(1), net.site(1), rtt, new VoterWindows(new NodeId(1), rtt), Rule.ALL);

  LiveVotersTest() {
    for (int node = 1; node <= 4; node++) {
      net.site(node).start();
      rtt.observe(new NodeId(node), Duration.ofMillis(node <= 2 ? 100 : 1).toNanos());
    }
  }

  @Test
  void aReadOfOneVoterAsksTheNearest() {
    assertEquals(ids(3), live.nearestOf(ReplicaSet.of(1, ids(2, 3, 4))));
  }

  /// Its own answers look slow after writes, which wait for the disk. If it asked others for that
  /// reason, it would never learn better.
  @Test
  void aQuorumHasThisNodeUnlessItsLastAnswerIsMissing() {
    ReplicaSet voters = ReplicaSet.of(1, ids(3, 1, 4));
    assertEquals(ids(1, 3), live.nearestQuorumOf(voters));
    rtt.lost(new NodeId(1));
    assertEquals(ids(3, 4), live.nearestQuorumOf(voters));
    rtt.observe(new NodeId(1), Duration.ofMillis(100).toNanos());
    assertEquals(ids(1, 3), live.nearestQuorumOf(voters));
  }

  /// Its own replica is there even if the node is cut off.
  @Test
  void aReadOfOneVoterAsksThisNodeIfItVotes() {
    assertEquals(ids(1), live.nearestOf(ReplicaSet.of(1, ids(3, 1, 4))));
  }
}
