package io.trefoil.core.map.protocol;

/// The state of all replicas, as a council member computes it from the nodes' reports. Numbers of
/// partitions. Each partition is either fully replicated, unverified, under-replicated or
/// unavailable.
///
/// @param epoch the epoch of the map that it describes; 0 if nothing is known yet
/// @param total all partitions
/// @param fullyReplicated partitions that are not moving, are on their target, and are equal on all
///   voters
/// @param unverified partitions with enough replicas that are not known to be equal yet, or are not
///   all in their place
/// @param moving partitions that are moving to other voters
/// @param underReplicated partitions that have a quorum, but fewer complete replicas than wanted
/// @param unavailable partitions without a quorum of voters that answer
/// @param forced partitions that once went on with a survivor
public record ReplicationHealth(
    long epoch,
    int total,
    int fullyReplicated,
    int unverified,
    int moving,
    int underReplicated,
    int unavailable,
    int forced) {

  /// Nothing is known yet.
  public static final ReplicationHealth NONE = new ReplicationHealth(0, 0, 0, 0, 0, 0, 0, 0);

  /// The same numbers for the map of another epoch.
  public ReplicationHealth in(long mapEpoch) {
    return new ReplicationHealth(
        mapEpoch, total, fullyReplicated, unverified, moving, underReplicated, unavailable, forced);
  }

  /// Whether all partitions are fully replicated in the map of this epoch. False if this describes
  /// another map.
  public boolean isStableIn(long mapEpoch) {
    return epoch > 0 && epoch == mapEpoch && fullyReplicated == total;
  }
}
