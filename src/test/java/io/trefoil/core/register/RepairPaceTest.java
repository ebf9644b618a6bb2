package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.id;
import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.ring.ReplicaSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  /// It fetches what it has missed. What it misses later, it does not know of.
  @Test
  void whileTheVoterCatchesUpOnlyLaterKeysAreRepaired() {
    for (int second = 0; second < 5; second++) {
      for (int node = 0; node <= 1; node++) {
        network.site(node).ask(machine -> machine.catchingUp(id(2)));
      }
      if (second == 1) {
        network.hide(2);
        var value = Value.of(new byte[10]);
        network.ask(3, new Operation.Put(new Key("later"), value, new Condition.Always()));
        network.run(5, packet -> to(packet) != 2);
        network.show(2);
        assertEquals(KEYS + 1, network.machine(0).pendingKeys());
      }
      network.run(1_000, _ -> true);
    }
    assertEquals(KEYS, network.machine(0).pendingKeys());

    network.run(5_000, _ -> true);
    assertEquals(0, network.machine(0).pendingKeys());
  }

  /// After one of five nodes was lost, these repairs took as much time as copying its data.
  @ParameterizedTest
  @CsvSource({"1, 0", "2, 1000"})
  void keysOfAnEarlierEpochWaitForTheComparisonsOfThePresentOne(int epoch, int waiting) {
    Set<Integer> unfinished = new HashSet<>(Set.of(0));
    var voters = ReplicaSet.of(1, List.of(id(0), id(1), id(2)));
    for (int node = 0; node <= 3; node++) {
      network.site(node).adopt(epoch == 1 ? voters : voters.moving(epoch, voters.all().reversed()));
      network.site(node).ask(machine -> machine.awaitComparisons(unfinished::contains));
    }
    network.run(5_000, _ -> true);
    assertEquals(waiting, network.machine(0).pendingKeys());

    unfinished.clear();
    network.run(5_000, _ -> true);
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
