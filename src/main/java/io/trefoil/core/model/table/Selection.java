package io.trefoil.core.model.table;

import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Which registers are read from a store, and in which order.
public sealed interface Selection {

  /// Whole registers of one partition, by key.
  sealed interface InPartition extends Selection {
    int partition();
  }

  /// The registers of some keys, as far as there are any. Nothing else is read.
  ///
  /// @param keys in their order
  record OfKeys(int partition, List<Key> keys) implements InPartition {

    /// Those of some keys that come behind another one, if that is given.
    public static OfKeys behind(int partition, Collection<Key> keys, Optional<Key> after) {
      Predicate<Key> isLeft = key -> after.isEmpty() || key.compareTo(after.get()) > 0;
      return new OfKeys(partition, keys.stream().filter(isLeft).sorted().toList());
    }
  }

  /// Registers of a partition, by key.
  ///
  /// @param after begin behind this key; empty to begin with the first
  /// @param wanted which keys; any thread may ask it. The other registers are not decoded
  /// @param before end before this key; empty to end with the last
  record OfPartition(
      int partition, Optional<Key> after, Predicate<Key> wanted, Optional<Key> before)
      implements InPartition {

    /// All registers of a partition.
    public OfPartition(int partition, Optional<Key> after) {
      this(partition, after, _ -> true, Optional.empty());
    }

    /// The rows of a partition's idempotency table.
    public static OfPartition idempotencyRows(int partition, Optional<Key> after) {
      Key first = new Key(IdempotencyRow.PREFIX);
      return new OfPartition(
          partition,
          Optional.of(after.orElse(first)),
          _ -> true,
          Optional.of(first.lastWithPrefix()));
    }
  }

  /// By key, and without their content. Over several partitions, only the registers that have a
  /// value are read, and the deleted ones whose deletion is not known to be chosen.
  ///
  /// @param after begin behind this key; empty to begin with the first
  /// @param most how many registers are read at most
  record ByKey(KeyScope scope, Optional<Key> after, int most) implements Selection {}

  /// The registers whose records expire, by time of expiry, and without their content.
  ///
  /// @param untilMillis those that expire later are left out; milliseconds since 1970
  /// @param after begin behind this one; empty to begin with the first
  /// @param most how many registers are read at most
  record ByExpiry(long untilMillis, Optional<Expiry> after, int most) implements Selection {}
}
