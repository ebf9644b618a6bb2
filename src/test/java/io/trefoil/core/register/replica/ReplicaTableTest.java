package io.trefoil.core.register.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.OnePartition;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Node 2 has returned to a partition that was forced to go on with node 1 in epoch 2. Which record
/// is newer: its own, or the one that the others have accepted again since then?
class ReplicaTableTest {

  private static final NodeId SURVIVOR = new NodeId(1);
  private static final NodeId SELF = new NodeId(2);
  private static final long NOW = 1_000;

  private static final ReplicaSet FIRST = ReplicaSet.of(1, List.of(SURVIVOR, SELF));
  private static final ReplicaSet REUNITED =
      FIRST
          .forced(2, List.of(SURVIVOR), List.of(SURVIVOR), List.of(SELF))
          .moving(3, List.of(SURVIVOR, SELF));

  private ReplicaSet voters = REUNITED;
  private final OnePartition directory = () -> voters;

  private final ReplicaTable replicaTable = new ReplicaTable(SELF, directory, Rule.ALL, List.of());

  @Test
  void theRecordThatWasWrittenLaterIsNewer() {
    assertTrue(isNewer(accepted(20, value(20, 0)), value(10, 0)));
    assertFalse(isNewer(accepted(10, value(10, 0)), value(20, 0)));
  }

  /// The repair drew its ballot after the later write had drawn its first, and before that one was
  /// accepted.
  @Test
  void anOldRecordThatWasRepairedIsNotNewer() {
    assertFalse(isNewer(accepted(21, value(10, 0)), value(20, 0)));
  }

  @Test
  void aValueIsNewerThanNothing() {
    assertTrue(isNewer(accepted(10, value(10, 0)), Record.tombstone(Version.NONE)));
  }

  @Test
  void ofTwoRecordsThatNobodySeesNoneIsNewer() {
    assertFalse(isNewer(accepted(20, Record.tombstone(version(20))), value(10, NOW - 1)));
    assertTrue(isNewer(accepted(20, Record.tombstone(version(20))), value(10, NOW + 1)));
  }

  @Test
  void aValueThatTheWriterDidNotKnowIsKept() {
    assertTrue(isUnknown(value(20, 0), writtenOver(version(10))));
    assertTrue(isUnknown(value(20, 0), writtenOver(Version.NONE)));
    assertFalse(isUnknown(value(10, 0), writtenOver(version(10))));
    assertFalse(isUnknown(value(10, 0), writtenOver(version(20))));
  }

  @Test
  void whatNobodyCanSeeIsNotKept() {
    assertFalse(isUnknown(value(20, NOW - 1), writtenOver(version(10))));
    assertFalse(isUnknown(Record.tombstone(version(20)), writtenOver(version(10))));
  }

  @Test
  void aRecordIsNotNewerThanItself() {
    assertFalse(isNewer(accepted(10, value(10, 0)), value(10, 0)));
  }

  @Test
  void whatThisNodeAcceptedSinceTheForcedEpochIsNotFromBefore() {
    Ballot since = Ballot.lowestOf(2);
    Register repaired = Register.accepting(since, value(20, 0));
    assertTrue(replicaTable.isOfBefore(0, accepted(20, value(20, 0))));
    assertFalse(replicaTable.isOfBefore(0, repaired));
    assertFalse(isNewer(repaired, value(10, 0)));
    Record writtenSince = Record.of(new Version(since), Value.of(new byte[1]));
    assertFalse(isUnknown(writtenSince, writtenOver(version(10))));
  }

  @Test
  void whenThePartitionWaitsNoMoreOnlyBallotsCount() {
    voters = REUNITED.awaiting(4, List.of());
    assertFalse(isNewer(accepted(20, value(20, 0)), value(10, 0)));
    assertFalse(isUnknown(value(20, 0), writtenOver(version(10))));
  }

  @Test
  void aValueThatBothSidesWroteIsNotKeptTwice() {
    Record ours = value(20, 0);
    assertFalse(
        isUnknown(ours, new Record(version(30), ours.value(), 0, Optional.of(version(10)))));
  }

  @Test
  void aVoterOfTheFirstEpochErasesNothing() {
    assertEquals(List.of(), adopt(FIRST).erased());
    assertEquals(List.of(), adopt(FIRST).kept());
  }

  @Test
  void aReturningVoterKeepsItsReplica() {
    adopt(FIRST);
    assertEquals(List.of(), adopt(REUNITED).erased());
  }

  @Test
  void aDamagedReplicaIsErasedWhenItsNodeEntersAgain() {
    adopt(FIRST);
    assertTrue(replicaTable.damage(0));
    assertFalse(replicaTable.damage(0));
    assertEquals(Set.of(0), replicaTable.damaged());
    assertEquals(List.of(0), adopt(FIRST.readmitting(2, SELF, FIRST.all())).erased());
    assertEquals(Set.of(), replicaTable.damaged());
    assertTrue(replicaTable.held().get(0));
  }

  @Test
  void aDroppedReplicaIsNotHeld() {
    adopt(FIRST);
    replicaTable.drop(0);
    assertFalse(replicaTable.held().get(0));
  }

  private RegisterWrite.ReplicasChanged adopt(ReplicaSet next) {
    voters = next;
    return replicaTable.adopt();
  }

  private boolean isUnknown(Record ours, Record theirs) {
    return replicaTable.isUnknownTo(0, accepted(20, ours), theirs, NOW);
  }

  /// A tombstone that was written while the partition waited for this node.
  private static Record writtenOver(Version base) {
    return new Record(version(30), Optional.empty(), 0, Optional.of(base));
  }

  private boolean isNewer(Register ours, Record theirs) {
    return replicaTable.isNewer(0, ours, theirs, NOW);
  }

  private static Register accepted(long draw, Record record) {
    Ballot ballot = version(draw).ballot();
    return new Register(ballot, ballot, Optional.of(record), DedupState.EMPTY);
  }

  private static Record value(long draw, long expiresAtMillis) {
    return new Record(version(draw), Optional.of(Value.of(new byte[1])), expiresAtMillis);
  }

  private static Version version(long draw) {
    return new Version(new Ballot(1, HybridTimestamp.ofMillis(draw), SURVIVOR, draw));
  }
}
