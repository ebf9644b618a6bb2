package io.trefoil.storage.rocks;

import java.util.Arrays;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/// Visits the rows of the index between two bounds, in either direction. RocksDB is given the
/// bounds, because it would otherwise step over all deleted rows beyond them to find one more row.
final class RowCursor implements AutoCloseable {

  private final Slice lower;
  private final Slice upper;
  private final ReadOptions options;
  private final RocksIterator rows;
  private final boolean isReverse;

  /// Seeks the first row.
  ///
  /// @param from the lower bound, inclusive
  /// @param to the upper bound, exclusive. If it is not above `from`, there are no rows
  RowCursor(RocksDatabase database, byte[] from, byte[] to, boolean isReverse) {
    this.lower = new Slice(from);
    this.upper = new Slice(Arrays.compareUnsigned(from, to) < 0 ? to : from);
    this.options = new ReadOptions().setIterateLowerBound(lower).setIterateUpperBound(upper);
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
