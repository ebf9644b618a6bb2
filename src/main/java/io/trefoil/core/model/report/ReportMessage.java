package io.trefoil.core.model.report;

import java.util.List;

/// A request for a node's statistics, timeline and load, or the answer to it (decision 0070).
public sealed interface ReportMessage {

  /// Asks a node for the part of its report that the sender does not have yet.
  ///
  /// @param nonce a random number, which the answer repeats
  /// @param from the first interval to report, numbered as in [IntervalCounts]
  /// @param until the first interval not to report
  /// @param after only timeline entries with a higher number are wanted
  record ReportWanted(long nonce, long from, long until, long after) implements ReportMessage {}

  /// Answers [ReportWanted] with what only the answering node knows.
  ///
  /// @param clockOffsetMillis the node's wall clock minus the cluster time
  /// @param until the first interval that is not reported
  /// @param intervals the reported intervals that had operations, oldest first
  /// @param entries the node's timeline entries, oldest first
  /// @param last the number of the node's latest entry in this run
  /// @param load the node's last few seconds, whichever intervals were wanted
  record NodeReport(
      long nonce,
      String release,
      long clockOffsetMillis,
      long until,
      List<IntervalCounts> intervals,
      List<TimelineEntry> entries,
      long last,
      NodeLoad load)
      implements ReportMessage {

    /// The maximum number of timeline entries in one report.
    public static final int MAX_ENTRIES = 100;
  }
}
