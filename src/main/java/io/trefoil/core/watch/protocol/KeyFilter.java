package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.WatchedKeys;
import java.util.BitSet;
import java.util.List;

/// A Bloom filter of watched keys and prefixes, with which a voter selects the changes for one
/// follower. It passes every watched key, and a few others, which the follower drops.
///
/// A key or prefix travels as an *entry* of 32 bits, whatever its length: 10 bits for the length of
/// a prefix, and 22 bits of its `String.hashCode`.
public final class KeyFilter {

  /// The bits of a filter, 16 KiB. With 1,000 entries, one key in 2,000 passes by chance, for each
  /// length of a prefix. With 10,000 entries it is one in 45.
  private static final int BITS = 1 << 17;

  private static final int HASH_BITS = 22;

  /// Stands in an entry for the length of a single key. No prefix is so long.
  private static final int WHOLE_KEY = (1 << Integer.SIZE - HASH_BITS) - 1;

  /// The bits of a [summary][#summaryOf] for each entry, at least. One in 20 then passes by chance.
  private static final int SUMMARY_BITS = 8;

  private final int size;
  private final BitSet bits = new BitSet();
  private final BitSet lengths = new BitSet();

  /// An empty filter of the full size.
  public KeyFilter() {
    this(BITS);
  }

  /// @param size in bits, a power of two
  private KeyFilter(int size) {
    this.size = size;
  }

  /// A filter with the entries of some keys and of all their prefixes, for [#hasAny]. It takes one
  /// or two bytes for each character.
  public static KeyFilter summaryOf(List<Key> keys) {
    int entries = keys.stream().mapToInt(key -> key.text().length() + 2).sum();
    var summary = new KeyFilter(Math.min(BITS, 2 * Integer.highestOneBit(entries * SUMMARY_BITS)));
    for (Key key : keys) {
      int hash = 0;
      summary.set(entry(0, hash));
      for (int length = 1; length <= key.text().length(); length++) {
        hash = 31 * hash + key.text().charAt(length - 1);
        summary.set(entry(length, hash));
      }
      summary.set(entry(WHOLE_KEY, key.hashCode()));
    }
    return summary;
  }

  /// The entry for a key or a prefix.
  public static int entryOf(WatchedKeys keys) {
    return switch (keys) {
      case WatchedKeys.One(Key key) -> entry(WHOLE_KEY, key.hashCode());
      case WatchedKeys.WithPrefix(String prefix) -> entry(prefix.length(), prefix.hashCode());
    };
  }

  private static int entry(int length, int hash) {
    return length << HASH_BITS | hash * 0x9e3779b9 >>> Integer.SIZE - HASH_BITS;
  }

  /// Adds entries, which may be any numbers, and returns this filter.
  public KeyFilter add(List<Integer> entries) {
    for (int entry : entries) {
      lengths.set(entry >>> HASH_BITS);
      set(entry);
    }
    return this;
  }

  /// Adds the entries of a filter of the same size.
  public void addAll(KeyFilter other) {
    lengths.or(other.lengths);
    bits.or(other.bits);
  }

  private void set(int entry) {
    bits.set(firstBit(entry));
    bits.set(secondBit(entry));
  }

  /// Whether the key may be watched.
  public boolean passes(Key key) {
    String text = key.text();
    int hash = 0;
    int hashed = 0;
    for (int length = lengths.nextSetBit(0); length >= 0; length = lengths.nextSetBit(length + 1)) {
      if (length > text.length()) {
        break;
      }
      while (hashed < length) {
        hash = 31 * hash + text.charAt(hashed++);
      }
      if (has(entry(length, hash))) {
        return true;
      }
    }
    return has(entry(WHOLE_KEY, key.hashCode()));
  }

  /// Whether the filter may contain one of these entries.
  public boolean hasAny(List<Integer> entries) {
    return entries.stream().anyMatch(this::has);
  }

  private boolean has(int entry) {
    return bits.get(firstBit(entry)) && bits.get(secondBit(entry));
  }

  private int firstBit(int entry) {
    return entry & size - 1;
  }

  private int secondBit(int entry) {
    return entry * 0x85ebca6b >>> Integer.numberOfLeadingZeros(size - 1);
  }
}
