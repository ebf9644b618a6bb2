package io.trefoil.core.model.table;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.Key;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/// The result of [Selection.Sizes]: for each partition, how many keys have a value, and their size.
/// A store fills it on its own thread, without an object for each key, and then hands it over.
public final class IndexSums {

  /// The limit on the names of expired keys, so that they fit into a packet.
  private static final int MAX_EXPIRED_BYTES = 256 << 10;

  private final long[] keys;
  private final long[] bytes;

  /// The partitions with a row that has no size, or with expired keys whose names did not fit.
  private final BitSet unknown = new BitSet();

  private final List<Key> expired = new ArrayList<>();
  private int expiredBytes;
  private Optional<Key> end = Optional.empty();

  public IndexSums(int partitions) {
    this.keys = new long[partitions];
    this.bytes = new long[partitions];
  }

  /// Adds a row of the index.
  ///
  /// @param size as in [Indexed#size]
  public void add(int partition, int keyBytes, int size) {
    add(partition, keyBytes, size, 1);
  }

  private void add(int partition, int keyBytes, int size, int times) {
    if (size == Indexed.UNKNOWN_SIZE) {
      unknown.set(partition);
    } else if (size != Indexed.NO_VALUE) {
      keys[partition] += times;
      bytes[partition] += (long) times * (keyBytes + size);
    }
  }

  /// Subtracts a key whose value has expired, and notes its name. Only a read can tell whether it
  /// has a value, because an update that began before the expiry may still renew it.
  public void addExpired(int partition, Key key, int size) {
    expiredBytes = Math.min(expiredBytes + key.bytes(), MAX_EXPIRED_BYTES);
    if (expiredBytes < MAX_EXPIRED_BYTES) {
      expired.add(key);
      add(partition, key.bytes(), size, -1);
    } else {
      unknown.set(partition);
    }
  }

  /// Notes that the page is full after this key.
  public void endAt(Key last) {
    end = Optional.of(last);
  }

  /// Adds the page that follows.
  public void append(IndexSums next) {
    Check.that(expired.isEmpty(), "only the last page has expired keys");
    for (int partition = 0; partition < keys.length; partition++) {
      keys[partition] += next.keys[partition];
      bytes[partition] += next.bytes[partition];
    }
    unknown.or(next.unknown);
    expired.addAll(next.expired);
    end = next.end;
  }

  /// Whether the sums of a partition are complete.
  public boolean isKnown(int partition) {
    return !unknown.get(partition);
  }

  /// The keys that were added, less the expired ones. This can be negative: a count of all keys
  /// takes the [plain][CountedKeys#isPlain] ones from the replica's totals, and only their expiries
  /// from here.
  public long keys(int partition) {
    return keys[partition];
  }

  /// The size of these keys and their values.
  public long bytes(int partition) {
    return bytes[partition];
  }

  public List<Key> expired() {
    return List.copyOf(expired);
  }

  /// The next page begins after this key; empty if there is none.
  public Optional<Key> end() {
    return end;
  }
}
