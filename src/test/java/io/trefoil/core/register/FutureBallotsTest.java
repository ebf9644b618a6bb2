package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What a clock that was a minute ahead has left at the voters 0, 1 and 2. All clocks are right
/// again.
class FutureBallotsTest {

  private static final Key KEY = new Key("k");
  private static final long AHEAD_MILLIS = 60_000;

  private final RegisterNetwork network = new RegisterNetwork(3, Rule.ALL);

  /// The promise keeps the record out of the replica of node 0, until the key is written above it.
  /// The others would refuse such a ballot of a client as too far ahead.
  @Test
  void aPromiseKeepsNoReplicaIncomplete() {
    network.site(0).crash();
    write(new Operation.Put(KEY, Value.of(new byte[1]), new Condition.Always()));
    var future = HybridTimestamp.ofMillis(RegisterNetwork.WALL_MILLIS + AHEAD_MILLIS);
    Ballot promise = new Ballot(1, future, RegisterNetwork.id(0), 1);
    network.site(0).leave(KEY, Register.EMPTY.promising(promise));
    network.site(0).start();

    network.site(0).copy(KEY, network.site(1));
    network.run(5_000);

    assertEquals(Optional.of(1L), network.machine(0).takeDurableRequestId());
    for (int node = 0; node < 3; node++) {
      assertTrue(network.site(node).register(KEY).accepted().above(promise), "node " + node);
    }
  }

  /// To forget it would raise the floor above the ballots of all other keys.
  @Test
  void aTombstoneStaysUntilItsTimeHasCome() {
    setClocks(AHEAD_MILLIS);
    // A clock that is set forward looks like a pause of the machine at first.
    network.run(5_000);
    write(new Operation.Put(KEY, Value.of(new byte[1]), new Condition.Always()));
    write(new Operation.Delete(KEY, new Condition.Always()));
    setClocks(0);

    network.run(AHEAD_MILLIS / 2);

    for (int node = 0; node < 3; node++) {
      assertTrue(network.site(node).register(KEY).record().isPresent(), "node " + node);
      assertTrue(network.machine(node).floor(0).at().millis() <= network.now().wallMillis());
    }
  }

  /// The key's horizon lies in the future, and the restarted coordinator does not know that time.
  @Test
  void aHorizonFailsNoWrite() {
    var put = new Operation.Put(KEY, Value.of(new byte[1]), new Condition.Always());
    setClocks(AHEAD_MILLIS);
    for (int write = 0; write < 2; write++) {
      network.run(5_000);
      write(put);
    }
    setClocks(0);
    network.site(1).start();
    network.run(5_000);

    write(put);
  }

  private void setClocks(long aheadMillis) {
    for (int node = 0; node < 3; node++) {
      network.site(node).aheadMillis = aheadMillis;
    }
  }

  private void write(Operation operation) {
    long number = network.ask(1, operation);
    network.run(500);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(number));
  }
}
