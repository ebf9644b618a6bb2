package io.trefoil.core.register.transaction;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;

/// Ends the transactions that their coordinators have abandoned.
///
/// It tries to abort the transaction at its primary lock. If it finds a decision there, it
/// completes the transaction instead. Any number of nodes may do this at any time, even while the
/// coordinator is still working. If it fails, the locks are found and resolved again.
///
/// A transaction with staged locks may be committed without a decision. So its keys are asked first
/// ([Rule#ASK_STAGED_KEYS]), in a way that keeps their answers true: each pins its lock, or bars
/// it.
public final class LockResolver {
  private final TransactionSteps steps;
  private final Set<LockId> resolving = new LinkedHashSet<>();

  public LockResolver(TransactionSteps steps) {
    this.steps = steps;
  }

  /// @param abandoned some locks of one transaction, by their keys
  public void resolve(SequencedMap<Key, KeyLock> abandoned, RegisterTurn turn) {
    List<LockId> locks = idsOf(abandoned);
    if (!resolving.addAll(locks)) {
      return;
    }
    Consumer<RegisterTurn> ended = _ -> locks.forEach(resolving::remove);
    KeyLock any = abandoned.firstEntry().getValue();
    if (any.stage().isPresent()) {
      new Inquest(any.owner(), any.stage().get(), locks, ended).begin(turn);
      return;
    }
    LockId primary = any.primaryOf(abandoned.firstEntry().getKey());
    steps.send(
        new TransactionStep.Abort(primary),
        (abort, later) -> {
          if (abort.failure().isPresent()) {
            ended.accept(later);
          } else {
            steps.complete(primary, abort.decisionOf(primary), locks, _ -> {}, ended, later);
          }
        },
        turn);
  }

  static List<LockId> idsOf(Map<Key, KeyLock> locks) {
    return locks.entrySet().stream()
        .map(each -> new LockId(each.getKey(), each.getValue().version()))
        .toList();
  }

  /// Finds out whether all locks of a transaction are staged, and commits or aborts it.
  private final class Inquest {
    private final TransactionId owner;
    private final Stage known;
    private final List<LockId> abandoned;
    private final Consumer<RegisterTurn> ended;
    private final Map<Key, KeyLock> found = new LinkedHashMap<>();

    /// Whether a key has answered that it has no lock.
    private boolean isAnyMissing;

    private boolean haveAllAnswered = true;

    Inquest(
        TransactionId owner, Stage known, List<LockId> abandoned, Consumer<RegisterTurn> ended) {
      this.owner = owner;
      this.known = known;
      this.abandoned = abandoned;
      this.ended = ended;
    }

    void begin(RegisterTurn turn) {
      pin(known.primary(), this::primaryAnswered, turn);
    }

    private void pin(Key key, Consumer<RegisterTurn> done, RegisterTurn turn) {
      steps.send(
          new TransactionStep.Pin(key, owner, known.untilMillis()),
          (pin, later) -> {
            Optional<KeyLock> lock =
                pin.record().flatMap(Record::lock).filter(held -> held.owner().equals(owner));
            lock.ifPresent(held -> found.put(key, held));
            haveAllAnswered &= pin.failure().isEmpty();
            isAnyMissing |= pin.failure().isEmpty() && lock.isEmpty();
            done.accept(later);
          },
          turn);
    }

    /// Without its primary lock, the transaction was aborted or is fully applied.
    private void primaryAnswered(RegisterTurn turn) {
      KeyLock primary = found.get(known.primary());
      if (primary == null) {
        steps.release(
            isAnyMissing ? abandoned.stream().map(DecidedWrite::nothing).toList() : List.of(),
            _ -> {},
            (_, later) -> ended.accept(later),
            turn);
      } else {
        List<Key> others = primary.stage().orElseThrow().others();
        new FanOut<>(others, () -> true, this::pin, later -> judge(primary, others, later))
            .within(steps.memory)
            .run(turn);
      }
    }

    private void judge(KeyLock primary, List<Key> others, RegisterTurn turn) {
      var inOrder = new LinkedHashMap<>(Map.of(known.primary(), primary));
      others.stream().filter(found::containsKey).forEach(key -> inOrder.put(key, found.get(key)));
      var locks = new StagedLocks(steps, inOrder, _ -> {});
      var id = new LockId(known.primary(), primary.version());
      if (!primary.decision().isEmpty()) {
        locks.complete(primary.decision(), haveAllAnswered, ended, turn);
      } else if (isAnyMissing || !steps.context.rules().contains(Rule.ASK_STAGED_KEYS)) {
        // The lock may be missing because it was released. The abort then finds the decision.
        steps.send(
            new TransactionStep.Abort(id),
            (abort, later) -> {
              if (abort.failure().isPresent()) {
                ended.accept(later);
              } else {
                locks.complete(abort.decisionOf(id), haveAllAnswered, ended, later);
              }
            },
            turn);
      } else if (haveAllAnswered) {
        locks.decide(ended, turn);
      } else {
        ended.accept(turn);
      }
    }
  }
}
