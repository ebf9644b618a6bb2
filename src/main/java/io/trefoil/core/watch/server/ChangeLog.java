package io.trefoil.core.watch.server;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.watch.protocol.KeyFilter;
import io.trefoil.core.watch.protocol.WatchMemory;
import io.trefoil.core.watch.protocol.WatchMessage.Excerpt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// The latest changes of this node's registers, numbered from 1. The log is bounded by count and by
/// bytes, and drops its oldest changes first.
final class ChangeLog {

  /// How many changes are kept while other nodes follow the log.
  static final int MAX_CHANGES = LogHead.MAX_CHANGES;

  /// How many changes are kept while no node follows the log, so that a cluster without watchers
  /// spends little memory on it.
  static final int FEW = 1 << 10;

  private static final int FIRST_CAPACITY = 256;

  /// Block n has so many changes, from number n * BLOCK + 1 on.
  private static final int BLOCK = 64;

  private final long maxBytes;

  /// A ring buffer: change number n is at index n modulo the length, a power of two.
  private HeldKey[] changes = new HeldKey[FIRST_CAPACITY];

  /// A summary of the keys in each full block, by the block's number. Each new interest of a
  /// follower makes this node look through the whole log. That would take milliseconds if it had to
  /// load every key. A summary is made when it is first needed.
  private final Map<Long, KeyFilter> summaries = new LinkedHashMap<>();

  private long first;
  private long end;
  private long bytes;

  /// An empty log.
  ///
  /// @param maxBytes the approximate limit for the memory of all changes
  /// @param first the number that the first change will get
  ChangeLog(long maxBytes, long first) {
    this.maxBytes = maxBytes;
    this.first = first;
    this.end = first - 1;
  }

  /// Adds a change.
  ///
  /// @param isFollowed whether other nodes follow the log
  void add(HeldKey change, boolean isFollowed) {
    int most = isFollowed ? MAX_CHANGES : FEW;
    if (size() == changes.length && size() < most) {
      resize(changes.length * 2);
    }
    while (size() > 0 && (size() >= Math.min(most, changes.length) || bytes > maxBytes)) {
      bytes -= bytesOf(changes[place(first)]);
      changes[place(first)] = null;
      if (first++ % BLOCK == 0) {
        summaries.remove(first / BLOCK - 1);
      }
    }
    if (changes.length > most) {
      resize(most);
    }
    end++;
    changes[place(end)] = change;
    bytes += bytesOf(change);
  }

  private void resize(int length) {
    HeldKey[] before = changes;
    changes = new HeldKey[length];
    for (long number = first; number <= end; number++) {
      changes[place(number)] = before[(int) (number % before.length)];
    }
  }

  private int size() {
    return (int) (end - first + 1);
  }

  private int place(long number) {
    return (int) number & changes.length - 1;
  }

  private static long bytesOf(HeldKey change) {
    return WatchMemory.bytesOf(change.key());
  }

  /// The number of the oldest change that is still in the log.
  long first() {
    return first;
  }

  /// The number of the last change; 0 before the first.
  long end() {
    return end;
  }

  /// The wanted changes from a number to the end of the log, or as far as `most` changes reach.
  ///
  /// @param from the changes after this number are looked at, as far as the log still has them
  /// @param after up to this number `added` selects the changes, and after it `later`
  /// @param added entries of a [KeyFilter]
  Excerpt excerpt(long from, long after, List<Integer> added, Predicate<Key> later, int most) {
    KeyFilter earlier = new KeyFilter().add(added);
    long start = Math.clamp(from, first - 1, end);
    List<Long> numbers = new ArrayList<>();
    List<HeldKey> wanted = new ArrayList<>();
    long laterBytes = 0;
    long number = start;
    while (number < end && wanted.size() < most) {
      boolean isBlockAhead = number % BLOCK == 0 && number + BLOCK <= Math.min(after, end);
      if (isBlockAhead && !summary(number / BLOCK).hasAny(added)) {
        number += BLOCK;
        continue;
      }
      HeldKey change = changes[place(++number)];
      laterBytes += number > after ? bytesOf(change) : 0;
      if (number > after ? later.test(change.key()) : earlier.passes(change.key())) {
        numbers.add(number);
        wanted.add(change);
      }
    }
    return new Excerpt(start, number, numbers, wanted, laterBytes);
  }

  private KeyFilter summary(long block) {
    return summaries.computeIfAbsent(
        block,
        _ ->
            KeyFilter.summaryOf(
                LongStream.rangeClosed(block * BLOCK + 1, (block + 1) * BLOCK)
                    .mapToObj(number -> changes[place(number)].key())
                    .toList()));
  }
}
