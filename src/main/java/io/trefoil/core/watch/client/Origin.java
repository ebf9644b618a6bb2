package io.trefoil.core.watch.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.watch.protocol.WatchPosition;
import java.util.List;
import java.util.function.Predicate;

/// When a watcher has listed its keys, and which logs show all that happened since.
///
/// @param epoch the map's epoch at that time
/// @param joined a voter counts for a partition only if it joined it in this epoch or before
/// @param whole the nodes whose logs were followed without a gap since then, here or elsewhere
record Origin(long epoch, long joined, List<NodeId> whole) {

  /// Whether a place is in one of the whole logs of a watcher with this position.
  boolean shows(NodeId node, OpenChanges.Place place, WatchPosition position) {
    return whole.contains(node) && position.marks().get(node).run() == place.run();
  }

  /// The same with fewer logs.
  Origin keeping(Predicate<NodeId> stays) {
    return new Origin(epoch, joined, whole.stream().filter(stays).toList());
  }
}
