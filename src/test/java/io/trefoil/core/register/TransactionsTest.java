package io.trefoil.core.register;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.OperationList;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.operation.TransactionStep.Commit;
import io.trefoil.core.operation.TransactionStep.Release;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.simulation.history.ClientCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Transactions together with failures, expiry, full disks, retries and their limits.
class TransactionsTest extends TransactionScript {

  @Test
  void operationsSeeEarlierOnesAndGetTheVersionsThatReadsShow() {
    List<Outcome> outcomes = committed(ask(transaction(add(B, 1), get(B), add(B, 2), get(A)), ALL));

    assertEquals("1", text(outcomes.get(1)));
    assertEquals(ABSENT, text(outcomes.get(3)));
    assertNotEquals(ClientCall.versionIn(outcomes.get(0)), ClientCall.versionIn(outcomes.get(2)));
    assertEquals(ClientCall.versionIn(outcomes.get(2)), ClientCall.versionIn(ask(get(B), ALL)));
  }

  @Test
  void aFailedTransactionLeavesTheOthersOfItsGroupAlone() {
    Request overdraw = Request.of(new Operation.Add(B, -9, 20, new Condition.Always(), 0, 100));
    network.ask(3, transfer(1));
    long failed = network.ask(3, transaction(add(A, 9), overdraw));
    committed(ask(transfer(2), ALL));

    assertFalse(((Outcome.Transacted) network.outcomes.get(failed)).isCommitted());
    assertEquals(List.of("-3", "3"), balances(ALL));
  }

  /// Node 0 is also the proposer of both keys.
  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void theCoordinatorMayDieAfterAnyPacket(int coordinator) {
    boolean isComplete = false;
    for (int packets = 0; !isComplete; packets++) {
      startWith(Rule.ALL);
      long number = network.ask(coordinator, transfer(5));
      for (int i = 0; i < packets && !network.packets.isEmpty(); i++) {
        network.deliver(network.packets.removeFirst());
      }
      isComplete = network.packets.isEmpty();
      network.site(coordinator).crash();
      long since = network.now().millis();

      List<String> found = texts(ask(transaction(get(A), get(B)), 4, 3, 0, 1, 2));

      long waited = network.now().millis() - since;

      assertTrue(waited < 1_200, waited + " ms after packet " + packets);
      assertTrue(
          found.equals(List.of("-5", "5"))
              || found.equals(List.of(ABSENT, ABSENT)) && !network.outcomes.containsKey(number),
          found + " after packet " + packets);
    }
  }

  @Test
  void locksThatNobodyAsksForAreResolvedAfterAllNodesHaveRestarted() {
    freezeAt(step(Release.class, B), transfer(5), 3);
    Arrays.stream(ALL).forEach(node -> network.site(node).start());
    assertTrue(isLocked(B));

    network.run(4_000);

    assertFalse(isLocked(A) || isLocked(B));
    assertEquals(List.of("-5", "5"), balances(ALL));
  }

  @Test
  void locksAndDecisionsMoveWithTheirPartition() {
    freezeAt(step(Release.class, B), transfer(5), 3);
    network.site(3).start();

    move(FIRST, ids(3, 4, 5), 0, 1, 2, 3, 4, 5);

    assertEquals(List.of("-5", "5"), balances(3, 4, 5));
  }

  @Test
  void aSlowTransactionIsNotAbortedWhileItsCoordinatorAnswers() {
    long number = network.ask(3, transfer(5));
    network.deliver(step(Commit.class, A).negate());
    var lock = network.site(1).register(A).record().flatMap(Record::lock).orElseThrow();

    network.run(
        1_500,
        packet ->
            RegisterNetwork.from(packet) != 3
                || packet.message() instanceof RegisterMessage.Heartbeat);

    assertEquals(Optional.of(lock), network.site(1).register(A).record().flatMap(Record::lock));
    committed(await(number, ALL));
  }

  @Test
  void aValueDoesNotExpireUnderALock() {
    write(put("old").expiringAfter(100), ALL);
    freezeAt(
        step(Release.class, B),
        transaction(add(A, 1), Request.of(new Operation.Expire(B, new Condition.Present()))),
        3);
    network.run(200);

    assertEquals("old", read(OTHERS));
  }

  @Test
  void aValueExpiresWhenItsLockIsReleased() {
    write(put("old").expiringAfter(100), ALL);
    freezeAt(step(Commit.class, A), transaction(add(A, 1), put("new")), 3);

    assertEquals(ABSENT, read(OTHERS));
    assertTrue(network.site(1).register(B).record().orElseThrow().isExpiryTombstone());
  }

  @Test
  void fullDisksRefuseNewTransactionsButCompleteCommittedOnes() {
    freezeAt(step(Release.class, B), transfer(5), 3);
    network.areDisksFull = true;
    Arrays.stream(OTHERS)
        .forEach(node -> network.site(node).tell(new Notice.DiskMeasured(100, true)));

    assertEquals(
        new Outcome.NotDone(new Outcome.Reason.DiskFull(ids(0, 1, 2))), ask(transfer(1), OTHERS));
    assertEquals(List.of("-5", "5"), balances(OTHERS));
    committed(ask(transaction(delete(A), delete(B)), OTHERS));
  }

  @Test
  void aTransactionThatOnlyReadsWritesNothing() {
    write(add(A, 1), ALL);
    network.run(200);
    var accepts = collect(RegisterMessage.Accept.class);

    assertEquals(List.of("1", ABSENT), texts(ask(transaction(get(A), get(B)), ALL)));
    assertEquals(List.of(), accepts);
  }

  @Test
  void aRetryGetsTheValuesOfTheFirstAnswerFromTheIdempotencyTable() {
    write(put(B, 500_000), ALL);
    Request take = once(transaction(get(B), delete(B), add(A, 1)));
    Outcome first = committed(ask(take, ALL)).getFirst();
    network.run(100);
    assertEquals(List.of(), network.site(1).register(A).dedupState().outcomes());

    assertEquals(first, committed(ask(take, OTHERS)).getFirst());
    assertEquals(
        new Outcome.Invalid(ChangeResult.Cause.IDEMPOTENCY_KEY_REUSED),
        ask(once(transfer(1)), ALL));
    assertEquals(List.of("1", ABSENT), balances(ALL));
  }

  @Test
  void aThousandKeysAreWrittenTogether() {
    Request[] puts =
        IntStream.range(0, 1_000)
            .mapToObj(i -> put(new Key("k" + i), 1_048))
            .toArray(Request[]::new);

    assertEquals(1_000, committed(ask(once(transaction(puts)), ALL)).size());
    assertEquals(1_048, ask(get(new Key("k999")), ALL).foundBytes());
  }

  @Test
  void aTransactionAboveItsLimitsFailsAloneAndLeavesNoLock() {
    List<Request> operations = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      write(put(new Key("large" + i), Value.MAX_BYTES), ALL);
      operations.add(get(new Key("large" + i)));
    }
    assertEquals(TOO_LARGE, ask(Request.of(new OperationList(operations)), ALL));
    operations.add(add(A, 100));
    network.ask(3, transfer(1));
    long large = network.ask(3, Request.of(new OperationList(operations)));

    committed(ask(transfer(1), ALL));

    assertEquals(TOO_LARGE, await(large, ALL));
    assertEquals(TOO_LARGE, ask(transaction(put(A, Value.MAX_BYTES), put(B, 1)), ALL));
    assertFalse(isLocked(A));
    assertEquals(List.of("-2", "2"), balances(ALL));
  }

  @Test
  void locksGoToAQuorumAndReleasesToAllVoters() {
    committed(ask(transfer(1), ALL));
    Held held = freezeAt(step(TransactionStep.Release.class, B), transfer(5), 3);
    for (Key key : List.of(A, B)) {
      assertEquals(2, records(key).filter(record -> record.lock().isPresent()).count());
    }

    committed(release(held, ALL));
    network.run(2_000, connect(ALL));
    for (Key key : List.of(A, B)) {
      assertEquals(1, records(key).distinct().count());
    }
  }

  @Test
  void aLockGoesToTheThirdVoterIfTheSecondIsSilent() {
    committed(ask(transfer(1), ALL));
    for (int silent : List.of(1, 2)) {
      isLost = packet -> RegisterNetwork.from(packet) == silent;
      committed(ask(transfer(1), ALL));
    }
  }

  private Stream<Record> records(Key key) {
    return Stream.of(0, 1, 2)
        .map(voter -> network.site(voter).register(key).record().orElseThrow());
  }

  /// Node 1 is a voter, so the proposer knows how long its slowest answer took.
  @Test
  void anEarlierFreezeOfTheCoordinatorDoesNotLengthenTheWait() {
    write(add(A, 0), ALL);
    network.site(1).pause(Duration.ofMillis(1_500));
    write(add(A, 0), ALL);
    network.run(1_600, connect(ALL));
    for (int i = 0; i < 20; i++) {
      write(add(A, 0), ALL);
    }
    freezeAt(step(TransactionStep.Commit.class, A), transfer(5), 1);
    network.site(1).crash();
    long since = network.now().millis();

    write(add(A, 1).within(8_000), 4, 0, 2);

    long waited = network.now().millis() - since;
    assertTrue(waited < 1_000, waited + " ms");
  }

  @ParameterizedTest
  @EnumSource(names = {"RELEASE", "LOCK"})
  void aForgedBatchInAnotherLaneDoesNotPassALock(Lane lane) {
    Held held = freezeAt(step(Commit.class, A), transfer(5), 3);
    long now = network.now().wallMillis();
    var forged =
        new RegisterMessage.Submit(
            B, 1, now, 1_000, now + 1_000, List.of(put("forged")), false, lane);

    network.site(0).take(new Input.Heard<>(network.site(4).peer(), forged));
    network.settle();

    assertTrue(records(B).allMatch(record -> record.value().isEmpty()));
    committed(release(held, ALL));
  }

  @Test
  void transactionsMayUseAllVersionsThatALockReservesButNoMore() {
    Request[] most =
        Collections.nCopies(KeyLock.RESERVED_VERSIONS, add(A, 1)).toArray(Request[]::new);
    var batches = collect(RegisterMessage.Submit.class);
    network.ask(3, transaction(most));
    network.ask(3, transaction(most));
    committed(ask(transaction(add(A, 1)), ALL));
    assertEquals(3, batches.stream().filter(each -> each.lane() == Lane.LOCK).count());

    var tooMany = new OperationList(Collections.nCopies(most.length + 1, add(A, 1)));
    assertEquals(TOO_LARGE, ask(Request.of(tooMany), ALL));
    assertEquals(List.of("2001", ABSENT), balances(ALL));
  }

  @Test
  void returnedValuesAreLimitedAndCountAsWrittenIfTheyMustBeRemembered() {
    write(put(B, Value.MAX_BYTES), ALL);

    committed(ask(transaction(get(B), get(B), get(B), get(B), put(A, Value.MAX_BYTES)), ALL));
    assertEquals(TOO_LARGE, ask(transaction(get(B), get(B), get(B), get(B), get(B)), ALL));
    assertEquals(TOO_LARGE, ask(once(transaction(get(B), put(A, 1))), ALL));
  }

  @Test
  void withoutTheTimeATransactionMayKeepAnExpiryButNotSetOne() {
    write(add(B, 1).expiringAfter(60_000), ALL);
    network.site(3).clock.mapAdopted(ids(0, 1, 2, 3));

    assertEquals(
        new Outcome.NotDone(new Outcome.Reason.TimeUnknown()),
        ask(transaction(put("new").expiringAfter(1_000)), ALL));
    var done = (Outcome.Done) committed(ask(transfer(1), ALL)).getFirst();
    assertEquals(2, done.acknowledgements());
  }
}
