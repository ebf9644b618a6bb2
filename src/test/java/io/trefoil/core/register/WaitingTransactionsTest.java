package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Lane;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep.Commit;
import io.trefoil.core.operation.TransactionStep.Lock;
import io.trefoil.core.operation.TransactionStep.Release;
import io.trefoil.core.register.protocol.AdmissionSettings;
import io.trefoil.core.register.protocol.RegisterMemory;
import io.trefoil.core.register.protocol.RegisterMessage;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Transactions that wait for each other, for a lock, or for an answer that is lost.
class WaitingTransactionsTest extends TransactionScript {

  /// The receipt answers the repeated request, but the record in that answer is the present one.
  @Test
  void aLateAnswerWithTheLockOfAnotherTransactionGrantsNothing() {
    lockFirst();
    Held late = freezeAt(step(Lock.class, A), transfer(5).within(4_000), 3);
    late.packets().forEach(network::deliver);
    network.run(10, connect(OTHERS));
    write(add(A, 0), OTHERS);
    Held other =
        freezeAt(step(Commit.class, A), transaction(add(A, -1), add(C, 1)).within(4_000), 4);
    arriveOnceAwake(late);

    assertNull(network.outcomes.get(late.number()));
    committed(release(other, ALL));
    committed(await(late.number(), ALL));
    assertEquals(List.of("-6", "5"), balances(ALL));
  }

  private void arriveOnceAwake(Held held) {
    network.site(3).pause(Duration.ZERO);
    network.packets.addAll(held.packets());
    network.settle();
  }

  /// The commit ends with the short timeout of one member of a group.
  @Test
  void aCommitWithoutAnAnswerIsFoundByTheAttemptToAbortIt() {
    network.ask(3, transaction(delete(A)));
    network.ask(3, transfer(1).within(100));
    long number = network.ask(3, transfer(5));
    network.deliver(step(Commit.class, A).negate());

    network.run(150, packet -> RegisterNetwork.to(packet) != 3);

    committed(await(number, ALL));
    assertEquals(List.of("-6", "6"), balances(ALL));
  }

  @Test
  void aCoordinatorCanUseItsKeysAgainAfterAnUnknownOutcome() {
    lockFirst();
    Held held = freezeAt(step(Commit.class, A), transfer(5).within(100), 3);
    held.packets().forEach(network::deliver);
    assertEquals(List.of("-5", "5"), balances(OTHERS));
    assertInstanceOf(Outcome.Unknown.class, await(held.number(), ALL));

    committed(ask(transfer(1), ALL));
  }

  @Test
  void aCoordinatorThatLosesItsLeaseSaysSoAtOnce() {
    long number = network.ask(3, transfer(5));
    network.site(3).mayCoordinate = false;
    network.settle();

    assertEquals(
        new Outcome.NotDone(Outcome.Reason.NotReady.NO_LEASE), network.outcomes.get(number));
  }

  @Test
  void withoutAQuorumNoLockIsRequested() {
    connect(3, 0);
    long number = network.ask(3, transfer(5));

    assertEquals(
        new Outcome.NotDone(new Outcome.Reason.NoQuorum(ids(1, 2))), network.outcomes.get(number));
    assertEquals(List.of(), network.packets);
  }

  @Test
  void anAttemptWhoseClientsHaveLeftFreesItsLocks() {
    lockFirst();
    holdB();
    long number = network.ask(3, transfer(5).within(500));
    network.run(400, connect(ALL));
    assertTrue(isLocked(A));

    network.run(400, connect(ALL));

    assertEquals(new Outcome.NotDone(new Outcome.Reason.Locked()), network.outcomes.get(number));
    assertFalse(isLocked(A));
  }

  @Test
  void aTransactionThatTimesOutInTheQueueLetsThoseBehindItRun() {
    lockFirst();
    holdB();
    network.ask(3, transaction(add(B, 1)).within(5_000));
    network.ask(3, transfer(5).within(100));

    committed(ask(transaction(add(A, 1)).within(300), ALL));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void transactionsThatWaitForALockLeaveTheirSlotsToOthers(boolean mayWrite) {
    network.admission = AdmissionSettings.fixed(1, 100);
    network.site(3).start();
    holdB();
    write(add(A, 0), ALL); // Node 3 learns how soon the proposer answers.
    for (int i = 0; i < 3; i++) {
      network.ask(3, transaction(mayWrite ? add(B, 1) : get(B)).within(5_000));
    }

    write(add(A, 1).within(4_000), ALL);
  }

  /// Node 4 locks B, and keeps the lock because it cannot reach C. It stands for a long
  /// transaction, so it is not aborted as stalled.
  private void holdB() {
    startWith(EnumSet.complementOf(EnumSet.of(Rule.ABORT_STALLED)));
    int version = network.version;
    lockFirst();
    isLost =
        packet ->
            step(Lock.class, C).test(packet)
                || packet.message() instanceof RegisterMessage.Ask ask
                    && ask.location().key().equals(C);
    network.ask(4, transaction(add(B, 1), add(C, 1)).within(5_000));
    network.run(10, connect(ALL));
    network.version = version;
  }

  @Test
  void theQueueOfTransactionsIsLimited() {
    network.admission = AdmissionSettings.fixed(10_000, 10_000);
    network.site(3).start();
    for (int i = 0; i < 1 + 1_024; i++) {
      network.ask(3, transfer(1));
    }
    long last = network.ask(3, transfer(1));

    assertEquals(
        Map.of(last, new Outcome.NotDone(new Outcome.Reason.Overloaded())), network.outcomes);
  }

  /// An attempt goes on waiting for its lock, and refers to its transaction meanwhile.
  @Test
  void transactionsThatHaveTimedOutCountUntilTheirAttemptsHaveEnded() {
    network.admission = AdmissionSettings.fixed(8, 100);
    network.memory = () -> RegisterMemory.of(TestPools.with(MemoryUse.TRANSACTIONS, 8 << 20));
    network.site(3).start();
    Outcome refused = new Outcome.NotDone(new Outcome.Reason.Overloaded());
    for (int i = 0; i < 8; i++) {
      long number = network.ask(3, transaction(put(new Key("k" + i), 1_000_000)).within(10));
      network.pass(20);
      assertNotEquals(refused, network.outcomes.get(number));
    }

    Request large = transaction(put(A, 1_000_000));
    assertEquals(refused, network.outcomes.get(network.ask(3, large)));
    committed(ask(transfer(1), ALL));
    network.run(2_000, connect(ALL));
    committed(ask(large, ALL));
  }

  @Test
  void aGroupTellsRetriesFromOtherIdempotencyKeys() {
    network.ask(3, transfer(1));
    network.ask(3, once(transfer(10), 1));
    network.ask(3, once(transfer(10), 1));

    committed(ask(once(transfer(10), 2), ALL));

    assertEquals(List.of("-21", "21"), balances(ALL));
  }

  /// A decision travels in one packet, together with the outcomes that it must store.
  @Test
  void largeOutcomesDoNotShareADecision() {
    write(put(B, 600_000), ALL);
    var batches = collect(RegisterMessage.Submit.class);
    network.ask(3, transaction(delete(A)));
    network.ask(3, once(transaction(add(A, 1), get(B)), 1));

    committed(ask(once(transaction(add(A, 1), get(B)), 2), ALL));

    assertEquals(
        2,
        batches.stream().filter(each -> each.lane() == Lane.LOCK && each.key().equals(B)).count());
  }

  @Test
  void aLockWhoseResolutionHasFailedIsResolvedAgain() {
    freezeAt(step(Release.class, B), transfer(5), 3);
    network.site(3).crash();
    isLost = packet -> packet.message() instanceof RegisterMessage.Accept;
    network.run(30_000, connect(OTHERS));
    assertTrue(isLocked(B));

    isLost = _ -> false;
    network.run(10_000, connect(OTHERS));

    assertEquals(List.of("-5", "5"), balances(OTHERS));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAnsweredTransactionIsForgotten(boolean fails) {
    network.areDisksFull = fails;
    WeakReference<Operation> answered = run(transfer(1));

    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(
            () -> {
              System.gc();
              return answered.refersTo(null);
            });
  }

  private WeakReference<Operation> run(Request request) {
    ask(request, ALL);
    return new WeakReference<>(request.operation());
  }
}
