package io.trefoil.redis.collection;

import java.util.List;

/// The positions from `from` up to, but without, `to`.
public record IndexRange(int from, int to) {
  /// No positions.
  public static final IndexRange NONE = new IndexRange(0, 0);

  /// Those of `start` to `stop` that exist. Both are included, and -1 is the last.
  public static IndexRange of(long start, long stop, int size) {
    long first = Math.max(0, start < 0 ? size + start : start);
    long last = Math.min(size - 1, stop < 0 ? size + stop : stop);
    return first > last ? NONE : new IndexRange((int) first, (int) last + 1);
  }

  /// At most `count` positions, at the start or at the end.
  public static IndexRange outermost(long count, boolean atEnd, int size) {
    int length = (int) Math.min(count, size);
    return atEnd ? new IndexRange(size - length, size) : new IndexRange(0, length);
  }

  /// A view of these positions.
  public <T> List<T> in(List<T> list) {
    return list.subList(from, to);
  }
}
