package io.trefoil.core.listing.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyScope;
import java.util.List;
import java.util.Optional;

/// The messages of listings.
public sealed interface ListingMessage {

  /// Identifies the listing on the node that asks. An answer repeats the number of its question.
  long number();

  /// Asks a voter which keys it holds, in the order of the scope's range.
  ///
  /// @param after the answer starts after this key; empty for the first page
  /// @param most the maximum number of keys in the answer
  record ListKeys(long number, KeyScope scope, Optional<Key> after, int most)
      implements ListingMessage {}

  /// A page of the keys that a voter holds.
  ///
  /// @param epoch the epoch of the voter's map while it read the keys
  /// @param keys every key up to `end` that has a value, or a deletion that may not be chosen yet
  /// @param end the last key that the voter examined; empty if it has no further keys
  /// @param damaged the partitions for which the answer does not count, because the voter's replica
  ///   is damaged
  record HeldKeys(
      long number, long epoch, List<HeldKey> keys, Optional<Key> end, List<Integer> damaged)
      implements ListingMessage {}

  /// Asks a voter for a [Summary] of a range of keys in each of some partitions.
  ///
  /// @param epoch of the asker's map. A voter with another map sends no summary
  /// @param after the range begins behind this key
  /// @param end the range ends before this text
  record Summarize(long number, long epoch, List<Integer> partitions, Key after, String end)
      implements ListingMessage {}

  /// Answers [Summarize]. It leaves out the partitions that the voter cannot summarize.
  record Summaries(long number, List<Summary> summaries) implements ListingMessage {}

  /// What a voter holds in a range of one partition, where no key is locked or has expired.
  ///
  /// @param keys how many have a value
  /// @param bytes of those keys and their values
  /// @param hash of the keys and ballots of all records, also of tombstones
  record Summary(int partition, long keys, long bytes, long hash) {}
}
