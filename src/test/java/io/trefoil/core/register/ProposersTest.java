package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.from;
import static io.trefoil.core.register.RegisterNetwork.id;
import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Declined;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.wire.StorageCodec;
import io.trefoil.wire.codec.UnreadableStateException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Terms, and who proposes if node 0 does not.
class ProposersTest extends RegisterScript {
  private static final long LAST_MILLIS = HybridTimestamp.LAST_MILLIS;

  /// An old stamp would make a voter that has forgotten it doubt, too, and so on for ever.
  @Test
  void aProposerInDoubtPassesOnNoOldStamp() {
    count(20);
    network.run(RegisterSettings.DEFAULT_IDEMPOTENCY.plusSeconds(1));
    network.site(0).start();
    List<Accept> accepts = collect(Accept.class);
    write(add(1), 0, 1, 2);

    DedupState dedupState = accepts.getLast().proposal().dedupState();
    assertTrue(dedupState.outcomes().getFirst().untilMillis() > network.now().wallMillis());
    assertTrue(dedupState.tableUntilMillis() > network.now().wallMillis());
  }

  @Test
  void onlyTheFirstChangeOfATermIsPrepared() {
    write(put("of another term"), 1, 0, 2);
    network.site(0).start();
    List<Prepare> prepares = collect(Prepare.class);
    write(put("a"), 3, 0, 1, 2);
    assertEquals(1, prepares.size(), "at the own replica");
    network.run(60_000);
    write(put("b"), 4, 0, 1, 2);
    assertEquals(1, prepares.size());
  }

  @Test
  void anAcceptThatIsOvertakenByTheNextStepEndsNoTerm() {
    Version first = write(put("a"), 0, 1, 2);
    network.ask(0, put("b"));
    network.deliver(packet -> to(packet) != 2);
    Packet<RegisterMessage> late = network.packets.removeFirst();
    write(put("c"), 0, 1, 2);
    network.deliver(late);
    network.settle();
    assertTrue(write(put("d"), 0, 1, 2).ballot().sharesTermWith(first.ballot()));
  }

  @Test
  void aProposerThatMissedAnotherTermBuildsOnIt() {
    write(add(1), 0, 1, 2);
    write(add(10), 1, 2);
    write(add(100), 0, 1, 2);
    assertEquals("111", read(1, 2));
  }

  @Test
  void aProposerThatWasOutbidBeginsATermThatLasts() {
    write(put("a"), 0, 1, 2);
    write(put("b"), 1, 2);
    Ballot begun = write(put("c"), 0, 1, 2).ballot();
    assertEquals(id(0), begun.node());
    assertTrue(write(put("d"), 0, 1, 2).ballot().sharesTermWith(begun));
  }

  /// The rival's prepare arrives while the round waits for the idempotency table.
  @Test
  void aStepThatTheOwnReplicaRefusesIsNeverSent() {
    count(20);
    Ballot term = network.site(0).register(KEY).accepted();
    long addition = network.ask(3, once(add(1), 100));
    network.deliver(packet -> packet.message() instanceof Submit);
    assertTrue(network.packets.stream().anyMatch(packet -> packet.message() instanceof Recall));
    var rival = new Ballot(term.epoch(), term.time().next(), id(1), 1);
    var prepare = new Prepare(new RoundId(1, 1), new KeyLocation(KEY, 0, 1), rival, false);
    network.deliver(new Packet<>(network.site(1).peer(), network.site(0).peer(), 0, prepare));
    List<Accept> accepts = collect(Accept.class);

    assertInstanceOf(Outcome.Done.class, await(addition, 3, 0, 1, 2));
    assertTrue(accepts.getFirst().proposal().ballot().above(rival));
    assertEquals("21", read(1, 2));
  }

  @Test
  void outcomesWhoseRowsWereLostAreOffloadedAfterTheNextChange() {
    isLost = packet -> packet.message() instanceof StoreOutcomes;
    count(17);
    network.run(3_000, connect(0, 1, 2));
    assertEquals(17, network.site(0).register(KEY).dedupState().outcomes().size());

    isLost = _ -> false;
    write(add(1), 3, 0, 1, 2);
    network.settle();
    assertEquals(List.of(), network.site(0).register(KEY).dedupState().outcomes());
  }

  @Test
  void aBatchBelowTheHorizonDoesNotGetTheResultsOfAnEarlierBatch() {
    raiseHorizon();
    assertInstanceOf(Declined.class, answerToBatchBelowTheHorizon());
  }

  /// The first one may have been applied, and its receipt dropped.
  @Test
  void aDuplicateOfABatchIsNotCalledUnapplied() {
    raiseHorizon();
    assertTrue(((Declined) answerToBatchBelowTheHorizon()).unappliedMillis() > 0);
    assertEquals(0, ((Declined) answerToBatchBelowTheHorizon()).unappliedMillis());
  }

  /// The second write drops the receipt of the first, and leaves one of its own.
  private void raiseHorizon() {
    write(put("a"), 3, 0, 1, 2);
    network.run(5_000);
    write(put("a"), 3, 0, 1, 2);
  }

  private RegisterMessage answerToBatchBelowTheHorizon() {
    long sentMillis = network.now().wallMillis();
    var batch = new Submit(KEY, Long.MAX_VALUE, sentMillis, 1_000, 1, List.of(put("b")), false);
    network.deliver(new Packet<>(network.site(3).peer(), network.site(0).peer(), 0, batch));
    network.deliver(packet -> to(packet) != 3);
    return network.packets.removeLast().message();
  }

  @Test
  void aKeyTakesChangesAfterARoundThatOnlyReads() {
    write(put("a"), 3, 0, 1, 2);
    submitRead();
    network.settle();
    assertEquals(id(0), write(put("b"), 3, 0, 1, 2).ballot().node());
  }

  @Test
  void aKeyTakesChangesAfterARoundOfReadsThatNoVoterAnswered() {
    write(put("a"), 3, 0, 1, 2);
    submitRead();
    network.run(2_000, _ -> false);
    assertEquals(id(0), write(put("b"), 3, 0, 1, 2).ballot().node());
  }

  private void submitRead() {
    var batch = new Submit(KEY, 1, network.now().wallMillis(), 1_000, 0, List.of(), true);
    network.deliver(new Packet<>(network.site(4).peer(), network.site(0).peer(), 0, batch));
  }

  /// It dies after so many packets. Membership does not notice.
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6})
  void aChangeIsDoneOnceWheneverItsProposerDies(int packets) {
    write(add(1), 3, 0, 1, 2);
    long second = network.ask(3, add(1));
    IntStream.range(0, packets).forEach(_ -> network.deliver(network.packets.removeFirst()));
    network.packets.clear();
    network.site(0).crash();
    network.run(150);
    assertInstanceOf(Outcome.Done.class, network.outcomes.get(second));
    assertEquals("2", read(1, 2));
  }

  /// The first proposal reaches so many voters. Then node 1 takes over, and repairs node 0 later.
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void eachVoterLogsAChangeOnceWhicheverProposalBringsIt(int voters) {
    write(put("a"), 3, 0, 1, 2);
    network.ask(3, add(1).within(60_000));
    network.deliver(
        packet ->
            packet.message() instanceof Submit
                || packet.message() instanceof Accept && to(packet) < voters);
    network.run(500, connect(3, 1, 2));
    network.run(5_000, connect(3, 0, 1, 2));

    IntStream.range(0, 3)
        .forEach(voter -> assertEquals(1, loggedAdditions(voter), "node " + voter));
  }

  @Test
  void aVoterThatWasAwayLogsAChangeThatWaitsForIt() {
    network.hide(2);
    network.ask(3, new Request(add(1).operation(), Request.Ack.ALL, 0, 60_000));
    network.run(100);
    network.show(2);
    network.run(5_000);

    assertEquals(1, loggedAdditions(2));
  }

  private long loggedAdditions(int voter) {
    return network.site(voter).events.stream()
        .filter(
            event ->
                event instanceof Event.ReplicaServed served && served.kind() == OperationKind.ADD)
        .count();
  }

  @Test
  void proposersThatCompeteAllFinish() {
    List<Long> asked =
        IntStream.range(0, NODES).mapToObj(node -> network.propose(node, add(1))).toList();
    network.run(1_000);
    asked.forEach(number -> assertInstanceOf(Outcome.Done.class, network.outcomes.get(number)));
    assertEquals("6", read(1, 2));
  }

  /// The rival finishes a round between the prepare and the accept of each round of node 0.
  @Test
  void aSlowProposerThatIsOutbidLeavesItsOwnChangeToTheNext() {
    // Node 0 learns that its rounds are slow, and so does not take itself for silent.
    for (int i = 0; i < 3; i++) {
      askSlowNode(add(1_000), () -> {});
    }
    List<Long> rivals = new ArrayList<>();
    rivals.add(network.propose(1, add(1)));
    network.deliver(packet -> to(packet) != 0);

    Outcome outcome = askSlowNode(add(1_000), () -> rivals.add(network.propose(1, add(1))));

    assertInstanceOf(Outcome.Done.class, outcome);
    network.run(1_000);
    assertEquals(Integer.toString(4_000 + rivals.size()), read(1, 2));
  }

  /// Asks node 0, which hears the others 300 ms late.
  ///
  /// @param meanwhile runs every 10 ms
  private Outcome askSlowNode(Request request, Runnable meanwhile) {
    var inbox = new ArrayDeque<List<Packet<RegisterMessage>>>(Collections.nCopies(30, List.of()));
    long number = network.ask(0, request);
    while (!network.outcomes.containsKey(number)) {
      meanwhile.run();
      network.deliver(packet -> to(packet) != 0 || from(packet) == 0);
      inbox.add(List.copyOf(network.packets));
      network.packets.clear();
      network.pass(10);
      inbox.remove().forEach(network::deliver);
    }
    return network.outcomes.get(number);
  }

  /// Its disk may be an earlier copy. Then its ballots were drawn before.
  @Test
  void aNodeThatTheCouncilHasNotConfirmedProposesNothing() {
    network.site(0).mayCoordinate = false;
    assertEquals(id(1), write(put("a"), 3, 0, 1, 2).ballot().node());
  }

  @Test
  void aProposerThatDoesNotKnowTheTimeLeavesAnExpiringWriteToTheNext() {
    network.site(0).clock.mapAdopted(ids(0, 1, 2));
    long write = network.ask(3, put("a").expiringAfter(60_000));
    deliverAtMost(50);

    var done = assertInstanceOf(Outcome.Done.class, network.outcomes.get(write));
    assertEquals(id(1), done.version().ballot().node());
  }

  @Test
  void aProposerThatLosesTheTimeDuringARoundRefusesAnExpiringWrite() {
    long write = network.ask(0, put("a").expiringAfter(60_000));
    network.site(0).clock.mapAdopted(ids(0, 1, 2));
    deliverAtMost(50);

    assertEquals(
        new Outcome.NotDone(new Outcome.Reason.TimeUnknown()), network.outcomes.get(write));
  }

  /// No time passes meanwhile, so nodes that retry without a pause would never finish.
  private void deliverAtMost(int packets) {
    for (int i = 0; i < packets && !network.packets.isEmpty(); i++) {
      network.deliver(network.packets.removeFirst());
    }
  }

  @Test
  void aForgedLastStepEndsItsTerm() {
    Ballot last = write(put("a"), 0, 1, 2).ballot().withStep(Long.MAX_VALUE);
    var proposal = new Proposal(last, Record.tombstone(new Version(last)), DedupState.EMPTY, false);
    forge(3, 0, new Accept(new RoundId(1, 1), new KeyLocation(KEY, 0, 1), proposal));
    write(put("b"), 0, 1, 2);
    assertEquals("b", read(1, 2));
  }

  @Test
  void aBatchFromTheEndOfTimeLeavesARegisterThatCanBeRead() throws UnreadableStateException {
    forge(
        3, 0, new Submit(KEY, 1, LAST_MILLIS, 1_000, LAST_MILLIS, List.of(once(put("a"))), false));
    assertReadable();
  }

  @Test
  void aHorizonAtTheEndOfTimeLeavesARegisterThatCanBeRead() throws UnreadableStateException {
    var batch = (Submit) submit(put("a"), 3).packets().getFirst().message();
    forge(0, 3, new Declined(batch.number(), LAST_MILLIS, 0));
    write(put("a"), 3, 0, 1, 2);
    assertReadable();
  }

  /// After clocks were set back, the key's horizon lies in the future.
  @Test
  void aBatchThatWasOvertakenIsKnownToBeUnapplied() {
    setClocks(3_600_000, 0, 1, 2);
    write(put("a"), 0, 1, 2);
    network.run(5_000);
    write(put("b"), 0, 1, 2);
    setClocks(0, 0, 1, 2);
    connect(3, 0, 1, 2);
    Held overtaken = submit(put("c"), 3);
    write(Request.of(new Operation.Delete(new Key("other"), new Condition.Always())), 3, 0, 1, 2);

    assertInstanceOf(Outcome.Done.class, release(overtaken, 3, 0, 1, 2));
  }

  /// Its Idempotency-Key may have been forgotten meanwhile.
  @Test
  void aChangeFromBeforeASuspensionStaysLateWhenTheClockIsSetBack() {
    Held prepare = submit(put("a"), 0);
    network.site(0).aheadMillis = 600_000;
    network.ask(0, get(new Key("other")));
    network.site(0).aheadMillis = 0;

    assertInstanceOf(Outcome.NotDone.class, release(prepare, 0, 1));
    // Its proposer gives it up, too, instead of beginning rounds at ever shorter intervals.
    assertTimeoutPreemptively(WaitLimit.MAX_WAIT, () -> network.run(3_000));
  }

  private void assertReadable() throws UnreadableStateException {
    Register stored = network.site(0).register(KEY);
    assertEquals(stored, StorageCodec.decodeRegister(StorageCodec.encode(stored)));
  }

  private void forge(int from, int to, RegisterMessage message) {
    network.deliver(new Packet<>(network.site(from).peer(), network.site(to).peer(), 0, message));
    network.settle();
  }
}
