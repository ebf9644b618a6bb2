package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.model.Key;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Write;
import io.trefoil.core.operation.OperationKind;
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

/// One of three nodes returns after it has missed many writes. Both others have them as pending.
class SharedRepairsTest {

  private static final int KEYS = 4_000;

  @SimulatedTest(nodes = 3, seeds = 2)
  void theTwoVotersThatStayedShareTheRepairs(SimulatedCluster cluster) {
    cluster.awaitStable();
    cluster.crash(2);
    cluster.advance(Duration.ofSeconds(5));
    for (int i = 0; i < KEYS; i++) {
      cluster.begin(i % 2, SimulatedCluster.write("k" + i, "v"), _ -> {});
      cluster.advance(Duration.ofMillis(1));
    }
    cluster.advance(Duration.ofSeconds(5));
    Repairers repairers = new Repairers();
    cluster.world().observe(repairers);
    cluster.restart(2);
    cluster.awaitStable();

    long twice = repairers.byKey.values().stream().filter(hosts -> hosts.size() > 1).count();
    assertTrue(repairers.byKey.size() > KEYS / 2, repairers.byKey.size() + " keys were repaired");
    assertTrue(twice < KEYS / 5, twice + " keys were repaired by both");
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
