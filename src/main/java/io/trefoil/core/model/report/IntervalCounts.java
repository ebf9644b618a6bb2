package io.trefoil.core.model.report;

import java.util.List;

/// The operations that one node has ended in one interval of time.
///
/// @param interval the cluster's time at its beginning, divided by [#MILLIS]
/// @param failures how many of the reads and writes were not done, or have an unknown outcome
/// @param latencies at place i, how many took about 2^(i/8) microseconds
public record IntervalCounts(
    long interval, int reads, int writes, int failures, List<Integer> latencies) {

  /// The length of an interval.
  public static final int MILLIS = 2_000;

  /// How many intervals are kept: five minutes.
  public static final int KEPT = 150;

  /// The most places of `latencies`. The last is for two minutes and more.
  public static final int BUCKETS = 216;
}
