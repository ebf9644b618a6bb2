package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.from;
import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.MachineNetwork.Packet;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Outcome.Reason;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import io.trefoil.core.register.protocol.RegisterMessage.Submit;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.register.protocol.RoundId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The paths of docs/internals/registers.md, one message at a time. Nodes 0, 1 and 2 vote; node 3
/// only coordinates.
class RegisterMachineTest {

  private static final Key KEY = new Key("k");

  private final RegisterNetwork network = new RegisterNetwork(4, Rule.ALL);

  @Test
  void aWriteNeedsAQuorumAndIsReadInOneRoundTrip() {
    long put = network.ask(3, put("a"));
    network.settle();
    assertEquals(3, done(put).acknowledgements() + 1, "two of three suffice");

    long get = network.ask(1, get());
    assertEquals(List.of(1, 0), askedToRead(), "itself, and one more for a quorum");
    network.deliver(f -> !(f.message() instanceof Submit));
    assertEquals(Optional.of("a"), found(get));
    assertEquals(0, network.packets.size(), "nothing else was needed");
  }

  @Test
  void aReadAsksTheThirdVoterAtOnceIfTwoDiffer() {
    network.hide(0);
    write(3, put("a"));
    network.show(0);

    long get = network.ask(3, get());
    network.deliver(f -> to(f) != 2);
    assertEquals(List.of(2), askedToRead());
    network.deliver(f -> !(f.message() instanceof Submit));
    assertEquals(Optional.of("a"), found(get));
  }

  @Test
  void aReadAsksTheThirdVoterAtOnceIfOneDoesNotVote() {
    write(3, put("a"));
    network.machine(0).damage(0);

    long get = network.ask(3, get());
    network.deliver(_ -> true);
    assertEquals(Optional.of("a"), found(get));
  }

  @Test
  void aReadAsksTheThirdVoterIfOneIsLateAndTheNextReadAvoidsThatOne() {
    network.propose(3, put("a"));
    network.run(50);

    long get = network.ask(3, get());
    assertEquals(List.of(0, 1), askedToRead());
    network.run(30, f -> to(f) != 0);
    assertEquals(Optional.of("a"), found(get));

    network.ask(3, get());
    assertEquals(List.of(1, 2), askedToRead());
  }

  @Test
  void theThirdVoterHasItsOwnTimeAfterTwoDiffered() {
    network.propose(3, put("a"));
    network.run(50);
    network.hide(0);
    write(3, put("b"));
    network.show(0);

    long get = network.ask(3, get());
    network.pass(15);
    network.deliver(f -> to(f) != 2);
    network.pass(15);
    assertEquals(0, count(Submit.class));
    network.deliver(_ -> true);
    assertEquals(Optional.of("b"), found(get));
  }

  @Test
  void aVoterThatIsLateItselfAsksTheTwoOthersNextTime() {
    write(0, put("a"));
    network.ask(0, get());
    network.run(30, f -> !(f.message() instanceof Read && to(f) == 0));

    network.ask(0, get());
    assertEquals(List.of(1, 2), askedToRead());
  }

  /// A voter that has not answered yet has a timeout of 100 ms.
  @Test
  void aReadWithLittleTimeAsksTheThirdVoterBeforeItsDeadline() {
    long get = network.ask(3, Request.of(get()).within(40));
    network.run(50, f -> to(f) != 0);
    assertEquals(Optional.empty(), found(get));
  }

  @Test
  void aReadAsksNoVoterThatIsHeldDead() {
    network.hide(0);
    network.ask(3, get());
    assertEquals(List.of(1, 2), askedToRead());
  }

  /// Its own answer comes sooner than any other, and must not make the others look late.
  @Test
  void aVoterWaitsForAnotherAsLongAsThatOneUsuallyTakes() {
    for (int i = 0; i < 20; i++) {
      network.ask(0, put("a"));
      network.deliver(f -> to(f) == 0);
      network.pass(60);
      network.deliver(_ -> true);
    }
    network.run(100);

    network.ask(0, get());
    network.deliver(f -> to(f) == 0);
    network.pass(50);
    assertEquals(List.of(1), askedToRead());
  }

  @Test
  void aKeyNobodyWroteIsAbsent() {
    long get = network.ask(3, get());
    network.settle();
    assertEquals(Optional.empty(), found(get));
  }

  @Test
  void createRefusesAnExistingKeyAndTellsItsVersion() {
    long first = network.ask(0, create("a"));
    network.settle();
    long second = network.ask(1, create("b"));
    network.settle();
    Outcome.Refused refused = assertInstanceOf(Outcome.Refused.class, outcome(second));
    assertEquals(done(first).version(), refused.current().orElseThrow());
    assertEquals(Optional.of("a"), read(2));
  }

  @Test
  void updateAndDeleteRefuseAnAbsentKey() {
    long update = network.ask(0, update("a"));
    long delete = network.ask(1, delete());
    network.settle();
    assertEquals(new Outcome.Refused(Optional.empty()), outcome(update));
    assertEquals(new Outcome.Refused(Optional.empty()), outcome(delete));
  }

  @Test
  void valuesAreCountedAndTombstonesAreNot() {
    write(0, put("a"));
    write(0, put("b"));
    assertEquals(1, network.machine(0).keys());

    Version deleted = write(0, delete());
    assertEquals(deleted, network.site(0).register(KEY).record().orElseThrow().version());
    assertEquals(0, network.machine(0).keys());
    assertEquals(0, network.machine(0).bytes());
  }

  @Test
  void aDeletedKeyIsAbsentAndCanBeCreatedAgain() {
    write(0, create("a"));
    write(1, delete());
    assertEquals(Optional.empty(), read(2));
    write(2, create("b"));
    assertEquals(Optional.of("b"), read(0));
  }

  @Test
  void compareAndSetHoldsForItsVersionOnly() {
    Version first = write(0, put("a"));
    Version second = write(1, cas("b", first));
    long stale = network.ask(2, cas("c", first));
    network.settle();
    Outcome.Refused refused = assertInstanceOf(Outcome.Refused.class, outcome(stale));
    assertEquals(second, refused.current().orElseThrow());
    assertEquals(Optional.of("b"), read(3));
  }

  private void crashWhenOnlyNode0HasAcceptedB() {
    write(0, put("a"));
    network.propose(3, put("b"));
    network.deliver(f -> !(f.message() instanceof Accept));
    network.deliver(f -> f.message() instanceof Accept && to(f) == 0);
    network.packets.clear();
    network.site(3).crash();
  }

  @Test
  void aReadWithoutAgreementFinishesWhatWasHalfDone() {
    crashWhenOnlyNode0HasAcceptedB();
    long get = network.ask(1, get());
    network.run(500, f -> to(f) != 2 && from(f) != 2);
    assertEquals(Optional.of("b"), found(get));
    network.packets.clear();
    assertEquals(Optional.of("b"), read(2), "once seen, it stays");
  }

  /// Node 1 has no measurement of node 2, and so expects its answer only after the read's deadline.
  @Test
  void aReadWithoutAgreementDoesNotSpendAllItsTimeOnASlowVoter() {
    crashWhenOnlyNode0HasAcceptedB();
    long get = network.ask(1, Request.of(get()).within(90));
    network.run(100, f -> to(f) != 2 && from(f) != 2);
    assertEquals(Optional.of("b"), found(get));
  }

  @Test
  void withoutAQuorumNothingIsDoneAndTheMissingAreNamed() {
    network.hide(1);
    network.pass(1);
    network.hide(2);
    long put = network.ask(0, put("a"));
    network.run(2_500, f -> to(f) == 0 && from(f) == 0);
    assertEquals(
        new Outcome.NotDone(
            new Reason.NoQuorum(List.of(RegisterNetwork.id(1), RegisterNetwork.id(2)))),
        outcome(put));
    assertEquals(Optional.empty(), network.site(0).register(KEY).record());
  }

  @Test
  void aWriteThatReachedOneVoterOnlyIsUnknown() {
    write(0, put("before"));
    long put = network.ask(0, put("a"));
    network.run(2_500, f -> to(f) == 0 && from(f) == 0);
    assertInstanceOf(Outcome.Unknown.class, outcome(put));
  }

  @Test
  void aReplicaPoisonedByAClockFarAheadStopsNobody() {
    write(0, put("a"));
    poison(2);
    raisePromise(1);
    long update = network.ask(0, update("b"));
    network.run(500);
    done(update);
  }

  @Test
  void aPoisonedReplicaStopsNobodyWhileAnotherOneIsDown() {
    write(0, put("a"));
    poison(2);
    network.hide(1);
    long update = network.ask(0, update("b"));
    network.run(500, f -> to(f) != 1 && from(f) != 1);
    done(update);
  }

  /// A replica starts with a clock that is an hour ahead, and promises its own ballot before it
  /// hears the clocks of the others. Then it starts again with the right time.
  private void poison(int node) {
    restart(node, 3_600_000L);
    network.propose(node, update("far"));
    network.deliver(f -> to(f) == node && from(f) == node);
    network.packets.clear();
    restart(node, 0);
    assertTrue(
        network.site(node).register(KEY).promised().at().millis()
            > RegisterNetwork.WALL_MILLIS + 3_000_000);
  }

  private void restart(int node, long aheadMillis) {
    network.site(node).crash();
    network.site(node).aheadMillis = aheadMillis;
    network.site(node).start();
  }

  @Test
  void aWriteIsDoneAlthoughItsProposersClockIsSetBack() {
    network.site(2).aheadMillis = 3_600_000L;
    network.run(1_500);
    long put = network.propose(2, put("far"));
    network.deliver(f -> to(f) == 2 && from(f) == 2);
    network.site(2).aheadMillis = 0;
    network.run(2_500, f -> to(f) != from(f) || f.message() instanceof Applied);
    done(put);
    assertEquals(Optional.of("far"), read(0));
  }

  @Test
  void anIdempotencyKeyMakesARetryTheSameOperation() {
    Request once = new Request(update("b"), Request.Ack.QUORUM, 77, 2_000);
    write(0, put("a"));
    long first = network.ask(1, once);
    network.settle();
    long second = network.ask(2, once);
    network.settle();
    assertEquals(done(first).version(), done(second).version());

    write(0, put("c"));
    long third = network.ask(3, once);
    network.settle();
    assertEquals(done(first).version(), done(third).version(), "remembered by the replicas");
    assertEquals(Optional.of("c"), read(3));
  }

  /// It is repeated within a minute, and evaluated after it.
  @Test
  void anOperationThatIsRepeatedInTheLastMomentIsDoneOnce() {
    Request once = new Request(put("a"), Request.Ack.QUORUM, 77, 2_000);
    long first = network.ask(0, once);
    network.settle();
    write(1, put("b"));
    network.run(59_500);

    long again = network.ask(2, once);
    network.run(1_000, _ -> false);
    network.run(500);
    assertEquals(done(first).version(), done(again).version());
    assertEquals(Optional.of("b"), read(3));
  }

  @Test
  void anIdempotencyKeyThatNoQuorumAcceptedAtOnceWasDoneBeforeTheNextWrite() {
    Request once = new Request(update("b"), Request.Ack.QUORUM, 77, 2_000);
    write(0, put("a"));
    network.propose(3, once);
    network.deliver(f -> !(f.message() instanceof Accept) || to(f) == 0);
    network.packets.clear();
    network.site(3).start();
    network.ask(3, new Operation.Get(KEY, Consistency.LINEARIZABLE));
    for (int step = 0; step < 40; step++) {
      network.pass(5);
      network.deliver(f -> to(f) != 2 && (!(f.message() instanceof Accept) || to(f) == 1));
      network.packets.clear();
    }
    network.site(3).start();
    assertEquals(network.site(0).register(KEY).record(), network.site(1).register(KEY).record());
    network.pass(10);
    write(2, put("c"));

    long retry = network.ask(3, once);
    network.run(200, f -> to(f) != 2);
    done(retry);
    assertEquals(Optional.of("c"), read(1));
  }

  @Test
  void aCreateRepeatedAfterARestartDoesNotBringADeletedKeyBack() {
    Request once = new Request(create("a"), Request.Ack.QUORUM, 77, 2_000);
    long first = network.ask(0, once);
    network.run(100, f -> to(f) != 2);
    write(1, delete());
    network.run(5_000);

    network.site(0).start();
    long again = network.ask(0, once);
    network.run(500, f -> to(f) != 1);
    assertEquals(done(first).version(), done(again).version());
    assertEquals(Optional.empty(), read(2));
  }

  @Test
  void aTombstoneStaysUntilTheOutcomesStoredWithItHaveExpired() {
    write(0, put("a"));
    network.ask(0, new Request(delete(), Request.Ack.QUORUM, 77, 2_000));
    network.run(5_000);
    assertTrue(network.site(0).register(KEY).record().isPresent());

    network.run(RegisterSettings.DEFAULT_IDEMPOTENCY.toMillis());
    for (int node = 0; node < 3; node++) {
      assertEquals(Register.EMPTY, network.site(node).register(KEY), "it goes at last");
    }
  }

  @Test
  void aRefusalIsToldAgainWhateverTheKeyHoldsNow() {
    Request once = new Request(delete(), Request.Ack.QUORUM, 77, 2_000);
    long first = network.ask(0, once);
    network.run(50);
    assertEquals(new Outcome.Refused(Optional.empty()), outcome(first));
    write(1, put("a"));
    network.site(0).start();
    network.site(1).start();

    long again = network.ask(2, once);
    network.run(50);
    assertEquals(outcome(first), outcome(again));
    assertEquals(Optional.of("a"), read(3));
  }

  @Test
  void aNodeThatWasFrozenCarriesNothingOnAfterTheDeadline() {
    long before = network.propose(3, create("a"));
    network.deliver(f -> to(f) != 3);
    network.skip(5_000);
    long waited = network.ask(3, put("b"));
    network.settle();
    network.run(100);

    assertEquals(new Outcome.NotDone(new Reason.Late()), outcome(waited));
    assertInstanceOf(Outcome.NotDone.class, outcome(before));
    assertEquals(Optional.empty(), network.site(0).register(KEY).record());
    network.run(1_000);
    write(3, put("c"));
  }

  /// The third voter is away.
  @Test
  void aWriteThatWaitsForAllVotersKeepsNoOtherWaiting() {
    write(0, put("a"));
    long withLongDeadline = network.ask(0, new Request(update("b"), Request.Ack.ALL, 0, 60_000));
    network.run(50, f -> to(f) != 2);
    long next = network.ask(0, update("c"));
    network.run(2_500, f -> to(f) != 2);
    done(next);
    assertEquals(Optional.of("c"), read(1));
    network.run(60_000, f -> to(f) != 2);
    done(withLongDeadline);
  }

  @Test
  void acknowledgementByAllWaitsForTheThird() {
    Request all = new Request(put("a"), Request.Ack.ALL, 0, 2_000);
    long put = network.ask(3, all);
    network.deliver(f -> to(f) != 2);
    assertNull(network.outcomes.get(put));
    network.settle();
    assertEquals(3, done(put).acknowledgements());

    long shortOfOne = network.ask(3, all);
    network.run(2_500, f -> to(f) != 2);
    assertEquals(2, done(shortOfOne).acknowledgements());
  }

  @Test
  void aKeyIsPendingUntilEveryVoterIsKnownToHoldIt() {
    network.ask(3, put("a"));
    network.deliver(f -> to(f) != 2);
    assertEquals(1, network.machine(0).pendingKeys());
    network.settle();
    network.run(100);
    for (int node = 0; node < 3; node++) {
      assertEquals(0, network.machine(node).pendingKeys());
    }
    assertEquals(0, network.machine(3).openOperations());
  }

  @Test
  void aKeyThatOneVoterLacksIsOverdueAfterFiveSecondsHoweverOftenItIsWritten() {
    for (int step = 0; step < 13; step++) {
      assertTrue(overdue(0).isEmpty(), "after " + step * 400 + " ms");
      long put = network.ask(3, put("v" + step));
      network.deliver(f -> to(f) != 2);
      network.packets.clear();
      done(put);
      network.pass(400);
      network.packets.clear();
    }
    assertEquals(1, overdue(0).cardinality());
    network.run(500);
    write(3, put("last"));
    network.run(500);
    assertTrue(overdue(0).isEmpty());
  }

  private BitSet overdue(int node) {
    network.machine(node).begin(network.now(), _ -> {});
    return network.machine(node).overdue();
  }

  @Test
  void aReplicasPartIsToldWhenItIsOnItsDiskWithTheTimeItTook() {
    network.syncMillis = 3;
    write(3, create("a"));
    read(3);

    assertEquals(List.of(3_000_000L, 3_000_000L, 3_000_000L), took(OperationKind.CREATE));
    assertEquals(List.of(0L, 0L), took(OperationKind.READ));
  }

  @Test
  void everyReplicaAnnouncesItsPartOnce() {
    write(3, create("a"));
    assertEquals(3, served(OperationKind.CREATE, true));
    network.ask(3, get());
    Packet<RegisterMessage> repeated = network.packets.getFirst();
    network.settle();
    network.deliver(repeated);
    assertEquals(2, served(OperationKind.READ, true));
    network.ask(3, new Operation.Delete(new Key("other"), new Condition.Present()));
    network.settle();
    assertEquals(3, served(OperationKind.DELETE, false));
    assertEquals(0, served(OperationKind.DELETE, true));
  }

  @Test
  void aClockAnHourAheadIsRefusedButTheKeyStaysWritable() {
    network.site(3).aheadMillis = 3_600_000L;
    network.run(1_500);
    long ahead = network.propose(3, put("future"));
    network.run(3_000, f -> !(f.message() instanceof Submit));
    assertFalse(outcome(ahead) instanceof Outcome.Done);
    write(0, put("now"));
    assertEquals(Optional.of("now"), read(1));
  }

  @Test
  void whatAQuorumAcceptedFromTheFutureCanBeOverwritten() {
    for (int node = 0; node < 3; node++) {
      network.site(node).aheadMillis = 3_600_000L;
    }
    network.run(1_500);
    write(0, put("future"));
    for (int node = 0; node < 3; node++) {
      network.site(node).aheadMillis = 0;
      network.site(node).start();
    }
    long put = network.ask(0, update("now"));
    network.run(1_000);
    done(put);
    assertEquals(Optional.of("now"), read(1));
  }

  @Test
  void anyReplicaWillDoForAReadThatOptsOut() {
    write(0, put("a"));
    network.run(100);
    long get = network.ask(3, new Operation.Get(KEY, Consistency.ONE));
    assertEquals(1, count(Read.class));
    network.settle();
    assertEquals(Optional.of("a"), found(get));
  }

  @Test
  void anInspectionTellsWhatEveryVoterHolds() {
    write(0, put("a"));
    long inspect = network.ask(3, new Operation.Inspect(KEY));
    network.settle();
    Outcome.Inspected seen = assertInstanceOf(Outcome.Inspected.class, outcome(inspect));
    assertEquals(3, seen.replicaStates().size());
    assertEquals(1, seen.replicaStates().stream().map(h -> h.accepted()).distinct().count());
  }

  /// Makes a voter promise another coordinator's ballot from some way ahead.
  private void raisePromise(int node) {
    Packet<RegisterMessage> prepare =
        new Packet<>(
            network.site(2).peer(),
            network.site(node).peer(),
            0,
            new Prepare(
                new RoundId(999, 1),
                new KeyLocation(KEY, 0, 1),
                new io.trefoil.core.model.Ballot(
                    1,
                    io.trefoil.core.model.HybridTimestamp.ofMillis(
                        RegisterNetwork.WALL_MILLIS + 300),
                    RegisterNetwork.id(2),
                    12345),
                false));
    network.deliver(prepare);
  }

  private long served(OperationKind kind, boolean success) {
    return network.events.stream()
        .filter(
            e ->
                e instanceof Event.ReplicaServed(var k, _, _, boolean s, _, _)
                    && k == kind
                    && s == success)
        .count();
  }

  private List<Long> took(OperationKind kind) {
    List<Long> nanos = new ArrayList<>();
    for (Event event : network.events) {
      if (event instanceof Event.ReplicaServed served && served.kind() == kind) {
        nanos.add(served.nanos());
      }
    }
    return nanos;
  }

  private long count(Class<?> type) {
    return network.packets.stream().filter(f -> type.isInstance(f.message())).count();
  }

  /// The nodes to which a read is on its way.
  private List<Integer> askedToRead() {
    return network.packets.stream()
        .filter(f -> f.message() instanceof Read)
        .map(RegisterNetwork::to)
        .toList();
  }

  private Version write(int node, Operation operation) {
    long number = network.ask(node, operation);
    network.run(50);
    return done(number).version();
  }

  private Optional<String> read(int node) {
    long number = network.ask(node, get());
    network.run(50);
    return found(number);
  }

  private Outcome outcome(long number) {
    Outcome outcome = network.outcomes.get(number);
    assertTrue(outcome != null, "there is an answer");
    return outcome;
  }

  private Outcome.Done done(long number) {
    return assertInstanceOf(Outcome.Done.class, outcome(number));
  }

  private Optional<String> found(long number) {
    Outcome.Found found = assertInstanceOf(Outcome.Found.class, outcome(number));
    return found
        .record()
        .flatMap(Record::value)
        .map(v -> new String(v.bytes(), StandardCharsets.UTF_8));
  }

  private static Value value(String text) {
    return Value.of(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Operation get() {
    return new Operation.Get(KEY, Consistency.LINEARIZABLE);
  }

  private static Operation put(String text) {
    return new Operation.Put(KEY, value(text), new Condition.Always());
  }

  private static Operation create(String text) {
    return new Operation.Put(KEY, value(text), new Condition.Absent());
  }

  private static Operation update(String text) {
    return new Operation.Put(KEY, value(text), new Condition.Present());
  }

  private static Operation cas(String text, Version version) {
    return new Operation.Put(KEY, value(text), new Condition.VersionIn(List.of(version)));
  }

  private static Operation delete() {
    return new Operation.Delete(KEY, new Condition.Present());
  }
}
