package io.trefoil.core.register.transaction;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;

/// Ends the transactions that their coordinators have abandoned.
///
/// It tries to abort the transaction at its primary lock. If it finds a decision there, it
/// completes the transaction instead. Any number of nodes may do this at any time, even while the
/// coordinator is still working. If it fails, the locks are found and resolved again.
///
/// A transaction with staged locks may be committed without a decision, and needs a
/// [StagedInquiry].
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
      new StagedInquiry(steps, any.owner(), any.stage().get(), locks, ended).begin(turn);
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
}
