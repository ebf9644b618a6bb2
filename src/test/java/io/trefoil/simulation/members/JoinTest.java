package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.JoinProgress;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.stabilization.protocol.CopyPolicy;
import io.trefoil.runtime.view.Readiness;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes join a running cluster. Only 8 of 64 partitions move at once, so that a join takes several
/// maps, as it does in production. The invariant `ReadyMeansFilled` watches every run.
@Tag("simulation")
class JoinTest {

  private static final Duration LONG = Duration.ofMinutes(2);
  private static final Duration SOON = Duration.ofSeconds(5);
  private static final MapPolicy USUAL = MapPolicy.DEFAULT;
  private static final MapPolicy IN_STEPS =
      new MapPolicy(
          USUAL.evictionDelay(),
          USUAL.seatDelay(),
          USUAL.lease(),
          USUAL.onMajorityLoss(),
          USUAL.survivorAfter(),
          8);

  private Cluster cluster;

  static LongStream seeds() {
    return Seeds.some(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyNodeSeesAStableClusterWhenTheLastNewNodeIsReady(long seed) {
    found(settings(seed, 7, 3));
    cluster.world.startAll();
    cluster.await(LONG, "all are ready", this::areAllReady);

    for (int step = 0; step < 200; step++) {
      for (Host host : cluster.world.hosts()) {
        var maps = host.node().maps();
        assertTrue(maps.summary().isStableIn(maps.epoch()), host + " in step " + step);
      }
      cluster.run(Duration.ofMillis(20));
    }
    cluster.assertClean();
  }

  /// The links are slow, so that members report while they still compare their replicas.
  @ParameterizedTest
  @MethodSource("seeds")
  void aJoinCountsDownFromTheWholeShareAndDisturbsNobody(long seed) {
    found(settings(seed, 4, 3));
    var slow = LinkQuality.GOOD.taking(Duration.ofMillis(80), Duration.ofMillis(120));
    cluster.world.apply(new Fault.Links(slow));
    cluster.world.startAll();
    var left = new ArrayList<Integer>();
    cluster.await(
        LONG,
        "it is ready",
        () -> {
          cluster.node(3).join().ifPresent(join -> left.add(join.left()));
          for (int host = 0; host < 3; host++) {
            Node node = cluster.node(host);
            assertTrue(node.isReady());
            assertEquals(0, node.maps().summary().underReplicated());
            node.maps().joins().forEach(join -> assertEquals(Optional.empty(), join.obstacle()));
          }
          return cluster.node(3).isReady();
        });

    assertEquals(held(3), left.getFirst());
    assertEquals(left.stream().sorted().toList().reversed(), left);
    assertEquals(0, left.getLast());
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeWithAWipedDiskJoinsUnderItsOldName(long seed) {
    found(settings(seed, 3, 3).with(new CopyPolicy(2_000, 100, Duration.ofHours(1))));
    write();
    cluster.world.apply(new Fault.Wipe(2));
    cluster.await(LONG, "it joins", () -> cluster.node(2).join().isPresent());
    assertEquals(64, join(2).share());
    cluster.await(
        LONG,
        "it has half of its data",
        () -> {
          assertTrue(cluster.node(0).maps().summary().underReplicated() > 0);
          return cluster.node(2).registers().keys() >= 50;
        });

    cluster.await(LONG, "it is ready", () -> cluster.node(2).isReady());
    assertEquals(64, held(2));
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRestartNeitherEndsAJoinNorSetsItBack(long seed) {
    found(settings(seed, 4, 3));
    cluster.world.startAll();
    awaitHalf(3);
    int left = join(3).left();
    restart(3);
    cluster.await(SOON, "it has a lease", () -> cluster.node(3).mayVote());
    assertFalse(cluster.node(3).isReady());
    assertTrue(join(3).left() <= left);

    cluster.await(LONG, "it is ready", () -> cluster.node(3).isReady());
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMemberThatRestartsWhileDataMovesIsReadyWithItsLease(long seed) {
    found(settings(seed, 5, 3));
    cluster.world.start(cluster.world.host(3));
    cluster.await(LONG, "it has joined", () -> cluster.node(3).isReady());
    cluster.world.start(cluster.world.host(4));
    awaitHalf(4);
    assertReadyWithItsLeaseAfterARestart(3);
    assertReadyWithItsLeaseAfterARestart(0);
    cluster.assertClean();
  }

  @Test
  void aClusterThatIsSmallerThanItsReplicationFactorGrows() {
    found(settings(1, 2, 1));
    cluster.world.startAll();
    cluster.await(LONG, "all are ready", this::areAllReady);
    assertEquals(64, held(1));
    cluster.assertClean();
  }

  @Test
  void aNodeWithoutAShareBecomesReady() {
    found(settings(1, 8, 3).with(new Partitions(2)));
    cluster.world.startAll();
    cluster.await(LONG, "all are ready", this::areAllReady);
    assertTrue(IntStream.range(3, 8).anyMatch(host -> held(host) == 0));
    cluster.assertClean();
  }

  @Test
  void aDeadMemberDoesNotHoldUpAJoin() {
    Duration never = Duration.ofHours(1);
    var patient =
        new MapPolicy(never, USUAL.seatDelay(), USUAL.lease(), USUAL.onMajorityLoss(), never, 8);
    found(settings(1, 4, 3).with(patient));
    cluster.crash(2);
    cluster.world.start(cluster.world.host(3));
    cluster.await(Duration.ofSeconds(29), "it is ready", () -> cluster.node(3).isReady());
    cluster.assertClean();
  }

  @Test
  void aFullDiskBlocksOnlyItsOwnJoinAndIsNamedUntilItHasSpace() {
    found(settings(1, 5, 3));
    write();
    cluster.world.startAll();
    measure(4, 100);
    cluster.await(LONG, "one has joined", () -> cluster.node(3).isReady());
    cluster.await(LONG, "the other is blocked", () -> isBlocked(4));
    Readiness readiness = Readiness.of(cluster.node(4), Optional.empty());
    assertFalse(readiness.ready());
    assertTrue(readiness.isJoinBlocked());
    assertEquals(
        "The node cannot finish joining: %s has a full disk; %d of its %d partitions are left to copy."
            .formatted(cluster.world.host(4).name(), join(4).left(), join(4).share()),
        readiness.reason());

    for (int host = 0; host < 3; host++) {
      assertReadyWithItsLeaseAfterARestart(host);
    }

    measure(4, 50);
    cluster.await(LONG, "all are ready", this::areAllReady);
    cluster.assertClean();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void nothingMovesToAJoiningNodeThatCannotReceiveIt(boolean isFull) {
    Duration never = Duration.ofHours(1);
    found(
        settings(1, 4, 3)
            .with(
                new MapPolicy(
                    never, USUAL.seatDelay(), USUAL.lease(), USUAL.onMajorityLoss(), never, 8)));
    write();
    cluster.world.startAll();
    awaitHalf(3);
    if (isFull) {
      measure(3, 100);
    } else {
      cluster.crash(3);
    }
    cluster.run(Duration.ofSeconds(30));

    ClusterMap map = cluster.node(0).map().orElseThrow();
    assertEquals(List.of(), map.replicaSets().stream().filter(ReplicaSet::isMoving).toList());
    assertTrue(cluster.node(0).maps().joins().getFirst().obstacle().isPresent());
    cluster.world.startAll();
    measure(3, 50);
    cluster.await(LONG, "all are ready", this::areAllReady);
    cluster.assertClean();
  }

  @Test
  void aDecommissionCancelsABlockedJoin() {
    found(settings(1, 4, 3));
    write();
    cluster.world.startAll();
    measure(3, 100);
    cluster.await(LONG, "it is blocked", () -> isBlocked(3));

    cluster.world.apply(new Fault.ChangeStatus(3, MemberStatus.LEAVING));
    cluster.await(LONG, "all are ready", this::areAllReady);
    cluster.assertClean();
  }

  @Test
  void aJoinNamesTheMembersThatHaveItsData() {
    found(settings(1, 6, 5));
    cluster.crash(3);
    cluster.crash(4);
    cluster.world.start(cluster.world.host(5));
    cluster.await(LONG, "it is blocked", () -> isBlocked(5));
    String obstacle = join(5).obstacle().orElseThrow();
    String names =
        "(%s is away, %s is away)"
            .formatted(cluster.world.host(3).name(), cluster.world.host(4).name());
    assertTrue(obstacle.startsWith("most replicas of ") && obstacle.endsWith(names), obstacle);

    cluster.world.startAll();
    cluster.await(LONG, "all are ready", this::areAllReady);
    cluster.assertClean();
  }

  private static WorldSettings settings(long seed, int hosts, int seeds) {
    return WorldSettings.of(seed, hosts).withSeeds(seeds).with(IN_STEPS);
  }

  private void found(WorldSettings settings) {
    cluster = new Cluster(settings);
    cluster.world.startSeeds();
    cluster.await(
        LONG, "it is founded", () -> areAllReady() && DataLossGuard.isStable(cluster.world));
  }

  private void write() {
    for (int key = 0; key < 100; key++) {
      cluster.ask(0, Cluster.put(new Key("k" + key), "v", new Condition.Always()));
    }
  }

  private void measure(int host, int usePercent) {
    cluster.world.tell(cluster.world.host(host), new Notice.DiskMeasured(usePercent, false));
  }

  private void restart(int host) {
    cluster.crash(host);
    cluster.world.apply(new Fault.Restart(host));
  }

  private void assertReadyWithItsLeaseAfterARestart(int host) {
    restart(host);
    cluster.await(SOON, "it has a lease", () -> cluster.node(host).mayVote());
    assertTrue(cluster.node(host).isInService());
    cluster.await(Duration.ofSeconds(1), "its slow start ends", cluster.node(host)::isReady);
  }

  private void awaitHalf(int host) {
    cluster.await(
        LONG,
        "it has half of its share",
        () -> cluster.node(host).join().filter(j -> j.left() * 2 <= j.share()).isPresent());
  }

  private boolean areAllReady() {
    return cluster.world.running().stream().map(Host::node).allMatch(Node::isReady);
  }

  private JoinProgress join(int host) {
    return cluster.node(host).join().orElseThrow();
  }

  private boolean isBlocked(int host) {
    return cluster.node(host).join().flatMap(JoinProgress::obstacle).isPresent();
  }

  private int held(int host) {
    Node node = cluster.node(host);
    ClusterMap map = node.map().orElseThrow();
    return (int) map.replicaSets().stream().filter(set -> set.old().contains(node.id())).count();
  }
}
