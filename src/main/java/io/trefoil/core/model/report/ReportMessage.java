package io.trefoil.core.model.report;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A request for a node's statistics, timeline and load, or the answer to it; or a part of the
/// check of the network path between two nodes.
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
  /// @param blocked the members that the node cannot reach, those over TCP first
  /// @param isDamaged whether the node has damaged replicas
  /// @param hasSetAside whether the node keeps a store aside
  /// @param tokens the fingerprint of the node's token file; empty if it has not told it
  /// @param traffic empty if no interval was wanted, so that every other report stays short
  record NodeReport(
      long nonce,
      String release,
      long clockOffsetMillis,
      long until,
      List<IntervalCounts> intervals,
      List<TimelineEntry> entries,
      long last,
      NodeLoad load,
      List<BlockedPeer> blocked,
      boolean isDamaged,
      boolean hasSetAside,
      Optional<Integer> tokens,
      Optional<NodeTraffic> traffic)
      implements ReportMessage {

    /// The maximum number of timeline entries in one report.
    public static final int MAX_ENTRIES = 100;

    /// Whether it has no intervals, entries or traffic, so that it fits into a datagram.
    public boolean isShort() {
      return intervals.isEmpty() && entries.isEmpty() && traffic.isEmpty();
    }
  }

  /// Makes a large packet, which travels over a stream. Its receiver ignores it.
  ///
  /// @param bytes its size
  record PathPadding(int bytes) implements ReportMessage {}

  /// Asks a node when it last received data of a large packet from the sender.
  ///
  /// @param nonce a random number, which the answer repeats
  record PathQuery(long nonce) implements ReportMessage {}

  /// Answers [PathQuery].
  ///
  /// @param ageMillis how long ago that was; empty if no open stream has carried a large packet
  record PathReply(long nonce, OptionalLong ageMillis) implements ReportMessage {}
}
