package io.trefoil.simulation.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.NodeFactory;
import io.trefoil.simulation.world.World;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A correct cluster at rest breaks no rule. A wrong map or a missing replica is reported.
class AtRestTest {

  private static final Key KEY = new Key("k");

  private World world;

  @BeforeEach
  void startFourNodes() {
    world =
        new World(WorldSettings.of(1, 4).with(new Partitions(4)), NodeFactory.following(Rule.ALL));
    world.startAll();
    world.run(Duration.ofSeconds(20));
  }

  @Test
  void aClusterAtRestBreaksNothing() {
    write(0);
    world.run(Duration.ofSeconds(5));
    Invariants.atRest(world);
    assertEquals(List.of(), world.violations());
  }

  @Test
  void aNodeOutsideTheMapIsReported() {
    AtRest cluster = AtRest.of(world);
    ClusterMap map = cluster.map();
    var fewer = map.members().subList(1, 4);
    var smaller = new AtRest(cluster.hosts(), map.next(fewer, map.council(), map.replicaSets()));
    assertTrue(ViewsAgree.violation(smaller).orElseThrow().startsWith("members are"));
  }

  @Test
  void aNodeWithAnotherMapIsReported() {
    AtRest cluster = AtRest.of(world);
    ClusterMap map = cluster.map();
    var next = map.next(map.members(), map.council(), map.replicaSets());
    assertTrue(
        ViewsAgree.violation(new AtRest(cluster.hosts(), next)).orElseThrow().contains("epoch"));
  }

  @Test
  void votersThatDifferFromTheRingAreReported() {
    AtRest cluster = AtRest.of(world);
    String what = ReplicasAreEqual.violation(withFirstTwoVotersOnly(cluster)).orElseThrow();
    assertTrue(what.contains("the ring wants"), what);
  }

  @Test
  void aReplicaThatLacksAKeyIsReported() {
    AtRest cluster = AtRest.of(world);
    int partition = cluster.map().partitions().of(KEY);
    int last = number(cluster.map().replicaSet(partition).old().getLast());
    world.apply(new Fault.Split(List.of(List.of(last))));
    write(number(cluster.map().replicaSet(partition).old().getFirst()));
    String what = ReplicasAreEqual.violation(AtRest.of(world)).orElseThrow();
    assertTrue(what.contains("key k: it holds null, should hold Register"), what);
  }

  @Test
  void anOldValueThatAVoterLacksIsReported() {
    AtRest cluster = AtRest.of(world);
    var voters = cluster.map().replicaSet(cluster.map().partitions().of(KEY)).old();
    world.apply(new Fault.Split(List.of(List.of(number(voters.getLast())))));
    write(number(voters.getFirst()));
    Invariants.whileStable(world);
    assertEquals(List.of(), world.violations(), "it is too new");
    world.run(Duration.ofSeconds(25));
    Invariants.whileStable(world);
    assertEquals(ReplicasAreEqual.STABLE_RULE, world.violations().getFirst().rule());
  }

  @Test
  void aWriteThatTheKeptSumsLackIsReported() {
    ClusterMap map = AtRest.of(world).map();
    int partition = map.partitions().of(KEY);
    var register = Register.EMPTY.promising(Ballot.lowestOf(1));
    var disk = world.host(number(map.replicaSet(partition).old().getFirst())).disk();
    disk.write(new Write.OfRegister(new RegisterWrite.Changed(partition, KEY, register)));
    disk.sync();
    Invariants.atRest(world);
    assertEquals(ReplicasAreEqual.SUMS_RULE, world.violations().getFirst().rule());
  }

  @Test
  void aReplicaOnANonVoterIsReported() {
    write(0);
    world.run(Duration.ofSeconds(5));
    AtRest cluster = AtRest.of(world);
    assertEquals(Optional.empty(), NoSurplus.violation(cluster));
    String what = NoSurplus.violation(withFirstTwoVotersOnly(cluster)).orElseThrow();
    assertTrue(what.contains("keeps keys of partition"), what);
  }

  private static AtRest withFirstTwoVotersOnly(AtRest cluster) {
    ClusterMap map = cluster.map();
    var sets =
        map.replicaSets().stream()
            .map(set -> ReplicaSet.of(set.epoch(), set.old().subList(0, 2)))
            .toList();
    return new AtRest(cluster.hosts(), map.next(map.members(), map.council(), sets));
  }

  private int number(NodeId node) {
    return AtRest.of(world).host(node).orElseThrow().number();
  }

  private void write(int host) {
    var put = new Operation.Put(KEY, Value.of(new byte[] {1}), new Condition.Always());
    world.ask(world.host(host), Request.of(put), _ -> {});
    world.run(Duration.ofMillis(300));
  }
}
