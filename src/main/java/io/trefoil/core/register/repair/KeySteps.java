package io.trefoil.core.register.repair;

import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;

/// Paces one kind of background work on single keys.
///
/// The work proceeds in *steps*. A step starts several tasks at once, usually one per key. When the
/// last task has ended, an alarm triggers the next step. If every task has failed, no alarm is set,
/// and the work waits for the regular tick. So a dead voter does not cause a busy loop.
final class KeySteps {

  /// The maximum number of keys that one step repairs or rewrites.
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

  /// Whether the previous step has ended and the pacer allows another. If the pacer does not, it
  /// sets the alarm for the end of the pause.
  boolean mayBegin(RegisterTurn turn) {
    return !isUnderWay() && pacer.mayWork(kind, alarm, turn);
  }

  /// Adds a task to the current step.
  ///
  /// @return the callback that must be called exactly once, when the task ends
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
