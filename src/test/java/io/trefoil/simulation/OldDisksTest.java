package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host.Status;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A node's folder is replaced by an earlier copy, or a copy of it runs beside the node.
/// `-Dtrefoil.seeds=200` runs more seeds than the build does.
@Tag("simulation")
class OldDisksTest {

  private static final Key KEY = new Key("key");
  private static final Duration SOON = Duration.ofSeconds(90);

  static LongStream seeds() {
    return Seeds.some(5);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyHistoryIsLinearizable(long seed) {
    Report report = Simulation.run(SimulationSettings.of(seed, 5, Scenario.OLD_DISKS));
    assertTrue(report.isClean(), report::summary);
  }

  /// The read needs the node whose disk was replaced.
  @RuleTest(Rule.REFUSE_OLD_DISKS)
  void anOldDiskBringsNoDeletedKeyBack(Set<Rule> rules) {
    Cluster cluster = deleted(Seeds.any(), rules);
    cluster.world.apply(new Fault.Restore(1));
    cluster.run(SOON);
    cluster.crash(2);
    assertEquals(Optional.empty(), ((Outcome.Found) cluster.ask(0, Cluster.get(KEY))).record());
  }

  /// The disk is copied, the key is deleted, its tombstone is removed everywhere. The copy still
  /// has the value.
  @ParameterizedTest
  @MethodSource("seeds")
  void aDeletedKeyStaysDeletedWhenADiskFromBeforeReturns(long seed) {
    Cluster cluster = deleted(seed, Rule.ALL);
    NodeId before = cluster.world.host(1).id();

    cluster.world.apply(new Fault.Restore(1));

    endsWithoutTheKey(cluster, before);
  }

  /// All nodes lose power, so that only the disks remember.
  @ParameterizedTest
  @MethodSource("seeds")
  void itStaysDeletedAlsoIfAllNodesWereStopped(long seed) {
    Cluster cluster = deleted(seed, Rule.ALL);
    NodeId before = cluster.world.host(1).id();

    List.of(0, 1, 2).forEach(cluster::crash);
    cluster.world.apply(new Fault.Restore(1));
    cluster.run(Duration.ofMillis(cluster.random.nextLong(3_000)));
    cluster.world.startAll();

    endsWithoutTheKey(cluster, before);
  }

  /// The council that is left has one member. The copy knows one of three, and hears of the change
  /// only after it has reported for a while.
  @ParameterizedTest
  @MethodSource("seeds")
  void itStaysDeletedAlsoIfTheNodeHadLeft(long seed) {
    Cluster cluster = deleted(seed, Rule.ALL);
    NodeId before = cluster.world.host(1).id();

    cluster.world.apply(new Fault.ChangeStatus(1, MemberStatus.LEAVING));
    cluster.run(Duration.ofSeconds(20));
    cluster.world.apply(new Fault.Stop(1, true));
    cluster.run(Duration.ofSeconds(20));
    cluster.world.apply(new Fault.OneWay(0, 1));
    cluster.world.apply(new Fault.OneWay(2, 1));
    cluster.world.apply(new Fault.Restore(1));
    cluster.run(Duration.ofSeconds(2));
    cluster.world.apply(new Fault.Reconnect());

    endsWithoutTheKey(cluster, before);
  }

  /// When the disk was copied, the node was the whole council. Nobody but the node itself answers
  /// the first report of the copy.
  @ParameterizedTest
  @MethodSource("seeds")
  void aCopyFromANodeThatWasTheWholeCouncilIsNoticed(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    cluster.world.apply(new Fault.ChangeStatus(0, MemberStatus.LEAVING));
    cluster.run(Duration.ofSeconds(20));
    cluster.world.apply(new Fault.Stop(0, true));
    cluster.await(SOON, "the council has one member", () -> council(cluster).size() == 1);
    int whole = cluster.world.host(1).id().equals(council(cluster).getFirst()) ? 1 : 2;
    cluster.world.apply(new Fault.Copy(whole));
    cluster.world.apply(new Fault.Restart(0));
    cluster.await(SOON, "the council has three members", () -> council(cluster).size() == 3);
    cluster.crash(whole);
    cluster.world.apply(new Fault.Restart(whole));
    cluster.run(Duration.ofSeconds(10));
    var put = Cluster.put(KEY, "new", new Condition.Always());
    for (int writes = 0; writes < 10; writes++) {
      assertInstanceOf(Outcome.Done.class, cluster.ask(whole, put));
    }
    cluster.run(Duration.ofSeconds(5));
    NodeId before = cluster.world.host(whole).id();

    cluster.world.apply(new Fault.Restore(whole));
    var answers = new ArrayList<Optional<Outcome>>();
    while (cluster.world.host(whole).status() == Status.UP) {
      cluster.begin(whole, put, answers);
      cluster.run(Duration.ofMillis(5));
    }

    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    assertNotEquals(before, cluster.world.host(whole).id());
    assertEquals(List.of(), cluster.world.violations());
  }

  private static List<NodeId> council(Cluster cluster) {
    return cluster.node(2).map().orElseThrow().council();
  }

  private static Cluster deleted(long seed, Set<Rule> rules) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3), rules);
    var put = Cluster.put(KEY, "old", new Condition.Always());
    assertInstanceOf(Outcome.Done.class, cluster.ask(0, put));
    cluster.world.apply(new Fault.Copy(1));
    var delete = new Operation.Delete(KEY, new Condition.Present());
    assertInstanceOf(Outcome.Done.class, cluster.ask(2, delete));
    cluster.await(SOON, "it is forgotten", () -> Invariants.areTombstonesGone(cluster.world));
    return cluster;
  }

  private static void endsWithoutTheKey(Cluster cluster, NodeId before) {
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    assertNotEquals(before, cluster.world.host(1).id());
    assertTrue(cluster.said.stream().anyMatch(s -> s.event() instanceof Event.DiskOutdated));
    for (int node = 0; node < 3; node++) {
      assertFalse(Cluster.found(cluster.ask(node, Cluster.get(KEY))).isPresent());
    }
    Invariants.atRest(cluster.world);
    assertEquals(List.of(), cluster.world.violations());
  }

  /// The copy has a newer run and the same content, but a name of its own.
  @ParameterizedTest
  @MethodSource("seeds")
  void aRenamedCopyBesideTheNodeGetsANewIdentity(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 4));
    NodeId original = cluster.world.host(1).id();

    cluster.world.apply(new Fault.Twin(3, 1));
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));

    assertEquals(original, cluster.world.host(1).id());
    assertNotEquals(original, cluster.world.host(3).id());
    assertEquals(List.of(), cluster.world.violations());
  }
}
