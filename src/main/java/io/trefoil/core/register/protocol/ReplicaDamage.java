package io.trefoil.core.register.protocol;

import java.util.SortedSet;

/// Tracks the partitions whose local replica is damaged, which means that the disk could not read
/// some part of it.
///
/// The unreadable part may have been a promise or an accepted record that a quorum depends on. So
/// the node stops voting for the whole partition (`Rule.ABSTAIN_WHEN_DAMAGED`). It votes again
/// after the council has readmitted it as a new voter, which erases the damaged replica.
public interface ReplicaDamage {

  /// Marks the local replica of a partition as damaged.
  ///
  /// @return true if the replica was not marked before
  boolean damage(int partition);

  /// Whether the local replica of a partition is marked as damaged.
  boolean isDamaged(int partition);

  /// The partitions whose local replica is damaged, as a read-only view.
  SortedSet<Integer> damaged();
}
