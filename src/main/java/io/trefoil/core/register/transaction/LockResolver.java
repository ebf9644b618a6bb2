package io.trefoil.core.register.transaction;

import io.trefoil.core.model.LockId;
import io.trefoil.core.operation.TransactionStep;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Ends the transactions that their coordinators have abandoned.
///
/// It tries to abort the transaction at its primary lock. If it finds a decision there, it
/// completes the transaction instead. Any number of nodes may do this at any time, even while the
/// coordinator is still working. If it fails, the locks are found and resolved again.
public final class LockResolver {
  private final TransactionSteps steps;
  private final Set<LockId> resolving = new LinkedHashSet<>();

  public LockResolver(TransactionSteps steps) {
    this.steps = steps;
  }

  /// @param abandoned locks by their primary lock
  public void resolve(Map<LockId, List<LockId>> abandoned, RegisterTurn turn) {
    abandoned.forEach((primary, locks) -> resolve(primary, locks, turn));
  }

  private void resolve(LockId primary, List<LockId> locks, RegisterTurn turn) {
    if (resolving.addAll(locks)) {
      steps.send(
          new TransactionStep.Abort(primary),
          (abort, later) -> aborted(primary, locks, abort, later),
          turn);
    }
  }

  private void aborted(
      LockId primary, List<LockId> locks, TransactionSteps.Step abort, RegisterTurn turn) {
    Consumer<RegisterTurn> ended = _ -> locks.forEach(resolving::remove);
    if (abort.failure().isPresent()) {
      ended.accept(turn);
    } else {
      steps.complete(primary, abort.decisionOf(primary), locks, _ -> {}, ended, turn);
    }
  }
}
