package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;

/// The metadata that a node stores for each partition of which it has a replica, whether or not it
/// still votes for the partition.
///
/// Removing a tombstone also removes the promise of its key, so a delayed `Accept` could bring the
/// deleted value back. The *floor* prevents that. It is one promise for the whole partition, which
/// replaces the promises of all removed registers (`Rule.RAISE_FLOOR`).
///
/// @param partition the partition's number
/// @param epoch the last epoch of the partition in which this replica voted. If the map says that
///   the node joined the replica set later than that, the replica is stale and is erased
///   (`Rule.ERASE_ON_ENTRY`)
/// @param floor no term may begin at or below this ballot. Its time is also the horizon of every
///   key without a record: batches up to that time may have been applied and their receipts removed
public record PartitionReplica(int partition, long epoch, Ballot floor) {

  /// The metadata of an empty replica whose node has just joined the replica set.
  public static PartitionReplica entering(int partition, long epoch) {
    return new PartitionReplica(partition, epoch, Ballot.ZERO);
  }

  /// The same metadata for a later epoch of the partition.
  public PartitionReplica in(long later) {
    return new PartitionReplica(partition, later, floor);
  }

  /// Whether taking over another voter's floor would raise ours. Ballots are ordered by epoch
  /// first, so a lower ballot can have a later time. Both the ballot and the time count.
  public static boolean raises(Ballot theirs, Ballot ours) {
    return theirs.above(ours) || theirs.at().compareTo(ours.at()) > 0;
  }

  /// The same metadata with a floor that is at least `ballot`. The floor's time becomes the later
  /// of the two times, even if that time comes from the lower ballot, because the horizon must
  /// never go back (`NewReplicasTest.theTimeOfAFloorIsCopiedAlsoFromAnEarlierEpoch`).
  public PartitionReplica raised(Ballot ballot) {
    Ballot higher = floor.max(ballot);
    Ballot latest = new Ballot(higher.epoch(), floor.at().max(ballot.at()), NodeId.NONE, 0);
    return new PartitionReplica(partition, epoch, higher.max(latest));
  }
}
