package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.from;
import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.ring.ReplicaSet;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A write reached one voter, and its coordinator was cut off. Meanwhile, most often in a later
/// epoch, others read the value, so it was written, and wrote over it. Then the coordinator is
/// back. It must not write the value a second time.
class LostWritesTest {

  private static final Key KEY = new Key("k");
  private static final int COORDINATOR = 5;

  private final RegisterNetwork network = new RegisterNetwork(6, Rule.ALL);

  @Test
  void aSurvivorCompletedIt() {
    long lost = lose("a", 2);
    ReplicaSet alone = forcedOnto(2);
    adopt(alone, 2, 4, COORDINATOR);
    overwrite("b", 2, 4);
    adopt(alone.moving(3, ids(0, 1, 2)), 0, 1, 2, 4, COORDINATOR);
    assertDoneOnce(lost, "b");
  }

  @Test
  void aSurvivorCompletedItInAnEpochThatTheCoordinatorMissed() {
    long lost = lose("a", 2);
    ReplicaSet alone = forcedOnto(2);
    adopt(alone, 2, 4);
    overwrite("b", 2, 4);
    adopt(alone.moving(3, ids(0, 1, 2)), 0, 1, 2, 4, COORDINATOR);
    assertDoneOnce(lost, "b");
  }

  @Test
  void votersOfAnotherTargetCompletedIt() {
    ReplicaSet first = ReplicaSet.of(1, ids(0, 1, 2)).moving(2, ids(1, 2, 3));
    adopt(first, 0, 1, 2, 3, 4, COORDINATOR);
    network.pass(500);
    long lost = lose("a", 0);
    ReplicaSet second = first.moving(3, ids(0, 3, 4));
    adopt(second, 0, 1, 2, 3, 4);
    overwrite("b", 0, 1, 4);
    adopt(second.moving(4, ids(1, 2, 3)), 0, 1, 2, 3, 4, COORDINATOR);
    network.hide(1);
    network.run(500, packet -> to(packet) != 1 && from(packet) != 1);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(lost));
    assertEquals(Optional.of("b"), read());
  }

  /// Nodes 2 and 3 know of no such write. They were needed for it when it was sent, but not later.
  @Test
  void votersOfTheNextTargetCompletedIt() {
    ReplicaSet first = ReplicaSet.of(1, ids(0, 1, 2)).moving(2, ids(1, 2, 3));
    adopt(first, 0, 1, 2, 3, 4, COORDINATOR);
    network.pass(500);
    long lost = lose("a", 0);
    adopt(first.moving(3, ids(0, 3, 4)), 0, 1, 2, 3, 4);
    overwrite("b", 0, 1, 4);
    adopt(first.moving(3, ids(0, 3, 4)), COORDINATOR);
    network.hide(1);
    Set<Integer> silent = Set.of(1, 4);
    network.run(3_000, packet -> !silent.contains(to(packet)) && !silent.contains(from(packet)));
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(lost));
    assertEquals(Optional.of("b"), read());
  }

  @Test
  void votersThatRestartedCompletedIt() {
    long lost = lose("a", 2);
    overwrite("b", 0, 2, 4);
    network.site(0).start();
    network.site(2).start();
    assertDoneOnce(lost, "b");
  }

  /// Node 3 copied the write from node 0, and the two were a majority.
  @Test
  void aNewVoterCompletedItByCopyingIt() {
    long lost = lose("a", 0);
    ReplicaSet moving = ReplicaSet.of(1, ids(0, 1, 2)).moving(2, ids(0, 1, 3));
    adopt(moving, 0, 1, 2, 3, 4);
    network.site(3).copy(KEY, network.site(0));
    adopt(moving.moved(3), 0, 1, 2, 3, 4);
    overwrite("b", 0, 3, 4);
    adopt(moving.moved(3), COORDINATOR);
    assertDoneOnce(lost, "b");
  }

  /// Begins a write that reaches one voter only.
  private long lose(String text, int voter) {
    long lost = network.propose(COORDINATOR, Request.of(put(text)).within(20_000));
    network.deliver(packet -> !(packet.message() instanceof Accept));
    network.deliver(packet -> packet.message() instanceof Accept && to(packet) == voter);
    network.packets.clear();
    return lost;
  }

  /// Reads the key, which completes what is half done, and writes over it. Only these nodes take
  /// part.
  private void overwrite(String text, int... nodes) {
    List<Integer> among = Arrays.stream(nodes).boxed().toList();
    long read = network.ask(4, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.run(2_000, packet -> among.contains(to(packet)) && among.contains(from(packet)));
    assertEquals(Optional.of("a"), textOf(network.outcomes.get(read)));
    long put = network.ask(4, put(text));
    network.run(2_000, packet -> among.contains(to(packet)) && among.contains(from(packet)));
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(put));
  }

  private void assertDoneOnce(long lost, String newest) {
    network.run(3_000);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(lost));
    assertEquals(Optional.of(newest), read());
  }

  private Optional<String> read() {
    long read = network.ask(4, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    network.run(200);
    return textOf(network.outcomes.get(read));
  }

  private static Optional<String> textOf(Outcome outcome) {
    return assertInstanceOf(Outcome.Found.class, outcome)
        .record()
        .flatMap(Record::value)
        .map(value -> new String(value.bytes(), StandardCharsets.UTF_8));
  }

  private void adopt(ReplicaSet voters, int... nodes) {
    for (int node : nodes) {
      network.site(node).adopt(voters);
    }
  }

  /// The two others are lost, and may return with their disks.
  private static ReplicaSet forcedOnto(int survivor) {
    List<NodeId> others =
        ids(0, 1, 2).stream().filter(id -> !id.equals(ids(survivor).getFirst())).toList();
    return ReplicaSet.of(1, ids(0, 1, 2)).forced(2, ids(survivor), ids(survivor), others);
  }

  private static Operation put(String text) {
    return new Operation.Put(
        KEY, Value.of(text.getBytes(StandardCharsets.UTF_8)), new Condition.Always());
  }

  private static List<NodeId> ids(int... nodes) {
    return Arrays.stream(nodes).mapToObj(RegisterNetwork::id).toList();
  }
}
