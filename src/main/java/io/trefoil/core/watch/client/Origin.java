package io.trefoil.core.watch.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/// Where a watcher comes from: since when it misses nothing, and in which logs.
///
/// @param epoch the map's epoch at that time
/// @param lacking the nodes whose logs, as this node follows them, do not continue from the
///   watcher's position, mostly because they were restarted. Their logs and the watcher may both
///   lack a change of their last run
record Origin(long epoch, Set<NodeId> lacking) {

  /// The origin of a watcher that comes from another node.
  static Origin of(WatchPosition from, Collection<Feed> feeds) {
    Set<NodeId> lacking = new TreeSet<>();
    for (Feed feed : feeds) {
      Mark mark = from.marks().get(feed.node);
      if (mark == null || !feed.goesOnFrom(mark)) {
        lacking.add(feed.node);
      }
    }
    return new Origin(from.epoch(), lacking);
  }
}
