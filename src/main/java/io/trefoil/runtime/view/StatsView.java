package io.trefoil.runtime.view;

import java.util.List;

/// The operations of the whole cluster in the last five minutes.
///
/// @param samples one for each interval, the oldest first
/// @param missing the names of the members whose latest operations are not counted
public record StatsView(int intervalSeconds, List<Sample> samples, List<String> missing) {

  /// One interval. Reads, writes and failures are per second.
  ///
  /// @param time its end, in milliseconds since 1970
  /// @param failures the reads and writes that were not done, or have an unknown outcome
  /// @param p50Ms the median time of an operation, within 5 %; null without operations
  /// @param p99Ms the same for the 99th percentile
  public record Sample(
      long time, double reads, double writes, double failures, Double p50Ms, Double p99Ms) {}
}
