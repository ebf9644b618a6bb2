package io.trefoil.core.watch.server;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.watch.protocol.KeyFilter;
import io.trefoil.core.watch.protocol.WatchMemory;
import io.trefoil.core.watch.protocol.WatchMessage.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The latest changes of this node's registers, numbered from 1. The log is bounded by count and by
/// bytes, and drops its oldest changes first.
final class ChangeLog {

  /// How many changes are kept while other nodes follow the log.
  static final int MAX_CHANGES = LogHead.MAX_CHANGES;

  /// How many changes are kept while no node follows the log, so that a cluster without watchers
  /// spends little memory on it.
  static final int FEW = 1 << 10;

  private static final int FIRST_CAPACITY = 256;

  private final long maxBytes;

  /// A ring buffer: change number n is at index n modulo the length, a power of two.
  private HeldKey[] changes = new HeldKey[FIRST_CAPACITY];

  /// The hash code of each change's key. Each waiter for a lock makes the node look through the
  /// whole log for one key, which takes a millisecond if it has to load every key.
  private int[] hashes = new int[FIRST_CAPACITY];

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
      first++;
    }
    if (changes.length > most) {
      resize(most);
    }
    end++;
    put(end, change);
    bytes += bytesOf(change);
  }

  private void resize(int length) {
    HeldKey[] before = changes;
    changes = new HeldKey[length];
    hashes = new int[length];
    for (long number = first; number <= end; number++) {
      put(number, before[(int) (number % before.length)]);
    }
  }

  private void put(long number, HeldKey change) {
    changes[place(number)] = change;
    hashes[place(number)] = change.key().hashCode();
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
  /// @param after up to this number `earlier` selects the changes, and after it `later`
  Excerpt excerpt(long from, long after, KeyFilter earlier, Predicate<Key> later, int most) {
    long start = Math.clamp(from, first - 1, end);
    List<Long> numbers = new ArrayList<>();
    List<HeldKey> wanted = new ArrayList<>();
    long laterBytes = 0;
    long number = start;
    while (number < end && wanted.size() < most) {
      HeldKey change = changes[place(++number)];
      laterBytes += number > after ? bytesOf(change) : 0;
      if (number > after
          ? later.test(change.key())
          : earlier.mayPass(hashes[place(number)]) && earlier.passes(change.key())) {
        numbers.add(number);
        wanted.add(change);
      }
    }
    return new Excerpt(start, number, numbers, wanted, laterBytes);
  }
}
