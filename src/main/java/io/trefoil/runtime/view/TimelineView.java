package io.trefoil.runtime.view;

import io.trefoil.core.model.report.TimelineEntry;
import java.util.List;

/// What has happened lately, as far as one node knows.
///
/// @param lines the oldest first
/// @param last the highest id that this node has given
/// @param missing the names of the members whose latest entries are not known
public record TimelineView(List<Line> lines, long last, List<String> missing) {

  /// One entry.
  ///
  /// @param id rises in the order in which this node has learned of the entries
  /// @param node the name of the node that noted it
  public record Line(long id, String node, TimelineEntry entry) {}
}
