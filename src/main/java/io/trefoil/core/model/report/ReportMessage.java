package io.trefoil.core.model.report;

import java.util.List;

/// A question for a node's report, or the answer (decision 0070).
public sealed interface ReportMessage {

  /// Asks for what the sender does not have yet.
  ///
  /// @param nonce a random number, which the report repeats
  /// @param from the first interval that is wanted, as in [IntervalCounts]
  /// @param until the first one that is not
  /// @param after entries with higher numbers are wanted
  record ReportWanted(long nonce, long from, long until, long after) implements ReportMessage {}

  /// What only its sender knows.
  ///
  /// @param clockOffsetMillis its wall clock minus the cluster's time
  /// @param until the first interval that is not reported
  /// @param intervals those that had operations, in order
  /// @param entries what happened to the sender, in order
  /// @param last the number of its latest entry in this run
  record NodeReport(
      long nonce,
      String release,
      long clockOffsetMillis,
      long until,
      List<IntervalCounts> intervals,
      List<TimelineEntry> entries,
      long last)
      implements ReportMessage {

    /// The most entries in a report.
    public static final int MAX_ENTRIES = 100;
  }
}
