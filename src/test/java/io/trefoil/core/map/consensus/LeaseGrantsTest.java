package io.trefoil.core.map.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.council.Lease;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Leases against forced maps: each rule of the essay in [LeaseGrants].
final class LeaseGrantsTest {

  private static final List<MapMember> MEMBERS =
      IntStream.rangeClosed(1, 5).mapToObj(LeaseGrantsTest::member).toList();
  private static final ClusterMap MAP =
      new GenesisSettings(5, new Partitions(1), 3, 4, ClusterVersion.OLDEST, false)
          .found(9, MEMBERS);
  private static final ReplicaSet SET = MAP.replicaSet(0);
  private static final NodeId SURVIVOR = SET.old().get(0);
  private static final NodeId LOST = SET.old().get(1);
  private static final ClusterMap FORCED =
      MAP.next(
          MEMBERS, MAP.council(), List.of(SET.forced(2, List.of(SURVIVOR), SET.old(), List.of())));
  private static final long LEASE = Duration.ofSeconds(10).toNanos();
  private static final long SURELY = LEASE + LEASE / 4 + 1;

  private LeaseGrants grants = new LeaseGrants(MapPolicy.DEFAULT, Rule.ALL);

  @Test
  void aMemberThatHasJustStartedWaitsOneLeaseBeforeItForces() {
    grants.inForce(MAP, 0);
    assertFalse(grants.permit(FORCED, LEASE));
    assertTrue(grants.permit(FORCED, SURELY));
  }

  @Test
  void aNodeWithARecentGrantIsNotForcedOut() {
    grants.inForce(MAP, 0);
    assertTrue(grants.grant(LOST, 1, Optional.empty(), LEASE));
    assertFalse(grants.permit(FORCED, SURELY));
    assertTrue(grants.permit(FORCED, LEASE + SURELY));
  }

  @Test
  void grantsAreForgottenOnlyWhenTheyAreOver() {
    grants.inForce(MAP, 0);
    grants.grant(LOST, 1, Optional.empty(), 0);
    grants.grant(SURVIVOR, 1, Optional.empty(), LEASE);
    grants.forgetLapsed(SURELY - 1);
    assertEquals(2, grants.size());
    grants.forgetLapsed(SURELY);
    assertEquals(1, grants.size());
    assertTrue(grants.permit(FORCED, SURELY));
  }

  @Test
  void theLeaseOfOneNodeHasLapsedWhenItIsOverOnEveryClock() {
    grants.inForce(MAP, 0);
    grants.grant(LOST, 1, Optional.empty(), LEASE);
    assertFalse(grants.hasLapsed(LOST, LEASE + SURELY - 1));
    assertTrue(grants.hasLapsed(LOST, LEASE + SURELY));
  }

  @Test
  void grantsToOthersDoNotDelayIt() {
    grants.inForce(MAP, 0);
    assertTrue(grants.grant(SURVIVOR, 1, Optional.empty(), LEASE));
    assertTrue(grants.permit(FORCED, SURELY));
  }

  @Test
  void aForcedMapProposedTooSoonPausesGrantsToTheNodesThatItRemoves() {
    grants.inForce(MAP, 0);
    assertFalse(grants.permit(FORCED, 1));
    assertFalse(grants.grant(LOST, 1, Optional.empty(), 2));
    assertTrue(grants.grant(SURVIVOR, 1, Optional.empty(), 2));
    assertTrue(grants.grant(LOST, 1, Optional.empty(), LEASE / 2));
  }

  @Test
  void whileAForcedMapIsAcceptedAndUndecidedNothingIsGranted() {
    grants.inForce(MAP, 0);
    assertFalse(grants.grant(LOST, 1, Optional.of(FORCED), 1));
    assertFalse(grants.grant(SURVIVOR, 1, Optional.of(FORCED), 1));
  }

  @Test
  void afterAForcedMapOnlyNodesThatAdoptedItGetALease() {
    grants.inForce(MAP, 0);
    grants.inForce(FORCED, SURELY);
    assertFalse(grants.grant(LOST, 1, Optional.empty(), SURELY));
    assertTrue(grants.grant(LOST, 2, Optional.empty(), SURELY));
  }

  @Test
  void aNewCouncilGrantsOnlyToNodesWithItsMapAndWaitsOneLease() {
    grants.inForce(MAP, 0);
    var council = MAP.next(MEMBERS, MAP.council().subList(0, 3), MAP.replicaSets());
    assertFalse(grants.grant(LOST, 1, Optional.of(council), SURELY));
    grants.inForce(council, SURELY);
    assertFalse(grants.grant(LOST, 1, Optional.empty(), SURELY));
    assertTrue(grants.grant(SURVIVOR, 2, Optional.empty(), SURELY));
    var forced = council.next(MEMBERS, council.council(), FORCED.replicaSets());
    assertFalse(grants.permit(forced, SURELY + LEASE));
    assertTrue(grants.permit(forced, SURELY + SURELY));
  }

  /// The council of the missed map may have granted leases.
  @Test
  void aMemberThatMissedAMapWaitsOneLease() {
    grants.inForce(MAP, 0);
    var missed = MAP.next(MEMBERS, MAP.council().subList(0, 3), MAP.replicaSets());
    var again = missed.next(MEMBERS, MAP.council(), MAP.replicaSets());
    grants.inForce(again, SURELY);
    assertFalse(grants.grant(LOST, missed.epoch(), Optional.empty(), SURELY));
    var forced = again.next(MEMBERS, MAP.council(), FORCED.replicaSets());
    assertFalse(grants.permit(forced, SURELY + LEASE));
    assertTrue(grants.permit(forced, SURELY + SURELY));
  }

  @Test
  void anOrdinaryMapNeedsNoSilence() {
    grants.inForce(MAP, 0);
    var moving = SET.moving(2, MEMBERS.stream().map(MapMember::id).limit(3).toList());
    assertTrue(grants.permit(MAP.next(MEMBERS, MAP.council(), List.of(moving)), 1));
    var ordinary = MAP.next(MEMBERS, MAP.council(), List.of(moving));
    assertTrue(grants.grant(LOST, 1, Optional.of(ordinary), 1));
  }

  /// A clock may be a tenth too fast or too slow.
  @RuleTest(Rule.OUTLAST_LEASES)
  void aMemberWithAFastClockOutlastsTheLeaseOfANodeWithASlowOne(Set<Rule> rules) {
    grants = new LeaseGrants(MapPolicy.DEFAULT, rules);
    grants.inForce(MAP, 0);
    var lease = new Lease(MapPolicy.DEFAULT);
    long granted = 2 * LEASE;
    MAP.council().forEach(member -> lease.granted(member, new Now(granted * 9 / 10, 0)));
    assertTrue(grants.grant(LOST, 1, Optional.empty(), granted * 11 / 10));
    long almostOver = granted + LEASE * 10 / 9 - 1;
    assertTrue(lease.isHeld(MAP.council(), new Now(almostOver * 9 / 10, 0)));
    assertFalse(grants.permit(FORCED, almostOver * 11 / 10), "the lost node still votes");
  }

  @Test
  void aLeaseIsCountedFromTheAskingAndNeedsAMajority() {
    var lease = new Lease(MapPolicy.DEFAULT);
    var council = MAP.council();
    lease.granted(council.get(0), new Now(0, 0));
    lease.granted(council.get(1), new Now(5, 0));
    assertFalse(lease.isHeld(council, new Now(6, 0)));
    lease.granted(council.get(2), new Now(7, 0));
    assertTrue(lease.isHeld(council, new Now(LEASE - 1, 0)));
    assertFalse(lease.isHeld(council, new Now(LEASE, 0)));
    assertFalse(lease.isHeld(council, new Now(8, LEASE / 1_000_000)), "it was suspended");
  }

  @Test
  void anAnswerThatWasOvertakenShortensNoLease() {
    var lease = new Lease(MapPolicy.DEFAULT);
    MAP.council().forEach(member -> lease.granted(member, new Now(LEASE, 0)));
    MAP.council().forEach(member -> lease.granted(member, new Now(0, 0)));
    assertTrue(lease.isHeld(MAP.council(), new Now(LEASE + 1, 0)));
  }

  @Test
  void halfOfTheCouncilGrantsNoLease() {
    var lease = new Lease(MapPolicy.DEFAULT);
    var council = MEMBERS.stream().map(MapMember::id).limit(4).toList();
    assertEquals(4, council.size());
    council.stream().limit(2).forEach(member -> lease.granted(member, new Now(0, 0)));
    assertFalse(lease.isHeld(council, new Now(1, 0)));
  }

  /// Found by seed 99010085 of mayhem with 4 nodes.
  @Test
  void aLeaseEndsDuringASuspensionAlthoughTheClockWasSetBackBefore() {
    var lease = new Lease(MapPolicy.DEFAULT);
    long hour = Duration.ofHours(1).toMillis();
    MAP.council().forEach(member -> lease.granted(member, new Now(0, hour)));
    assertTrue(lease.isHeld(MAP.council(), new Now(1, 0)), "the clock was set back");
    assertFalse(lease.isHeld(MAP.council(), new Now(2, LEASE / 1_000_000)), "it was suspended");
  }

  private static MapMember member(int node) {
    return MapMember.active(
        new NodeId(node), "node-" + node, "", 1, new Address("10.0.0." + node, 7400));
  }
}
