package io.trefoil.core.listing.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyScope;
import java.util.List;
import java.util.Optional;

/// The messages of listings.
public sealed interface ListingMessage {

  /// The number of the listing. Answers repeat it.
  long number();

  /// Asks a voter which keys it holds, in their order.
  ///
  /// @param after the answer begins behind this key; empty for the first page
  /// @param most how many keys the answer may have
  record ListKeys(long number, KeyScope scope, Optional<Key> after, int most)
      implements ListingMessage {}

  /// A page of the keys that a voter holds.
  ///
  /// @param epoch the epoch of the voter's map while it read them
  /// @param keys all that have a value, up to `end`, and the deleted ones whose deletion may not be
  ///   chosen yet
  /// @param end the last key that was looked at; empty if there are no more
  /// @param damaged the partitions for which the answer does not count, because their replica is
  ///   damaged
  record HeldKeys(
      long number, long epoch, List<HeldKey> keys, Optional<Key> end, List<Integer> damaged)
      implements ListingMessage {}
}
