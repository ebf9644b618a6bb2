package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Key;

/// The timers of the register machine. Setting an alarm that equals one already set replaces it.
public sealed interface RegisterAlarm {

  /// The operations that wait for their turn must be checked.
  record AdmissionDue() implements RegisterAlarm {}

  /// A round trip must ask its missing voters again, or has reached its deadline.
  record RepeatDue(RoundId roundId) implements RegisterAlarm {}

  /// The batch with this number must be sent again, or an operation on its key has reached its
  /// deadline.
  record BatchDue(long batch) implements RegisterAlarm {}

  /// The proposer's backoff after a lost round on this key is over.
  record PauseEnded(Key key) implements RegisterAlarm {}

  /// Programs that run long begin a rest, or have their next turn.
  record SlowLaneDue() implements RegisterAlarm {}

  /// The collected [RegisterMessage.Settle] messages must be sent.
  record SettleDue() implements RegisterAlarm {}

  /// The delay of a tombstone that all voters hold is over, so the tombstone may be removed.
  record CollectionDue() implements RegisterAlarm {}

  /// Registers from another voter that could not be installed yet must be tried again.
  record MergeDue() implements RegisterAlarm {}

  /// The tick, once a second, that looks for old pending keys, orphans and expired values.
  record RepairDue() implements RegisterAlarm {}

  /// The next group of pending keys may be repaired, without waiting for [RepairDue].
  record BacklogDue() implements RegisterAlarm {}

  /// The next group of orphans may be removed.
  record OrphansDue() implements RegisterAlarm {}

  /// The next page of expired keys may be read.
  record SweepDue() implements RegisterAlarm {}

  /// The batches that wait for the lock of this key must be tried again.
  record LockWaitDue(Key key) implements RegisterAlarm {}

  /// The transactions that hold locks must be asked whether they are still running.
  record InquiriesDue() implements RegisterAlarm {}

  /// The page of a restore with this number must be sent again, or has reached its deadline.
  record PageDue(long number) implements RegisterAlarm {}

  /// No page of a restore has come for a while.
  record PagesEnded() implements RegisterAlarm {}

  /// The transaction with this number has reached its deadline.
  record TransactionDue(long number) implements RegisterAlarm {}
}
