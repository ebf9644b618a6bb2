package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredRegister;
import java.util.List;
import java.util.Optional;

/// The messages by which one voter of a partition, the *asker*, gets everything that another voter,
/// the *source*, holds (docs/internals/stabilization.md).
///
/// The asker repeats a request until it is answered. The source keeps no state between requests, so
/// messages may be lost, duplicated or reordered, and the source may restart.
public sealed interface StabilizationMessage {

  /// The maximum length of a list of suspects, of keys to leave out, or of keys to fetch.
  int MAX_KEYS = 1_024;

  /// The maximum number of replicas in one [CompareMany], which then has about 9 KiB.
  int MAX_REPLICAS = 512;

  /// Identifies one comparison of the asker, and the fetches that follow from it. An answer repeats
  /// the number of its request. The asker never uses a number for another comparison, not even
  /// after a restart.
  long number();

  /// Asks for the source's checksums. It carries the asker's own, so that the source also learns
  /// whether the replicas are equal. Answered by [Compared] or [EpochMismatch].
  ///
  /// @param epoch the asker's epoch of the partition
  /// @param run the number of the asker's current run, by which the source notices a restart
  /// @param floor the asker's floor for the partition
  /// @param without the keys that both sides leave out of their checksums
  record Compare(
      long number,
      int partition,
      long epoch,
      long run,
      BucketSums sums,
      Ballot floor,
      List<Key> without)
      implements StabilizationMessage {}

  /// Answers [Compare] with the source's checksums, which cover only durable data.
  ///
  /// @param run the number of the source's current run
  /// @param floor the source's floor for the partition
  /// @param suspects the source's suspects in the buckets that differ: keys that probably cause the
  ///   difference
  record Compared(long number, long run, BucketSums sums, Ballot floor, List<Key> suspects)
      implements StabilizationMessage {}

  /// Asks which of many replicas are equal at the source. Answered by [ComparedMany]. This request
  /// is never repeated, because a session follows for every replica that is not found equal.
  ///
  /// @param run the number of the asker's current run
  record CompareMany(long number, long run, List<Fingerprint> replicas)
      implements StabilizationMessage {}

  /// The state of one replica in short.
  ///
  /// @param epoch the asker's epoch of the partition
  /// @param hash the [fingerprint][BucketSums#fingerprint] of the replica's checksums and floor
  record Fingerprint(int partition, long epoch, long hash) {}

  /// Answers [CompareMany].
  ///
  /// @param run the number of the source's current run
  /// @param equal the partitions whose replica has the same epoch, checksums and floor at the
  ///   source. The others may differ, or the source could not tell without reading its disk
  record ComparedMany(long number, long run, List<Integer> equal) implements StabilizationMessage {}

  /// Asks for one page of registers. Answered by [Page] or [EpochMismatch].
  ///
  /// @param epoch the asker's epoch of the partition
  /// @param mask the buckets to fetch; bit i stands for bucket i
  /// @param after the page begins after this key; empty for the first page
  /// @param keys if not empty, only these keys are fetched, and `mask` is ignored
  record Fetch(
      long number, int partition, long epoch, long mask, Optional<Key> after, List<Key> keys)
      implements StabilizationMessage {}

  /// Answers [Fetch] with one page of registers.
  ///
  /// @param after repeated from the request, so that the asker can ignore a duplicate of an earlier
  ///   page
  /// @param entries in the order of their keys, including tombstones and promises, as
  ///   [StoredRegister#copiedIn] returns them for the request's epoch
  /// @param next the key after which the next page begins; empty if this is the last page
  /// @param floor the source's floor for the partition
  /// @param isIdle whether the source has no clients. The asker cannot tell, because reads avoid a
  ///   new node
  record Page(
      long number,
      Optional<Key> after,
      List<StoredRegister> entries,
      Optional<Key> next,
      Ballot floor,
      boolean isIdle)
      implements StabilizationMessage {}

  /// Refuses a request: the source is in another epoch of the partition, does not vote for it, has
  /// no lease, or has a damaged replica. The asker ends its session, and tries again later.
  ///
  /// @param epoch the source's epoch of the partition; 0 if it does not vote or has no lease, or if
  ///   the request failed after it had been taken on
  record EpochMismatch(long number, long epoch) implements StabilizationMessage {}
}
