package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The steps of a scripted case with transactions. Nodes 0, 1 and 2 vote for all keys.
abstract class TransactionScript extends RegisterScript {
  /// The primary of a transaction on A and B.
  static final Key A = new Key("a");

  static final Key B = KEY;
  static final Key C = new Key("z");
  static final Outcome TOO_LARGE = new Outcome.Invalid(ChangeResult.Cause.TRANSACTION_TOO_LARGE);
  static final int[] ALL = {3, 4, 0, 1, 2};

  /// A client of another node than 3, while node 3 is silent.
  static final int[] OTHERS = {4, 0, 1, 2};

  /// From now on no lock is staged, as in an older cluster, and for transactions that have waited.
  void lockFirst() {
    network.version = Stage.VERSION - 1;
  }

  /// Begins again with other rules, in a cluster of the same version.
  void startWith(Set<Rule> rules) {
    int version = network.version;
    network = new RegisterNetwork(NODES, rules);
    network.version = version;
  }

  static Request transaction(Request... operations) {
    return Request.of(new OperationList(List.of(operations)));
  }

  static Request add(Key key, long amount) {
    return Request.of(new Operation.Add(key, amount, 20, new Condition.Always()));
  }

  static Request put(Key key, int bytes) {
    return Request.of(new Operation.Put(key, Value.of(new byte[bytes]), new Condition.Always()));
  }

  static Request delete(Key key) {
    return Request.of(new Operation.Delete(key, new Condition.Always()));
  }

  static Request transfer(long amount) {
    return transaction(add(A, -amount), add(B, amount));
  }

  static List<Outcome> committed(Outcome outcome) {
    var transacted = assertInstanceOf(Outcome.Transacted.class, outcome, outcome::toString);
    assertTrue(transacted.isCommitted(), outcome::toString);
    return transacted.outcomes();
  }

  static List<String> texts(Outcome outcome) {
    return committed(outcome).stream().map(RegisterScript::text).toList();
  }

  /// The values of A and B, from two plain reads.
  List<String> balances(int... nodes) {
    return List.of(text(ask(get(A), nodes)), text(ask(get(B), nodes)));
  }

  /// The packets that carry a kind of step for a key.
  static Predicate<MachineNetwork.Packet<RegisterMessage>> step(
      Class<? extends TransactionStep> kind, Key key) {
    return packet ->
        packet.message() instanceof RegisterMessage.Submit batch
            && batch.key().equals(key)
            && batch.changes().stream().map(Request::operation).anyMatch(kind::isInstance);
  }

  /// Runs a request at a node until only packets that match are left. These are held back, and the
  /// node is frozen.
  Held freezeAt(
      Predicate<MachineNetwork.Packet<RegisterMessage>> which, Request request, int node) {
    connect(ALL);
    long number = network.ask(node, request);
    network.deliver(which.negate());
    var held = new Held(number, List.copyOf(network.packets));
    assertFalse(held.packets().isEmpty());
    network.packets.clear();
    network.site(node).pause(Duration.ofMillis(1_200));
    return held;
  }

  boolean isLocked(Key key) {
    return Stream.of(1, 2)
        .anyMatch(
            voter -> network.site(voter).register(key).record().flatMap(Record::lock).isPresent());
  }
}
