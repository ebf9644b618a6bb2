package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.TransactionStep.Commit;
import io.trefoil.core.operation.TransactionStep.Lock;
import io.trefoil.core.operation.TransactionStep.Release;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;

/// For each rule of transactions that take their locks first, a case that goes wrong without it.
class TransactionRulesTest extends TransactionScript {
  @BeforeEach
  void start(Set<Rule> rules) {
    network = new RegisterNetwork(NODES, rules);
    lockFirst();
  }

  @RuleTest({Rule.WAIT_FOR_LOCKS, Rule.KEEP_DECISIONS})
  void aCommittedTransferOutlivesItsCoordinator() {
    Held held = freezeAt(step(Release.class, B), transfer(5), 3);
    committed(network.outcomes.get(held.number()));
    network.site(3).crash();

    assertEquals(List.of("-5", "5"), balances(OTHERS));
  }

  /// The commit arrives while another transaction holds the first key.
  @RuleTest(Rule.MATCH_LOCKS)
  void anAbortedAttemptCannotCommit() {
    Held late = freezeAt(step(Commit.class, A), transfer(5).within(4_000), 3);
    write(add(B, 100), OTHERS);
    Held other = freezeAt(step(Commit.class, A), transfer(1).within(4_000), 4);

    committed(release(late, ALL));
    committed(release(other, ALL));

    assertEquals(List.of("-6", "106"), balances(ALL));
  }

  @RuleTest(Rule.RELEASE_PRIMARY_LAST)
  void aDecisionWaitsForAKeyThatIsAway() {
    committed(network.outcomes.get(freezeAt(step(Release.class, B), transfer(5), 3).number()));
    isLost =
        packet ->
            packet.message() instanceof RegisterMessage.Submit batch && batch.key().equals(B)
                || packet.message() instanceof RegisterMessage.Ask ask
                    && ask.location().key().equals(B);
    network.site(0).crash();
    network.run(20_000, connect(3, 1, 2));
    isLost = _ -> false;

    assertEquals(List.of("-5", "5"), balances(4, 1, 2));
  }

  /// The commit ends with the short timeout of one member of a group, while the other could run
  /// again.
  @RuleTest(Rule.DOUBT_LOST_COMMITS)
  void aTransferThatAnotherNodeHasCompletedIsNotRepeated() {
    network.ask(3, transaction(delete(A)));
    network.ask(3, transfer(1).within(100));
    Held held = freezeAt(step(Commit.class, A), transfer(5).within(4_000), 3);
    held.packets().forEach(network::deliver);
    assertEquals(List.of("-6", "6"), balances(OTHERS));

    Outcome outcome = await(held.number(), ALL);

    assertEquals(List.of("-6", "6"), balances(ALL));
    assertInstanceOf(Outcome.Unknown.class, outcome);
  }

  /// Node 3 holds C and wants B. Node 4 holds B and wants C.
  @RuleTest(Rule.WOUND_YOUNGER)
  void twoTransactionsDoNotWaitForEachOther() {

    long older = network.ask(3, transaction(add(A, 1), add(B, 1), add(C, 1)));
    var late = step(Lock.class, B).and(packet -> RegisterNetwork.from(packet) == 3);
    network.deliver(late.negate());
    long younger = network.ask(4, transaction(add(B, 1), add(C, 1)));
    network.deliver(late.negate());

    committed(await(older, ALL));
    committed(await(younger, ALL));
  }

  @RuleTest(Rule.READ_TWICE)
  void aReaderSeesNoHalfOfATransfer() {
    committed(ask(transfer(5), ALL));
    Held reader = freezeAt(readOf(B), transaction(get(A), get(B)), 3);
    committed(ask(transfer(1), OTHERS));

    assertEquals(List.of("-6", "6"), texts(release(reader, ALL)));
  }

  /// A and B are always created and deleted together. The reader finds B absent before and after
  /// the time in which it reads A twice.
  @RuleTest(Rule.COMPARE_REMOVALS)
  void aReaderNoticesAKeyThatCameAndWent() {
    long reader = network.ask(3, transaction(get(A), get(B)).within(20_000));
    network.deliver(readOf(A).negate());
    isLost = readOf(A);
    committed(ask(transfer(5), OTHERS));
    isLost = readOf(B);
    network.run(500, connect(ALL));
    committed(ask(transaction(delete(A), delete(B)), OTHERS));
    network.run(15_000, connect(ALL));
    assertEquals(List.of(), network.site(1).keys());
    isLost = _ -> false;

    assertEquals(List.of(ABSENT, ABSENT), texts(await(reader, ALL)));
  }

  @RuleTest(Rule.KEEP_LOCKED_TOMBSTONES)
  void aKeyThatATransactionHasCreatedIsListed() {
    network.site(2).crash();
    network.hide(2);
    long number = network.ask(3, transfer(5));
    network.run(100, step(Release.class, B).negate());

    committed(network.outcomes.get(number));
    assertTrue(network.site(1).isListed(B));
  }

  private static Predicate<MachineNetwork.Packet<RegisterMessage>> readOf(Key key) {
    return packet ->
        RegisterNetwork.from(packet) == 3
            && packet.message() instanceof RegisterMessage.Read read
            && read.location().key().equals(key);
  }
}
