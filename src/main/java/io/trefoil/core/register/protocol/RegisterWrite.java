package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.Indexed;
import java.util.List;

/// What a replica puts on disk.
public sealed interface RegisterWrite {
  /// A write that gives one register a new state.
  sealed interface OfKey extends RegisterWrite {
    Key key();
  }

  /// A register changed.
  ///
  /// @param partition the key's partition
  /// @param before what the store's index says of the key
  /// @param register the whole new state of the register
  record Changed(int partition, Key key, Indexed before, Register register) implements OfKey {

    /// The first write of a key.
    public Changed(int partition, Key key, Register register) {
      this(partition, key, Indexed.NOT, register);
    }
  }

  /// A tombstone or an expired value that all voters hold is forgotten: the key's register is no
  /// more, and the replica's floor says so.
  ///
  /// @param replica the partition as it is after that
  /// @param before what the store's index says of the key
  record Collected(PartitionReplica replica, Key key, Indexed before) implements OfKey {}

  /// The deletion of a key is known to be chosen: the index need not list the key any more.
  record Unlisted(int partition, Key key) implements RegisterWrite {}

  /// Replicas come, go on in a later epoch, or go.
  ///
  /// @param kept as they are from now on
  /// @param erased the partitions all of whose registers go; those that are kept begin empty, the
  ///   others are forgotten as a whole
  record ReplicasChanged(List<PartitionReplica> kept, List<Integer> erased)
      implements RegisterWrite {}
}
