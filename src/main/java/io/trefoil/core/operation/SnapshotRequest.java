package io.trefoil.core.operation;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.SnapshotId;
import java.util.Optional;

/// A request about a snapshot of the cluster, which any node serves. It ends within
/// [#TIMEOUT_MILLIS], as an [Outcome.OfStore] or as [Outcome.NotDone].
public sealed interface SnapshotRequest extends ClientRequest {

  /// The time for an answer of any kind.
  long TIMEOUT_MILLIS = 5_000;

  /// Takes a new snapshot.
  record Take() implements SnapshotRequest {}

  /// Reads the first page of some keys, by partition and then by key.
  ///
  /// @param prefix the text that the keys begin with; empty for all keys
  /// @param from the first partition
  /// @param after the first partition is read after this key; empty to read all of it
  /// @param to the number after the last partition; may be more than the cluster has
  record Read(SnapshotId id, String prefix, int from, Optional<Key> after, int to)
      implements SnapshotRequest {

    /// Reads all keys with a prefix.
    public Read(SnapshotId id, String prefix) {
      this(id, prefix, 0, Optional.empty(), Integer.MAX_VALUE);
    }

    /// What is left after a key of the first partition.
    public Read behind(Key key) {
      return new Read(id, prefix, from, Optional.of(key), to);
    }

    /// What is left after the first partition.
    public Read nextPartition() {
      return new Read(id, prefix, from + 1, Optional.empty(), to);
    }
  }

  /// Frees a snapshot without waiting for that. If a message is lost, a time limit frees it.
  record Free(SnapshotId id) implements SnapshotRequest {}
}
