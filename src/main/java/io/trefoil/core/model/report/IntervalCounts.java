package io.trefoil.core.model.report;

import java.util.List;

/// Counts the operations that one node has finished in one interval of time.
///
/// @param interval the number of the interval: the cluster time at its start, divided by [#MILLIS]
/// @param failures how many of the reads and writes were not done, or have an unknown outcome
/// @param latencies a histogram: element i counts the operations that took about 2^(i/8)
///   microseconds
public record IntervalCounts(
    long interval, int reads, int writes, int failures, List<Integer> latencies) {

  /// The length of an interval in milliseconds.
  public static final int MILLIS = 2_000;

  /// How many intervals are kept: five minutes.
  public static final int KEPT = 150;

  /// The maximum length of `latencies`. The last element counts two minutes and more.
  public static final int BUCKETS = 216;
}
