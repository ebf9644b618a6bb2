package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Node 3 was to become a voter, and has a replica of the partition. Then the move is given up.
class DroppedReplicaTest {

  private static final Key KEY = new Key("k");

  private final RegisterNetwork network = new RegisterNetwork(4, Rule.ALL);

  /// The register would still be there when the node votes again, perhaps long after its deletion.
  @Test
  void aRegisterThatWaitsForTheDiskWhileItsReplicaIsDroppedIsNotWritten() {
    network.ask(0, new Operation.Put(KEY, Value.of(new byte[1]), new Condition.Always()));
    network.run(200);
    Register written = network.site(0).register(KEY);
    assertTrue(written.record().isPresent());
    var site = network.site(3);
    ReplicaSet first = site.voters();
    site.adopt(first.moving(2, Stream.of(0, 1, 3).map(RegisterNetwork::id).toList()));
    site.adopt(ReplicaSet.of(3, first.old()));

    List<Effect<RegisterMessage, RegisterAlarm, RegisterWrite>> reads = new ArrayList<>();
    network.machine(3).begin(site.now(), reads::add);
    network.machine(3).install(0, List.of(new StoredRegister(KEY, written)), Ballot.ZERO, 1);
    assertInstanceOf(Effect.Fetch.class, reads.getFirst());
    site.ask(machine -> machine.drop(0, 2));
    reads.forEach(site::perform);
    network.run(1_000);

    assertEquals(Register.EMPTY, site.register(KEY));
    assertEquals(Optional.of(2L), network.machine(3).takeDurableRequestId());
    assertEquals(Optional.empty(), network.machine(3).takeDurableRequestId(), "the page is void");
  }
}
