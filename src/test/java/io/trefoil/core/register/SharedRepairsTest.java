package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Node;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One of three nodes returns after it has missed many writes. Both others have them as pending.
@Tag("simulation")
@Tag("slow")
class SharedRepairsTest {

  private static final int KEYS = 4_000;

  /// It was cut off, and does not know that it lacks something. With some other seeds it fetches
  /// the keys before the repairs begin, and nothing is left to share.
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void theTwoVotersThatStayedShareTheRepairs(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    Repairers repairers =
        missWrites(cluster, () -> cluster.world.apply(new Fault.Split(List.of(List.of(2)))));
    cluster.world.apply(new Fault.Heal());
    awaitStable(cluster);

    long twice = repairers.byKey.values().stream().filter(hosts -> hosts.size() > 1).count();
    assertTrue(repairers.byKey.size() > KEYS / 2, repairers.byKey.size() + " keys were repaired");
    assertTrue(twice < KEYS / 5, twice + " keys were repaired by both");
    cluster.assertClean();
  }

  /// Repairs begin when it is alive, but slowly, so its comparisons come first.
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aRestartedVoterFetchesTheKeysItself(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
    Repairers repairers = missWrites(cluster, () -> cluster.crash(2));
    cluster.world.apply(new Fault.Restart(2));
    awaitStable(cluster);

    assertTrue(repairers.byKey.size() < KEYS / 5, repairers.byKey.size() + " keys were repaired");
    cluster.assertClean();
  }

  /// Returns what notes the repairs from then on.
  private static Repairers missWrites(Cluster cluster, Runnable loseNode) {
    awaitStable(cluster);
    loseNode.run();
    cluster.run(Duration.ofSeconds(5));
    for (int i = 0; i < KEYS; i++) {
      cluster.begin(
          i % 2, Cluster.put(new Key("k" + i), "v", new Condition.Always()), new ArrayList<>());
      cluster.run(Duration.ofMillis(1));
    }
    cluster.run(Duration.ofSeconds(5));
    Repairers repairers = new Repairers();
    cluster.world.observe(repairers);
    return repairers;
  }

  /// Waits until all three are members, and know that every key is fully replicated.
  private static void awaitStable(Cluster cluster) {
    cluster.await(
        Duration.ofMinutes(5),
        "the cluster is stable",
        () -> IntStream.range(0, 3).mapToObj(cluster::node).allMatch(SharedRepairsTest::isStable));
  }

  private static boolean isStable(Node node) {
    return node.map().filter(map -> map.members().size() == 3).isPresent()
        && node.maps().summary().isStableIn(node.maps().epoch());
  }

  /// Notes which nodes begin to repair each key.
  private static final class Repairers implements Observer {
    private final Map<Key, Set<Host>> byKey = new HashMap<>();

    @Override
    public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
      if (effect instanceof Effect.Send(_, Envelope envelope)
          && envelope.message() instanceof Message.OfRegister(RegisterMessage.Read read)
          && read.kind() == OperationKind.REPAIR) {
        byKey.computeIfAbsent(read.location().key(), _ -> new HashSet<>()).add(host);
      }
    }
  }
}
