package io.trefoil.core.snapshot;

import static io.trefoil.core.snapshot.SnapshotNetwork.ids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Pause;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Paused;
import io.trefoil.core.snapshot.protocol.SnapshotTimes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes 1 to 3 are the voters. Node 4 takes the snapshots, and node 5 reads them.
class SnapshotMachineTest {

  private static final Outcome NONE = new Outcome.NoSnapshot();
  private static final TransactionId OWNER = new TransactionId(1, new NodeId(1), 1);

  private final SnapshotNetwork network = new SnapshotNetwork(5);
  private long requests;
  private long draws;

  @BeforeEach
  void start() {
    start(Rule.ALL);
  }

  private void start(Set<Rule> rules) {
    network.rules = rules;
    network.map(1, ReplicaSet.of(1, ids(1, 2, 3)));
    IntStream.rangeClosed(1, 5).forEach(node -> network.site(node).start());
  }

  @RuleTest(Rule.PAUSE_VOTES)
  void noWriteIsInASnapshotWithoutAnEarlierOne(Set<Rule> rules) {
    start(rules);
    begin();
    deliver(Pause.class, 1);
    writeTwiceUnlessPaused();
    assertEquals(Map.of(), read(idOf(outcome())));
  }

  @RuleTest(Rule.CONFIRM_PAUSE)
  void aNodeThatWentOnByItselfSpoilsTheSnapshot(Set<Rule> rules) {
    start(rules);
    begin();
    deliver(Pause.class, 1);
    deliver(Paused.class, 4);
    network.site(4).pause(Duration.ofMillis(600));
    network.pass(550);
    writeTwiceUnlessPaused();
    assertEquals(NONE, outcome());
  }

  /// Nodes 1 and 3 choose a write. Its client then writes another key, which reaches node 2.
  private void writeTwiceUnlessPaused() {
    put("first", value("1"), 1, 3);
    if (!network.site(1).isPaused()) {
      put("second", value("2"), 2, 3);
    }
  }

  @RuleTest(Rule.PAUSE_UNDER_ONE_MAP)
  void formerVotersGiveNoSnapshot(Set<Rule> rules) {
    start(rules);
    IntStream.of(1, 2, 3).forEach(node -> network.site(node).learn(3, ReplicaSet.of(3, ids(5))));
    put("moved", value("1"), 5);
    assertEquals(NONE, take());
  }

  @RuleTest(Rule.PAUSE_UNDER_ONE_MAP)
  void aLeaseThatEndsDuringThePauseSpoilsTheSnapshot(Set<Rule> rules) {
    start(rules);
    begin();
    deliver(Pause.class, 1);
    network.site(1).mayVote = false;
    assertEquals(NONE, outcome());
  }

  @RuleTest(Rule.SNAPSHOT_BY_QUORUM)
  void whatTheFastestVoterMissedIsInTheSnapshot(Set<Rule> rules) {
    start(rules);
    put("deleted", value("old"), 1, 2, 3);
    put("deleted", Record.tombstone(version()), 2, 3);
    put("new", value("1"), 2, 3);
    assertEquals(Map.of("new", "1"), read(idOf(take())));
  }

  @RuleTest(Rule.SNAPSHOT_DECISIONS)
  void aTransactionThatIsHalfReleasedIsWhole(Set<Rule> rules) {
    start(rules);
    LockId primary = lockId("primary");
    LockId created = lockId("created");
    LockId deleted = lockId("deleted");
    LockId checked = lockId("checked");
    put("released", value("new"), 1, 2, 3);
    lock(created, Record.tombstone(version()), primary);
    lock(deleted, value("old"), primary);
    lock(checked, value("old"), primary);
    decide(
        primary,
        List.of(
            write(primary, value("new")),
            write(created, value("new")),
            write(deleted, Record.tombstone(version())),
            DecidedWrite.nothing(checked)),
        1,
        2,
        3);
    assertEquals(
        Map.of("primary", "new", "released", "new", "created", "new", "checked", "old"),
        read(idOf(take())));
  }

  /// It has more keys than are looked up at once.
  @RuleTest(Rule.SNAPSHOT_STAGED_LOCKS)
  void aTransactionWhoseLocksAreAllStagedIsWhole(Set<Rule> rules) {
    start(rules);
    List<Key> keys = IntStream.range(0, 20).mapToObj(i -> new Key("k" + i)).toList();
    keys.forEach(key -> stage(key, keys, false));

    assertEquals(Collections.nCopies(20, "new"), List.copyOf(read(idOf(take())).values()));
  }

  @Test
  void withALockMissingOnlyTheDecisionCommitsIt() {
    List<Key> keys = List.of(new Key("b"), new Key("a"), new Key("missing"));
    stage(keys.get(0), keys, false);
    stage(keys.get(1), keys, false);
    assertEquals(Map.of("a", "old", "b", "old"), read(idOf(take())));

    stage(keys.get(0), keys, true);
    assertEquals(Map.of("a", "new", "b", "new"), read(idOf(take())));
  }

  @Test
  void aLockWithoutItsDecisionChangesNothing() {
    LockId primary = lockId("p");
    lock(lockId("orphan"), value("old"), lockId("absent"));
    lock(lockId("late"), value("old"), primary);
    decide(primary, List.of(write(lockId("late"), value("new"))), 1, 2, 3);
    assertEquals(Map.of("p", "old", "orphan", "old", "late", "old"), read(idOf(take())));
  }

  /// Nodes 2 and 3 would not see the decision that the first read has seen.
  @Test
  void noOtherQuorumTakesThePlaceOfADeadHolder() {
    LockId primary = lockId("a");
    LockId other = lockId("b");
    decide(primary, List.of(), 1, 2, 3);
    lock(other, value("old"), primary);
    decide(primary, List.of(write(primary, value("new")), write(other, value("new"))), 1);
    SnapshotId id = idOf(take());
    assertEquals(Map.of("a", "new", "b", "new"), read(id));

    network.site(1).crash();

    assertEquals(NONE, ask(new SnapshotRequest.Read(id, "b")));
    assertEquals(Map.of("a", "old", "b", "old"), read(idOf(take())));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void aRestartLosesTheSnapshotEvenIfTheQuestionArrivesAgain(int node) {
    begin();
    var questions = List.copyOf(network.packets);
    SnapshotId id = idOf(outcome());
    network.site(node).start();
    questions.forEach(network::deliver);
    assertEquals(NONE, ask(new SnapshotRequest.Read(id, "")));
  }

  @Test
  void nobodyWaitsForAFrozenNode() {
    network.site(1).pause(Duration.ofSeconds(1));
    begin();
    network.settle();
    idOf(network.outcomes.get(requests));
    network.run(1_000);
    assertFalse(IntStream.of(1, 2, 3).anyMatch(node -> network.site(node).isPaused()));
    assertEquals(0, network.site(1).views);
  }

  @Test
  void withoutAQuorumNobodyIsPaused() {
    network.site(1).crash();
    network.site(2).crash();
    begin();
    assertEquals(List.of(), network.packets);
    assertEquals(new Outcome.NotDone(new Outcome.Reason.NoQuorum(ids(1, 2))), outcome());
  }

  @Test
  void lostMessagesAreRepeated() {
    begin();
    network.packets.clear();
    network.pass(30);
    deliver(Pause.class, 1);
    deliver(Pause.class, 2);
    network.packets.clear();
    network.pass(30);
    deliver(Paused.class, 4);
    network.packets.clear();
    idOf(outcome());
  }

  @Test
  void aMovingPartitionNeedsBothMajoritiesAndLaterMapsDoNotMatter() {
    ReplicaSet moving = ReplicaSet.of(1, ids(1, 2, 3)).moving(2, ids(3, 4, 5));
    network.map(2, moving);
    put("k", value("1"), 4, 5);
    SnapshotId id = idOf(take());
    network.map(3, ReplicaSet.of(3, ids(1)));
    IntStream.range(0, 4).forEach(network.site(4).disk::erase);
    assertEquals(Map.of("k", "1"), read(id));
  }

  @Test
  void theNextSnapshotDoesWithoutADamagedReplica() {
    put("k", value("1"), 3);
    network.site(1).unreadable.add(network.site(1).partitionOf(new Key("k")));
    assertEquals(NONE, ask(new SnapshotRequest.Read(idOf(take()), "")));
    assertEquals(Map.of("k", "1"), read(idOf(take())));
  }

  @Test
  void expiryIsJudgedAtTheSnapshotAndNotByAClockThatIsAhead() {
    long now = network.now().wallMillis();
    network.site(1).aheadMillis = 3_600_000;
    put("expired", new Record(version(), value("1").value(), now), 1, 2, 3);
    put("expiring", new Record(version(), value("1").value(), now + 1), 1, 2, 3);
    put(HiddenKeys.PREFIX + "x", value("1"), 1, 2, 3);
    put(IdempotencyRow.PREFIX + "x", value("1"), 1, 2, 3);
    assertEquals(Map.of("expiring", "1"), read(idOf(take())));
  }

  @Test
  void pagesAreSmallAndLoseNoKeyWhereVotersDiffer() {
    Map<String, String> all = new TreeMap<>();
    for (int i = 0; i < 5_000; i++) {
      all.put("k" + i, "v".repeat(i % 700 == 0 ? Value.MAX_BYTES : 1));
      put("k" + i, value(all.get("k" + i)), 1 + i % 2, 3);
    }
    assertTrue(all.equals(read(idOf(take()))));
  }

  @Test
  void aSnapshotLastsWhileItIsReadAndIsThenFreed() {
    SnapshotId id = idOf(take());
    for (int i = 0; i < 3; i++) {
      network.run(Duration.ofMinutes(4));
      read(id);
    }
    network.run(Duration.ofMinutes(6));
    assertEquals(0, network.site(1).views);
  }

  @Test
  void partsAreFreedOnRequestAndWhenTheirOwnerDies() {
    take();
    ask(new SnapshotRequest.Free(idOf(take())));
    assertEquals(1, network.site(1).views);
    begin();
    deliver(Pause.class, 1);
    network.site(4).crash();
    network.run(SnapshotTimes.MAX_PAUSE);
    assertFalse(network.site(1).isPaused());
    network.run(SnapshotTimes.LEASE);
    assertEquals(0, network.site(1).views);
  }

  /// Node 1 has small old values, so its answer reaches further than that of node 2.
  @Test
  void aPageEndsWhereTheShortestAnswerEnds() {
    for (int i = 0; i < 20; i++) {
      put("k" + i, value("old"), 1);
      put("k" + i, value("n".repeat(300_000)), 2, 3);
    }

    Map<String, String> found = read(idOf(take()));

    assertEquals(20, found.size());
    assertFalse(found.containsValue("old"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aViewIsFreedOnlyAfterItsLastScan(boolean isDamaged) {
    SnapshotId id = idOf(take());
    var holder = network.site(1);
    holder.isDiskSlow = true;
    assertEquals(
        new Outcome.NotDone(new Outcome.Reason.TimedOut()), ask(new SnapshotRequest.Read(id, "")));
    assertEquals(NONE, ask(new SnapshotRequest.Free(id)));
    assertEquals(1, holder.views);
    ask(new SnapshotRequest.Free(idOf(take())));
    assertEquals(1, holder.views, "the scan keeps no other view");

    if (isDamaged) {
      holder.unreadable.add(0);
    }
    holder.scans.forEach(Runnable::run);
    network.settle(); // The page has failed, and must get no second reply.

    assertEquals(0, holder.views);
    assertEquals(isDamaged, holder.events.contains(new Event.ReplicaDamaged(0)));
  }

  @Test
  void aRepeatedQuestionFreezesOnePartAndThePauseIsCounted() {
    network.pass(100);
    begin();
    List.copyOf(network.packets).forEach(network::deliver);
    deliver(Pause.class, 1);
    SnapshotMachine holder = network.site(1).machine.orElseThrow();
    assertEquals(1, holder.parts());

    network.pass(10);
    idOf(outcome());

    assertEquals(10_000_000, holder.pausedNanos());
  }

  @Test
  void aSnapshotFailsIfItsVotersStaySilent() {
    begin();
    network.pass(SnapshotRequest.TIMEOUT_MILLIS);

    assertEquals(NONE, network.outcomes.get(requests));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRefusalEndsThePauseOfTheOthersAtOnce(boolean hasPaused) {
    network.site(3).crash();
    begin();
    if (hasPaused) {
      deliver(Pause.class, 2);
    }
    network.site(2).mayVote = false;
    network.settle();

    assertEquals(NONE, network.outcomes.get(requests));
    assertEquals(0, network.site(1).views + network.site(2).views);
  }

  @Test
  void equalPartsAreReadFromOneHolder() {
    IntStream.range(0, 3_000).forEach(i -> put("k" + i, value("1"), 1, 2, 3));

    assertEquals(3_000, read(idOf(take())).size());

    assertEquals(3_000, registersRead());
  }

  @RuleTest(Rule.SEND_ALONE_IF_EQUAL)
  void whatTheFirstHolderHasMissedIsInTheSnapshot(Set<Rule> rules) {
    start(rules);
    put("k", value("1"), 2, 3);
    assertEquals(Map.of("k", "1"), read(idOf(take())));
  }

  @Test
  void unknownChecksumsAreNotEqual() {
    put("k", value("1"), 2, 3);
    IntStream.of(1, 2, 3).forEach(node -> network.site(node).knowsChecksums = false);
    assertEquals(Map.of("k", "1"), read(idOf(take())));
  }

  /// The partition takes several pages, and the loss is on the first.
  @RuleTest(Rule.VERIFY_WHAT_IS_SENT)
  void whatOneDiskHasLostSilentlyIsInTheNextSnapshot(Set<Rule> rules) {
    start(rules);
    IntStream.range(0, 40).forEach(i -> put("k" + i, value("v".repeat(200_000)), 1, 2, 3));
    var lost = new Key("k0");
    network.site(1).disk.remove(SnapshotNetwork.PARTITIONS.of(lost), lost);

    Outcome last = ask(new SnapshotRequest.Read(idOf(take()), ""));
    while (last instanceof Outcome.SnapshotPage(_, var rest) && rest.isPresent()) {
      last = ask(rest.get());
    }

    assertEquals(NONE, last);
    assertEquals(40, read(idOf(take())).size());
  }

  @Test
  void aPrefixIsNotTakenFromOneDisk() {
    put("k", value("1"), 1, 2, 3);
    network.site(1).disk.remove(SnapshotNetwork.PARTITIONS.of(new Key("k")), new Key("k"));

    Outcome page = ask(new SnapshotRequest.Read(idOf(take()), "k"));

    assertEquals(
        Set.of(new Key("k")),
        assertInstanceOf(Outcome.SnapshotPage.class, page).records().keySet());
  }

  @Test
  void aPageThatIsReadAgainIsHashedOnce() {
    IntStream.range(0, 40).forEach(i -> put("k" + i, value("v".repeat(200_000)), 1, 2, 3));
    SnapshotId id = idOf(take());
    assertEquals(read(id), read(id));
  }

  private int registersRead() {
    return IntStream.of(1, 2, 3).map(node -> network.site(node).registersRead).sum();
  }

  @Test
  void aReaderRepeatsLostQuestionsAndThenWaitsForNoTimer() {
    put("k", value("1"), 1, 2, 3);
    beginPage(idOf(take()));
    network.packets.clear();

    network.run(200);

    var page = assertInstanceOf(Outcome.SnapshotPage.class, network.outcomes.get(requests));
    assertEquals(Set.of(new Key("k")), page.records().keySet());
    assertEquals(Optional.empty(), page.rest());
  }

  @Test
  void aSlowPageEndsWithWhatItHas() {
    SnapshotId id = idOf(take());
    beginPage(id);
    network.pass(1_500);

    var page = assertInstanceOf(Outcome.SnapshotPage.class, outcome());

    assertEquals(Optional.of(new SnapshotRequest.Read(id, "").nextPartition()), page.rest());
  }

  @Test
  void snapshotsAndPagesBeyondTheirLimitsAreRefused() {
    var overloaded = new Outcome.NotDone(new Outcome.Reason.Overloaded());
    List<SnapshotId> ids = Stream.generate(() -> idOf(take())).limit(8).toList();
    assertEquals(overloaded, take());

    IntStream.range(0, 16).forEach(_ -> beginPage(ids.getFirst()));
    assertEquals(overloaded, ask(new SnapshotRequest.Read(ids.getFirst(), "")));
  }

  @Test
  void aQuestionForAPartitionThatDoesNotExistIsRefused() {
    var question = new SnapshotMessage.Locate(1, idOf(take()).number(), 4);

    network.site(4).take(new Input.Heard<>(network.site(5).peer(), question));

    assertEquals(new SnapshotMessage.Gone(1), network.packets.getLast().message());
  }

  @Test
  void aNodeWithoutAMapSaysSo() {
    var fresh = new SnapshotNetwork(1);
    fresh.site(1).start();
    fresh.site(1).take(new Input.Asked<>(1, new SnapshotRequest.Take()));

    assertEquals(new Outcome.NotDone(Outcome.Reason.NotReady.NO_MAP), fresh.outcomes.get(1L));
  }

  private void beginPage(SnapshotId id) {
    network.site(5).take(new Input.Asked<>(++requests, new SnapshotRequest.Read(id, "")));
  }

  private void begin() {
    network.site(4).take(new Input.Asked<>(++requests, new SnapshotRequest.Take()));
  }

  private Outcome take() {
    begin();
    return outcome();
  }

  private Outcome ask(SnapshotRequest request) {
    network.site(5).take(new Input.Asked<>(++requests, request));
    return outcome();
  }

  private Outcome outcome() {
    network.run(SnapshotRequest.TIMEOUT_MILLIS);
    return network.outcomes.get(requests);
  }

  private static SnapshotId idOf(Outcome outcome) {
    return assertInstanceOf(Outcome.SnapshotTaken.class, outcome).id();
  }

  private Map<String, String> read(SnapshotId id) {
    Map<String, String> values = new TreeMap<>();
    for (var next = Optional.of(new SnapshotRequest.Read(id, "")); next.isPresent(); ) {
      var page = assertInstanceOf(Outcome.SnapshotPage.class, ask(next.get()));
      assertTrue(page.records().values().stream().mapToInt(Record::valueBytes).sum() < 2 << 20);
      for (var each : page.records().entrySet()) {
        assertFalse(values.containsKey(each.getKey().text()));
        values.put(
            each.getKey().text(),
            new String(each.getValue().value().orElseThrow().bytes(), StandardCharsets.UTF_8));
      }
      next = page.rest();
    }
    return values;
  }

  private void deliver(Class<?> kind, int to) {
    var due =
        network.packets.stream()
            .filter(each -> kind.isInstance(each.message()) && each.to().id().bits() == to)
            .toList();
    network.packets.removeAll(due);
    due.forEach(network::deliver);
  }

  private void put(String key, Record record, int... nodes) {
    Register register = Register.accepting(version().ballot(), record);
    IntStream.of(nodes).forEach(node -> network.site(node).put(key, register));
  }

  private void lock(LockId id, Record old, LockId primary) {
    var lock = new KeyLock(OWNER, id.version(), Optional.of(primary), List.of());
    put(id.key().text(), old.withLock(Optional.of(lock)), 1, 2, 3);
  }

  /// @param keys the primary first
  private void stage(Key key, List<Key> keys, boolean isDecided) {
    List<Key> others = key.equals(keys.getFirst()) ? keys.subList(1, keys.size()) : List.of();
    var stage = new Stage(keys.getFirst(), 1, others, Optional.of(value("new")), List.of(), false);
    KeyLock lock = KeyLock.staged(OWNER, version(), stage);
    List<DecidedWrite> decision =
        isDecided ? List.of(DecidedWrite.nothing(new LockId(key, lock.version()))) : List.of();
    put(key.text(), value("old").withLock(Optional.of(lock.deciding(decision))), 1, 2, 3);
  }

  private void decide(LockId primary, List<DecidedWrite> writes, int... nodes) {
    var lock = new KeyLock(OWNER, primary.version(), Optional.empty(), writes);
    put(primary.key().text(), value("old").withLock(Optional.of(lock)), nodes);
  }

  private static DecidedWrite write(LockId lock, Record record) {
    return new DecidedWrite(lock, Optional.of(record), List.of());
  }

  private LockId lockId(String key) {
    return new LockId(new Key(key), version());
  }

  private Record value(String text) {
    return Record.of(version(), Value.of(text.getBytes(StandardCharsets.UTF_8)));
  }

  private Version version() {
    return new Version(new Ballot(1, HybridTimestamp.ZERO, new NodeId(1), ++draws));
  }
}
