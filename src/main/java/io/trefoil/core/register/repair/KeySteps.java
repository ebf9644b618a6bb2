package io.trefoil.core.register.repair;

import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;

/// Paces background work on single keys. A step begins many pieces at once. When all have ended, an
/// alarm calls for the next step. If none has succeeded, that waits for the regular time.
final class KeySteps {

  /// How many keys a step may write again.
  static final int KEYS = 64;

  private final Pacer pacer;
  private final WorkKind kind;
  private final RegisterAlarm alarm;
  private int open;
  private boolean hasSucceeded;

  KeySteps(Pacer pacer, WorkKind kind, RegisterAlarm alarm) {
    this.pacer = pacer;
    this.kind = kind;
    this.alarm = alarm;
  }

  boolean isUnderWay() {
    return open > 0;
  }

  /// Whether the last step and its pause are over.
  boolean mayBegin(RegisterTurn turn) {
    return !isUnderWay() && pacer.mayWork(kind, alarm, turn);
  }

  /// A piece begins. The result must be told of its end, once.
  Proposer.Ending begin(RegisterTurn turn) {
    open++;
    return (isDone, later) -> {
      if (isDone) {
        hasSucceeded = true;
        pacer.worked(kind, turn.nanos(), later.now());
      }
      if (--open == 0 && hasSucceeded) {
        hasSucceeded = false;
        later.wake(alarm, Duration.ZERO);
      }
    };
  }
}
