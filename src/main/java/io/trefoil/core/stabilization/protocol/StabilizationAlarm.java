package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.pacing.WorkKind;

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

  /// The pause of a kind of work is over.
  record PaceDue(WorkKind kind) implements StabilizationAlarm {}

  /// The next partition is due for a regular check.
  record ScrubDue() implements StabilizationAlarm {}

  /// The next partitions are due of which not all pending keys are recorded.
  record OverflowDue() implements StabilizationAlarm {}
}
