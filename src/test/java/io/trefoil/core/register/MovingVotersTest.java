package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.WrongEpoch;
import io.trefoil.core.ring.ReplicaSet;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Voters that change, and tombstones that go. Nodes 0, 1 and 2 vote at first; 3 and 4 may come in.
class MovingVotersTest {

  private static final Key KEY = new Key("k");
  private static final ReplicaSet FIRST = ReplicaSet.of(1, ids(0, 1, 2));

  @Test
  void aNewVoterErasesRegistersThatBelongToNoReplica() {
    RegisterNetwork network = written();
    network.site(3).leave(KEY, network.site(0).register(KEY));
    network.site(3).adopt(FIRST.moving(2, ids(0, 1, 3)));
    assertEquals(Register.EMPTY, network.site(3).register(KEY));
  }

  @Test
  void aReplicaThatNeverLeftIsKept() {
    RegisterNetwork network = written();
    network.site(1).adopt(FIRST.moving(2, ids(0, 1, 3)).moved(3));
    assertTrue(network.site(1).register(KEY).record().isPresent());
  }

  @Test
  void anErasedReplicaStaysErasedAfterARestart() {
    RegisterNetwork network = written();
    network.site(2).adopt(FIRST.moving(2, ids(0, 1, 3)).moved(3).moving(4, ids(0, 1, 2)));
    network.site(2).start();
    assertEquals(Register.EMPTY, network.site(2).register(KEY));
  }

  @Test
  void aRequestOfAnotherEpochIsRefused() {
    RegisterNetwork network = written();
    network.site(0).adopt(FIRST.moving(2, ids(0, 1, 3)));
    network.propose(4, put("b"));
    network.deliver(f -> to(f) == 0 && f.message() instanceof Prepare);
    assertTrue(network.packets.stream().anyMatch(f -> f.message() instanceof WrongEpoch));
  }

  @Test
  void anOperationGoesOnWithTheNewVoters() {
    RegisterNetwork network = written();
    ReplicaSet moving = FIRST.moving(2, ids(0, 1, 3));
    List.of(0, 1, 2, 3).forEach(node -> network.site(node).adopt(moving));
    long put = network.propose(4, put("b"));
    network.settle();
    assertFalse(network.outcomes.containsKey(put));
    network.site(4).adopt(moving);
    network.settle();
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(put));
  }

  @Test
  void aTombstoneThatAllVotersHoldIsForgottenAndRaisesTheFloor() {
    RegisterNetwork network = written();
    Packet<RegisterMessage> late = lateAccept(network);
    delete(network);
    network.run(6_000);
    assertEquals(Register.EMPTY, network.site(0).register(KEY));
    network.deliver(late);
    assertEquals(Optional.empty(), network.site(0).register(KEY).record());
  }

  @Test
  void aDeletedKeyIsListedUntilTheDeletionIsChosen() {
    RegisterNetwork network = written();
    network.ask(4, new Operation.Delete(KEY, new Condition.Always()));
    network.run(100, f -> to(f) == 0 || !(f.message() instanceof Accept));
    assertTrue(network.site(0).register(KEY).record().orElseThrow().value().isEmpty());
    assertTrue(network.site(0).isListed(KEY));
    network.run(6_000, f -> to(f) != 2);
    assertTrue(network.site(0).register(KEY).record().isPresent());
    assertFalse(network.site(0).isListed(KEY));
  }

  /// What is copied may be older than the tombstone.
  @Test
  void aTombstoneIsKeptWhileItsPartitionIsCopied() {
    RegisterNetwork network = written();
    network.machine(0).copying(0, true);
    delete(network);
    network.run(6_500);
    assertTrue(network.site(0).register(KEY).record().isPresent());

    // If it went much later, the other voters could copy it back, at every scrub.
    network.site(0).ask(machine -> machine.copying(0, false));
    network.run(10);
    assertEquals(Register.EMPTY, network.site(0).register(KEY));
  }

  /// That all voters held it says nothing about those of today. A repair will ask them.
  @Test
  void aTombstoneIsKeptIfTheVotersHaveChangedSinceAllHeldIt() {
    RegisterNetwork network = written();
    delete(network);
    network.site(0).adopt(FIRST.moving(2, ids(0, 1, 3)).moved(3));
    network.run(6_000, _ -> false);
    assertTrue(network.site(0).register(KEY).record().isPresent());
  }

  @Test
  void aTombstoneIsKeptWhileItsPartitionMoves() {
    assertTrue(isTombstoneKeptBy(FIRST.moving(2, ids(0, 1, 3))));
    assertFalse(isTombstoneKeptBy(FIRST.moving(2, ids(0, 1, 3)).moved(3)));
  }

  /// The absent voter still has the value.
  @Test
  void aTombstoneIsKeptWhileItsPartitionWaitsForAVoter() {
    assertTrue(isTombstoneKeptBy(FIRST.forced(2, ids(0, 1), ids(0, 1), ids(2))));
    assertFalse(isTombstoneKeptBy(FIRST.forced(2, ids(0, 1), ids(0, 1), ids())));
  }

  private static boolean isTombstoneKeptBy(ReplicaSet voters) {
    RegisterNetwork network = written();
    List.of(0, 1, 2, 3).forEach(node -> network.site(node).adopt(voters));
    delete(network);
    network.run(6_000);
    return network.site(0).register(KEY).record().isPresent();
  }

  /// With the tombstone the promise would go, too, and the floor lies below it.
  @Test
  void aTombstoneIsKeptAfterAHigherPromise() {
    RegisterNetwork network = written();
    delete(network);
    network.propose(4, new Operation.Put(KEY, Value.of(new byte[0]), new Condition.Present()));
    network.deliver(f -> to(f) == 0 && f.message() instanceof Prepare);
    network.packets.clear();
    network.site(4).crash();
    network.run(6_000, _ -> false);
    assertTrue(network.site(0).register(KEY).record().isPresent());
  }

  @Test
  void aVoterReportsOnlyWhatIsOnItsDisk() {
    RegisterNetwork network = written();
    IntStream.range(0, 3).forEach(voter -> network.site(voter).diskHangs = true);
    network.ask(3, put("b"));
    network.run(10);
    long get = network.ask(4, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.run(10);
    var found = assertInstanceOf(Outcome.Found.class, network.outcomes.get(get));
    assertEquals(
        "a",
        new String(
            found.record().orElseThrow().value().orElseThrow().bytes(), StandardCharsets.UTF_8));
  }

  private static RegisterNetwork written() {
    RegisterNetwork network = new RegisterNetwork(5, Rule.ALL);
    network.ask(0, put("a"));
    network.run(100);
    return network;
  }

  /// An accept for node 0 that is on its way for very long.
  private static Packet<RegisterMessage> lateAccept(RegisterNetwork network) {
    network.ask(0, put("late"));
    Packet<RegisterMessage> late =
        network.packets.stream()
            .filter(f -> to(f) == 0 && f.message() instanceof Accept)
            .findFirst()
            .orElseThrow();
    network.run(100);
    return late;
  }

  private static void delete(RegisterNetwork network) {
    long delete = network.ask(0, new Operation.Delete(KEY, new Condition.Present()));
    network.run(100);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(delete));
    long get = network.ask(1, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.run(100);
    assertEquals(Optional.empty(), ((Outcome.Found) network.outcomes.get(get)).record());
  }

  private static Operation put(String value) {
    return new Operation.Put(
        KEY, Value.of(value.getBytes(StandardCharsets.UTF_8)), new Condition.Always());
  }

  private static List<NodeId> ids(int... nodes) {
    return java.util.Arrays.stream(nodes).mapToObj(RegisterNetwork::id).toList();
  }
}
