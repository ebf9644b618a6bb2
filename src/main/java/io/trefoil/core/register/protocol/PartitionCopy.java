package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;

/// What a replica stores about its copy of a partition, besides the registers. It exists for every
/// copy on disk, with a vote or without.
///
/// @param partition the partition's number
/// @param epoch the last epoch of the partition in which this copy had a vote. If the node entered
///   the replica set after that epoch, the copy is void
/// @param floor at or below this ballot tombstones were forgotten: nothing is promised or accepted
///   there any more
public record PartitionCopy(int partition, long epoch, Ballot floor) {

  /// A copy that has just entered the replica set, empty.
  public static PartitionCopy entering(int partition, long epoch) {
    return new PartitionCopy(partition, epoch, Ballot.ZERO);
  }

  /// The same copy in a later epoch.
  public PartitionCopy in(long later) {
    return new PartitionCopy(partition, later, floor);
  }

  /// Whether another voter's floor is higher than this one's, as a ballot or in its time.
  public static boolean raises(Ballot theirs, Ballot ours) {
    return theirs.above(ours) || theirs.at().compareTo(ours.at()) > 0;
  }

  /// The same copy with a floor that is no lower, neither as a ballot nor in its time. The time is
  /// the horizon of the keys that were forgotten.
  public PartitionCopy raised(Ballot ballot) {
    Ballot higher = floor.max(ballot);
    Ballot latest = new Ballot(higher.epoch(), floor.at().max(ballot.at()), NodeId.NONE, 0);
    return new PartitionCopy(partition, epoch, higher.max(latest));
  }
}
