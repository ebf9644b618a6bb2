package io.trefoil.core.stabilization.protocol;

/// The alarms of the stabilization machine.
public sealed interface StabilizationAlarm {

  /// A session's question was not answered.
  ///
  /// @param number the session's
  record RepeatDue(long number) implements StabilizationAlarm {}

  /// A postponed partition may be tried again.
  record RetryDue() implements StabilizationAlarm {}

  /// The byte budget allows sessions to go on.
  record BudgetDue() implements StabilizationAlarm {}

  /// Copying that was slowed down for clients may take its next step.
  record ClientPriorityDue() implements StabilizationAlarm {}

  /// The next partition is due for a regular check.
  record ScrubDue() implements StabilizationAlarm {}

  /// The next partitions are due of which not all pending keys are recorded.
  record OverflowDue() implements StabilizationAlarm {}
}
