package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.from;
import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.ring.ReplicaSet;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Nodes 1 and 2 wrote a key, and node 0 went on without them. It accepted the older record again.
/// Then node 1 is back, and writes the newer record over the older one.
class ReunionTest {

  private static final Key KEY = new Key("k");
  private static final Request WRITE = new Request(put("a"), Request.Ack.QUORUM, 77, 2_000);

  private static final Ballot OLDEST =
      new Ballot(1, HybridTimestamp.ofMillis(1), RegisterNetwork.id(2), 1);

  private final RegisterNetwork network = new RegisterNetwork(5, Rule.ALL);

  @BeforeEach
  void split() {
    long write = network.ask(1, WRITE);
    among(Set.of(1, 2), 500);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(write));

    ReplicaSet alone = ReplicaSet.of(1, ids(0, 1, 2)).forced(2, ids(0), ids(0), ids(1, 2));
    adopt(alone, 0, 3, 4);
    Operation delete = new Operation.Delete(KEY, new Condition.Present());
    long refused = network.ask(0, new Request(delete, Request.Ack.QUORUM, 78, 2_000));
    among(Set.of(0), 500);
    assertInstanceOf(Outcome.Refused.class, network.outcomes.get(refused));
    adopt(alone.moving(3, ids(0, 1, 3)), 0, 1, 3, 4);
  }

  /// The answers take longer than node 1 waits before it looks again.
  @Test
  void whatIsDeletedAfterItCameBackStaysDeleted() {
    network.site(1).install(KEY, network.site(0).register(KEY));
    network.pass(120);
    network.deliver(packet -> !isBack());
    assertEquals(Optional.of("a"), read(Set.of(0, 3, 4)));

    long delete = network.ask(4, new Operation.Delete(KEY, new Condition.Present()));
    among(Set.of(0, 3, 4), 500);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(delete));
    network.run(3_000);
    assertEquals(Optional.empty(), read(Set.of(0, 1, 3, 4)));
  }

  @Test
  void itsOutcomeComesBackWithIt() {
    network.site(1).install(KEY, network.site(0).register(KEY));
    network.run(500);
    assertEquals(Optional.of("a"), read(Set.of(0, 1, 3, 4)));

    network.ask(4, put("b"));
    network.run(500);
    long again = network.ask(4, WRITE);
    network.run(500);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(again));
    assertEquals(Optional.of("b"), read(Set.of(0, 1, 3, 4)));
  }

  /// It compares its replica with a voter whose record is another one than that of node 0.
  @Test
  void aThirdRecordKeepsNoReplicaIncomplete() {
    Register third = Register.accepting(OLDEST, Record.of(new Version(OLDEST), value("c")));
    network.site(1).install(KEY, third);
    network.run(3_000);
    assertEquals(Optional.of(1L), network.machine(1).takeDurableRequestId());
    assertEquals(Optional.of("a"), read(Set.of(0, 1, 3, 4)));
  }

  /// Node 0 has promised more than it accepted, to a proposer that crashed.
  @Test
  void aPromiseOfTheSurvivorKeepsNoReplicaIncomplete() {
    network.propose(4, new Operation.Delete(KEY, new Condition.Present()));
    network.deliver(packet -> to(packet) == 0 || to(packet) == 3);
    network.packets.clear();
    network.site(4).start();
    Register survivor = network.site(0).register(KEY);
    assertTrue(survivor.promised().above(survivor.accepted()));
    adopt(network.site(0).voters().moved(4), 0, 1, 3, 4);

    network.site(1).copy(KEY, network.site(0));
    network.run(3_000);
    assertEquals(Optional.of(1L), network.machine(1).takeDurableRequestId());
    assertEquals(Optional.of("a"), read(Set.of(0, 3, 4)));
    assertEquals(Optional.of("a"), read(Set.of(1, 3, 4)));
  }

  /// Another voter only promised something, and that keeps the record here out. To accept the
  /// newest record again does not help, because that is the older one of node 0.
  @Test
  void aPromiseWithoutARecordKeepsNoReplicaIncomplete() {
    network.site(1).install(KEY, Register.EMPTY.promising(Ballot.lowestOf(3)));
    network.run(3_000);
    assertEquals(Optional.of(1L), network.machine(1).takeDurableRequestId());
    assertEquals(Optional.of("a"), read(Set.of(0, 1, 3, 4)));
  }

  /// Node 0 repairs the key before node 1 has compared its replica.
  @Test
  void aRecordThatIsOnlyRepairedDoesNotReplaceANewerOne() {
    network.site(0).ask(machine -> machine.rewrite(KEY));
    among(Set.of(0, 1, 3), 500);
    network.site(1).copy(KEY, network.site(0));
    network.run(3_000);
    assertEquals(Optional.of("a"), read(Set.of(0, 1, 3, 4)));
  }

  private boolean isBack() {
    return List.of(0, 3).stream()
        .allMatch(
            node -> network.site(node).register(KEY).record().flatMap(Record::value).isPresent());
  }

  private Optional<String> read(Set<Integer> nodes) {
    long read = network.ask(4, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    among(nodes, 200);
    return assertInstanceOf(Outcome.Found.class, network.outcomes.get(read))
        .record()
        .flatMap(Record::value)
        .map(value -> new String(value.bytes(), StandardCharsets.UTF_8));
  }

  /// Lets time pass while only these nodes hear each other.
  private void among(Set<Integer> nodes, long millis) {
    network.run(millis, packet -> nodes.contains(to(packet)) && nodes.contains(from(packet)));
  }

  private void adopt(ReplicaSet voters, int... nodes) {
    for (int node : nodes) {
      network.site(node).adopt(voters);
    }
  }

  private static Operation put(String text) {
    return new Operation.Put(KEY, value(text), new Condition.Always());
  }

  private static Value value(String text) {
    return Value.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static List<NodeId> ids(int... nodes) {
    return Arrays.stream(nodes).mapToObj(RegisterNetwork::id).toList();
  }
}
