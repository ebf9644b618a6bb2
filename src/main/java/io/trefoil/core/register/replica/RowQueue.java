package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Check;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A queue of rows of numbers, which can also be found by their first numbers, the *key*. Several
/// rows may have the same key.
///
/// It holds no object for a row. A replica adds rows for every operation and keeps them for
/// seconds. As objects, the garbage collector would copy each of them (decision 0043).
final class RowQueue {

  private static final int FIRST_CAPACITY = 16;
  private static final long GOLDEN = 0x9e3779b97f4a7c15L;

  private final int keyWidth;
  private final int width;

  /// A ring of rows. Rows are numbered from 1; the place of a row is its number modulo the
  /// capacity.
  private long[] cells;

  /// By hash of a key: the number of the newest row with that hash.
  private long[] newest;

  /// By place: the number of the row before with the same hash. A number below [#first] ends the
  /// chain, so a removed row need not be unlinked.
  private long[] older;

  private long first = 1;
  private long next = 1;

  /// @param keyWidth how many numbers a key has
  /// @param width how many numbers a row has, with its key
  RowQueue(int keyWidth, int width) {
    this.keyWidth = keyWidth;
    this.width = width;
    allocate(FIRST_CAPACITY);
  }

  int size() {
    return (int) (next - first);
  }

  /// Adds a row at the end.
  void add(long... row) {
    Check.that(row.length == width, "all rows have the same width");
    if (size() == older.length) {
      grow();
    }
    put(next++, row, 0);
  }

  /// One number of the oldest row.
  long oldest(int column) {
    Check.that(size() > 0, "there is an oldest row");
    return cells[placeOf(first) * width + column];
  }

  void removeOldest() {
    Check.that(size() > 0, "there is an oldest row");
    first++;
  }

  /// The rows with a key, newest first.
  List<long[]> find(long... key) {
    List<long[]> found = new ArrayList<>(0);
    for (long number = newest[hash(key, 0)]; number >= first; number = older[placeOf(number)]) {
      int at = placeOf(number) * width;
      if (Arrays.equals(cells, at, at + keyWidth, key, 0, key.length)) {
        found.add(Arrays.copyOfRange(cells, at, at + width));
      }
    }
    return found;
  }

  private void put(long number, long[] source, int at) {
    int place = placeOf(number);
    int hash = hash(source, at);
    System.arraycopy(source, at, cells, place * width, width);
    older[place] = newest[hash];
    newest[hash] = number;
  }

  private void grow() {
    long[] before = cells;
    int capacity = older.length;
    allocate(2 * capacity);
    for (long number = first; number < next; number++) {
      put(number, before, (int) (number % capacity) * width);
    }
  }

  /// @param capacity a power of two
  private void allocate(int capacity) {
    cells = new long[capacity * width];
    newest = new long[capacity];
    older = new long[capacity];
  }

  private int placeOf(long number) {
    return (int) number & older.length - 1;
  }

  private int hash(long[] source, int at) {
    long hash = 0;
    for (int column = 0; column < keyWidth; column++) {
      hash = (hash + source[at + column]) * GOLDEN;
      hash ^= hash >>> Integer.SIZE;
    }
    return (int) hash & newest.length - 1;
  }
}
