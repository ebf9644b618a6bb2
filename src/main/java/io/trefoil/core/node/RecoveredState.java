package io.trefoil.core.node;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import java.util.List;
import java.util.Optional;

/// What the host found in the data directory. Registers stay on disk and are read one by one.
///
/// @param id the node's id, drawn when the directory was first used
/// @param run the number of this start, 1 for the first; on disk before the first packet is sent
/// @param writes how many writes the store holds, of all starts
/// @param isSynced whether a write that the host calls persisted survives a loss of power
/// @param persistedVotes the node's votes on maps, and what it remembers of other nodes
/// @param map the last map
/// @param replicas the partitions of which the node has a replica
/// @param damaged the partitions with unreadable data
/// @param saved what a clean stop has saved, maybe not that of the last run
public record RecoveredState(
    NodeId id,
    long run,
    long writes,
    boolean isSynced,
    PersistedVotes persistedVotes,
    Optional<ClusterMap> map,
    List<PartitionReplica> replicas,
    List<Integer> damaged,
    Optional<SavedReplicas> saved) {

  /// A new directory.
  public static RecoveredState fresh(NodeId id) {
    return new RecoveredState(
        id,
        1,
        0,
        true,
        PersistedVotes.NONE,
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.empty());
  }

  /// The same, hosted so that the last writes before a loss of power are lost.
  public RecoveredState unsynced() {
    return new RecoveredState(
        id, run, writes, false, persistedVotes, map, replicas, damaged, saved);
  }
}
