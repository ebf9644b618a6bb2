package io.trefoil.core.map.protocol;

import java.util.List;

/// The state of a node's replicas. Nodes report it to the council. All lists of partitions are in
/// rising order.
///
/// @param epoch the epoch of the node's map
/// @param behind partitions that the node votes for and whose replica is not complete
/// @param rechecking those of `behind` whose replica was complete in an earlier epoch of this run.
///   Such a replica is not missing: it only has to be compared again, because the voters changed
/// @param unequal partitions that the node votes for and whose replica is complete, but not known
///   to be equal on all voters
/// @param surplus partitions of which the node has a replica without voting for them
/// @param damaged partitions that the node votes for and whose replica has unreadable data; they
///   are also in `behind`, until the node joins their replica set again
/// @param keys approximate number of keys
/// @param bytes approximate size of the keys and values in bytes
public record ReplicaReport(
    long epoch,
    List<Integer> behind,
    List<Integer> rechecking,
    List<Integer> unequal,
    List<Integer> surplus,
    List<Integer> damaged,
    long keys,
    long bytes) {

  /// The report of a node without replicas.
  public static ReplicaReport nothing(long epoch) {
    return new ReplicaReport(epoch, List.of(), List.of(), List.of(), List.of(), List.of(), 0, 0);
  }

  /// Whether another report differs at most in the numbers of keys and bytes. These change with
  /// every write.
  public boolean hasSameStates(ReplicaReport other) {
    return other.equals(
        new ReplicaReport(
            epoch, behind, rechecking, unequal, surplus, damaged, other.keys, other.bytes));
  }

  /// Whether all replicas are complete and equal to those of the other voters, without surplus
  /// replicas.
  public boolean isFullyReplicated() {
    return behind.isEmpty() && unequal.isEmpty() && surplus.isEmpty();
  }
}
