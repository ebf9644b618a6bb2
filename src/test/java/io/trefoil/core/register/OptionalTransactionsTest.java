package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep.Commit;
import io.trefoil.core.operation.TransactionStep.Lock;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An optional transaction ends without an effect where its operations would do better one by one.
class OptionalTransactionsTest extends TransactionScript {
  private static final Request TRANSFER = optional(add(A, -5), add(B, 5));

  /// Node 0 is the proposer of all keys, node 1 another voter, and node 3 has no replica.
  @ParameterizedTest
  @CsvSource({"0, false", "1, false", "3, false", "0, true", "1, true", "3, true"})
  void withoutTcpItIsNotDoneAndItsKeysAreFree(int node, boolean isBlockedAtAll) {
    lockFirst();
    isLost =
        packet ->
            carriesDecision(packet)
                && from(packet) != to(packet)
                && (isBlockedAtAll || from(packet) == node || to(packet) == node);
    connect(ALL);

    assertInstanceOf(Outcome.NotDone.class, await(network.ask(node, TRANSFER), ALL));

    for (var key : List.of(A, B)) {
      assertInstanceOf(Outcome.Done.class, await(network.ask(node, add(key, 1).within(500)), ALL));
    }
    assertEquals(List.of("1", "1"), balances(ALL));
  }

  @Test
  void aCommitThatArrivesAfterItsWithdrawalHasNoEffect() {
    lockFirst();
    long number = network.ask(3, TRANSFER);
    network.deliver(step(Commit.class, A).negate());
    var late = List.copyOf(network.packets);
    isLost = step(Commit.class, A);
    network.packets.clear();
    // The locks stay, so that only the receipt can stop the commit.
    Predicate<Packet<RegisterMessage>> untilAnswered = _ -> !network.outcomes.containsKey(number);
    while (!network.outcomes.containsKey(number)) {
      network.run(1, connect(ALL).and(untilAnswered));
    }
    assertInstanceOf(Outcome.NotDone.class, network.outcomes.get(number));

    network.packets.clear();
    network.packets.addAll(late);
    isLost = _ -> false;
    network.deliver(connect(ALL));

    assertEquals(List.of(ABSENT, ABSENT), balances(ALL));
  }

  @Test
  void aCommitThatWasAppliedBeforeItsWithdrawalCounts() {
    long number = network.ask(3, TRANSFER);
    network.deliver(step(Commit.class, A).negate());
    isLost = packet -> from(packet) == 0 && to(packet) == 3;

    committed(await(number, ALL));

    isLost = _ -> false;
    assertEquals(List.of("-5", "5"), balances(ALL));
  }

  @Test
  void itDoesNotCommitInTheSecondHalfOfItsTime() {
    lockFirst();
    long number = network.ask(3, TRANSFER.within(400));
    network.run(250, step(Lock.class, B).negate());

    assertInstanceOf(Outcome.NotDone.class, await(number, ALL));
    assertEquals(List.of(ABSENT, ABSENT), balances(ALL));
  }

  @Test
  void aVoterLocksNoLargeValues() {
    write(put(B, Value.MAX_BYTES), ALL);
    network.settle();

    long number = network.ask(1, optional(add(A, 1), delete(B)));
    network.run(50, _ -> false);

    assertEquals(TOO_LARGE, network.outcomes.get(number));
  }

  @Test
  void anotherNodeGivesUpAtTheFirstLargeValues() {
    write(put(B, Value.MAX_BYTES), ALL);

    assertEquals(TOO_LARGE, ask(optional(add(A, 1), delete(B)), ALL));

    network.settle();
    assertFalse(Stream.of(A, B).anyMatch(this::isLocked));
    committed(ask(transaction(add(A, 1), delete(B)), ALL));
  }

  @Test
  void anOrdinaryTransactionDoesNotShareItsFate() {
    network.ask(3, transfer(1));
    long optional = network.ask(3, TRANSFER);
    long ordinary = network.ask(3, transfer(100));
    isLost =
        step(Commit.class, A)
            .and(_ -> !network.outcomes.isEmpty() && !network.outcomes.containsKey(optional));

    assertInstanceOf(Outcome.NotDone.class, await(optional, ALL));
    committed(await(ordinary, ALL));
  }

  private static Request optional(Request... operations) {
    return Request.of(
        new OptionalTransaction((Operation.Transaction) transaction(operations).operation()));
  }

  /// These are the packets that do not fit into a datagram.
  private static boolean carriesDecision(Packet<RegisterMessage> packet) {
    Stream<Record> records =
        switch (packet.message()) {
          case RegisterMessage.Accept accept -> Stream.of(accept.proposal().record());
          case RegisterMessage.Promised promised -> promised.record().stream();
          case RegisterMessage.Reported reported -> reported.record().stream();
          case RegisterMessage.Applied applied -> applied.found().stream();
          default -> Stream.empty();
        };
    return step(Commit.class, A).test(packet)
        || records
            .flatMap(each -> each.lock().stream())
            .anyMatch(lock -> !lock.decision().isEmpty());
  }

  private static int from(Packet<RegisterMessage> packet) {
    return RegisterNetwork.from(packet);
  }

  private static int to(Packet<RegisterMessage> packet) {
    return RegisterNetwork.to(packet);
  }
}
