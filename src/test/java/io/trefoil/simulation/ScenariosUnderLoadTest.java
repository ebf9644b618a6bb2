package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.history.Linearizability;
import io.trefoil.simulation.invariant.ForcedPartitions;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Clients work while the cluster is split, paused, extended, cut off from power or restarted node
/// by node. `-Dtrefoil.seeds=200` runs more seeds than the build does.
@Tag("simulation")
class ScenariosUnderLoadTest {

  private static final Duration SOON = Duration.ofSeconds(90);
  private static final MapPolicy HASTY =
      new MapPolicy(
          MapPolicy.DEFAULT.evictionDelay(),
          MapPolicy.DEFAULT.seatDelay(),
          MapPolicy.DEFAULT.lease(),
          MajorityLoss.SURVIVOR,
          Duration.ZERO,
          MapPolicy.DEFAULT.movesAtOnce());

  static LongStream seeds() {
    return Seeds.some(3);
  }

  /// For some keys two of three voters are among the two nodes that are cut off.
  @ParameterizedTest
  @MethodSource("seeds")
  void whatTheSmallSideOfASplitAcknowledgedIsThereAfterwards(long seed) {
    assertEquals(List.of(), lostAfterASplit(seed, MapPolicy.DEFAULT));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void itIsBroughtBackIfSurvivorsWentOnWithoutIt(long seed) {
    assertEquals(List.of(), lostAfterASplit(seed, HASTY));
  }

  /// Two voters of the key are cut off, write it, and lose power. Then the third goes on alone.
  @RuleTest(Rule.REUNITE)
  void votersThatWereGivenUpBringTheirWriteBack(Set<Rule> rules) {
    Cluster cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 5).with(HASTY), rules);
    cluster.await(SOON, "it is stable", () -> isReunited(cluster));
    var key = new Key("key");
    List<Integer> two = cluster.replicas(key).subList(0, 2);
    cluster.world.apply(new Fault.Split(List.of(two)));
    var put = Cluster.put(key, "kept", new Condition.Always());
    assertInstanceOf(Outcome.Done.class, cluster.ask(two.getFirst(), put));
    two.forEach(cluster::crash);
    cluster.await(SOON, "it goes on", () -> Collections.disjoint(two, cluster.replicas(key)));
    cluster.world.apply(new Fault.Heal());
    cluster.run(SOON);
    assertEquals(
        Optional.of(Cluster.value("kept")), Cluster.found(cluster.ask(0, Cluster.get(key))));
  }

  /// Splits five nodes three to two for 45 s, and writes on the small side at once.
  ///
  /// @return the keys whose acknowledged values are gone after the split
  private static List<Key> lostAfterASplit(long seed, MapPolicy policy) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 5).with(policy));
    cluster.world.apply(new Fault.Split(List.of(List.of(3, 4))));
    var keys = IntStream.range(0, 40).mapToObj(number -> new Key("key-" + number)).toList();
    var answers = new ArrayList<List<Optional<Outcome>>>();
    for (Key key : keys) {
      answers.add(new ArrayList<>());
      cluster.begin(3, Cluster.put(key, "kept", new Condition.Always()), answers.getLast());
    }
    cluster.run(Duration.ofSeconds(45));
    cluster.world.apply(new Fault.Reconnect());
    cluster.await(SOON, "it is stable", () -> isReunited(cluster));
    var acknowledged =
        IntStream.range(0, keys.size())
            .filter(i -> answers.get(i).getFirst().orElseThrow() instanceof Outcome.Done)
            .mapToObj(keys::get)
            .toList();
    assertFalse(acknowledged.isEmpty());
    return acknowledged.stream()
        .filter(key -> Cluster.found(cluster.ask(0, Cluster.get(key))).isEmpty())
        .toList();
  }

  /// Right after the split the steward may still hold the others dead, and call the rest stable.
  private static boolean isReunited(Cluster cluster) {
    return DataLossGuard.isStable(cluster.world)
        && cluster.node(0).map().orElseThrow().replicaSets().stream()
            .allMatch(set -> set.absent().isEmpty());
  }

  /// A minute outlasts the eviction delay, but nobody is given up after it: partitions with two
  /// voters on the other side wait for them.
  @ParameterizedTest
  @MethodSource("seeds")
  void afterASplitThereIsOneViewAndNoConflict(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, Cluster.NODES));
    splitForAMinute(cluster);
    cluster.assertClean();
  }

  /// If survivors go on as soon as the others are evicted, what only these acknowledged is lost. It
  /// is on record: the exception that docs/start/guarantees.md names.
  @ParameterizedTest
  @MethodSource("seeds")
  void afterASplitOnlyKeysOfForcedPartitionsMayHaveLostAWrite(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, Cluster.NODES).with(HASTY));
    var forcedPartitions = new ForcedPartitions(MajorityLoss.SURVIVOR);
    cluster.world.observe(forcedPartitions);
    splitForAMinute(cluster);
    cluster.history.byKey().entrySet().stream()
        .filter(key -> !forcedPartitions.contains(key.getKey()))
        .flatMap(key -> Linearizability.violation(Set.of(key.getKey()), key.getValue(), 0).stream())
        .forEach(message -> cluster.world.violated("history", message));
    assertEquals(List.of(), cluster.world.violations(), cluster::toString);
  }

  private static void splitForAMinute(Cluster cluster) {
    var load = new Load(cluster);
    run(cluster, 2_000);
    int small = List.of(1, 3, 5).get(cluster.random.nextInt(3));
    var side = IntStream.range(0, small).boxed().toList();
    cluster.world.apply(new Fault.Split(List.of(side)));
    cluster.run(Duration.ofSeconds(60));
    cluster.world.apply(new Fault.Reconnect());
    endsWell(cluster, load);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aPausedNodeReturnsAndNoOtherIsDeclaredDead(long seed) {
    Cluster cluster = Cluster.ready(seed);
    var load = new Load(cluster);
    run(cluster, 2_000);
    Host frozen = cluster.world.host(cluster.anyRunning());
    cluster.world.apply(new Fault.Pause(frozen.number()));
    cluster.run(Duration.ofSeconds(30));
    cluster.world.apply(new Fault.Resume(frozen.number()));
    endsWell(cluster, load);
    cluster.assertClean();
    assertEquals(0, cluster.removals(id -> !id.equals(frozen.id())), "false removals " + cluster);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeJoinsUnderLoadAndNoRequestFails(long seed) {
    Cluster cluster = new Cluster(WorldSettings.of(seed, 6).withSeeds(5));
    cluster.world.startSeeds();
    run(cluster, 10_000);
    var load = new Load(cluster);
    run(cluster, 3_000);
    cluster.world.apply(new Fault.Restart(5));
    endsWell(cluster, load);
    cluster.assertClean();
    Host joiner = cluster.world.host(5);
    ClusterMap map = cluster.node(0).map().orElseThrow();
    assertTrue(map.replicaSets().stream().anyMatch(set -> set.contains(joiner.id())));
    assertEquals(0, load.failed(), "failed requests " + cluster);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void afterAPowerCutEveryAcknowledgedWriteIsThere(long seed) {
    Cluster cluster = Cluster.ready(seed);
    var load = new Load(cluster);
    run(cluster, 5_000);
    cluster.world.hosts().forEach(host -> cluster.crash(host.number()));
    run(cluster, 3_000);
    cluster.world.startAll();
    endsWell(cluster, load);
    cluster.assertClean();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aRollingRestartFailsNoRequestAndMovesNothing(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    var load = new Load(cluster);
    run(cluster, 3_000);
    List<ReplicaSet> before = cluster.node(0).map().orElseThrow().replicaSets();
    for (Host host : cluster.world.hosts()) {
      cluster.world.apply(new Fault.Stop(host.number(), false));
      run(cluster, 1_000);
      cluster.world.apply(new Fault.Restart(host.number()));
      cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    }
    endsWell(cluster, load);
    cluster.assertClean();
    assertEquals(before, cluster.node(0).map().orElseThrow().replicaSets());
    assertEquals(0, load.failed(), "failed requests " + cluster);
  }

  /// Lets some time pass; the seed decides the last part of it.
  private static void run(Cluster cluster, long millis) {
    cluster.run(Duration.ofMillis(millis + cluster.random.nextLong(millis)));
  }

  private static void endsWell(Cluster cluster, Load load) {
    run(cluster, 3_000);
    load.stop();
    cluster.run(Duration.ofSeconds(5));
    cluster.await(
        SOON, "it is stable", () -> allRun(cluster) && DataLossGuard.isStable(cluster.world));
    assertTrue(load.done() > 50, () -> "operations: " + load.done() + " " + cluster);
    Invariants.atRest(cluster.world);
  }

  private static boolean allRun(Cluster cluster) {
    return cluster.world.hosts().stream().allMatch(host -> host.status() == Host.Status.UP);
  }
}
