package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.pacing.WorkKind;

/// The timers of the stabilization machine.
public sealed interface StabilizationAlarm {

  /// A session's request has not been answered in time, or its page has not become durable in time.
  ///
  /// @param number the number of the session's current comparison
  record RepeatDue(long number) implements StabilizationAlarm {}

  /// The partitions that have joined the queue may be compared in a batch.
  record BatchDue() implements StabilizationAlarm {}

  /// A postponed partition may be tried again.
  record RetryDue() implements StabilizationAlarm {}

  /// The limit on bytes per second allows another page to be fetched.
  record BudgetDue() implements StabilizationAlarm {}

  /// The pacer's pause for one kind of work is over.
  record PaceDue(WorkKind kind) implements StabilizationAlarm {}

  /// The next partition is due for its scrub.
  record ScrubDue() implements StabilizationAlarm {}

  /// It is time to queue the partitions whose pending keys have overflowed.
  record OverflowDue() implements StabilizationAlarm {}
}
