package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;

/// What a node stores about its replica of a partition, besides the registers. It exists for every
/// replica on disk, with a vote or without.
///
/// @param partition the partition's number
/// @param epoch the last epoch of the partition in which this replica had a vote. If the node
///   entered the replica set after that epoch, the replica is void
/// @param floor at or below this ballot tombstones were forgotten: nothing is promised or accepted
///   there any more
public record PartitionReplica(int partition, long epoch, Ballot floor) {

  /// A replica that has just entered the replica set, empty.
  public static PartitionReplica entering(int partition, long epoch) {
    return new PartitionReplica(partition, epoch, Ballot.ZERO);
  }

  /// The same replica in a later epoch.
  public PartitionReplica in(long later) {
    return new PartitionReplica(partition, later, floor);
  }

  /// Whether another voter's floor is higher than this one's, as a ballot or in its time.
  public static boolean raises(Ballot theirs, Ballot ours) {
    return theirs.above(ours) || theirs.at().compareTo(ours.at()) > 0;
  }

  /// The same replica with a floor that is no lower, neither as a ballot nor in its time. The time
  /// is the horizon of the keys that were forgotten.
  public PartitionReplica raised(Ballot ballot) {
    Ballot higher = floor.max(ballot);
    Ballot latest = new Ballot(higher.epoch(), floor.at().max(ballot.at()), NodeId.NONE, 0);
    return new PartitionReplica(partition, epoch, higher.max(latest));
  }
}
