package io.trefoil.core.watch.server;

import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.watch.protocol.WatchMemory;
import java.util.ArrayList;
import java.util.List;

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

  /// A ring buffer: change number n is at index n modulo the length.
  private HeldKey[] changes = new HeldKey[FIRST_CAPACITY];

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
    return (int) (number % changes.length);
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

  /// Consecutive changes, the oldest first.
  ///
  /// @param from the number of the first change; at least [#first]
  /// @param most the maximum number of changes
  List<HeldKey> from(long from, int most) {
    int count = Math.clamp(end - from + 1, 0, most);
    List<HeldKey> some = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      some.add(changes[place(from + i)]);
    }
    return some;
  }
}
