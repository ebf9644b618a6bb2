package io.trefoil.core.snapshot.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The messages of snapshots.
public sealed interface SnapshotMessage {

  /// Identifies a snapshot on its owner, or a lookup on its reader. An answer repeats the number of
  /// its question.
  long number();

  /// The owner asks a node to hold back its votes, and to freeze a view of its store.
  ///
  /// @param epoch of the owner's map. A node with another map answers [Gone]
  record Pause(long number, long epoch) implements SnapshotMessage {}

  /// A node has paused, and waits for [Keep] or [Drop].
  ///
  /// @param part its [SnapshotPart#number]
  /// @param wallMillis the cluster's time as this node knows it, in milliseconds since 1970
  /// @param damaged the partitions for which the part does not count
  record Paused(long number, long part, long wallMillis, List<Integer> damaged)
      implements SnapshotMessage {}

  /// Ends the pause for a part that is needed. Later it renews the part's lease.
  record Keep(long number, long part) implements SnapshotMessage {}

  /// The holder has the part, and was paused until the first [Keep] arrived.
  record Kept(long number) implements SnapshotMessage {}

  /// The checksums that a holder's replicas had when it froze a part. It sends them once, after the
  /// pause. Without them, the owner has all parts of each partition read.
  ///
  /// @param hashes by partition; only those that the holder knew
  record Checksums(long number, long part, Map<Integer, Long> hashes) implements SnapshotMessage {

    /// The cluster version that this message needs.
    public static final int VERSION = 15;
  }

  /// Frees a part, and ends the pause for it.
  record Drop(long number, long part) implements SnapshotMessage {}

  /// A reader asks the owner from which parts a partition is read.
  record Locate(long number, long snapshot, int partition) implements SnapshotMessage {}

  /// The owner's answer, which always has the same parts for a partition.
  ///
  /// @param wallMillis the time of the snapshot, in milliseconds since 1970
  /// @param areEqual whether the parts had equal checksums. The first is then enough to read the
  ///   whole partition
  record Located(long number, long wallMillis, List<SnapshotPart> parts, boolean areEqual)
      implements SnapshotMessage {}

  /// A reader asks a holder for records.
  ///
  /// @param isForDigest whether a [Digest] is enough, because another holder sends the records
  record FetchRecords(long number, Selection.InSnapshot selection, boolean isForDigest)
      implements SnapshotMessage {}

  /// A page of a part.
  ///
  /// @param registers each with a record, and without promise and dedup state
  /// @param end the last key that was examined; empty if the selection has no further keys
  record Records(long number, List<StoredRegister> registers, Optional<Key> end)
      implements SnapshotMessage {

    /// What a holder with the same records sends in their place.
    public Digest digest() {
      return new Digest(
          number, registers.stream().mapToLong(StoredRegister::recordHash).sum(), end);
    }
  }

  /// Stands for a page of [Records].
  ///
  /// @param hash of their keys and ballots
  record Digest(long number, long hash, Optional<Key> end) implements SnapshotMessage {}

  /// Tells the owner that the client is done.
  record CloseSnapshot(long number) implements SnapshotMessage {}

  /// The answer to any question, if the node does not have the snapshot or the part.
  record Gone(long number) implements SnapshotMessage {}
}
