package io.trefoil.core.register.coordinator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.IdempotencyLog;
import io.trefoil.core.model.IdempotencyLog.Entry;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.coordinator.PromiseEvaluator.Decision;
import io.trefoil.core.register.coordinator.PromiseEvaluator.Proposal;
import io.trefoil.core.register.protocol.OperationHistory;
import io.trefoil.core.register.protocol.RegisterMessage.Promised;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/// What the promises of A and B mean for a PUT. C does not answer.
class PromiseEvaluatorTest {

  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final NodeId C = new NodeId(3);
  private static final ReplicaSet STEADY = ReplicaSet.of(1, List.of(A, B, C));

  /// The partition went on without C in epoch 2, and waits for it.
  private static final ReplicaSet WAITING =
      STEADY.forced(2, List.of(A, B), List.of(A, B), List.of(C));

  private static final Now NOW = new Now(0, 1_000);
  private static final Value VALUE = Value.of(new byte[1]);
  private static final Version OWN = version(2, 99);
  private static final Record STORED = Record.of(version(1, 10), VALUE);
  private static final long NO_KEY = 0;
  private static final long KEY = 7;

  @Test
  void aRepeatedOperationGetsItsFirstOutcome() {
    Register both = holding(STORED, log(10, KEY));
    assertEquals(
        new Decision.Conclude(new Outcome.Done(entry(KEY).version(), 2)),
        decide(put(KEY, STEADY), both, both));
  }

  /// A blind write has made the records equal, and left the logs as they were.
  @Test
  void aLogThatOnlyOneVoterHasIsAcceptedAgainFirst() {
    Register newer = holding(STORED, log(9, 1, KEY));
    Register older = holding(STORED, log(8, 1));
    var repair = new Decision.Repair(new Proposal(STORED, newer.log().entries()));
    assertEquals(repair, decide(put(KEY, STEADY), newer, older));
    assertEquals(repair, decide(put(KEY, STEADY), older, newer));
  }

  @Test
  void anOutcomeThatHasExpiredAtOneVoterIsNotStoredAgain() {
    Register all = holding(STORED, log(10, 1, 2));
    Register rest = holding(STORED, log(10, 2));
    assertEquals(List.of(entry(2)), written(decide(put(NO_KEY, STEADY), all, rest)).outcomes());
    assertEquals(List.of(entry(2)), written(decide(put(NO_KEY, STEADY), rest, all)).outcomes());
  }

  @Test
  void withAFullLogNothingIsWritten() {
    long[] others = LongStream.range(0, IdempotencyLog.CAPACITY).map(n -> KEY + 1 + n).toArray();
    Register full = holding(STORED, log(10, others));
    var reason = new Outcome.Reason.Contended();
    OpenOperation put = put(KEY, STEADY);
    assertEquals(new Decision.Conclude(new Outcome.NotDone(reason)), decide(put, full, full));
    put.attempting(STEADY, NOW);
    assertEquals(new Decision.Conclude(new Outcome.Unknown(reason)), decide(put, full, full));
  }

  @Test
  void anOperationThatFindsItsOwnRecordFinishesIt() {
    OpenOperation put = put(NO_KEY, STEADY);
    put.attempting(STEADY, NOW);
    Record own = Record.of(OWN, VALUE);
    assertEquals(
        new Decision.Finish(new Proposal(own, List.of())),
        decide(put, holding(own), holding(STORED)));
  }

  /// C may hold the first attempt. A later read would finish it, after the client was told "no".
  @Test
  void aRefusalAfterAnAttemptIsAcceptedAboveThatAttempt() {
    Register both = holding(STORED);
    var refused = new Outcome.Refused(Optional.of(STORED));
    OpenOperation first = put(new Condition.Absent(), NO_KEY, STEADY);
    assertEquals(new Decision.Conclude(refused), decide(first, both, both));
    OpenOperation again = put(new Condition.Absent(), NO_KEY, STEADY);
    again.attempting(STEADY, NOW);
    assertEquals(
        new Decision.Confirm(new Proposal(STORED, List.of()), refused), decide(again, both, both));
  }

  @Test
  void whileAVoterIsAbsentARecordNamesTheLastVersionFromBefore() {
    Optional<Version> before = Optional.of(STORED.version());
    Record since = new Record(version(2, 20), Optional.of(VALUE), 0, before);
    assertEquals(Optional.empty(), baseOver(holding(STORED), STEADY));
    assertEquals(before, baseOver(holding(STORED), WAITING));
    assertEquals(before, baseOver(holding(since), WAITING));
    assertEquals(Optional.of(Version.NONE), baseOver(Register.EMPTY, WAITING));
  }

  @Test
  void theRecordOfAReturningVoterReplacesOnlyAnOlderOneFromBefore() {
    Record later = Record.of(version(1, 11), VALUE);
    assertInstanceOf(Decision.Apply.class, restore(holding(later), holding(STORED)));
    assertInstanceOf(Decision.Apply.class, restore(holding(later), Register.EMPTY));
    assertInstanceOf(Decision.Conclude.class, restore(holding(STORED), holding(later)));
    assertInstanceOf(Decision.Conclude.class, restore(holding(STORED), holding(STORED)));
    Record deletedSince = Record.tombstone(version(2, 1));
    assertInstanceOf(Decision.Conclude.class, restore(holding(later), holding(deletedSince)));
  }

  @Test
  void theRecordOfAReturningVoterBringsItsOutcomes() {
    Register returned = holding(Record.of(version(1, 11), VALUE), log(11, 2, 3));
    assertEquals(
        List.of(entry(1), entry(2), entry(3)),
        written(restore(returned, holding(STORED, log(10, 1, 2)))).outcomes());
  }

  private static Optional<Version> baseOver(Register both, ReplicaSet voters) {
    return written(decide(put(NO_KEY, voters), both, both)).record().base();
  }

  private static Decision restore(Register returned, Register both) {
    OpenOperation put = put(NO_KEY, WAITING);
    put.restored = Optional.of(returned);
    return decide(put, both, both);
  }

  private static Proposal written(Decision decision) {
    return assertInstanceOf(Decision.Apply.class, decision).proposal();
  }

  private static OpenOperation put(long idempotency, ReplicaSet voters) {
    return put(new Condition.Always(), idempotency, voters);
  }

  private static OpenOperation put(Condition condition, long idempotency, ReplicaSet voters) {
    var put = new Operation.Put(new Key("k"), VALUE, condition);
    var request = new Request(put, Request.Ack.QUORUM, idempotency, 1_000);
    var operation =
        new OpenOperation(1, new OpenOperation.Client.Local(1), request, 0, NOW, NOW.wallMillis());
    operation.version = Optional.of(OWN);
    operation.tally = new Tally(voters);
    return operation;
  }

  private static Decision decide(OpenOperation operation, Register ofA, Register ofB) {
    operation.tally.add(A, promise(operation, ofA));
    operation.tally.add(B, promise(operation, ofB));
    return new PromiseEvaluator(operation, Rule.ALL, NOW, NOW.wallMillis()).decide();
  }

  private static Promised promise(OpenOperation operation, Register held) {
    var nothing = new OperationHistory(Optional.empty(), Long.MAX_VALUE);
    return new Promised(operation.roundId(), held.accepted(), held.record(), held.log(), nothing);
  }

  private static Register holding(Record record) {
    return Register.accepting(record.version().ballot(), record);
  }

  private static Register holding(Record record, IdempotencyLog log) {
    return Register.accepting(record.version().ballot(), record, log);
  }

  private static IdempotencyLog log(long draw, long... keys) {
    return new IdempotencyLog(
        version(1, draw).ballot(),
        LongStream.of(keys).mapToObj(PromiseEvaluatorTest::entry).toList());
  }

  private static Entry entry(long key) {
    return new Entry(key, version(1, key), Optional.empty());
  }

  private static Version version(long epoch, long draw) {
    return new Version(new Ballot(epoch, HybridTimestamp.ofMillis(draw), A, draw));
  }
}
