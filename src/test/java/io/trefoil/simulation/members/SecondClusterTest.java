package io.trefoil.simulation.members;

import static io.trefoil.simulation.Cluster.found;
import static io.trefoil.simulation.Cluster.get;
import static io.trefoil.simulation.Cluster.put;
import static io.trefoil.simulation.Cluster.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A cluster has one seed, and that seed loses its disk.
@Tag("simulation")
class SecondClusterTest {

  private static final Duration SOON = Duration.ofSeconds(60);
  private static final List<Integer> OTHERS = List.of(1, 2);

  static LongStream seeds() {
    return Seeds.some(2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theSeedComesBackToItsClusterWithAnEmptyDisk(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3).withSeeds(1));
    long founded = cluster(cluster, 1);
    cluster.run(Duration.ofMillis(cluster.random.nextLong(20_000)));
    cluster.crash(0);
    cluster.run(Duration.ofMillis(cluster.random.nextLong(20_000)));

    cluster.world.apply(new Fault.Wipe(0));

    cluster.await(SOON, "it is ready", () -> cluster.node(0).isReady());
    assertEquals(founded, cluster(cluster, 0));
    cluster.assertClean();
  }

  /// While nobody reaches it, it cannot know that there is a cluster.
  @ParameterizedTest
  @MethodSource("seeds")
  void aSecondClusterStaysApartAndSaysSo(long seed) {
    Cluster cluster = twoClustersApart(seed);

    cluster.world.apply(new Fault.Reconnect());

    cluster.await(SOON, "it is not ready", () -> !cluster.node(0).isReady());
    cluster.run(Duration.ofSeconds(30));
    assertTrue(cluster.node(0).isSecondCluster());
    assertEquals(
        new Outcome.NotDone(Outcome.Reason.NotReady.SECOND_CLUSTER),
        cluster.ask(0, put(new Key("lock"), "held", new Condition.Absent())));
    for (int other : OTHERS) {
      assertTrue(cluster.node(other).isReady());
      assertFalse(cluster.isAlive(other, 0) || cluster.isAlive(0, other));
      assertFalse(map(cluster, other).contains(cluster.world.host(0).id()));
    }
    assertTrue(cluster.said.stream().anyMatch(s -> s.event() instanceof Event.OtherClusterMet));
  }

  /// Each of the two used to answer the other's ping with a ping, without end.
  @ParameterizedTest
  @MethodSource("seeds")
  void twoClustersThatMeetSendFewPackets(long seed) {
    Cluster cluster = twoClustersApart(seed);
    var packets = new AtomicLong();
    cluster.world.observe(
        new Observer() {
          @Override
          public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
            if (effect instanceof Effect.Send) {
              packets.incrementAndGet();
            }
          }
        });

    cluster.world.apply(new Fault.Reconnect());
    cluster.run(Duration.ofSeconds(30));

    assertTrue(cluster.node(0).isSecondCluster());
    assertTrue(packets.get() < 30 * 100, packets + " packets in 30 s");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aNodeThatKnowsTwoClustersJoinsOneAndMixesNothing(long seed) {
    assertEquals(1, mapsWithTheWanderer(seed));
  }

  /// Host 0 is cut off from the others, and has founded a cluster of its own.
  private static Cluster twoClustersApart(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3).withSeeds(1));
    cluster.world.apply(new Fault.Split(List.of(List.of(0), OTHERS)));
    cluster.world.apply(new Fault.Wipe(0));
    cluster.await(SOON, "it founds a cluster", () -> cluster.node(0).isReady());
    return cluster;
  }

  /// Hosts 0 and 1 are a cluster, and so are 2 and 3. Host 4 has a seed of each.
  private static long mapsWithTheWanderer(long seed) {
    Cluster cluster = new Cluster(WorldSettings.of(seed, 5));
    for (int host = 0; host < 4; host++) {
      int first = host - host % 2;
      cluster.world.setSeeds(cluster.world.host(host), List.of(first, first + 1));
      cluster.world.start(cluster.world.host(host));
    }
    cluster.await(
        SOON,
        "both clusters are ready",
        () -> IntStream.range(0, 4).allMatch(host -> cluster.node(host).isReady()));
    List<Key> keys = IntStream.range(0, 50).mapToObj(i -> new Key("key-" + i)).toList();
    for (int host : List.of(0, 2)) {
      keys.forEach(key -> cluster.ask(host, put(key, "of " + host, new Condition.Always())));
    }

    cluster.world.setSeeds(cluster.world.host(4), List.of(0, 2));
    cluster.world.start(cluster.world.host(4));
    for (int round = 0; round < 5; round++) {
      cluster.run(Duration.ofSeconds(4));
      for (int host : List.of(0, 2)) {
        for (Key key : keys.subList(round * 10, round * 10 + 10)) {
          if (cluster.ask(host, get(key)) instanceof Outcome.Found found) {
            assertEquals(Optional.of(value("of " + host)), found(found), cluster + " " + key);
          }
        }
      }
    }
    assertTrue(cluster.node(4).isReady());
    NodeId wanderer = cluster.world.host(4).id();
    return IntStream.of(0, 2).filter(host -> map(cluster, host).contains(wanderer)).count();
  }

  private static ClusterMap map(Cluster cluster, int host) {
    return cluster.node(host).map().orElseThrow();
  }

  private static long cluster(Cluster cluster, int host) {
    return map(cluster, host).clusterId();
  }
}
