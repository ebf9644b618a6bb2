package io.trefoil.core.map.council;

import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.NodeId;
import java.util.Optional;

/// This node is not in the map, and a member that is not evicted or lost has its name.
///
/// A node that sends heartbeats replaces that member as soon as the member is away. If the two have
/// run side by side, this node is probably a mistake, and a restart of the member must not let it
/// in. So it sends none until the member is evicted or lost, which ends the conflict.
///
/// @param isConcurrent whether the holder of the name has run at the same time as this process
public record NameConflict(NodeId holder, boolean isConcurrent) {

  /// The conflict in a new map. It is the one from before if the name has the same holder.
  static Optional<NameConflict> in(ClusterMap map, MapMember self, Optional<NameConflict> before) {
    return map.members().stream()
        .filter(member -> member.name().equals(self.name()) && !member.status().isGone())
        .map(MapMember::id)
        .findFirst()
        .filter(_ -> !map.contains(self.id()))
        .map(id -> before.filter(old -> old.holder.equals(id)).orElse(new NameConflict(id, false)));
  }

  boolean stopsHeartbeats(StartupFence fence, MapTurn turn) {
    return isConcurrent || !fence.isAway(holder, StartupFence.DISCOVERY, turn);
  }
}
