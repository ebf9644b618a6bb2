package io.trefoil.core.watch.client;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.protocol.KeyFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/// The keys and prefixes for which this node follows the logs: those of its watchers, and those
/// that were watched a short while ago. Each has a *version*, which rises with every addition, so
/// one number tells for which of them a log has been read.
final class Interests {

  /// The interval of [#sweep]. An interest outlasts its last watcher by one or two intervals,
  /// because that watcher may only have lost its connection, or be between two long polls.
  private static final Duration SWEEP = Duration.ofSeconds(30);

  /// After so many additions the next sweep comes early, which bounds the memory.
  private static final int MAX_ADDED = 2_000;

  /// In the order of their versions.
  private final SequencedMap<WatchedKeys, Long> versions = new LinkedHashMap<>();

  /// The highest barrier of the watchers that each interest has had.
  private final Map<WatchedKeys, Long> barriers = new LinkedHashMap<>();

  /// Those that had a watcher since the last sweep.
  private final Set<WatchedKeys> used = new LinkedHashSet<>();

  /// The lengths of the prefixes. Only a key's prefixes of these lengths are looked up, however
  /// many interests there are.
  private final BitSet lengths = new BitSet();

  private long version;
  private long generation;
  private long sweptVersion;
  private long sweptNanos;

  /// @param first a positive number that no earlier run of this node has used as a version
  Interests(long first) {
    version = first;
    generation = first;
    sweptVersion = first;
  }

  /// Notes that a watcher wants some keys, and returns whether they are a new interest.
  boolean add(WatchedKeys keys) {
    use(keys);
    if (versions.containsKey(keys)) {
      return false;
    }
    versions.put(keys, ++version);
    noteLength(keys);
    return true;
  }

  /// Keeps an interest at the next sweep.
  void use(WatchedKeys keys) {
    used.add(keys);
  }

  /// Notes that a watcher of these keys begins to get events, and may know every change up to a
  /// barrier.
  void admit(WatchedKeys keys, long barrier) {
    barriers.merge(keys, barrier, Math::max);
  }

  /// The highest barrier of the watchers of some interests; 0 if none has begun to get events.
  long barrierOf(List<WatchedKeys> some) {
    long highest = 0;
    for (WatchedKeys keys : some) {
      highest = Math.max(highest, barriers.getOrDefault(keys, 0L));
    }
    return highest;
  }

  private void noteLength(WatchedKeys keys) {
    if (keys instanceof WatchedKeys.WithPrefix(String prefix)) {
      lengths.set(prefix.length());
    }
  }

  /// Removes the interests that had no watcher since the last sweep, if the next one is due.
  ///
  /// @param isWatched whether an interest has a pending or running watcher
  /// @return whether any was removed
  boolean sweep(Predicate<WatchedKeys> isWatched, long nowNanos) {
    if (nowNanos - sweptNanos < SWEEP.toNanos() && version - sweptVersion < MAX_ADDED) {
      return false;
    }
    boolean isSmaller =
        versions.keySet().removeIf(keys -> !used.contains(keys) && !isWatched.test(keys));
    barriers.keySet().retainAll(versions.keySet());
    used.clear();
    lengths.clear();
    versions.keySet().forEach(this::noteLength);
    generation += isSmaller ? 1 : 0;
    sweptVersion = version;
    sweptNanos = nowNanos;
    return isSmaller;
  }

  /// The interests that contain a key.
  List<WatchedKeys> containing(Key key) {
    List<WatchedKeys> found = new ArrayList<>(2);
    found.add(new WatchedKeys.One(key));
    for (int length = lengths.nextSetBit(0);
        length >= 0 && length <= key.text().length();
        length = lengths.nextSetBit(length + 1)) {
      found.add(new WatchedKeys.WithPrefix(key.text().substring(0, length)));
    }
    found.removeIf(keys -> !versions.containsKey(keys) || !keys.contains(key));
    return found;
  }

  /// The lowest version of some interests; `Long.MAX_VALUE` if there is none.
  long versionOf(List<WatchedKeys> some) {
    long lowest = Long.MAX_VALUE;
    for (WatchedKeys keys : some) {
      lowest = Math.min(lowest, versionOf(keys));
    }
    return lowest;
  }

  /// The version of an interest, which must exist.
  long versionOf(WatchedKeys keys) {
    return versions.get(keys);
  }

  /// The version of the latest addition.
  long version() {
    return version;
  }

  /// Changes when interests are removed. A voter cannot remove entries from its [KeyFilter], so it
  /// gets a new one for each generation.
  long generation() {
    return generation;
  }

  /// The entries for a [KeyFilter] of the interests with a version above the given one.
  List<Integer> entriesAfter(long known) {
    List<Integer> entries = new ArrayList<>();
    for (Map.Entry<WatchedKeys, Long> each : versions.reversed().entrySet()) {
      if (each.getValue() <= known) {
        break;
      }
      entries.add(KeyFilter.entryOf(each.getKey()));
    }
    return entries;
  }
}
