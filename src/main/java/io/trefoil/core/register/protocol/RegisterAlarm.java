package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Key;

/// When a register machine wants to be woken.
public sealed interface RegisterAlarm {

  /// The missing voters of a round trip are asked again, or it has reached its deadline.
  record RepeatDue(RoundId roundId) implements RegisterAlarm {}

  /// A batch is sent again, or an operation on its key has reached its deadline.
  record BatchDue(long batch) implements RegisterAlarm {}

  /// A proposer that lost a round on this key tries again.
  record PauseEnded(Key key) implements RegisterAlarm {}

  /// Programs that run long begin a rest, or have their next turn.
  record SlowLaneDue() implements RegisterAlarm {}

  /// Time to tell the replicas which ballots every voter holds.
  record SettleDue() implements RegisterAlarm {}

  /// Tombstones that every voter holds may be forgotten.
  record CollectionDue() implements RegisterAlarm {}

  /// Records that a promise kept out of a replica are tried again.
  record MergeDue() implements RegisterAlarm {}

  /// The node shows that it is not frozen.
  record PulseDue() implements RegisterAlarm {}

  /// Old pending keys and orphans are repaired.
  record RepairDue() implements RegisterAlarm {}

  /// More old pending keys may wait than were repaired at once.
  record BacklogDue() implements RegisterAlarm {}

  /// The next orphans are removed.
  record OrphansDue() implements RegisterAlarm {}

  /// The next expired keys are removed.
  record SweepDue() implements RegisterAlarm {}
}
