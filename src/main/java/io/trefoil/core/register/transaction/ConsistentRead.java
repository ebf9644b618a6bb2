package io.trefoil.core.register.transaction;

import io.trefoil.core.admission.AdaptiveLimit;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.QuorumRead;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Runs a transaction that only reads, without locks and without writing anything.
///
/// It reads all keys from their quorums, and then reads them again. If no key was locked or has
/// changed, all keys had these records at the instant between the two passes ([Rule#READ_TWICE]).
/// If the keys keep changing, the transaction takes locks like any other.
///
/// Source: Afek et al., Atomic Snapshots of Shared Memory, 1993 (the double collect).
final class ConsistentRead {
  private static final int MAX_PASSES = 4;

  private final TransactionSteps steps;
  private final OpenTransaction transaction;
  private final Consumer<RegisterTurn> takeLocks;
  private final Map<Key, Observation> observations = new LinkedHashMap<>();
  private final Map<Key, Record> records = new LinkedHashMap<>();
  private int passes;

  // Of the current pass.
  private int unchangedKeys;
  private int bytes;

  /// What a quorum has reported of a key.
  ///
  /// @param removals the [RegisterMessage.Reported#removals] of each voter that has no record
  private record Observation(long epoch, Ballot accepted, Map<NodeId, Long> removals) {
    /// A key without a register may have come and gone in between. But then every voter has held
    /// and removed its tombstone, including a voter that both quorums share.
    boolean provesNoRemovalSince(Observation earlier) {
      return !accepted.equals(Ballot.ZERO)
          || epoch == earlier.epoch
              && !Collections.disjoint(removals.entrySet(), earlier.removals.entrySet());
    }
  }

  ConsistentRead(
      TransactionSteps steps, OpenTransaction transaction, Consumer<RegisterTurn> takeLocks) {
    this.steps = steps;
    this.transaction = transaction;
    this.takeLocks = takeLocks;
  }

  /// Starts a pass.
  void begin(RegisterTurn turn) {
    Check.that(!transaction.function.mayWrite(), "a transaction that may write takes locks");
    passes++;
    records.clear();
    unchangedKeys = 0;
    bytes = 0;
    FanOut.Task<Key> read = (key, done, next) -> new KeyRead(key, done).ask(next);
    new FanOut<>(transaction.keys(), () -> !transaction.isAnswered(), read, this::passEnded)
        .within(steps.memory)
        .run(turn);
  }

  private void passEnded(RegisterTurn turn) {
    if (transaction.isAnswered()) {
      return;
    }
    if (unchangedKeys == transaction.keys().size() && !isTornByExpiry()) {
      Check.that(records.size() == unchangedKeys, "the last pass has confirmed every record");
      new FunctionRun(
              steps,
              transaction,
              records,
              steps.context.clock().wallMillis(turn.now()),
              this::hasRun)
          .proceed(turn);
    } else {
      tryAgain(turn);
    }
  }

  /// Whether a value was read although one with the same or a later expiry has ended. The clock of
  /// a proposer may be slightly ahead of ours.
  private boolean isTornByExpiry() {
    long millis = Decision.latestExpiry(records.values());
    return records.values().stream().anyMatch(record -> record.isExpiredAt(millis));
  }

  private void hasRun(FunctionRun.Result run, RegisterTurn turn) {
    if (run.needsMoreKeys()) {
      tryAgain(turn);
    } else {
      transaction.answer(Outcome.of(run.result(), 0), turn);
    }
  }

  private void tryAgain(RegisterTurn turn) {
    if (passes < MAX_PASSES) {
      begin(turn);
    } else {
      records.clear();
      transaction.memory.resize(0);
      takeLocks.accept(turn);
    }
  }

  private boolean isUnchanged(Observation earlier, Observation later) {
    Set<Rule> rules = steps.context.rules();
    return transaction.keys().size() == 1
        || !rules.contains(Rule.READ_TWICE)
        || earlier != null
            && earlier.accepted.equals(later.accepted)
            && (later.provesNoRemovalSince(earlier) || !rules.contains(Rule.COMPARE_REMOVALS));
  }

  private final class KeyRead extends QuorumRead {
    private final Consumer<RegisterTurn> done;

    KeyRead(Key key, Consumer<RegisterTurn> done) {
      super(
          steps.context.trips(),
          steps.topic(key, transaction.operation.deadline(), transaction.operation.topic.client()),
          OperationKind.TRANSACTION);
      this.done = done;
    }

    @Override
    protected void found(Optional<Record> record, RegisterTurn turn) {
      Key key = topic.key();
      var observation =
          new Observation(tally.voters().epoch(), tally.highestAccepted(), tally.removals());
      unchangedKeys += isUnchanged(observations.put(key, observation), observation) ? 1 : 0;
      Record kept =
          tally
              .newestRecord()
              .map(whole -> transaction.function.needsValue(key) ? whole : whole.withoutContent())
              .orElse(Record.tombstone(Version.NONE));

      bytes += kept.valueBytes();
      if (bytes > Operation.Transaction.MAX_READ_BYTES) {
        transaction.answer(new Outcome.Invalid(ChangeResult.Cause.TRANSACTION_TOO_LARGE), turn);
      } else if (transaction.isAnswered() || !transaction.memory.resize(bytes)) {
        transaction.fail(new Outcome.Reason.Overloaded(), turn);
      } else {
        records.put(key, kept);
      }
      if (transaction.isAnswered()) {
        records.clear();
      }
      steps.later(done);
    }

    /// An ordinary read waits for a lock or finishes a write, so that the next pass can succeed.
    @Override
    protected void undecided(RegisterTurn turn) {
      TransactionSteps.Step read =
          steps.send(
              new Operation.Get(topic.key(), Consistency.LINEARIZABLE),
              topic,
              (_, later) -> done.accept(later),
              turn);
      transaction.operation.setAsideWhile(
          () -> read.isHeldUp() && AdaptiveLimit.weightOf(bytes) == 1);
    }

    @Override
    protected void expired(RegisterTurn turn) {
      transaction.fail(failureReason(), turn);
      steps.later(done);
    }
  }
}
