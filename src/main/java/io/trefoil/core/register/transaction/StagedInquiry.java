package io.trefoil.core.register.transaction;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Ends an abandoned transaction whose locks are staged, for the [LockResolver]. It begins at the
/// primary key:
/// - Without its lock, the transaction was aborted or is fully applied. The other locks are freed.
/// - With a decision, each other key is released with its write, and then the primary key.
/// - Otherwise the other keys are asked ([Rule#ASK_STAGED_KEYS]). If all have their locks, the
///   transaction is committed. As soon as one has none, it is aborted.
///
/// A key is asked with a [TransactionStep.Pin], whose answer has a record from some time after that
/// step. That is enough: a lock in it is pinned, and a lock that it lacks never comes.
final class StagedInquiry {
  private final TransactionSteps steps;
  private final TransactionId owner;

  /// Gives only the primary key and the deadline. Its other content may be left out.
  private final Stage known;

  private final List<LockId> abandoned;
  private final Consumer<RegisterTurn> ended;

  /// The locks of the other keys that have been asked so far.
  private final Map<Key, KeyLock> found = new LinkedHashMap<>();

  /// Whether the primary lock's abort was sent. Its answer then ends the inquiry.
  private boolean isAborting;

  /// Whether a step has had no answer. Its key may still have a lock.
  private boolean hasFailed;

  /// @param known the stage of any of the locks
  /// @param abandoned the locks that have led to this inquiry
  StagedInquiry(
      TransactionSteps steps,
      TransactionId owner,
      Stage known,
      List<LockId> abandoned,
      Consumer<RegisterTurn> ended) {
    this.steps = steps;
    this.owner = owner;
    this.known = known;
    this.abandoned = abandoned;
    this.ended = ended;
  }

  /// What follows the answer of a key.
  @FunctionalInterface
  private interface Then {
    /// @param lock the transaction's lock on that key; empty if there is none
    void take(Optional<KeyLock> lock, RegisterTurn turn);
  }

  void begin(RegisterTurn turn) {
    send(pin(known.primary()), this::primaryAnswered, ended, turn);
  }

  private void primaryAnswered(Optional<KeyLock> primary, RegisterTurn turn) {
    if (primary.isEmpty()) {
      Set<LockId> locks = new LinkedHashSet<>(abandoned);
      locks.addAll(LockResolver.idsOf(found));
      steps.release(
          locks.stream().map(DecidedWrite::nothing).toList(),
          _ -> {},
          (_, later) -> ended.accept(later),
          turn);
    } else if (!primary.get().decision().isEmpty()) {
      forOthers(primary.get(), this::apply, later -> applyLast(primary.get(), later), turn);
    } else if (steps.context.rules().contains(Rule.ASK_STAGED_KEYS)) {
      forOthers(
          primary.get(),
          (key, done, next) -> ask(key, primary.get(), done, next),
          later -> commit(primary.get(), later),
          turn);
    } else {
      abort(primary.get(), turn);
    }
  }

  private void ask(Key key, KeyLock primary, Consumer<RegisterTurn> done, RegisterTurn turn) {
    Then note =
        (lock, later) -> {
          lock.ifPresent(held -> found.put(key, held));
          if (lock.isEmpty() && !isAborting) {
            abort(primary, later);
          }
          done.accept(later);
        };
    send(pin(key), note, done, turn);
  }

  /// A lock may also be missing because it has been released. The abort then finds the decision. So
  /// afterwards the primary lock is gone or decided.
  private void abort(KeyLock primary, RegisterTurn turn) {
    isAborting = true;
    send(
        new TransactionStep.Abort(new LockId(known.primary(), primary.version())),
        this::primaryAnswered,
        ended,
        turn);
  }

  /// All other keys have been asked.
  private void commit(KeyLock primary, RegisterTurn turn) {
    if (isAborting) {
      return;
    }
    if (hasFailed) {
      ended.accept(turn);
      return;
    }
    var locks = new LinkedHashMap<Key, KeyLock>();
    locks.put(known.primary(), primary);
    primary.stage().orElseThrow().others().forEach(key -> locks.put(key, found.get(key)));
    new StagedLocks(steps, locks, _ -> {}).decide(ended, turn);
  }

  /// Each key goes on by itself, so that one without a quorum holds up no other.
  private void apply(Key key, Consumer<RegisterTurn> done, RegisterTurn turn) {
    Then release =
        (lock, later) ->
            lock.ifPresentOrElse(
                held -> release(key, held, List.of(), done, later), () -> done.accept(later));
    send(pin(key), release, done, turn);
  }

  /// The decision must stay until every write is applied.
  private void applyLast(KeyLock primary, RegisterTurn turn) {
    if (hasFailed) {
      ended.accept(turn);
    } else {
      release(known.primary(), primary, primary.decision().getFirst().outcomes(), ended, turn);
    }
  }

  private void release(
      Key key,
      KeyLock lock,
      List<StoredOutcome> outcomes,
      Consumer<RegisterTurn> done,
      RegisterTurn turn) {
    var write = new DecidedWrite(new LockId(key, lock.version()), lock.stagedWrite(), outcomes);
    send(new TransactionStep.Release(write), (_, later) -> done.accept(later), done, turn);
  }

  private void forOthers(
      KeyLock primary, FanOut.Task<Key> task, Consumer<RegisterTurn> then, RegisterTurn turn) {
    new FanOut<>(primary.stage().orElseThrow().others(), () -> true, task, then)
        .within(steps.memory)
        .run(turn);
  }

  private TransactionStep pin(Key key) {
    return new TransactionStep.Pin(key, owner, known.untilMillis());
  }

  private void send(
      TransactionStep step, Then answered, Consumer<RegisterTurn> failed, RegisterTurn turn) {
    steps.send(
        step,
        (sent, later) -> {
          if (sent.failure().isPresent()) {
            hasFailed = true;
            failed.accept(later);
          } else {
            answered.take(
                sent.record().flatMap(Record::lock).filter(lock -> lock.owner().equals(owner)),
                later);
          }
        },
        turn);
  }
}
