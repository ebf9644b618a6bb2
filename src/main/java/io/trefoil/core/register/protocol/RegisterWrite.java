package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.LogRow;
import java.util.List;
import java.util.Optional;

/// The writes that the register machine asks the disk to make durable.
public sealed interface RegisterWrite {

  /// The registers that get a new state by this write.
  default List<Changed> registers() {
    return this instanceof Changed changed ? List.of(changed) : List.of();
  }

  /// A write that replaces or removes the register of one key.
  sealed interface OfKey extends RegisterWrite {
    Key key();
  }

  /// Stores the new state of a register.
  ///
  /// @param partition the key's partition
  /// @param before the key's index entry before this write, so that the store can update its index
  ///   without reading the old register
  /// @param register the complete new state
  /// @param row the entry for the change log on disk, if there is one. A crash must keep both or
  ///   neither
  record Changed(int partition, Key key, Indexed before, Register register, Optional<LogRow> row)
      implements OfKey {

    /// Stores a register without an entry in the change log.
    public Changed(int partition, Key key, Indexed before, Register register) {
      this(partition, key, before, register, Optional.empty());
    }

    /// Stores a register whose key is not in the index yet.
    public Changed(int partition, Key key, Register register) {
      this(partition, key, Indexed.NOT, register);
    }
  }

  /// Stores a page of a restore or of a copy. None of its keys has had a register.
  record Page(List<Changed> registers) implements RegisterWrite {}

  /// Removes a register that is no longer needed: a tombstone that all voters hold, or an expired
  /// row of an idempotency table. The same write stores the partition's floor, so that a crash
  /// cannot keep the removal and lose the raised floor.
  ///
  /// @param replica the partition's metadata after the removal
  /// @param before the key's index entry before this write
  record Collected(PartitionReplica replica, Key key, Indexed before) implements OfKey {}

  /// Removes a deleted key from the index that listings read, once the deletion is known to be
  /// chosen. The tombstone itself stays.
  record Unlisted(int partition, Key key) implements RegisterWrite {}

  /// Keeps a copy of all registers as they are now, outside the store, for the operator.
  record SetAside() implements RegisterWrite {}

  /// Creates, updates or erases replicas of whole partitions.
  ///
  /// @param kept the new metadata of the replicas that are created or updated
  /// @param erased the partitions whose registers are all erased. A partition that is also in
  ///   `kept` starts again as an empty replica; any other loses its metadata too
  record ReplicasChanged(List<PartitionReplica> kept, List<Integer> erased)
      implements RegisterWrite {}
}
