package io.trefoil.core.map.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Accepted;
import io.trefoil.core.map.protocol.MapMessage.Promised;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MapProposerTest {

  private static final NodeId SELF = new NodeId(1);
  private static final NodeId MEMBER = new NodeId(2);
  private static final NodeId UNKNOWN_NODE = new NodeId(9);
  private static final long EPOCH = 2;
  private static final ClusterMap MAP =
      new GenesisSettings(1, new Partitions(4), 3, 8, ClusterVersion.OLDEST, false)
          .found(7, List.of(MapMember.active(SELF, "a", "", 1, new Address("10.0.0.1", 7400))));

  private final MapProposer proposer = new MapProposer(SELF, Rule.ALL);

  @Test
  void onlyTheCouncilCounts() {
    proposer.begin(EPOCH, List.of(SELF, MEMBER, new NodeId(3)), MapBallot.ZERO);
    proposer.attempt(MAP);
    promise(SELF);
    promise(UNKNOWN_NODE);
    assertFalse(proposer.hasProposed());
    promise(MEMBER);
    assertTrue(proposer.hasProposed());

    accept(SELF);
    accept(UNKNOWN_NODE);
    assertEquals(Optional.empty(), proposer.decided());
    accept(MEMBER);
    assertEquals(Optional.of(MAP), proposer.decided());
  }

  /// It may have been decided already.
  @Test
  void whatAMemberHasAcceptedLastIsProposedAgain() {
    NodeId third = new NodeId(3);
    proposer.begin(EPOCH, List.of(SELF, MEMBER, third), MapBallot.ZERO);
    proposer.attempt(MAP);
    var first = new MapBallot(1, third);
    var second = new MapBallot(2, third);
    ClusterMap later = MAP.next(MAP.members(), MAP.council(), MAP.replicaSets());
    proposer.promised(SELF, new Promised(EPOCH, ballot(), first, Optional.of(MAP), 1));
    proposer.promised(MEMBER, new Promised(EPOCH, ballot(), second, Optional.of(later), 2));
    accept(SELF);
    accept(MEMBER);
    assertEquals(Optional.of(later), proposer.decided());
  }

  @Test
  void onlyAnswersToTheSameAttemptCount() {
    proposer.begin(EPOCH, List.of(SELF, MEMBER, new NodeId(3)), MapBallot.ZERO);
    proposer.attempt(MAP);
    promise(SELF);
    promise(MEMBER);
    accept(SELF);
    proposer.heardOf(new MapBallot(9, MEMBER));

    proposer.attempt(MAP);
    promise(SELF);
    promise(MEMBER);
    accept(MEMBER);
    assertEquals(Optional.empty(), proposer.decided());
  }

  @Test
  void halfOfTheCouncilIsNoMajority() {
    proposer.begin(EPOCH, List.of(SELF, MEMBER, new NodeId(3), new NodeId(4)), MapBallot.ZERO);
    proposer.attempt(MAP);
    promise(SELF);
    promise(MEMBER);
    assertFalse(proposer.hasProposed());
  }

  @Test
  void aHigherBallotEndsAnAttempt() {
    proposer.begin(EPOCH, List.of(SELF, MEMBER, new NodeId(3)), MapBallot.ZERO);
    proposer.attempt(MAP);
    promise(SELF);
    assertEquals(List.of(MEMBER, new NodeId(3)), proposer.silent());
    assertFalse(proposer.heardOf(ballot()));
    assertTrue(proposer.isBusy());
    assertTrue(proposer.heardOf(new MapBallot(9, MEMBER)));
    assertFalse(proposer.isBusy());
  }

  private void promise(NodeId from) {
    var promise = new Promised(EPOCH, ballot(), MapBallot.ZERO, Optional.empty(), from.bits());
    proposer.promised(from, promise);
  }

  private void accept(NodeId from) {
    proposer.accepted(from, new Accepted(EPOCH, ballot()));
  }

  private MapBallot ballot() {
    return proposer.question(SELF).ballot();
  }
}
