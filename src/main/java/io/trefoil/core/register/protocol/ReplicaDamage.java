package io.trefoil.core.register.protocol;

import java.util.SortedSet;

/// The replicas here of which something cannot be read. They have no vote until their node enters
/// the replica set again.
public interface ReplicaDamage {

  /// Stops voting for a partition because something of its replica cannot be read.
  ///
  /// @return whether that was not known yet
  boolean damage(int partition);

  /// Whether something of a replica here cannot be read.
  boolean isDamaged(int partition);

  /// The partitions whose replica here is damaged.
  SortedSet<Integer> damaged();
}
