package io.trefoil.redis;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.Optional;

/// The large collections that were last used in this process, so that the next command need not
/// decode them again. They are found by their stored bytes, so an entry can never be stale. A
/// program takes an entry out while it uses it. Thread-safe.
public final class StructureCache {
  /// Smaller collections are decoded quickly. The simulator has only those, so its runs do not
  /// depend on each other.
  private static final int MIN_BYTES = 8 << 10;

  private static final int ELEMENT_BYTES = 100;

  /// A collection with its stored form.
  record Decoded(byte[] bytes, Structure structure) {}

  /// The reference is soft, so that the cache gives way when the heap is full.
  private record Cached(SoftReference<Decoded> decoded, int length, long weight) {}

  /// The most recently used one comes first.
  @GuardedBy("StructureCache.class")
  private static final Deque<Cached> ENTRIES = new ArrayDeque<>();

  @GuardedBy("StructureCache.class")
  private static long weight;

  @GuardedBy("StructureCache.class")
  private static long maxWeight = 16 << 20;

  private StructureCache() {}

  /// Sets about how many bytes the cache may take.
  public static synchronized void limit(long bytes) {
    maxWeight = bytes;
  }

  static synchronized Optional<Structure> take(KeyType type, byte[] bytes) {
    for (Iterator<Cached> all = ENTRIES.iterator(); bytes.length >= MIN_BYTES && all.hasNext(); ) {
      Cached entry = all.next();
      Decoded found = entry.length == bytes.length ? entry.decoded.get() : null;
      if (found != null && found.structure.type() == type && Arrays.equals(found.bytes, bytes)) {
        all.remove();
        weight -= entry.weight;
        return Optional.of(found.structure);
      }
    }
    return Optional.empty();
  }

  static synchronized void put(Decoded decoded) {
    int length = decoded.bytes.length;
    if (length < MIN_BYTES) {
      return;
    }
    long own = 2L * length + (long) ELEMENT_BYTES * decoded.structure.elementCount();
    if (own <= maxWeight) {
      decoded.structure.attach(null);
      ENTRIES.addFirst(new Cached(new SoftReference<>(decoded), length, own));
      weight += own;
      while (weight > maxWeight) {
        weight -= ENTRIES.removeLast().weight;
      }
    }
  }
}
