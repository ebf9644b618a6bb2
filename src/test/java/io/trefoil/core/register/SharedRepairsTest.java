package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.simulation.junit.SimulatedCluster;
import io.trefoil.simulation.junit.SimulatedTest;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;

/// One of three nodes returns after it has missed many writes. Both others have them as pending.
@Tag("simulation")
@Tag("slow")
class SharedRepairsTest {

  private static final int KEYS = 4_000;

  /// It was cut off, and does not know that it lacks something.
  @SimulatedTest(nodes = 3, seeds = 2)
  void theTwoVotersThatStayedShareTheRepairs(SimulatedCluster cluster) {
    Repairers repairers = missWrites(cluster, () -> cluster.split(2));
    cluster.heal();
    cluster.awaitStable();

    long twice = repairers.byKey.values().stream().filter(hosts -> hosts.size() > 1).count();
    assertTrue(repairers.byKey.size() > KEYS / 2, repairers.byKey.size() + " keys were repaired");
    assertTrue(twice < KEYS / 5, twice + " keys were repaired by both");
  }

  /// Repairs begin when it is alive, but slowly, so its comparisons come first.
  @SimulatedTest(nodes = 3, seeds = 2)
  void aRestartedVoterFetchesTheKeysItself(SimulatedCluster cluster) {
    Repairers repairers = missWrites(cluster, () -> cluster.crash(2));
    cluster.restart(2);
    cluster.awaitStable();

    assertTrue(repairers.byKey.size() < KEYS / 5, repairers.byKey.size() + " keys were repaired");
  }

  /// Returns what notes the repairs from then on.
  private static Repairers missWrites(SimulatedCluster cluster, Runnable loseNode) {
    cluster.awaitStable();
    loseNode.run();
    cluster.advance(Duration.ofSeconds(5));
    for (int i = 0; i < KEYS; i++) {
      cluster.begin(i % 2, SimulatedCluster.write("k" + i, "v"), _ -> {});
      cluster.advance(Duration.ofMillis(1));
    }
    cluster.advance(Duration.ofSeconds(5));
    Repairers repairers = new Repairers();
    cluster.world().observe(repairers);
    return repairers;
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
