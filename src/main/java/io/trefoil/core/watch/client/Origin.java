package io.trefoil.core.watch.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// What a watcher relies on to miss no change: when it listed its keys, and which logs have been
/// followed without a gap since then. [Coverage] tells whether these logs are enough.
///
/// @param epoch the map's epoch when the watcher listed its keys, or at its last [Renewal]
/// @param joined a voter's log counts for a partition only if the voter joined that partition in
///   this epoch or before. A newer replica was filled by copying, and those records are in no log
/// @param whole the voters whose logs were followed without a gap, by this node or by the nodes
///   that served the watcher before
/// @param ahead the marks with which the watcher resumed, as long as this node has not come that
///   far in their logs, for example because the voter is down. They stay in the watcher's position,
///   so that it can still rely on these logs
record Origin(long epoch, long joined, List<NodeId> whole, Map<NodeId, Mark> ahead) {

  /// An origin without marks that are ahead.
  Origin(long epoch, long joined, List<NodeId> whole) {
    this(epoch, joined, whole, Collections.emptyMap());
  }

  /// Whether a log entry is in a log that the watcher relies on. The voter must be one of `whole`,
  /// and the entry must be from the run that the watcher's position names.
  boolean shows(NodeId node, OpenChanges.Place place, WatchPosition position) {
    return whole.contains(node) && position.marks().get(node).run() == place.run();
  }

  /// The same origin, with only those logs whose voter passes the test.
  Origin keeping(Predicate<NodeId> stays) {
    return new Origin(epoch, joined, whole.stream().filter(stays).toList(), ahead);
  }
}
