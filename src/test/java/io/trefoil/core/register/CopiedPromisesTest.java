package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.from;
import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.ring.ReplicaSet;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Nodes 0, 1 and 2 vote. Node 0 alone accepts "b", a write without a condition. Nodes 1 and 2
/// promise to replace by "c" what was there before, and node 1 does. Both coordinators crash. Then
/// node 3 comes in, and must not make up a quorum for "b".
class CopiedPromisesTest {

  private static final Key KEY = new Key("k");
  private static final ReplicaSet FIRST = ReplicaSet.of(1, ids(0, 1, 2));

  private final RegisterNetwork network = new RegisterNetwork(5, Rule.ALL);

  @ParameterizedTest
  @CsvSource({
    "true, 0, 2, false",
    "true, 0, 2, true",
    "true, 2, 0, false",
    "true, 2, 0, true",
    "false, 0, 2, false",
    "false, 0, 2, true",
    "false, 2, 0, false",
    "false, 2, 0, true"
  })
  void whatWasPromisedAwayIsNotChosenByCopyingIt(
      boolean exists, int source, int next, boolean restarts) {
    Condition unchanged = exists ? written("a") : new Condition.Absent();
    send("b", new Condition.Always(), 0);
    send("c", unchanged, 1);

    ReplicaSet moving = FIRST.moving(2, ids(0, 1, 3));
    adopt(moving);
    copy(source);
    if (restarts) {
      network.site(3).crash();
      network.site(3).start();
    }
    copy(next);
    adopt(moving.moved(3));
    assertEquals(read(1), read(0));
  }

  /// Nodes 0 and 1 make the promise when node 3 has copied the key. Then the voters move to others,
  /// and node 3 copies "b" from node 2.
  @Test
  void aLaterPromiseIsCopiedBeforeTheNextMoveEnds() {
    Condition unchanged = written("a");
    send("b", new Condition.Always(), 2);
    ReplicaSet given = FIRST.moving(2, ids(0, 1, 3));
    adopt(given);
    copy(1);
    network.propose(4, put("c", unchanged));
    network.deliver(packet -> to(packet) != 2 && to(packet) != 3 && !isAccept(packet.message()));
    network.deliver(packet -> to(packet) == 0);
    crashCoordinator();

    ReplicaSet moving = given.moving(3, ids(0, 2, 3));
    adopt(moving);
    copy(1);
    copy(2);
    adopt(moving.moved(4));
    assertEquals(read(0), read(2));
  }

  /// Node 2 made a promise, and was away when the value was replaced. Its promise is older than the
  /// new value.
  @Test
  void aPromiseBelowTheRecordIsNoReasonToWriteItAgain() {
    written("a");
    network.propose(4, put("b", new Condition.Absent()));
    network.deliver(packet -> !isAccept(packet.message()));
    crashCoordinator();
    network.ask(0, put("c", new Condition.Always()));
    network.run(100, without(2));
    Register newest = network.site(0).register(KEY);
    assertTrue(newest.accepted().above(network.site(2).register(KEY).promised()));

    adopt(FIRST.moving(2, ids(0, 1, 3)));
    network.site(0).copy(KEY, network.site(2));
    network.run(300);
    assertEquals(newest, network.site(0).register(KEY));
  }

  /// Node 0 can reach nobody, so it cannot write the key again.
  @Test
  void aPageIsGivenUpWhenItsCopyingEnds() {
    written("a");
    adopt(FIRST.moving(2, ids(0, 1, 3)));
    network.site(0).ask(machine -> machine.copying(0, true));
    network.site(0).install(KEY, Register.EMPTY.promising(Ballot.lowestOf(2)));
    network.run(1_000, _ -> false);
    network.site(0).ask(machine -> machine.copying(0, false));
    network.run(20_000, _ -> false);
    network.pass(1_000);
    assertEquals(List.of(), network.packets);
  }

  /// All voters accept a value.
  private Condition written(String value) {
    long put = network.ask(0, put(value, new Condition.Always()));
    network.run(100);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(put));
    Record record = network.site(0).register(KEY).record().orElseThrow();
    return new Condition.VersionIn(List.of(record.version()));
  }

  /// One voter accepts a value. A promise is made by those that have not accepted another.
  private void send(String value, Condition condition, int voter) {
    network.propose(4, put(value, condition));
    network.deliver(packet -> to(packet) != 0 && !isAccept(packet.message()));
    network.deliver(packet -> to(packet) == voter);
    crashCoordinator();
  }

  private void crashCoordinator() {
    network.packets.clear();
    network.site(4).crash();
    network.site(4).start();
    network.pass(1);
  }

  /// Node 3 copies the key from a voter, until its replica counts as complete. Only the voter that
  /// accepted "c" is silent.
  private void copy(int source) {
    int silent = network.site(3).voters().target().contains(RegisterNetwork.id(1)) ? 1 : 0;
    network.site(3).copy(KEY, network.site(source));
    network.run(300, without(silent));
    assertEquals(Optional.of(1L), network.machine(3).takeDurableRequestId());
  }

  /// What a client reads at node 3 while a voter is silent.
  private String read(int silent) {
    long read = network.ask(3, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.run(2_000, without(silent));
    return assertInstanceOf(Outcome.Found.class, network.outcomes.get(read))
        .record()
        .flatMap(Record::value)
        .map(value -> new String(value.bytes(), StandardCharsets.UTF_8))
        .orElse("");
  }

  private static Predicate<Packet<RegisterMessage>> without(int silent) {
    return packet -> to(packet) != silent && from(packet) != silent;
  }

  private static boolean isAccept(RegisterMessage message) {
    return message instanceof Accept;
  }

  private void adopt(ReplicaSet voters) {
    for (int node = 0; node < 5; node++) {
      network.site(node).adopt(voters);
    }
  }

  private static Operation put(String text, Condition condition) {
    return new Operation.Put(KEY, Value.of(text.getBytes(StandardCharsets.UTF_8)), condition);
  }

  private static List<NodeId> ids(int... nodes) {
    return Arrays.stream(nodes).mapToObj(RegisterNetwork::id).toList();
  }
}
