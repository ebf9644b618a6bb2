package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.operation.TransactionStep.Commit;
import io.trefoil.core.operation.TransactionStep.Offer;
import io.trefoil.core.operation.TransactionStep.Pin;
import io.trefoil.core.operation.TransactionStep.Release;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Inquire;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.redis.program.WatchedState;
import io.trefoil.simulation.history.ClientCall;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Transactions whose locks carry their writes. Node 0 is the proposer of all keys.
class StagedLocksTest extends TransactionScript {
  private static final List<String> TRANSFERRED = List.of("-5", "5");
  private static final List<String> UNTOUCHED = List.of(ABSENT, ABSENT);
  private static final Request PATIENT = transfer(5).within(8_000);

  private long batches;

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theOffersAloneAnswerTheClientWithTheVersionsThatReadsShow(int node) {
    long number = network.ask(node, transaction(add(B, 1), get(B), add(A, 2), add(B, 2)));

    network.deliver(inLane(Lane.RELEASE).negate());

    List<Outcome> outcomes = committed(network.outcomes.get(number));
    assertEquals(ClientCall.versionIn(outcomes.get(0)), ClientCall.versionIn(outcomes.get(1)));
    assertEquals(ClientCall.versionIn(outcomes.get(2)), ClientCall.versionIn(ask(get(A), ALL)));
    assertEquals(ClientCall.versionIn(outcomes.get(3)), ClientCall.versionIn(ask(get(B), ALL)));
  }

  @Test
  void aWatchAsksForNoGuess() {
    List<RegisterMessage.Read> reads = collect(RegisterMessage.Read.class);

    Outcome pinned = ask(Request.of(new WatchedState.Pin(A)), 3, 0, 1, 2);

    assertInstanceOf(Outcome.Unchanged.class, pinned);
    assertEquals(List.of(), reads);
  }

  @RuleTest(Rule.STAGE_ONLY_THE_GUESS)
  void aWriteBetweenTheGuessAndTheOfferIsNotLost(Set<Rule> rules) {
    startWith(rules);
    write(add(B, 1), ALL);
    Held held = freezeAt(inLane(Lane.LOCK), PATIENT, 3);
    write(add(B, 100), OTHERS);

    committed(release(held, ALL));

    assertEquals(List.of("-5", "106"), balances(ALL));
  }

  /// Only a proposer whose clock is far ahead could end the value so early.
  @Test
  void aGuessedValueThatHasExpiredIsWrongDespiteItsVersion() {
    startWith(EnumSet.complementOf(EnumSet.of(Rule.STAGE_NO_EXPIRING_VALUE)));
    write(add(B, 1).expiringAfter(100), ALL);
    Held held = freezeAt(inLane(Lane.LOCK), PATIENT, 3);
    network.run(200, connect(OTHERS));

    committed(release(held, ALL));

    assertEquals(TRANSFERRED, balances(ALL));
  }

  /// A reader comes after C has expired, and before the transaction, which must not see A then.
  @RuleTest(Rule.STAGE_NO_EXPIRING_VALUE)
  void valuesThatExpireTogetherEndTogether(Set<Rule> rules) {
    startWith(rules);
    committed(ask(transaction(add(A, 1).expiringAfter(100), add(C, 1).expiringAfter(100)), ALL));
    network.settle();
    long number = network.ask(3, transaction(get(A), add(B, 1)));
    isLost = inLane(Lane.LOCK).and(about(B));
    network.deliver(isLost.negate());
    var held = new Held(number, List.copyOf(network.packets));
    network.run(110, connect(ALL));
    assertEquals(ABSENT, text(ask(get(C), OTHERS)));
    assertEquals(ABSENT, read(OTHERS));
    isLost = _ -> false;

    assertEquals(ABSENT, text(committed(release(held, ALL)).getFirst()));
  }

  /// The second retry finds the outcome only in the idempotency table.
  @RuleTest(Rule.STAGE_NO_RETRY)
  void aRetryIsNotAppliedAgain(Set<Rule> rules) {
    startWith(rules);
    Outcome first = ask(once(transfer(5)), ALL);
    network.settle();

    assertEquals(first, ask(once(transfer(5)), OTHERS));
    IntStream.rangeClosed(1, 40).forEach(i -> write(once(add(A, 0), i), ALL));
    assertEquals(first, ask(once(transfer(5)), ALL));
    assertEquals(TRANSFERRED, balances(ALL));
  }

  @Test
  void theNextRequestOfASessionIsStagedAndAnEarlierOneIsNot() {
    committed(ask(inSession(transfer(1), 1), ALL));
    network.settle();
    isLost = step(TransactionStep.Lock.class, A);
    committed(ask(inSession(transfer(4), 2), ALL));
    network.settle();
    isLost = _ -> false;

    assertEquals(SUPERSEDED, ask(inSession(transfer(1), 1), ALL));
    assertEquals(TRANSFERRED, balances(ALL));
  }

  @RuleTest(Rule.ANSWER_NO_GUESS)
  void aStaleReplicaRefusesNothing(Set<Rule> rules) {
    startWith(rules);
    write(put("old"), 0, 1);

    committed(ask(transaction(add(A, 1), put("new", new Condition.Present())), 2, 0, 1));
  }

  @Test
  void aStaleReplicaDoesNotSayThatThereIsNothingToDelete() {
    write(put("old"), 0, 1);

    committed(ask(transaction(delete(A), delete(B)), 2, 0, 1));

    assertEquals(ABSENT, read(ALL));
  }

  @Test
  void aStaleReplicaDoesNotSayThatAFullDiskIsInTheWay() {
    write(put(B, 100), 0, 1);
    network.areDisksFull = true;

    committed(ask(transaction(get(B), put(B, 1)), 2, 0, 1));
  }

  @Test
  void aWrongGuessBringsNoValueBack() {
    write(put(B, Value.MAX_BYTES), 0, 1);
    connect(ALL);
    network.ask(2, transaction(add(A, 1), put(B, 1)));

    network.deliver(packet -> !(packet.message() instanceof Applied));

    assertEquals(
        List.of(Optional.empty(), Optional.empty()),
        network.packets.stream().map(packet -> ((Applied) packet.message()).found()).toList());
  }

  @RuleTest(Rule.DOUBT_SILENT_OFFERS)
  void offersWithoutAnAnswerMayBeCommittedByOthers(Set<Rule> rules) {
    startWith(rules);
    isLost = packet -> to(packet) == 3 && !(packet.message() instanceof RegisterMessage.Answer);

    Outcome outcome = ask(transfer(5), ALL);

    assertEquals(TRANSFERRED, balances(OTHERS));
    assertInstanceOf(Outcome.Unknown.class, outcome);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oneSilentKeyLeavesNoDoubtAndHoldsUpNoOtherKey(boolean isPrimary) {
    isLost =
        about(isPrimary ? A : B).and(packet -> !(packet.message() instanceof RegisterMessage.Read));
    long number = network.ask(3, transfer(5));
    network.run(10, connect(ALL));

    write(add(isPrimary ? B : A, 1).within(600), OTHERS[0], 3, 0, 1, 2);

    assertInstanceOf(Outcome.NotDone.class, await(number, ALL));
  }

  /// Node 2 has not seen the lock, which has gone only to a quorum.
  @Test
  void anOfferDoesNotWaitForALockAndSoLeavesNoDoubt() {
    write(add(B, 0), ALL);
    network.settle();
    freezeAt(step(Commit.class, A), transfer(5), 3);
    var offers = collect(Submit.class);

    Outcome outcome = ask(transaction(add(B, 1)).within(200), 2, 0, 1);

    assertInstanceOf(Offer.class, offers.getFirst().changes().getFirst().operation());
    assertInstanceOf(Outcome.NotDone.class, outcome);
  }

  @RuleTest(Rule.ASK_STAGED_KEYS)
  void anAcknowledgedTransactionOutlivesItsCoordinatorWithItsOutcome(Set<Rule> rules) {
    startWith(rules);
    Outcome first =
        network.outcomes.get(freezeAt(step(Commit.class, A), once(transfer(5)), 3).number());
    committed(first);
    network.site(3).crash();

    assertEquals(TRANSFERRED, balances(OTHERS));
    assertEquals(first, ask(once(transfer(5)), OTHERS));
    assertEquals(TRANSFERRED, balances(OTHERS));
  }

  @Test
  void aDecisionWaitsForAKeyThatIsAwayAndTheOthersDoNot() {
    freezeAt(
        inLane(Lane.RELEASE).and(about(A).negate()),
        transaction(add(A, -5), add(B, 5), add(C, 1)),
        3);
    network.site(3).crash();
    isLost = about(B);
    write(add(C, 1).within(1_000), OTHERS);
    network.run(20_000, connect(OTHERS));

    assertEquals(List.of(true, false), List.of(isLocked(A), isLocked(C)));
    isLost = _ -> false;
    assertEquals(TRANSFERRED, balances(OTHERS));
  }

  @Test
  void oneMissingLockFreesTheOthersWithoutAKeyThatIsAway() {
    freezeAt(step(Offer.class, C), transaction(add(A, -5), add(B, 5), add(C, 1)), 3);
    network.site(3).crash();
    isLost = about(B);

    write(add(A, 1).within(1_000), OTHERS);

    isLost = _ -> false;
    assertEquals(List.of("1", ABSENT), balances(OTHERS));
  }

  @Test
  void aStalledDiskOfTheCoordinatorCostsOnlyTheGuess() {
    network.site(1).readsHang = true;

    committed(ask(transfer(5), 1, 0, 2));
  }

  @Test
  void locksThatNobodyAsksForAreCommittedAfterAllNodesHaveRestarted() {
    freezeAt(step(Commit.class, A), transfer(5), 3);
    Arrays.stream(ALL).forEach(node -> network.site(node).start());

    network.run(4_000);

    assertFalse(isLocked(A) || isLocked(B));
    assertEquals(TRANSFERRED, balances(ALL));
  }

  @Test
  void theyMoveWithTheirPartition() {
    freezeAt(step(Commit.class, A), transfer(5), 3);
    network.site(3).start();

    move(FIRST, ids(3, 4, 5), 0, 1, 2, 3, 4, 5);

    assertEquals(TRANSFERRED, balances(3, 4, 5));
  }

  /// The coordinator has no answer from A, and gives up while the resolver's decision is under way.
  @RuleTest(Rule.PIN_STAGED_LOCKS)
  void aCoordinatorCannotTakeBackALockThatWasCounted(Set<Rule> rules) {
    startWith(rules);
    Held held = freezeAt(step(Offer.class, A), PATIENT, 3);
    held.packets().forEach(network::deliver);
    isLost =
        packet ->
            packet.message() instanceof Accept accept
                && !accept
                    .proposal()
                    .record()
                    .lock()
                    .map(KeyLock::decision)
                    .orElse(List.of())
                    .isEmpty();
    network.run(1_300, connect(OTHERS));
    isLost = isLost.or(step(Offer.class, A));

    network
        .site(3)
        .take(new Input.Heard<>(network.site(0).peer(), new Inquire(lockOf(B).owner(), false)));
    network.run(50, connect(ALL));
    isLost = _ -> false;

    committed(await(held.number(), ALL));
    assertEquals(TRANSFERRED, balances(ALL));
  }

  @RuleTest(Rule.BAR_MISSING_LOCKS)
  void aLateOfferDoesNotCompleteAnAbortedTransaction(Set<Rule> rules) {
    for (Key late : List.of(A, B)) {
      startWith(rules);
      Held held = freezeAt(step(Offer.class, late), PATIENT, 3);
      assertEquals(UNTOUCHED, balances(OTHERS));

      committed(release(held, ALL));

      assertEquals(TRANSFERRED, balances(ALL));
    }
  }

  @RuleTest(Rule.BAR_BY_HORIZON)
  void aBarThatWasDroppedStillHolds(Set<Rule> rules) {
    startWith(rules);
    long untilMillis = network.now().wallMillis() + 100;
    inject(new Pin(B, attempt(1), untilMillis));
    network.run(10_000);
    write(add(B, 1), ALL);

    assertFalse(isStaged(attempt(1), untilMillis));
  }

  @Test
  void aBarIsNeitherShortenedNorLoweredByAnotherOne() {
    long now = network.now().wallMillis();
    inject(new Pin(B, attempt(2), now + 60_000));
    inject(new Pin(B, attempt(1), now + 100));
    network.run(10_000);
    write(add(B, 1), ALL);

    assertFalse(isStaged(attempt(2), now + 60_000));
    assertTrue(isStaged(attempt(3), now + 60_000));
  }

  /// The late resolver bars locks that have been released, and the coordinator then asks again.
  @Test
  void aBarDoesNotTellACommittedCoordinatorThatNothingWasDone() {
    Held held = freezeAt(packet -> packet.message() instanceof Applied, PATIENT, 3);
    TransactionId owner = lockOf(B).owner();
    assertEquals(TRANSFERRED, balances(OTHERS));
    inject(new Pin(B, owner, network.now().wallMillis() + 8_000));

    committed(await(held.number(), ALL));

    assertEquals(TRANSFERRED, balances(ALL));
  }

  /// As without TCP, no message with a write arrives.
  @Test
  void aPipelineWithdrawsItsOffers() {
    var pipeline = new OptionalTransaction((Operation.Transaction) transfer(5).operation());
    Held held = freezeAt(inLane(Lane.LOCK), Request.of(pipeline).within(8_000), 3);
    isLost =
        packet ->
            packet.message() instanceof Submit batch
                && batch.changes().stream()
                    .anyMatch(
                        each ->
                            each.operation() instanceof Offer offer
                                && offer.stage().write().isPresent());

    assertInstanceOf(Outcome.NotDone.class, await(held.number(), ALL));

    held.packets().forEach(network::deliver);
    network.settle();
    assertFalse(isLocked(A) || isLocked(B));
    assertEquals(UNTOUCHED, balances(ALL));
  }

  /// Whatever could carry the offers can also carry the steps after them.
  @Test
  void noLaterStepHasTheWritesOfOtherKeys() {
    var batches = collect(Submit.class);

    committed(ask(transaction(put(A, 1_000), put(B, 1_000), put(C, 1_000)), ALL));
    network.run(50, connect(ALL));

    assertTrue(
        batches.stream()
            .anyMatch(each -> each.changes().getFirst().operation() instanceof Release));
    assertTrue(
        batches.stream()
            .allMatch(each -> each.changes().getFirst().operation().valueBytes() < 1_200));
  }

  private KeyLock lockOf(Key key) {
    return network.site(0).register(key).record().flatMap(Record::lock).orElseThrow();
  }

  private static TransactionId attempt(long number) {
    return new TransactionId(1, RegisterNetwork.id(5), number);
  }

  /// Whether B takes a right guess.
  private boolean isStaged(TransactionId owner, long untilMillis) {
    Record record = network.site(0).register(B).record().orElseThrow();
    var stage = new Stage(B, untilMillis, List.of(), Optional.empty(), List.of(), false);
    inject(new Offer(B, owner, record.version(), true, stage));
    return isLocked(B);
  }

  /// Node 5 sends a step in a new batch.
  private void inject(TransactionStep step) {
    long now = network.now().wallMillis();
    var batch =
        new Submit(
            step.key(),
            ++batches,
            now,
            100,
            now + 100,
            List.of(Request.of(step)),
            false,
            step.lane());
    network.site(0).take(new Input.Heard<>(network.site(5).peer(), batch));
    network.deliver(connect(0, 1, 2));
  }

  private static Predicate<Packet<RegisterMessage>> inLane(Lane lane) {
    return packet -> packet.message() instanceof Submit batch && batch.lane() == lane;
  }

  private static Predicate<Packet<RegisterMessage>> about(Key key) {
    return packet ->
        packet.message() instanceof Submit batch && batch.key().equals(key)
            || packet.message() instanceof Ask ask && ask.location().key().equals(key);
  }
}
