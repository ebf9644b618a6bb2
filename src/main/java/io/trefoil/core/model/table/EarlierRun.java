package io.trefoil.core.model.table;

import java.util.List;

/// An earlier run of a node, whose change log the node has continued after a restart.
///
/// @param run identifies that run
/// @param end the number of the last change that the disk had from that run. Whoever has read
///   further has seen changes that the disk has lost, and must not rely on the log
public record EarlierRun(long run, long end) {

  /// Whether a log continues after a change of one of the given runs.
  ///
  /// @param number the number of that change
  public static boolean isContinued(List<EarlierRun> earlier, long run, long number) {
    return earlier.stream().anyMatch(each -> each.run == run && number <= each.end);
  }
}
