package io.trefoil.core.register.replica;

import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.Key;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// A compact list of keys for each partition, which takes little more memory than the keys' text.
/// When the memory is used up, further keys are silently dropped.
final class PackedKeys {

  private final Map<Integer, Pack> packs = new LinkedHashMap<>();
  private final Allowance memory;

  private static final class Pack {
    /// Each key, preceded by two characters that hold its length. Both are below 256, so that the
    /// builder can keep using one byte per character.
    final StringBuilder text = new StringBuilder();

    /// The latest time with which a key was added.
    long lastNanos = Long.MIN_VALUE;

    long bytes;
  }

  PackedKeys(Allowance memory) {
    this.memory = memory;
  }

  void add(int partition, Key key, long nanos) {
    int length = key.text().length();
    int bytes = (2 + length) * 3 / 2; // A string builder has spare capacity.
    if (memory.tryTake(bytes)) {
      Pack pack = packs.computeIfAbsent(partition, _ -> new Pack());
      pack.text.append((char) (length >> 8)).append((char) (length & 0xff)).append(key.text());
      pack.lastNanos = Math.max(pack.lastNanos, nanos);
      pack.bytes += bytes;
    }
  }

  /// The keys of a partition, without duplicates. The caller may modify the set.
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

  /// Removes all keys of a partition, unless any of them was added with a time after `untilNanos`.
  /// Keys have no time of their own, so then they all stay.
  void clear(int partition, long untilNanos) {
    Pack pack = packs.get(partition);
    if (pack != null && pack.lastNanos <= untilNanos) {
      memory.giveBack(packs.remove(partition).bytes);
    }
  }
}
