package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep.Commit;
import io.trefoil.core.operation.TransactionStep.Lock;
import io.trefoil.core.operation.TransactionStep.Release;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// One client's transaction does not harm other clients.
class TransactionIsolationTest extends TransactionScript {
  @RuleTest(Rule.ABORT_STALLED)
  void aCoordinatorWhoseCommitIsBlockedLosesItsLocks(Set<Rule> rules) {
    lockFirst();
    startWith(rules);
    isLost =
        step(Commit.class, A)
            .or(
                packet ->
                    RegisterNetwork.from(packet) == 3
                        && packet.message() instanceof RegisterMessage.Ask);
    network.ask(3, transfer(5).within(8_000));
    network.run(50, connect(ALL));
    assertInstanceOf(Outcome.Done.class, ask(add(B, 1).within(1_100), 4, 3, 0, 1, 2));
  }

  @Test
  void aSlowTransactionThatMakesProgressKeepsItsLocks() {
    lockFirst();
    List<Key> keys = IntStream.range(0, 24).mapToObj(i -> new Key("k" + i)).toList();
    Request[] adds =
        Stream.concat(Stream.of(A), keys.stream()).map(key -> add(key, 1)).toArray(Request[]::new);
    List<Key> late = new ArrayList<>(keys);
    Predicate<MachineNetwork.Packet<RegisterMessage>> isLate =
        packet ->
            packet.message() instanceof RegisterMessage.Submit batch && late.contains(batch.key())
                || packet.message() instanceof RegisterMessage.Ask ask
                    && late.contains(ask.location().key());
    long slow = network.ask(3, transaction(adds).within(8_000));
    network.run(50, isLate.negate());
    long waiter = network.ask(4, add(A, 1).within(8_000));
    while (!late.isEmpty()) {
      assertNull(network.outcomes.get(waiter));
      late.removeLast();
      network.run(80, isLate.negate());
    }
    committed(await(slow, ALL));
  }

  @Test
  void aShortTimeoutInItsGroupDoesNotHideTheResultOfATransaction() {
    network.ask(3, transaction(get(A), delete(C)));
    network.ask(3, transaction(add(A, 1), get(B)).within(30));
    long patient = network.ask(3, transaction(add(A, 1), get(B)).within(4_000));
    network.deliver(step(Lock.class, B).negate());
    var commit = step(Commit.class, A).or(step(Release.class, A));
    network.deliver(commit.negate());
    isLost = packet -> packet.message() instanceof RegisterMessage.Applied;
    network.run(40, connect(ALL));
    isLost = _ -> false;
    committed(await(patient, ALL));
    assertEquals("2", balances(ALL).getFirst());
  }

  @Test
  void largeTransactionsCanBeRetriedAllAtOnce() {
    write(put(B, 500_000), ALL);
    List<Request> requests =
        IntStream.rangeClosed(1, 16)
            .mapToObj(
                i ->
                    new Request(
                        transaction(add(A, 1), get(B)).operation(), Request.Ack.QUORUM, i, 4_000))
            .toList();
    List<Outcome> first = requests.stream().map(each -> committed(ask(each, ALL)).get(1)).toList();
    List<Long> retries = requests.stream().map(each -> network.ask(3, each)).toList();
    assertEquals(first, retries.stream().map(each -> committed(await(each, ALL)).get(1)).toList());
    assertEquals(List.of("16"), texts(ask(transaction(get(A)), ALL)));
  }

  @RuleTest(Rule.EXPIRE_AT_ONE_INSTANT)
  void valuesThatExpireTogetherAreNeverSeenApart(Set<Rule> rules) {
    startWith(rules);
    committed(ask(transaction(add(A, 1).expiringAfter(100), add(B, 1).expiringAfter(100)), ALL));
    network.run(60, connect(ALL));
    long number = network.ask(3, transaction(get(A), get(B), delete(C)));
    network.run(50, step(Lock.class, B).negate());
    for (Outcome read : committed(await(number, ALL)).subList(0, 2)) {
      assertEquals(Optional.empty(), ((Outcome.Found) read).record());
    }
    network.settle();
    assertTrue(network.site(0).register(A).record().orElseThrow().isExpiryTombstone());
  }

  /// Each reader has three large values, and waits for a fourth.
  @Test
  void readersThatHoldTooMuchAreRefusedAndGiveTheirMemoryBack() {
    var last = new Key("zz");
    Stream.of(A, B, C).forEach(key -> write(put(key, Value.MAX_BYTES), ALL));
    Request reader = transaction(get(A), get(B), get(C), get(last)).within(4_000);
    isLost =
        packet ->
            packet.message() instanceof RegisterMessage.Read read
                && read.location().key().equals(last);
    List<Long> readers = Stream.generate(() -> network.ask(3, reader)).limit(60).toList();
    network.run(100, connect(ALL));
    var refused = new Outcome.NotDone(new Outcome.Reason.Overloaded());
    assertTrue(readers.stream().map(network.outcomes::get).anyMatch(refused::equals));
    committed(ask(transaction(add(new Key("x"), 1), add(new Key("y"), 1)), ALL));
    network.run(5_000, connect(ALL));
    isLost = _ -> false;
    committed(ask(reader, ALL));
  }

  @Test
  void aCrowdWithExpensiveProgramsGetsNoUnknownOutcome() {
    Request call = ToyInterpreter.call(KEY, "count", 0, 1, 50_000_000).within(2_000);
    List<Long> crowd = Stream.generate(() -> network.ask(3, call)).limit(50).toList();
    network.run(2_500);
    List<Outcome> outcomes = crowd.stream().map(network.outcomes::get).toList();
    assertEquals(0, outcomes.stream().filter(Outcome.Unknown.class::isInstance).count());
    assertTrue(outcomes.stream().filter(Outcome.Done.class::isInstance).count() >= 6);
  }

  /// Node 0 is the first proposer, and none of its proposals for A arrives. It still serves other
  /// keys.
  @Test
  void aProposerThatIsStuckOnAKeyPassesTheStepsOfOthersOn() {
    committed(ask(transfer(1), ALL));
    isLost =
        packet ->
            RegisterNetwork.from(packet) == 0
                && packet.message() instanceof RegisterMessage.Accept accept
                && accept.location().key().equals(A);
    network.propose(0, add(A, 0).within(8_000));
    network.run(500, connect(ALL));

    committed(ask(transfer(5).within(250), OTHERS));
  }
}
