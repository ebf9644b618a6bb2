package io.trefoil.core.register.transaction;

import io.trefoil.core.register.protocol.RegisterTurn;

/// What the [TransactionScheduler] needs of an attempt, while that has its keys.
sealed interface RunningAttempt permits Attempt, StagedAttempt {
  void begin(RegisterTurn turn);

  /// For how long no step has ended, without a good reason.
  long stalledMillis(RegisterTurn turn);

  /// Whether it waits for another transaction, and holds no large values meanwhile.
  boolean isHeldUp();

  /// A proposer has found that one of its locks lasts long. It gives up if waiting is useless.
  ///
  /// @param mustYield whether an older transaction waits for that lock
  void inquired(boolean mustYield, RegisterTurn turn);
}
