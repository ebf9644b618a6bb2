package io.trefoil.storage.rocks;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/// Visits the rows of the index between two bounds, in either direction. RocksDB is given the
/// bounds, because it would otherwise step over all deleted rows beyond them to find one more row.
final class RowCursor implements AutoCloseable {

  private final Slice lower;
  private final Slice upper;
  private final ReadOptions options;
  private final RocksIterator rows;
  private final boolean isReverse;
  private final ByteBuffer small = ByteBuffer.allocate(2 * Integer.BYTES);

  /// Seeks the first row.
  ///
  /// @param from the lower bound, inclusive
  /// @param to the upper bound, exclusive. If it is not above `from`, there are no rows
  RowCursor(RocksDatabase database, byte[] from, byte[] to, boolean isReverse) {
    this(database, from, to, isReverse, new ReadOptions());
  }

  /// Seeks the first row of a view. The rows do not enter the cache, because they may be all.
  RowCursor(RocksDatabase database, byte[] from, byte[] to, Snapshot view) {
    this(database, from, to, false, new ReadOptions().setSnapshot(view).setFillCache(false));
  }

  private RowCursor(
      RocksDatabase database, byte[] from, byte[] to, boolean isReverse, ReadOptions options) {
    this.lower = new Slice(from);
    this.upper = new Slice(Arrays.compareUnsigned(from, to) < 0 ? to : from);
    this.options = options.setIterateLowerBound(lower).setIterateUpperBound(upper);
    this.rows = database.db().newIterator(database.index(), options);
    this.isReverse = isReverse;
    if (isReverse) {
      rows.seekToLast();
    } else {
      rows.seekToFirst();
    }
  }

  boolean hasRow() {
    return rows.isValid();
  }

  byte[] row() {
    return rows.key();
  }

  byte[] value() {
    return rows.value();
  }

  /// The length of [#row], without making an object.
  int rowLength() {
    return rows.key(small.array(), 0, 0);
  }

  /// The first eight bytes of [#value], without making an object. The next call replaces them.
  ByteBuffer smallValue() {
    return small.limit(Math.min(rows.value(small.array()), small.capacity()));
  }

  void advance() {
    if (isReverse) {
      rows.prev();
    } else {
      rows.next();
    }
  }

  /// Seeks the first row that comes after this one, which need not exist. A cursor that has stopped
  /// stays so, because a seek would clear its error.
  void skipPast(byte... row) {
    if (!hasRow()) {
      return;
    }
    if (isReverse) {
      rows.seekForPrev(row);
    } else {
      rows.seek(row);
    }
    if (hasRow() && Arrays.equals(row(), row)) {
      advance();
    }
  }

  /// Fails if the cursor has stopped because it could not read.
  void check() throws RocksDBException {
    rows.status();
  }

  @Override
  public void close() {
    rows.close();
    options.close();
    upper.close();
    lower.close();
  }
}
