package io.trefoil.core.node;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.PersistedVotes;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import java.util.List;
import java.util.Optional;

/// What the host found in the data directory at the start. Registers are not included: they stay on
/// disk, and are read on demand.
///
/// @param id the node's id, drawn when the directory was first used
/// @param run the number of this start, from 1. It must be durable before the first packet is sent
/// @param writes how many writes the store holds from all runs, as [WriteCounter] counts them
/// @param isSynced whether a write that the host reports as persisted survives a power failure
/// @param persistedVotes the node's votes on maps, and what it remembers of other nodes' disks
/// @param map the last map that the node adopted; empty if it has none yet
/// @param replicas the metadata of the node's replicas
/// @param damaged the partitions with unreadable data
/// @param saved what the last clean stop saved. It may be from an older run, and is then ignored
/// @param log the change log of the previous run; empty if it kept none, or if it cannot be read
public record RecoveredState(
    NodeId id,
    long run,
    long writes,
    boolean isSynced,
    PersistedVotes persistedVotes,
    Optional<ClusterMap> map,
    List<PartitionReplica> replicas,
    List<Integer> damaged,
    Optional<SavedReplicas> saved,
    Optional<StoredLog> log) {

  /// The state of a new, empty data directory.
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
        Optional.empty(),
        Optional.empty());
  }

  /// The same state for a host that does not sync its writes, so that a power failure can lose the
  /// last ones.
  public RecoveredState unsynced() {
    return new RecoveredState(
        id, run, writes, false, persistedVotes, map, replicas, damaged, saved, log);
  }
}
