package io.trefoil.core.map.planner;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.model.NodeId;
import java.util.List;
import java.util.TreeMap;

/// Remembers since when membership has not known a member of the map. This happens if all nodes
/// were stopped and one did not start again: then no node has seen it alive.
public final class LivenessTracker {

  private final TreeMap<NodeId, Long> missedSince = new TreeMap<>();

  /// Which nodes are alive now.
  public LivenessSnapshot observe(ClusterMap map, List<Liveness> seen, Now now) {
    var byId = new TreeMap<NodeId, Liveness>();
    seen.forEach(observed -> byId.put(observed.member().id(), observed));
    missedSince.keySet().removeIf(node -> byId.containsKey(node) || !map.contains(node));
    for (var member : map.members()) {
      if (!byId.containsKey(member.id())) {
        long since = missedSince.computeIfAbsent(member.id(), _ -> now.nanos());
        byId.put(member.id(), new Liveness(member, Presence.DEAD, now.nanos() - since, false));
      }
    }
    return new LivenessSnapshot(byId);
  }
}
