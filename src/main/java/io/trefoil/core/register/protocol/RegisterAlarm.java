package io.trefoil.core.register.protocol;

/// When a register machine wants to be woken.
public sealed interface RegisterAlarm {

  /// A round has lasted long enough: the missing voters are asked again, a pause ends, or the
  /// operation has reached its deadline.
  record RepeatDue(RoundId roundId) implements RegisterAlarm {}

  /// Time to tell the replicas which ballots every voter holds.
  record SettleDue() implements RegisterAlarm {}

  /// Tombstones that every voter holds may be forgotten.
  record CollectionDue() implements RegisterAlarm {}

  /// Records that a promise kept out of a copy are tried again.
  record MergeDue() implements RegisterAlarm {}

  /// The node shows that it is not frozen.
  record PulseDue() implements RegisterAlarm {}

  /// Old pending keys and orphans are repaired.
  record RepairDue() implements RegisterAlarm {}

  /// More old pending keys may wait than were repaired at once.
  record BacklogDue() implements RegisterAlarm {}

  /// The next expired keys are removed.
  record SweepDue() implements RegisterAlarm {}
}
