package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredRegister;
import java.util.List;
import java.util.Optional;

/// The messages between two voters of a partition, by which one replica receives everything that
/// the other holds. The client repeats its question until it is answered; the source keeps no state
/// between questions.
public sealed interface StabilizationMessage {

  /// How many keys a message names at most.
  int MAX_KEYS = 1_024;

  /// The number of the client's comparison, never repeated, not even after a restart.
  long number();

  /// Client to source: the client's sums; asks for the source's.
  ///
  /// @param epoch the client's epoch of the partition
  /// @param run the client's run
  /// @param floor the client's floor for the partition
  /// @param without the keys that both leave out of their sums
  record Compare(
      long number,
      int partition,
      long epoch,
      long run,
      BucketSums sums,
      Ballot floor,
      List<Key> without)
      implements StabilizationMessage {}

  /// Source to client: the source's sums.
  ///
  /// @param run the source's run
  /// @param floor the source's floor for the partition
  /// @param suspects keys that may be the reason why the sums differ
  record Compared(long number, long run, BucketSums sums, Ballot floor, List<Key> suspects)
      implements StabilizationMessage {}

  /// Client to source: asks for the registers in some buckets.
  ///
  /// @param mask bit i stands for bucket i
  /// @param after the answer begins behind this key; empty for the first page
  /// @param keys if there are any, only these are asked for
  record Fetch(
      long number, int partition, long epoch, long mask, Optional<Key> after, List<Key> keys)
      implements StabilizationMessage {}

  /// Source to client: a page of the registers in these buckets.
  ///
  /// @param after as in the question
  /// @param entries registers as they are copied in this epoch, in the order of their keys
  /// @param next the key behind which the next page begins; empty if this is the last
  /// @param floor the source's floor for the partition
  record Page(
      long number,
      Optional<Key> after,
      List<StoredRegister> entries,
      Optional<Key> next,
      Ballot floor)
      implements StabilizationMessage {}

  /// Source to client: the two have different epochs of the partition, or the source may not vote
  /// for it now.
  ///
  /// @param epoch the source's epoch of the partition; 0 if it does not vote
  record EpochMismatch(long number, long epoch) implements StabilizationMessage {}
}
