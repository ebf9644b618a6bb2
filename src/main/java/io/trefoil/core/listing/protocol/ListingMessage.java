package io.trefoil.core.listing.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.CountedKeys;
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

  /// Asks a voter for a [Summary] of each of its replicas.
  ///
  /// @param epoch of the asker's map. A voter with another map sends no summary
  /// @param wallMillis the time by which expiry is judged, so that equal replicas answer alike
  record Count(long number, long epoch, CountedKeys keys, long wallMillis)
      implements ListingMessage {}

  /// The voter has read another page for a [Count], and goes on.
  record Counting(long number) implements ListingMessage {}

  /// Answers [Count]. It leaves out the partitions that the voter cannot summarize.
  ///
  /// @param expired the keys that no summary includes, because their values have expired
  record Summaries(long number, List<Summary> summaries, List<Key> expired)
      implements ListingMessage {

    /// An answer that leaves all partitions to a listing.
    public static Summaries none(long number) {
      return new Summaries(number, List.of(), List.of());
    }
  }

  /// How a node of cluster version 14 asks for summaries. It gets [Summaries#none].
  record Summarize(long number, long epoch, List<Integer> partitions, Key after, String end)
      implements ListingMessage {}

  /// What a voter holds of the counted keys in one partition, in which no key is locked.
  ///
  /// @param keys how many have a value that has not expired
  /// @param bytes of those keys and their values
  /// @param hash the checksum of the whole replica
  record Summary(int partition, long keys, long bytes, long hash) {}
}
