package io.trefoil.core.register;

import static io.trefoil.core.register.RegisterNetwork.to;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.RuleTest;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/// What clients would see without each rule of the registers.
class RegisterRulesTest extends RegisterScript {

  @BeforeEach
  void start(Set<Rule> rules) {
    network = new RegisterNetwork(NODES, rules);
  }

  /// Nodes 2 and 5 have missed the move.
  @RuleTest(Rule.REFUSE_OTHER_EPOCH)
  void formerVotersServeNoOldValue() {
    write(put("a"), 0, 1, 2);
    move(FIRST, ids(0, 3, 4), 0, 1, 3, 4);
    write(put("b"), 3, 4);
    assertEquals(NO_ANSWER, read(5, 0, 2));
  }

  /// Only node 0 has accepted "loser".
  @RuleTest(Rule.READ_WHAT_IS_CHOSEN)
  void aReadOfOneReplicaShowsNoWriteThatNeverTakesEffect() {
    Version seen = write(put("a"), 0, 1, 2);
    Held loser = hold(replace(seen, "loser"), 3, 0, 1);
    arrive(loser, 0);
    String shown = readOne(0);
    write(replace(seen, "winner"), 1, 2);
    assertEquals("winner", read(1, 2));
    assertEquals(NO_ANSWER, shown);
  }

  @RuleTest(Rule.PERSIST_BEFORE_ANSWER)
  void aPowerCutTakesNoAcknowledgedWriteBack() {
    write(put("a"), 0, 1, 2);
    IntStream.range(0, 3).forEach(voter -> network.site(voter).diskHangs = true);
    Outcome told = ask(put("b"), 3, 0, 1, 2);
    for (int voter = 0; voter < 3; voter++) {
      network.site(voter).diskHangs = false;
      network.site(voter).start();
    }
    assertEquals(told instanceof Outcome.Done ? "b" : "a", read(4, 0, 1, 2));
  }

  /// Only node 0 knows of both changes.
  @RuleTest(Rule.REMEMBER_PROMISES)
  void aVersionIsReplacedOnceAlthoughAVoterRestarts() {
    Version seen = write(put("a"), 0, 1, 2);
    Held first = hold(replace(seen, "b"), 3, 0, 1);
    Held second = hold(replace(seen, "c"), 4, 0, 2);
    network.site(0).start();
    Stream<Outcome> told = Stream.of(release(first, 3, 0, 1), release(second, 4, 0, 2));
    assertEquals(1, told.filter(Outcome.Done.class::isInstance).count(), "changes that are done");
  }

  @RuleTest(Rule.ABSTAIN_WHEN_DAMAGED)
  void aDamagedDiskBringsNoOldValueBack() {
    write(put("a"), 0, 1, 2);
    write(put("b"), 0, 1);
    network.site(0).isUnreadable = true;
    network.site(0).start();
    assertEquals(NO_ANSWER, read(3, 0, 2));
    assertEquals("b", read(3, 1, 2));
  }

  @RuleTest(Rule.ERASE_ON_ENTRY)
  void aFormerVoterBringsNoDeletedKeyBack() {
    write(put("a"), 0, 1, 2);
    ReplicaSet without = move(FIRST, ids(0, 1, 3), 0, 1, 3);
    write(DELETE, 0, 1, 3);
    network.run(COLLECTION_MILLIS, connect(0, 1, 3));
    move(without, ids(0, 1, 2), 0, 1, 2, 3);
    assertEquals(ABSENT, read(0, 2));
  }

  @RuleTest(Rule.COLLECT_WHAT_ALL_HOLD)
  void aVoterThatMissedADeletionDoesNotUndoIt() {
    write(put("a"), 0, 1, 2);
    write(DELETE, 0, 1);
    network.run(COLLECTION_MILLIS, connect(0, 1));
    assertEquals(ABSENT, read(0, 2));
  }

  @RuleTest(Rule.RAISE_FLOOR)
  void aLateDuplicateOfAWriteBringsNoDeletedKeyBack() {
    Held write = hold(put("a"), 3, 0, 1, 2);
    assertInstanceOf(Outcome.Done.class, release(write, 3, 0, 1, 2));
    write(DELETE, 0, 1, 2);
    network.run(COLLECTION_MILLIS);
    arrive(write, 0, 1, 2);
    assertEquals(ABSENT, read(0, 1, 2));
  }

  @RuleTest(Rule.OUTLAST_OUTCOMES)
  void aRepeatedWriteBringsNoDeletedKeyBack() {
    write(once(put("a")), 3, 0, 1, 2);
    write(DELETE, 0, 1, 2);
    network.run(COLLECTION_MILLIS);
    write(once(put("a")), 4, 0, 1, 2);
    assertEquals(ABSENT, read(0, 1, 2));
  }

  /// The first answers of the voters wait for the frozen coordinator.
  @RuleTest(Rule.STOP_AT_DEADLINE)
  void aFrozenNodeWritesNothingAfterItsClientHasGivenUp() {
    Request create = put("a", new Condition.Absent());
    network.ask(0, create);
    network.deliver(packet -> to(packet) != 0);
    network.skip(2 * create.timeoutMillis());
    network.run(create.timeoutMillis());
    assertEquals(ABSENT, read(1, 0, 2));
  }

  /// Node 0 goes on alone. Then node 1 is back, and copies its record.
  @RuleTest(Rule.KEEP_OTHER_VERSIONS)
  void whatBothSidesOfASplitWroteCanBeRead() {
    Version displaced = write(put("a"), 1, 2);
    ReplicaSet alone = FIRST.forced(2, ids(0), ids(0), ids(1, 2));
    adopt(alone, 0);
    write(put("b"), 0);
    adopt(alone.moving(3, ids(0, 1, 3)), 0, 1, 3);
    var links = connect(0, 1, 3);
    network.site(1).copy(KEY, network.site(0));
    network.run(GET.timeoutMillis(), links);
    assertEquals("b", read(0, 1, 3));
    assertEquals("a", text(ask(get(new OtherVersion(KEY, displaced).place()), 0, 1, 3)));
  }

  @RuleTest(Rule.KEEP_RECEIPTS)
  void aWriteWhoseAnswersAreLostIsDoneOnce() {
    Held lost = hold(put("a"), 3, 0, 1, 2);
    arrive(lost, 0, 1, 2);
    assertEquals("a", read(0, 1, 2));
    write(put("b"), 0, 1, 2);
    await(lost.number(), 3, 0, 1, 2);
    assertEquals("b", read(0, 1, 2));
  }

  /// The update finds a value, so the first write has happened before it.
  @RuleTest(Rule.KEEP_RECEIPTS)
  void aHalfDoneWriteThatWasUpdatedIsDoneOnce() {
    Held half = hold(put("a"), 3, 0, 1, 2);
    arrive(half, 0);
    write(put("b", new Condition.Present()), 0, 1);
    write(put("c"), 0, 1, 2);
    await(half.number(), 3, 1, 2);
    assertEquals("c", read(0, 1, 2));
  }

  /// The second write drops the receipt. Then the proposer's clock is set back.
  @RuleTest(Rule.RESPECT_HORIZON)
  void aLateDuplicateOfABatchReplacesNoLaterValue() {
    Held batch = submit(put("a"), 3);
    release(batch, 3, 0, 1, 2);
    network.run(3_000);
    write(put("b"), 0, 1, 2);
    setClocks(-10_000, 0);
    batch.packets().forEach(network::deliver);
    network.run(100);
    assertEquals("b", read(1, 2));
  }

  /// The receipt has gone with the tombstone.
  @RuleTest({Rule.RESPECT_HORIZON, Rule.RAISE_FLOOR})
  void aLateDuplicateOfABatchBringsNoDeletedKeyBack() {
    Held batch = submit(put("a"), 3);
    release(batch, 3, 0, 1, 2);
    write(DELETE, 0, 1, 2);
    network.run(COLLECTION_MILLIS);
    setClocks(-10_000, 0);
    batch.packets().forEach(network::deliver);
    network.run(100);
    assertEquals(ABSENT, read(1, 2));
  }

  @RuleTest(Rule.ACCEPT_OWN_STEP_FIRST)
  void aProposerThatMissesItsOwnAcceptLosesNoChange() {
    write(add(1), 0, 1, 2);
    isLost = packet -> to(packet) == 0 && packet.message() instanceof Accept;
    write(add(1), 0, 1, 2);
    write(add(1), 0, 1, 2);
    assertEquals("3", read(1, 2));
  }

  /// Node 0 takes the second addition for the first write of the key.
  @RuleTest({Rule.ACCEPT_FIRST_WRITE_IF_NOT_AHEAD, Rule.ACCEPT_OWN_FIRST_WRITE_LAST})
  void aProposerThatHasMissedAKeyDoesNotCreateItAgain() {
    write(add(5), 1, 2);
    write(add(1), 0, 1, 2);
    assertEquals("6", read(1, 2));
  }

  /// Node 0 builds the third addition on the first.
  @RuleTest({Rule.ACCEPT_FIRST_WRITE_IF_NOT_AHEAD, Rule.ACCEPT_OWN_FIRST_WRITE_LAST})
  void aRestartedProposerThatHasMissedAChangeDoesNotUndoIt() {
    write(add(1), 0, 1, 2);
    write(add(5), 1, 2);
    network.site(0).start();
    write(add(1), 0, 1, 2);
    assertEquals("7", read(1, 2));
  }

  @RuleTest({Rule.END_TERMS_AT_RESTART, Rule.ACCEPT_FIRST_WRITE_IF_NOT_AHEAD})
  void aProposerWhoseLastStepWasNotOnItsDiskLosesNoChange() {
    write(add(1), 0, 1, 2);
    network.site(0).diskHangs = true;
    write(add(1), 0, 1, 2);
    network.site(0).diskHangs = false;
    network.site(0).start();
    write(add(1), 0, 1, 2);
    assertEquals("3", read(1, 2));
  }

  @RuleTest(Rule.PREPARE_BEFORE_EXPIRING)
  void aProposerWhoseClockJumpsAheadEndsNoValue() {
    write(put("a").expiringAfter(600_000), 0, 1, 2);
    network.run(1_100); // The sweep rests after its first round, so the read comes before it.
    setClocks(3_600_000, 0);
    ask(GET, 0, 1, 2);
    assertEquals("a", read(1, 2));
  }

  @RuleTest(Rule.RAISE_FENCING_TOKENS)
  void fencingTokensRiseAfterAProposerWhoseClockWasAhead() {
    Ballot ahead = write(put("a"), 0, 1, 2).ballot().next(network.now().wallMillis() + 3_600_000);
    var first = new Version(ahead);
    var held = Register.accepting(ahead, Record.of(first, Value.of(new byte[1])));
    IntStream.range(0, 3).forEach(voter -> network.site(voter).install(KEY, held));
    write(DELETE, 1, 2);
    network.run(2 * COLLECTION_MILLIS, connect(0, 1, 2));
    assertTrue(write(put("c"), 1, 2).fencingToken() > first.fencingToken());
  }

  /// The refusal writes a tombstone without a version.
  @RuleTest(Rule.RAISE_FENCING_TOKENS)
  void fencingTokensRiseAfterATombstoneIsRemovedAndClocksAreSetBack() {
    long first = write(put("a"), 0, 1, 2).fencingToken();
    write(DELETE, 0, 1, 2);
    network.run(COLLECTION_MILLIS);
    assertTrue(network.site(0).keys().isEmpty());
    setClocks(-3_600_000, 0, 1, 2);
    adopt(FIRST.moved(2), 0, 1, 2);
    ask(DELETE, 0, 1, 2);
    assertTrue(write(put("b"), 0, 1, 2).fencingToken() > first);
  }

  @RuleTest(Rule.STORE_OUTCOMES_BEFORE_DROPPING)
  void aChangeIsDoneOnceWhileOnlyOneVoterStoresOutcomes() {
    isLost = packet -> to(packet) != 0 && packet.message() instanceof StoreOutcomes;
    count(20);
    write(once(add(1), 1), 1, 2);
    assertEquals("20", read(1, 2));
  }

  /// The second proposer has no rows itself.
  @RuleTest(Rule.ASK_IDEMPOTENCY_TABLE)
  void aChangeIsDoneOnceAfterManyOthers() {
    isLost = packet -> to(packet) == 1 && packet.message() instanceof StoreOutcomes;
    count(20);
    write(once(add(1), 1), 1, 2);
    assertEquals("20", read(1, 2));
  }

  @RuleTest(Rule.DISTRUST_CLOCK_JUMPS)
  void aChangeIsDoneOnceAlthoughAllClocksJumpAhead() {
    network.run(RegisterSettings.DEFAULT_IDEMPOTENCY);
    write(once(add(1)), 0, 1, 2);
    setClocks(3_600_000, 0, 1, 2);
    write(once(add(1)), 0, 1, 2);
    assertEquals("1", read(0, 1, 2));
  }

  /// Node 1 has accepted the first outcome. Node 2 learns of it only from a promise.
  @RuleTest(Rule.DISTRUST_OLD_STAMPS)
  void aChangeIsDoneOnceAlthoughItsProposerWasBehind() {
    setClocks(3_600_000, 1, 2);
    network.run(RegisterSettings.DEFAULT_IDEMPOTENCY);
    write(once(add(1)), 0, 1);
    adopt(ReplicaSet.of(1, ids(2, 1, 0)), 2);
    write(once(add(1)), 2, 1);
    write(once(add(1)), 1, 2);
    assertEquals("1", read(1, 2));
  }

  @RuleTest(Rule.REMEMBER_REFUSALS)
  void aRefusedDeletionDeletesNothingWhenItIsRepeated() {
    assertInstanceOf(Outcome.Refused.class, ask(once(DELETE), 3, 0, 1, 2));
    write(put("a"), 0, 1, 2);
    ask(once(DELETE), 4, 0, 1, 2);
    assertEquals("a", read(0, 1, 2));
  }
}
