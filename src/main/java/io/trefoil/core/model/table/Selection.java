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

  /// Registers of a partition as they were when a part of a snapshot was frozen.
  ///
  /// @param part the number of the part, which the store must have
  /// @param prefix the text that the keys begin with; empty for all keys
  /// @param after start after this key; empty to start with the first
  /// @param most the maximum number of registers, up to [#MAX_REGISTERS]
  record InSnapshot(long part, int partition, String prefix, Optional<Key> after, int most)
      implements InPartition {

    /// This many fit into a packet even with the longest keys, media types and locks.
    public static final int MAX_REGISTERS = 500;
  }

  /// The registers of the named keys. A key without a register is left out, and nothing else is
  /// read.
  ///
  /// @param keys in ascending order
  record OfKeys(int partition, List<Key> keys) implements InPartition {

    /// Selects those of the keys that come after `after`, or all of them if `after` is empty.
    public static OfKeys behind(int partition, Collection<Key> keys, Optional<Key> after) {
      Predicate<Key> isLeft = key -> after.isEmpty() || key.compareTo(after.get()) > 0;
      return new OfKeys(partition, keys.stream().filter(isLeft).sorted().toList());
    }
  }

  /// The registers of a partition, in the order of their keys.
  ///
  /// @param after start after this key; empty to start with the first
  /// @param wanted filters the keys, and may be called on any thread. Other registers are not
  ///   decoded
  /// @param before end before this text, which need not be a key; empty to end with the last
  record OfPartition(
      int partition, Optional<Key> after, Predicate<Key> wanted, Optional<String> before)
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
          Optional.of(first.lastWithPrefix().text()));
    }
  }

  /// Registers in the order of the scope's [KeyRange], each reduced to [what the scope
  /// needs][KeyScope#summarize]. A scope over several partitions uses the index, so it finds only
  /// values, and tombstones whose deletion is not yet known to be chosen.
  ///
  /// @param after start after this key; empty to start with the first
  /// @param most the maximum number of registers
  record ByKey(KeyScope scope, Optional<Key> after, int most) implements Selection {}

  /// No registers, but the [IndexSums] of a view. The last page also has the expired keys.
  ///
  /// @param view its number, which the store must have
  /// @param after start after this key; empty to start with the first
  /// @param most the maximum number of rows
  /// @param wallMillis the time by which expiry is judged, in milliseconds since 1970
  /// @param partitions how many the cluster has
  record Sizes(
      long view, CountedKeys keys, Optional<Key> after, int most, long wallMillis, int partitions)
      implements Selection {}

  /// The registers whose records have an expiry, in the order of that expiry, and without their
  /// content.
  ///
  /// @param untilMillis records that expire later are left out; milliseconds since 1970
  /// @param after start after this position; empty to start with the first
  /// @param most the maximum number of registers
  /// @param wanted filters the keys, and may be called on any thread. Other registers are not read
  record ByExpiry(long untilMillis, Optional<Expiry> after, int most, Predicate<Key> wanted)
      implements Selection {

    /// Without a filter.
    public ByExpiry(long untilMillis, Optional<Expiry> after, int most) {
      this(untilMillis, after, most, _ -> true);
    }
  }
}
