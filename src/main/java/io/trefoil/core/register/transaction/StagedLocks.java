package io.trefoil.core.register.transaction;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Placeholders;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/// Carries out a transaction whose locks have all been staged, for its [StagedAttempt] or a
/// [StagedInquiry]. Several nodes may do so at once, because all send the same.
///
/// The decision comes before any release. Otherwise a resolver would find a lock missing, and abort
/// the rest. If a step fails, the remaining locks are found and resolved later.
final class StagedLocks {
  private final TransactionSteps steps;
  private final SequencedMap<Key, KeyLock> locks;
  private final Consumer<RegisterTurn> advanced;
  private final LockId primary;

  /// @param locks the primary lock, and then all others in its order
  /// @param advanced runs after each step
  StagedLocks(
      TransactionSteps steps, SequencedMap<Key, KeyLock> locks, Consumer<RegisterTurn> advanced) {
    this.steps = steps;
    this.locks = locks;
    this.advanced = advanced;
    this.primary = new LockId(locks.firstEntry().getKey(), locks.firstEntry().getValue().version());
  }

  Placeholders placeholders() {
    List<KeyLock> all = List.copyOf(locks.values());
    Check.that(
        locks.keySet().stream()
            .skip(1)
            .toList()
            .equals(all.getFirst().stage().orElseThrow().others()),
        "a staged transaction commits with all its locks, in the primary lock's order");
    return new Placeholders(index -> all.get(index).version());
  }

  /// Like [#decide], but if no other key is written, the release of the primary lock serves as the
  /// decision.
  void finish(Consumer<RegisterTurn> ended, RegisterTurn turn) {
    List<DecidedWrite> writes = writes(outcomes());
    List<DecidedWrite> others = writes.subList(1, writes.size());
    if (others.stream().anyMatch(DecidedWrite::hasEffect)) {
      decide(ended, turn);
    } else {
      steps.send(
          new TransactionStep.Release(writes.getFirst()),
          (release, later) ->
              steps.release(
                  release.failure().isEmpty() ? others : List.of(),
                  advanced,
                  (_, end) -> ended.accept(end),
                  later),
          turn);
    }
  }

  /// Stores the decision, and releases the locks with their writes. If the primary lock is gone,
  /// the transaction was aborted or is fully applied, and they are only freed.
  void decide(Consumer<RegisterTurn> ended, RegisterTurn turn) {
    List<StoredOutcome> outcomes = outcomes();
    var decision = new DecidedWrite(primary, Optional.empty(), outcomes);
    steps.send(
        new TransactionStep.Commit(primary, List.of(decision)),
        (commit, later) -> {
          advanced.accept(later);
          if (commit.failure().isPresent()) {
            ended.accept(later);
          } else {
            steps.complete(
                primary,
                commit.isDone() ? writes(outcomes) : List.of(),
                LockResolver.idsOf(locks),
                advanced,
                ended,
                later);
          }
        },
        turn);
  }

  private List<StoredOutcome> outcomes() {
    return placeholders().fill(locks.firstEntry().getValue().stage().orElseThrow().outcomes());
  }

  /// One for each lock, in their order.
  private List<DecidedWrite> writes(List<StoredOutcome> outcomes) {
    List<DecidedWrite> writes = new ArrayList<>(locks.size());
    locks.forEach(
        (key, lock) ->
            writes.add(
                new DecidedWrite(
                    new LockId(key, lock.version()),
                    lock.stagedWrite(),
                    writes.isEmpty() ? outcomes : List.of())));
    return writes;
  }
}
