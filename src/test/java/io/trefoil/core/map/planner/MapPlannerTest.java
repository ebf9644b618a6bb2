package io.trefoil.core.map.planner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.Neighbourhood;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.GenesisSettings;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Every rule of the steward as a claim.
final class MapPlannerTest {

  private static final Duration LONG = Duration.ofSeconds(31);
  private static final Duration SHORT = Duration.ofSeconds(6);

  private final ReplicaReports reports = new ReplicaReports();
  private final TreeMap<String, MemberStatus> commands = new TreeMap<>();
  private final Set<NodeId> outdated = new TreeSet<>();
  private final Neighbourhood seen = new Neighbourhood();
  private MapPolicy policy = MapPolicy.DEFAULT.with(MajorityLoss.SURVIVOR);
  private Set<Rule> rules = Rule.ALL;
  private boolean silent = true;
  private long number;
  private ClusterMap map;

  @Test
  void nothingIsDueWhenAllAreThere() {
    found(3);
    assertEquals(Optional.empty(), next());
  }

  /// The steward plans again only if the absences change.
  @Test
  void theAbsencesChangeWheneverTimeMakesAChangeDue() {
    found(7);
    silent = false;
    var due = new ArrayList<Integer>();
    var changed = new ArrayList<Integer>();
    for (int second = 1; second <= 700; second++) {
      var before = planner().absences(input());
      for (int node = 1; node <= 3; node++) {
        dead(node, Duration.ofSeconds(second));
      }
      silent = second >= 650;
      if (!planner().absences(input()).equals(before)) {
        changed.add(second);
      }
      if (next().isPresent()) {
        due.add(second);
        settle();
      }
    }
    assertEquals(List.of(5, 30, 650), due);
    assertEquals(List.of(1, 5, 30, 600, 650), changed);
  }

  /// A partition can wait for that alone, if its lost voters have damaged replicas.
  @Test
  void theAbsencesChangeWhenTheLeasesOfAnEarlierCouncilEnd() {
    found(3);
    silent = false;
    var before = planner().absences(input());
    silent = true;
    assertNotEquals(before, planner().absences(input()));
  }

  @Test
  void aJoinerIsAddedAndGetsItsShare() {
    found(3);
    there(member(4));
    step();
    assertEquals(MemberStatus.ACTIVE, status(4));
    assertTrue(map.replicaSets().stream().anyMatch(set -> set.target().contains(id(4))));
  }

  /// It answers pings, but may have the map of another cluster with the same name.
  @RuleTest(Rule.ADMIT_AFTER_REPORT)
  void aNodeThatHasNotReportedStaysOut(Set<Rule> rules) {
    this.rules = rules;
    found(3);
    seen.see(member(4), Presence.ALIVE, Duration.ZERO);
    assertEquals(Optional.empty(), next());
  }

  @Test
  void aJoinerWithTheNameOfAMemberThatIsThereStaysOut() {
    found(3);
    there(named(9, "node-1"));
    assertEquals(Optional.empty(), next());
  }

  @Test
  void aNewNodeWithTheNameOfOneThatIsAwayReplacesItAtOnce() {
    found(3);
    dead(1, Duration.ZERO);
    there(named(9, "node-1"));
    step();
    assertEquals(MemberStatus.EVICTED, status(1));
    assertEquals(MemberStatus.ACTIVE, status(9));
    assertTrue(map.replicaSets().stream().allMatch(set -> set.target().contains(id(9))));
  }

  @Test
  void whatAMemberSaysOfItselfGoesIntoTheMap() {
    found(3);
    there(new MapMember(id(2), "node-2", "west", "", 7, address(22), MemberStatus.ACTIVE, false));
    step();
    var member = map.member(id(2)).orElseThrow();
    assertEquals("west", member.zone());
    assertEquals(7, member.weight());
    assertEquals(address(22), member.address());
  }

  @Test
  void aDeadMemberKeepsItsShareUntilTheDelayIsOver() {
    found(4);
    dead(2, Duration.ofSeconds(29));
    next().ifPresent(later -> assertEquals(map.replicaSets(), later.replicaSets()));
    dead(2, LONG);
    step();
    assertEquals(MemberStatus.EVICTED, status(2));
    assertTrue(map.replicaSets().stream().noneMatch(set -> set.target().contains(id(2))));
  }

  /// Found by a frozen node: the council was decided again to name the same three in another order.
  @Test
  void aSeatForWhichNobodyElseIsLeftStaysInItsPlace() {
    found(3);
    dead(1, Duration.ofSeconds(12));
    assertEquals(Optional.empty(), next());
  }

  @Test
  void oneThatIsAwayIsWaitedForHoweverLong() {
    found(4);
    seen.see(member(2), Presence.UNREACHABLE, LONG.multipliedBy(100));
    assertEquals(Optional.empty(), next());
  }

  @Test
  void oneThatSaidItIsGoneIsEvictedAtOnce() {
    found(4);
    seen.see(member(2), Presence.LEFT, Duration.ZERO);
    step();
    assertEquals(MemberStatus.EVICTED, status(2));
  }

  @Test
  void anEvictedMemberThatReturnsGetsItsShareBack() {
    found(4);
    dead(2, LONG);
    step();
    there(member(2));
    step();
    assertEquals(MemberStatus.ACTIVE, status(2));
    settle();
    assertEquals(Optional.empty(), next());
    assertEquals(targets(), sets());
  }

  /// Its disk may be an earlier copy. Its first report shows that.
  @Test
  void anEvictedMemberIsAwayUntilItHasReported() {
    found(4);
    complete(2, 1);
    dead(2, LONG);
    step();
    reports.retain(map);
    seen.see(member(2), Presence.ALIVE, Duration.ZERO);
    assertEquals(Optional.empty(), next().map(later -> later.member(id(2)).orElseThrow()));
    there(member(2));
    step();
    assertEquals(MemberStatus.ACTIVE, status(2));
  }

  @Test
  void anEvictedMemberThatHoldsNothingIsDropped() {
    found(5);
    dead(2, LONG);
    step();
    settle();
    assertFalse(map.contains(id(2)));
    assertEquals(4, map.members().size());
  }

  @Test
  void aLeaverIsDroppedOnlyWhenItHoldsNothingAndIsOff() {
    found(4);
    commands.put("node-2", MemberStatus.LEAVING);
    step();
    assertEquals(MemberStatus.LEAVING, status(2));
    assertTrue(map.replicaSets().stream().anyMatch(set -> set.old().contains(id(2))));
    settle();
    assertTrue(map.replicaSets().stream().noneMatch(set -> set.contains(id(2))));
    assertEquals(MemberStatus.LEAVING, status(2));
    seen.see(member(2), Presence.LEFT, Duration.ZERO);
    settle();
    assertFalse(map.contains(id(2)));
  }

  @Test
  void setsNeverShrinkBecauseAMemberDied() {
    found(3);
    dead(2, LONG);
    step();
    assertEquals(MemberStatus.EVICTED, status(2));
    assertTrue(map.replicaSets().stream().allMatch(set -> !set.isMoving() && set.contains(id(2))));
    assertEquals(Optional.empty(), next());
  }

  @Test
  void oneNodeGrowsToThreeReplicas() {
    found(1);
    there(member(2));
    step();
    settle();
    there(member(3));
    step();
    settle();
    assertTrue(map.replicaSets().stream().allMatch(s -> !s.isMoving() && s.old().size() == 3));
    assertEquals(3, map.council().size());
  }

  @RuleTest(Rule.ARRIVE_COMPLETE)
  void aMoveEndsWhenTheWholeTargetIsComplete(Set<Rule> rules) {
    this.rules = rules;
    found(3);
    there(member(4));
    step();
    var moving = moving();
    assertFalse(moving.isEmpty());
    assertTrue(next().isEmpty(), "old voters stay while nobody has copied their keys");
    IntStream.rangeClosed(1, 3).forEach(n -> complete(n, map.epoch()));
    assertEquals(Optional.empty(), next());
    complete(4, map.epoch());
    step();
    assertTrue(moving.stream().allMatch(p -> !map.replicaSet(p).isMoving()));
    assertTrue(moving.stream().allMatch(p -> map.replicaSet(p).contains(id(4))));
  }

  @Test
  void aReportFromBeforeTheMoveDoesNotEndIt() {
    found(3);
    there(member(4));
    step();
    IntStream.rangeClosed(1, 4).forEach(n -> complete(n, map.epoch() - 1));
    assertEquals(Optional.empty(), next());
  }

  /// The council was lost after it had decided a map in which the new node had no vote. So it had
  /// nothing to copy there.
  @Test
  void aReportFromBeforeTheCouncilWasForcedDoesNotEndAMove() {
    found(4);
    map =
        with(
            ReplicaSet.of(1, List.of(id(1), id(2), id(3))).moving(2, List.of(id(1), id(2), id(4))));
    long unknown = map.epoch() + 1;
    map = map.forced(map.epoch() + 1_000, List.of(id(1)), List.of());
    IntStream.rangeClosed(1, 4).forEach(n -> complete(n, unknown));
    next().ifPresent(later -> assertEquals(map.replicaSet(0), later.replicaSet(0)));
  }

  @Test
  void lessThanAMajorityOfTheTargetNeverEndsAMove() {
    found(6);
    var set = ReplicaSet.of(1, List.of(id(1), id(2), id(3)));
    map = with(set.moving(2, List.of(id(1), id(4), id(5))));
    policy = moves(1);
    dead(3, SHORT);
    complete(4, map.epoch());
    next().ifPresent(later -> assertEquals(set.old(), later.replicaSet(0).old()));
    complete(1, map.epoch());
    assertEquals(map.replicaSet(0).target(), next().orElseThrow().replicaSet(0).old());
  }

  @Test
  void aMoveWhoseTargetDiesGoesSomewhereElse() {
    found(3);
    there(member(4));
    step();
    dead(4, LONG);
    step();
    assertTrue(map.replicaSets().stream().allMatch(set -> !set.isMoving()));
    assertTrue(map.replicaSets().stream().noneMatch(set -> set.contains(id(4))));
  }

  @Test
  void soManyMoveAtOnce() {
    policy = moves(2);
    found(5);
    there(member(6));
    step();
    assertEquals(2, moving().size());
  }

  @Test
  void allThatHaveLostAVoterMoveAtOnceAndTheOthersWait() {
    policy = moves(2);
    found(5);
    dead(2, LONG);
    there(member(6));
    step();
    assertEquals(
        map.replicaSets().stream().filter(set -> set.contains(id(2))).count(), moving().size());
    assertTrue(moving().stream().allMatch(p -> map.replicaSet(p).old().contains(id(2))));
  }

  @Test
  void whereMostVotersAreLostForGoodTheSurvivorGoesOn() {
    found(6);
    var set = ReplicaSet.of(1, List.of(id(1), id(2), id(3)));
    map = with(set);
    dead(2, policy.survivorAfter());
    dead(3, LONG);
    step();
    assertEquals(set, map.replicaSet(0), "with 3 there is a quorum again");
    dead(3, policy.survivorAfter());
    step();
    var forced = map.replicaSet(0);
    assertEquals(List.of(id(1)), forced.old());
    assertEquals(map.epoch(), forced.forced());
    assertTrue(forced.target().contains(id(1)) && forced.target().size() == 3);
  }

  @Test
  void aVoterThatReturnsAfterItWasForcedOutBringsItsReplicaBack() {
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    dead(2, policy.survivorAfter());
    dead(3, policy.survivorAfter());
    step();
    assertTrue(map.replicaSet(0).isAbsent(id(2)) && map.replicaSet(0).isAbsent(id(3)));
    settle();
    assertFalse(map.replicaSet(0).contains(id(2)));
    assertTrue(map.contains(id(2)), "it is listed until it returns or is given up");

    there(member(2));
    surplus(2);
    step();

    assertTrue(map.replicaSet(0).target().contains(id(2)));
    assertEquals(1, map.replicaSet(0).since(id(2)), "its replica is not void");
    settle();
    assertFalse(map.replicaSet(0).isAbsent(id(2)));
    assertTrue(map.replicaSet(0).isAbsent(id(3)));
  }

  /// It once waited for ever, because a leaving member got no place.
  @Test
  void aVoterThatWasForcedOutBringsItsReplicaBackBeforeItLeaves() {
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    dead(2, policy.survivorAfter());
    dead(3, policy.survivorAfter());
    step();
    settle();

    there(member(2));
    commands.put("node-2", MemberStatus.LEAVING);
    surplus(2);
    step();
    assertTrue(map.replicaSet(0).target().contains(id(2)));
    settle();
    assertFalse(map.replicaSet(0).isAbsent(id(2)));
    assertFalse(map.replicaSet(0).contains(id(2)), "it leaves when the others have its replica");
  }

  @Test
  void aVoterThatWasForcedOutAndIsReplacedIsAwaitedUntilItIsGivenUp() {
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    dead(2, policy.survivorAfter());
    dead(3, policy.survivorAfter());
    step();
    settle();

    there(named(12, "node-2"));
    there(named(13, "node-3"));
    settle();
    assertEquals(2, map.replicaSet(0).absent().size());

    commands.put("node-2", MemberStatus.LOST);
    commands.put("node-3", MemberStatus.LOST);
    settle();

    assertEquals(MemberStatus.ACTIVE, status(12));
    assertEquals(List.of(), map.replicaSet(0).absent());
    assertFalse(map.contains(id(2)));
  }

  /// The survivor lost its disk before others had copied from it.
  @Test
  void ifTheSurvivorIsLostTooThoseGoOnThatWereForcedOutAndAreBack() {
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    dead(2, policy.survivorAfter());
    dead(3, policy.survivorAfter());
    step();
    there(member(2));
    surplus(2);
    dead(1, SHORT);
    commands.put("node-1", MemberStatus.LOST);
    step();

    assertEquals(List.of(id(2)), map.replicaSet(0).old());
    assertEquals(1, map.replicaSet(0).since(id(2)), "its replica is not void");
  }

  private void surplus(int node) {
    var replicaReport =
        new ReplicaReport(
            map.epoch(), List.of(), List.of(), List.of(), List.of(0), List.of(), 0, 0);
    reports.take(id(node), SampleReports.of(++number, replicaReport), 0);
  }

  /// Their machines may have started without their volumes.
  @Test
  void emptyNodesReplaceNoMembersThatAPartitionWaitsFor() {
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    dead(2, SHORT);
    dead(3, SHORT);
    there(named(12, "node-2"));
    there(named(13, "node-3"));
    step();
    assertEquals(List.of(id(1), id(2), id(3)), map.replicaSet(0).old());
    assertFalse(map.contains(id(12)) || map.contains(id(13)));
  }

  @Test
  void theSurvivorWaitsUntilTheOthersHaveSurelyFallenSilent() {
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    silent = false;
    dead(2, policy.survivorAfter());
    dead(3, policy.survivorAfter());
    step();
    assertEquals(List.of(id(1), id(2), id(3)), map.replicaSet(0).old());
    assertEquals(0, map.replicaSet(0).forced());
  }

  @Test
  void underWaitNothingIsForced() {
    policy = waiting();
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    dead(2, LONG);
    dead(3, LONG);
    step();
    assertEquals(List.of(id(1), id(2), id(3)), map.replicaSet(0).old());
    assertTrue(!map.replicaSet(0).isMoving());
  }

  @Test
  void withAllVotersLostASetIsLeftAsItIs() {
    found(6);
    var set = ReplicaSet.of(1, List.of(id(1), id(2), id(3)));
    map = with(set);
    IntStream.rangeClosed(1, 3).forEach(n -> dead(n, LONG));
    step();
    assertEquals(set, map.replicaSet(0));
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "3, 3", "4, 3", "5, 5", "9, 5"})
  void theCouncilIsOddAndGrowsWithTheCluster(int members, int seats) {
    found(1);
    IntStream.rangeClosed(2, members).forEach(n -> there(member(n)));
    next().ifPresent(later -> map = later);
    assertEquals(seats, map.council().size());
    assertEquals(id(1), map.council().getFirst());
  }

  @Test
  void aDeadSeatIsFilledAfterSomeSecondsAndTheOthersKeepTheirs() {
    found(6);
    dead(2, Duration.ofSeconds(4));
    assertEquals(Optional.empty(), next());
    dead(2, SHORT);
    step();
    assertEquals(List.of(id(1), id(3), id(4), id(5), id(6)), map.council());
  }

  /// Its disk may be an earlier copy, and only the one that is away knows it.
  @Test
  void aSeatIsNotFilledWithAMemberThatHasNotReported() {
    found(4);
    reports.forget(id(4));
    dead(2, SHORT);
    assertEquals(Optional.empty(), next());
    complete(4, map.epoch());
    step();
    assertEquals(List.of(id(1), id(3), id(4)), map.council());
  }

  @Test
  void aNewSeatGoesToTheZoneThatHasTheFewest() {
    found(5);
    for (int n = 1; n <= 5; n++) {
      there(zoned(n, "east"));
    }
    there(zoned(6, "east"));
    there(zoned(7, "west"));
    step();
    dead(2, SHORT);
    step();
    assertTrue(map.council().contains(id(7)));
  }

  @Test
  void aZoneHasAMajorityOnlyWhileTheThirdZoneIsAway() {
    found(3);
    var all = IntStream.rangeClosed(1, 9).mapToObj(n -> zoned(n, "zone-" + n % 3)).toList();
    all.forEach(this::there);
    settle();
    assertEquals(2, mostInOneZone(map.council()));

    List.of(2, 5, 8).forEach(i -> seen.see(all.get(i), Presence.DEAD, LONG));
    settle();
    assertEquals(3, mostInOneZone(map.council()));
    sets().forEach(set -> assertEquals(2, mostInOneZone(set)));

    all.forEach(this::there);
    settle();
    assertEquals(5, map.council().size());
    assertEquals(2, mostInOneZone(map.council()));
    assertEquals(id(1), map.council().getFirst());
    sets().forEach(set -> assertEquals(1, mostInOneZone(set)));
  }

  @Test
  void threeSeatsStayThreeWhenOneHolderIsDeadForGood() {
    found(3);
    dead(2, LONG);
    step();
    assertEquals(3, map.council().size());
    assertTrue(map.council().contains(id(2)));
  }

  @Test
  void fiveSeatsShrinkToThreeWhenNobodyCanTakeOne() {
    found(5);
    dead(2, LONG);
    step();
    assertEquals(3, map.council().size());
    assertFalse(map.council().contains(id(2)));
  }

  /// Found by `simulate --seed 44004539 --scenario mayhem --nodes 3`: soon after all had started,
  /// the only seat went to a node that never came back.
  @Test
  void theOnlySeatIsForAMemberThatIsThere() {
    found(3);
    dead(1, Duration.ofSeconds(1));
    commands.put("node-3", MemberStatus.LEAVING);
    step();
    settle();
    assertFalse(map.council().equals(List.of(id(1))));
  }

  /// Found by `simulate --seed 41000767 --scenario mayhem --nodes 3`: the others left, and nobody
  /// could decide a map any more.
  @Test
  void anOutdatedMemberIsNotLeftAloneOnTheCouncil() {
    found(3);
    outdated.add(id(1));
    commands.put("node-2", MemberStatus.LEAVING);
    commands.put("node-3", MemberStatus.LEAVING);
    step();
    settle();
    assertEquals(List.of(id(1), id(2), id(3)), map.council());
    outdated.clear();
    settle();
    assertEquals(List.of(id(1)), map.council());
  }

  @Test
  void aDamagedReplicaRejoinsAndTheOthersMustAgreeMeanwhile() {
    found(3);
    complete(1, map.epoch());
    complete(2, map.epoch());
    damaged(3, map.epoch());
    step();
    var set = map.replicaSet(0);
    assertEquals(List.of(id(1), id(2)), set.old().stream().sorted().toList());
    assertEquals(3, set.target().size());
    assertEquals(map.epoch(), set.since(id(3)));
    assertTrue(!map.replicaSet(1).isMoving());
    settle();
    assertEquals(3, map.replicaSet(0).old().size());
  }

  @Test
  void aDamagedReplicaStaysWhileItsPartitionCannotDoWithoutIt() {
    found(3);
    complete(1, map.epoch());
    damaged(2, map.epoch());
    damaged(3, map.epoch());
    assertEquals(Optional.empty(), next());
    complete(2, map.epoch());
    seen.see(member(1), Presence.DEAD, Duration.ZERO);
    assertEquals(Optional.empty(), next());
  }

  /// Found by seed 78009784 of mayhem: the sound voter had restarted, and the damaged replica was
  /// the only one that it could compare with.
  @Test
  void theSoundReplicaOfTwoGoesOnAlone() {
    found(2);
    behind(1, map.epoch());
    damaged(2, map.epoch());
    step();
    var set = map.replicaSet(0);
    assertEquals(List.of(id(1)), set.old());
    assertEquals(map.epoch(), set.forced());
    assertEquals(List.of(), set.absent());
    assertEquals(map.epoch(), set.since(id(2)));
    settle();
    assertEquals(2, map.replicaSet(0).old().size());
  }

  /// Found by seed 81002133 of mayhem: the damage came to light after the partition had gone on
  /// with this survivor.
  @Test
  void ifTheSurvivorsReplicaIsDamagedThoseThatReturnedGoOn() {
    found(3);
    var set = ReplicaSet.of(1, List.of(id(1), id(2), id(3)));
    map = with(set.forced(2, List.of(id(1)), List.of(id(1)), List.of(id(2), id(3))));
    damaged(1, map.epoch());
    for (int returned : List.of(2, 3)) {
      var replicaReport =
          new ReplicaReport(
              map.epoch(), List.of(), List.of(), List.of(), List.of(0), List.of(), 0, 0);
      reports.take(id(returned), SampleReports.of(++number, replicaReport), 0);
    }
    step();
    var next = map.replicaSet(0);
    assertEquals(List.of(id(2), id(3)), next.old());
    assertEquals(List.of(1L, 1L), next.old().stream().map(next::since).toList());
    settle();
    assertEquals(3, map.replicaSet(0).old().size());
    assertTrue(map.replicaSet(0).since(id(1)) > 1);
  }

  /// Its replica was erased, and with it what the others lacked.
  @Test
  void aVoterThatReturnsWhileAnotherReplicaIsDamagedKeepsItsReplica() {
    found(5);
    var set = ReplicaSet.of(1, List.of(id(1), id(2), id(3)));
    map = with(set.forced(2, List.of(id(1)), List.of(id(1), id(4), id(5)), List.of(id(2), id(3))));
    dead(3, LONG);
    complete(1, map.epoch());
    damaged(4, map.epoch());
    surplus(2);
    step();

    assertTrue(map.replicaSet(0).contains(id(2)));
    assertEquals(1, map.replicaSet(0).since(id(2)), "its replica is not void");
    assertEquals(map.epoch(), map.replicaSet(0).since(id(4)));
    assertEquals(map.epoch(), map.replicaSet(0).reunited());
  }

  /// It waited for ever, because one of the old voters was lost.
  @Test
  void aNewVoterWithADamagedReplicaRejoinsAlthoughAnOldVoterIsLost() {
    found(5);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    dead(3, SHORT);
    there(named(13, "node-3"));
    step();
    var joining =
        map.replicaSet(0).target().stream().filter(node -> !map.replicaSet(0).old().contains(node));
    NodeId joiner = joining.findFirst().orElseThrow();
    complete(1, map.epoch());
    complete(2, map.epoch());
    damaged(joiner, map.epoch());
    step();
    assertEquals(map.epoch(), map.replicaSet(0).since(joiner));
    assertTrue(map.replicaSet(0).old().containsAll(List.of(id(1), id(2), id(3))));
  }

  @Test
  void ifTheOnlyOldReplicaIsDamagedTheNewOnesGoOnOfWhichOneIsComplete() {
    found(3);
    map = with(ReplicaSet.of(1, List.of(id(1))).moving(2, List.of(id(1), id(2), id(3))));
    damaged(1, map.epoch());
    complete(2, map.epoch());
    behind(3, map.epoch());
    step();
    assertEquals(List.of(id(2), id(3)), map.replicaSet(0).old().stream().sorted().toList());
  }

  /// The partition went on with it, and then with a new voter that had copied nothing. The sound
  /// replica was on a node that was only away.
  @Test
  void aDamagedReplicaIsNoSurvivor() {
    found(3);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2))).moving(2, List.of(id(1), id(2), id(3))));
    damaged(1, map.epoch());
    behind(3, map.epoch());
    dead(2, policy.survivorAfter());
    next().ifPresent(later -> assertEquals(map.replicaSet(0), later.replicaSet(0)));

    there(member(2));
    behind(2, map.epoch());
    step();
    assertEquals(List.of(id(2)), map.replicaSet(0).old());
    assertEquals(1, map.replicaSet(0).since(id(2)), "its replica is not void");
  }

  /// It cannot vote, and it kept its place for ever, also when the others were back.
  @Test
  void anOutdatedNodeIsNoSurvivor() {
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))));
    outdated.add(id(1));
    dead(2, policy.survivorAfter());
    dead(3, policy.survivorAfter());
    step();
    assertEquals(List.of(id(1), id(2), id(3)), map.replicaSet(0).old());
  }

  /// It kept its disk because the other one is no majority of two, and did not vote.
  @Test
  void anOutdatedVoterOfTwoRejoinsIfTheOtherOneIsComplete() {
    found(2);
    outdated.add(id(2));
    behind(1, map.epoch());
    step();
    assertEquals(2, map.replicaSet(0).old().size());
    assertEquals(List.of(id(1)), map.replicaSet(1).old());
    complete(1, map.epoch());
    step();
    assertEquals(List.of(id(1)), map.replicaSet(0).old());
    assertEquals(0, map.replicaSet(0).forced());
    assertEquals(map.epoch(), map.replicaSet(0).since(id(2)));
  }

  /// It kept its disk because the partition could not do without its vote, but it had none.
  @Test
  void anOutdatedNodeThatWasStillCopyingIsDispensable() {
    found(2);
    map = with(ReplicaSet.of(1, List.of(id(1))).moving(2, List.of(id(1), id(2))));
    map =
        map.next(
            map.members(),
            List.of(id(1)),
            Collections.nCopies(map.replicaSets().size(), map.replicaSet(0)));
    var snapshot = new LivenessTracker().observe(map, seen.liveness(new Now(0, 0)), new Now(0, 0));
    assertFalse(StopReservations.isDispensable(id(2), map, snapshot, reports));
    complete(1, map.epoch());
    assertTrue(StopReservations.isDispensable(id(2), map, snapshot, reports));
    assertFalse(StopReservations.isDispensable(id(1), map, snapshot, reports));
  }

  /// The damage came to light when others copied from the survivor.
  @Test
  void aVoterThatIsStillCopyingDoesNotReplaceADamagedSurvivor() {
    found(3);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2))).moving(2, List.of(id(1), id(2), id(3))));
    complete(1, map.epoch());
    behind(3, map.epoch());
    dead(2, policy.survivorAfter());
    step();
    assertEquals(List.of(id(1)), map.replicaSet(0).old());

    damaged(1, map.epoch());
    behind(3, map.epoch());
    next().ifPresent(later -> assertEquals(List.of(id(1)), later.replicaSet(0).old()));
    there(member(2));
    surplus(2);
    step();
    assertEquals(List.of(id(2)), map.replicaSet(0).old());
  }

  /// The others had acknowledged writes that the survivor missed. These are also on the new voters,
  /// which were about to give way to a node that had joined since.
  @Test
  void theSurvivorGoesOnWithTheNewVotersThatAreCopying() {
    found(6);
    var copying = List.of(id(1), id(4), id(5));
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3))).moving(2, copying));
    complete(1, map.epoch());
    behind(4, map.epoch());
    behind(5, map.epoch());
    dead(2, policy.survivorAfter());
    dead(3, policy.survivorAfter());
    step();
    assertEquals(List.of(id(1)), map.replicaSet(0).old());
    assertEquals(copying, map.replicaSet(0).target());
  }

  /// What the damaged replica and the one that is away had acknowledged was missing for a while.
  @Test
  void newVotersGoOnOnlyTogether() {
    found(3);
    map = with(ReplicaSet.of(1, List.of(id(1))).moving(2, List.of(id(1), id(2), id(3))));
    damaged(1, map.epoch());
    complete(2, map.epoch());
    behind(3, map.epoch());
    dead(3, SHORT);
    next().ifPresent(later -> assertEquals(List.of(id(1)), later.replicaSet(0).old()));
    dead(3, LONG);
    step();
    assertEquals(List.of(id(2)), map.replicaSet(0).old());
  }

  @Test
  void aReturningMemberThatLeavesTakesNoPlaceIfThereIsRoom() {
    found(4);
    map =
        with(
            ReplicaSet.of(1, List.of(id(1), id(2), id(3)))
                .forced(2, List.of(id(1)), List.of(id(1)), List.of(id(2), id(3))));
    dead(3, LONG);
    dead(4, LONG);
    commands.put("node-2", MemberStatus.LEAVING);
    surplus(2);
    step();
    assertTrue(
        map.replicaSet(0).target().containsAll(List.of(id(1), id(2))), "" + map.replicaSet(0));
  }

  @Test
  void aReturnedVoterGoesOnInsteadOfADamagedSurvivorAlthoughItIsLeaving() {
    found(5);
    var set = ReplicaSet.of(1, List.of(id(1), id(2), id(3)));
    map = with(set.forced(2, List.of(id(1)), List.of(id(1)), List.of(id(2), id(3))));
    dead(3, LONG);
    damaged(1, map.epoch());
    surplus(2);
    commands.put("node-2", MemberStatus.LEAVING);
    step();
    assertEquals(List.of(id(2)), map.replicaSet(0).old());
    settle();
    assertEquals(3, map.replicaSet(0).old().size());
    assertFalse(map.replicaSet(0).contains(id(2)));
  }

  /// The third one had no place, and the two others could not agree without it.
  @Test
  void threeThatReturnedAllStayInsteadOfADamagedSurvivor() {
    found(4);
    var set = ReplicaSet.of(1, List.of(id(1), id(2), id(3)));
    map =
        with(
            set.moving(1, List.of(id(1), id(2), id(3), id(4)))
                .moved(1)
                .forced(2, List.of(id(1)), List.of(id(1)), List.of(id(2), id(3), id(4))));
    damaged(1, map.epoch());
    List.of(2, 3, 4).forEach(this::surplus);
    step();
    assertEquals(3, map.replicaSet(0).target().size());
  }

  @Test
  void theSoundReplicaOfTwoGoesOnUnderWaitTooBecauseItHasEveryWrite() {
    policy = waiting();
    found(2);
    behind(1, map.epoch());
    damaged(2, map.epoch());
    step();
    assertEquals(List.of(id(1)), map.replicaSet(0).old());
  }

  @Test
  void underWaitEachVoterThatIsLeftOutMustBeGivenUp() {
    policy = waiting();
    found(6);
    map = with(ReplicaSet.of(1, List.of(id(1), id(2), id(3), id(4), id(5))));
    List.of(2, 3, 4, 5).forEach(node -> dead(node, LONG));
    List.of(3, 4, 5).forEach(node -> commands.put("node-" + node, MemberStatus.LOST));
    step();
    assertEquals(0, map.replicaSet(0).forced());

    commands.put("node-2", MemberStatus.LOST);
    step();
    assertEquals(List.of(id(1)), map.replicaSet(0).old());
  }

  private static MapPolicy waiting() {
    return new MapPolicy(
        LONG.minusSeconds(1), SHORT, Duration.ofSeconds(10), MajorityLoss.WAIT, LONG, 256);
  }

  private void behind(int node, long epoch) {
    var replicaReport =
        new ReplicaReport(epoch, List.of(0), List.of(), List.of(), List.of(), List.of(), 0, 0);
    reports.take(id(node), SampleReports.of(++number, replicaReport), 0);
  }

  private void damaged(int node, long epoch) {
    damaged(id(node), epoch);
  }

  private void damaged(NodeId node, long epoch) {
    var zero = List.of(0);
    var replicaReport = new ReplicaReport(epoch, zero, List.of(), List.of(), List.of(), zero, 0, 0);
    reports.take(node, SampleReports.of(++number, replicaReport), 0);
  }

  private void found(int members) {
    var all = IntStream.rangeClosed(1, members).mapToObj(MapPlannerTest::member).toList();
    all.forEach(this::there);
    map =
        new GenesisSettings(members, new Partitions(16), 3, 8, ClusterVersion.OLDEST, false)
            .found(5, all)
            .withVersion(ClusterVersion.NEWEST);
  }

  private ClusterMap with(ReplicaSet set) {
    var sets = new ArrayList<>(map.replicaSets());
    sets.set(0, set);
    return new ClusterMap(
            5, 2, map.partitions(), 3, map.virtualNodes(), map.members(), map.council(), sets)
        .withVersion(map.version());
  }

  private Optional<ClusterMap> next() {
    return planner().next(input());
  }

  private MapPlanner planner() {
    return new MapPlanner(policy, new TargetSets(), rules);
  }

  private PlannerInput input() {
    var snapshot = new LivenessTracker().observe(map, seen.liveness(new Now(0, 0)), new Now(0, 0));
    return new PlannerInput(
        map,
        snapshot,
        reports,
        _ -> silent,
        outdated::contains,
        _ -> false,
        Map.copyOf(commands),
        map.replication());
  }

  private void step() {
    map = next().orElseThrow();
    assertTrue(map.isSound());
  }

  /// Everybody that is seen copies what it has to, until nothing is due.
  private void settle() {
    for (int round = 0; round < 50; round++) {
      seen.liveness(new Now(0, 0)).stream()
          .filter(observed -> observed.presence() == Presence.ALIVE)
          .forEach(observed -> complete(observed.member().id(), map.epoch()));
      var next = next();
      if (next.isEmpty()) {
        return;
      }
      map = next.get();
      assertTrue(map.isSound());
    }
    throw new AssertionError("the map does not come to rest");
  }

  private long mostInOneZone(List<NodeId> nodes) {
    var zones = nodes.stream().map(node -> map.member(node).orElseThrow().zone()).toList();
    return zones.stream().mapToLong(z -> zones.stream().filter(z::equals).count()).max().orElse(0);
  }

  private List<List<NodeId>> sets() {
    return map.replicaSets().stream().map(set -> set.old().stream().sorted().toList()).toList();
  }

  private List<List<NodeId>> targets() {
    return new TargetSets()
        .of(map, map.members()).stream().map(set -> set.stream().sorted().toList()).toList();
  }

  private List<Integer> moving() {
    return IntStream.range(0, 16).filter(p -> map.replicaSet(p).isMoving()).boxed().toList();
  }

  private void complete(int node, long epoch) {
    complete(id(node), epoch);
  }

  private void complete(NodeId node, long epoch) {
    reports.take(node, SampleReports.of(++number, ReplicaReport.nothing(epoch)), 0);
  }

  /// A node that is alive, and has reported.
  private void there(MapMember member) {
    complete(member.id(), 0);
    seen.see(member, Presence.ALIVE, Duration.ZERO);
  }

  private void dead(int node, Duration since) {
    seen.see(member(node), Presence.DEAD, since);
  }

  private MemberStatus status(int node) {
    return map.member(id(node)).orElseThrow().status();
  }

  private static MapPolicy moves(int atOnce) {
    var policy = MapPolicy.DEFAULT;
    return new MapPolicy(
        policy.evictionDelay(),
        policy.seatDelay(),
        policy.lease(),
        policy.onMajorityLoss(),
        policy.survivorAfter(),
        atOnce);
  }

  private static MapMember member(int node) {
    return named(node, "node-" + node);
  }

  private static MapMember named(int node, String name) {
    return MapMember.active(id(node), name, "", 1, address(node));
  }

  private static MapMember zoned(int node, String zone) {
    return MapMember.active(id(node), "node-" + node, zone, 1, address(node));
  }

  private static NodeId id(int node) {
    return new NodeId(node);
  }

  private static Address address(int node) {
    return new Address("10.0.0." + node, 7400);
  }
}
