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

  private final BitSet bits = new BitSet();
  private final BitSet lengths = new BitSet();
  private boolean hasPrefix;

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
      hasPrefix |= entry >>> HASH_BITS != WHOLE_KEY;
      bits.set(firstBit(entry));
      bits.set(secondBit(entry));
    }
    return this;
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

  /// Whether a key with this hash code may pass. That is always so if there is a prefix.
  public boolean mayPass(int keyHash) {
    return hasPrefix || has(entry(WHOLE_KEY, keyHash));
  }

  private boolean has(int entry) {
    return bits.get(firstBit(entry)) && bits.get(secondBit(entry));
  }

  private static int firstBit(int entry) {
    return entry & BITS - 1;
  }

  private static int secondBit(int entry) {
    return entry * 0x85ebca6b >>> Integer.numberOfLeadingZeros(BITS - 1);
  }
}
