package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Which nodes are alive at one moment. It contains all nodes that membership knows, and the
/// members of the map that membership does not know; these count as dead.
public final class LivenessSnapshot {

  /// Knows no node.
  public static final LivenessSnapshot EMPTY = of(new TreeMap<>(), _ -> false);

  private final TreeMap<NodeId, Liveness> byId;
  private final List<MapMember> alive;
  private final List<Liveness> absent;

  /// The time since [#byId] was observed.
  private final long ageNanos;

  private LivenessSnapshot(
      TreeMap<NodeId, Liveness> byId, List<MapMember> alive, List<Liveness> absent, long ageNanos) {
    this.byId = byId;
    this.alive = alive;
    this.absent = absent;
    this.ageNanos = ageNanos;
  }

  /// @param isGone whether the map has a node as evicted or lost
  static LivenessSnapshot of(TreeMap<NodeId, Liveness> byId, Predicate<NodeId> isGone) {
    List<MapMember> alive = new ArrayList<>();
    List<Liveness> absent = new ArrayList<>();
    for (Liveness node : byId.values()) {
      if (node.presence() == Presence.ALIVE) {
        alive.add(node.member());
      }
      if (node.presence() != Presence.ALIVE || isGone.test(node.member().id())) {
        absent.add(node);
      }
    }
    return new LivenessSnapshot(byId, List.copyOf(alive), List.copyOf(absent), 0);
  }

  /// The same after a time in which nothing changed.
  LivenessSnapshot after(long nanos) {
    return new LivenessSnapshot(byId, alive, absent, ageNanos + nanos);
  }

  /// The nodes that are not alive, or that the map has as evicted or lost, in order of node id.
  List<Liveness> absent() {
    return absent;
  }

  /// The nodes that are alive, in order of node id.
  public List<MapMember> alive() {
    return alive;
  }

  public boolean isAlive(NodeId node) {
    return is(node, Presence.ALIVE);
  }

  /// Whether a node is alive, and its disk takes no new values.
  boolean isFull(NodeId node) {
    return isAlive(node) && byId.get(node).isFull();
  }

  /// The nodes that are alive and whose disks take no new values, in order of node id.
  public List<NodeId> full() {
    return alive.stream().map(MapMember::id).filter(this::isFull).toList();
  }

  /// Whether a node is alive, but has just started and is not ready for clients yet.
  boolean isStarting(NodeId node) {
    return isAlive(node) && byId.get(node).isStarting();
  }

  /// The newest cluster version that a node allows; 0 while it is away or starting.
  int maxVersion(NodeId node) {
    return isAlive(node) && !isStarting(node) ? byId.get(node).maxVersion() : 0;
  }

  /// Whether a node announced that it left for good.
  boolean hasLeft(NodeId node) {
    return is(node, Presence.LEFT);
  }

  /// Whether a node has left for good, or has been dead for at least this long.
  boolean isAwayFor(NodeId node, Duration delay) {
    return hasLeft(node)
        || is(node, Presence.DEAD) && byId.get(node).forNanos() + ageNanos >= delay.toNanos();
  }

  private boolean is(NodeId node, Presence presence) {
    var observed = byId.get(node);
    return observed != null && observed.presence() == presence;
  }
}
