package io.trefoil.core.map.planner;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/// Remembers since when membership has not known a member of the map. This happens if all nodes
/// were stopped and one did not start again: then no node has seen it alive.
public final class LivenessTracker {

  private final TreeMap<NodeId, Long> missedSince = new TreeMap<>();

  private Optional<Observation> last = Optional.empty();

  /// @param changes as in [NodeView#livenessChanges]
  private record Observation(ClusterMap map, long changes, long nanos, LivenessSnapshot snapshot) {}

  /// Which nodes are alive now. While neither the map nor membership changes, no member is looked
  /// at.
  public LivenessSnapshot observe(ClusterMap map, NodeView view, Now now) {
    long changes = view.livenessChanges();
    if (last.filter(known -> known.map == map && known.changes == changes).isEmpty()) {
      LivenessSnapshot snapshot = observe(map, view.liveness(now), now);
      last = Optional.of(new Observation(map, changes, now.nanos(), snapshot));
    }
    return last.get().snapshot.after(now.nanos() - last.get().nanos);
  }

  /// The same from a list of all nodes.
  LivenessSnapshot observe(ClusterMap map, List<Liveness> seen, Now now) {
    var byId = new TreeMap<NodeId, Liveness>();
    seen.forEach(observed -> byId.put(observed.member().id(), observed));
    missedSince.keySet().removeIf(node -> byId.containsKey(node) || !map.contains(node));
    for (var member : map.members()) {
      if (!byId.containsKey(member.id())) {
        long since = missedSince.computeIfAbsent(member.id(), _ -> now.nanos());
        byId.put(member.id(), new Liveness(member, Presence.DEAD, now.nanos() - since, false));
      }
    }
    return LivenessSnapshot.of(byId, node -> isGone(node, map));
  }

  private static boolean isGone(NodeId node, ClusterMap map) {
    return map.member(node).filter(known -> known.status().isGone()).isPresent();
  }
}
