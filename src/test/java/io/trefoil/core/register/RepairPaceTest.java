package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Node 2 has missed many keys. Node 3 is not a voter.
@Tag("simulation")
class RepairPaceTest {

  private static final int KEYS = 1_000;

  private final RegisterNetwork network = new RegisterNetwork(4, Rule.ALL);

  @BeforeEach
  void missWrites() {
    network.hide(2);
    for (int i = 0; i < KEYS; i++) {
      var value = Value.of(new byte[10]);
      network.ask(3, new Operation.Put(new Key("k" + i), value, new Condition.Always()));
      network.run(5, packet -> to(packet) != 2);
    }
    assertEquals(KEYS, network.machine(0).pendingKeys());
    network.show(2);
  }

  @Test
  void repairsThatSucceedAreFollowedByTheNextOnes() {
    network.run(3_000, _ -> true);

    assertEquals(0, network.machine(0).pendingKeys());
  }

  /// The others hold it alive, but it answers nothing.
  @Test
  void repairsThatFailWaitForTheRegularTime() {
    Set<Key> tried = new HashSet<>();
    network.run(
        1_900,
        packet -> {
          if (packet.message() instanceof RegisterMessage.Read read) {
            tried.add(read.location().key());
          }
          return to(packet) != 2;
        });

    assertTrue(!tried.isEmpty() && tried.size() <= 2 * 64, tried.size() + " keys, by two voters");
  }
}
