package io.trefoil.core.register.replica;

import io.trefoil.core.model.Key;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Keys by partition, in little more memory than their text. A key that finds no room is dropped.
final class PackedKeys {

  private final Map<Integer, Pack> packs = new LinkedHashMap<>();
  private long freeCharacters;

  private static final class Pack {
    /// Each key behind two characters for its length. These are below 256, so each takes one byte.
    final StringBuilder text = new StringBuilder();

    long lastNanos = Long.MIN_VALUE;
  }

  /// @param capacityBytes about how much memory they may take; a third of it is room to grow
  PackedKeys(long capacityBytes) {
    this.freeCharacters = capacityBytes / 3 * 2;
  }

  void add(int partition, Key key, long nanos) {
    if (freeCharacters > 0) {
      Pack pack = packs.computeIfAbsent(partition, _ -> new Pack());
      int length = key.text().length();
      pack.text.append((char) (length >> 8)).append((char) (length & 0xff)).append(key.text());
      pack.lastNanos = Math.max(pack.lastNanos, nanos);
      freeCharacters -= 2 + length;
    }
  }

  /// The keys of a partition, as a set that the caller may change.
  Set<Key> of(int partition) {
    Set<Key> keys = new LinkedHashSet<>();
    Pack pack = packs.get(partition);
    int next = 0;
    while (pack != null && next < pack.text.length()) {
      int begin = next + 2;
      next = begin + (pack.text.charAt(next) << 8 | pack.text.charAt(next + 1));
      keys.add(new Key(pack.text.substring(begin, next)));
    }
    return keys;
  }

  /// Removes the keys of a partition, unless one was added with a later time.
  void clear(int partition, long untilNanos) {
    Pack pack = packs.get(partition);
    if (pack != null && pack.lastNanos <= untilNanos) {
      freeCharacters += packs.remove(partition).text.length();
    }
  }
}
