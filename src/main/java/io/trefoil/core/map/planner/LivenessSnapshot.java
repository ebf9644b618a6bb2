package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/// Which nodes are alive at one moment. It contains all nodes that membership knows, and the
/// members of the map that membership does not know; these count as dead.
public final class LivenessSnapshot {

  private final TreeMap<NodeId, Liveness> byId;

  public LivenessSnapshot(TreeMap<NodeId, Liveness> byId) {
    this.byId = byId;
  }

  /// All nodes, in order of node id.
  Collection<Liveness> all() {
    return byId.values();
  }

  /// The nodes that are alive, in order of node id.
  public List<MapMember> alive() {
    return byId.values().stream()
        .filter(observed -> observed.presence() == Presence.ALIVE)
        .map(Liveness::member)
        .toList();
  }

  public boolean isAlive(NodeId node) {
    return is(node, Presence.ALIVE);
  }

  /// Whether a node is alive, and its disk takes no new values.
  boolean isFull(NodeId node) {
    return isAlive(node) && byId.get(node).isFull();
  }

  /// Whether a node announced that it left for good.
  boolean hasLeft(NodeId node) {
    return is(node, Presence.LEFT);
  }

  /// Whether a node has left for good, or has been dead for at least this long.
  boolean isAwayFor(NodeId node, Duration delay) {
    return hasLeft(node) || is(node, Presence.DEAD) && byId.get(node).forNanos() >= delay.toNanos();
  }

  private boolean is(NodeId node, Presence presence) {
    var observed = byId.get(node);
    return observed != null && observed.presence() == presence;
  }
}
