package io.trefoil.core.map.protocol;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The changes from an earlier map of a cluster to a later one. Of thousands of replica sets it has
/// only those that changed. Each replica set names the epoch of its last change, so the later map
/// alone is enough to compute it, and no old maps are kept.
///
/// @param clusterId the cluster's id
/// @param base the epoch of the earlier map
/// @param epoch the epoch of the later map, above `base`
/// @param replication as in [ClusterMap]
/// @param members all members of the later map, changed or not
/// @param council the council of the later map
/// @param changed the replica sets that changed after `base`, by partition
/// @param forced as in [ClusterMap]
/// @param version as in [ClusterMap]
/// @param restoreState as in [ClusterMap]
/// @param decommissioned as in [ClusterMap]
public record MapDelta(
    long clusterId,
    long base,
    long epoch,
    int replication,
    List<MapMember> members,
    List<NodeId> council,
    SortedMap<Integer, ReplicaSet> changed,
    long forced,
    int version,
    RestoreState restoreState,
    List<MapMember> decommissioned) {

  /// The changes to a map since an earlier epoch. Empty if that epoch is not earlier, or if a
  /// council was forced after it: then another council may have decided maps in between, and a node
  /// with one of those needs the whole map.
  public static Optional<MapDelta> between(long base, ClusterMap map) {
    if (base < 1 || base >= map.epoch() || base < map.forced()) {
      return Optional.empty();
    }
    var changed = new TreeMap<Integer, ReplicaSet>();
    for (int partition = 0; partition < map.replicaSets().size(); partition++) {
      ReplicaSet set = map.replicaSet(partition);
      if (set.epoch() > base) {
        changed.put(partition, set);
      }
    }
    return Optional.of(
        new MapDelta(
            map.clusterId(),
            base,
            map.epoch(),
            map.replication(),
            map.members(),
            map.council(),
            changed,
            map.forced(),
            map.version(),
            map.restoreState(),
            map.decommissioned()));
  }

  /// The later map. Empty if the earlier one is not the map that the delta was made from, or if the
  /// delta names partitions that do not exist.
  public Optional<ClusterMap> applied(ClusterMap earlier) {
    boolean fits =
        earlier.clusterId() == clusterId
            && earlier.epoch() == base
            && epoch > base
            && (changed.isEmpty() || changed.firstKey() >= 0)
            && (changed.isEmpty() || changed.lastKey() < earlier.replicaSets().size());
    return fits ? Optional.of(earlier.advanced(this)) : Optional.empty();
  }
}
