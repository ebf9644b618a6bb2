package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.ring.Partitions;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
class MirrorTest {

  private static final int NODES = 3;

  /// So many that comparing all replicas takes a while.
  private static final Partitions PARTITIONS = new Partitions(1_024);

  /// Only node 0 accepts some writes. Then all nodes lose power. A client begins to watch as soon
  /// as each partition has one complete replica. It lists the keys, and does not find all of these
  /// writes. The other nodes copy them before their own replicas are complete, so no log shows
  /// them.
  @ParameterizedTest
  @MethodSource("seeds")
  void aWatcherLearnsWhatOneNodeAloneHadWhenAllLostPower(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, NODES).with(PARTITIONS));
    cluster.world.apply(new Fault.OneWay(0, 1));
    cluster.world.apply(new Fault.OneWay(0, 2));
    for (int i = 0; i < 100; i++) {
      var put = Cluster.put(new Key("k" + i), "v", new Condition.Always());
      cluster.begin(0, put, new ArrayList<>());
    }
    cluster.run(Duration.ofMillis(30));
    List.of(0, 1, 2).forEach(cluster::crash);
    cluster.world.apply(new Fault.Reconnect());
    List.of(0, 1, 2).forEach(node -> cluster.world.apply(new Fault.Restart(node)));
    cluster.run(Duration.ofMillis(100));
    cluster.await(
        Duration.ofSeconds(20), "one replica is complete", () -> isEachOnceComplete(cluster));

    Mirror mirror =
        new Mirror(
            cluster.world,
            cluster.history,
            new Random(seed),
            new ToldChanges(cluster.world, _ -> false));
    mirror.connect();
    cluster.run(Duration.ofSeconds(3));

    var store = Invariants.records(cluster.world);
    long now = VirtualClock.trueMillis(cluster.world.nanos());
    assertEquals(Optional.empty(), mirror.difference(store, now, 0));
  }

  static LongStream seeds() {
    return Seeds.some(2);
  }

  private static boolean isEachOnceComplete(Cluster cluster) {
    Set<Integer> lacking = new HashSet<>(cluster.node(0).stabilizer().neverComplete());
    for (int node = 1; node < NODES; node++) {
      lacking.retainAll(cluster.node(node).stabilizer().neverComplete());
    }
    return lacking.isEmpty();
  }
}
