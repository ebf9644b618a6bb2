package io.trefoil.storage.rocks;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Expiry;
import io.trefoil.core.model.table.IndexSums;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.Selection;
import io.trefoil.storage.DataDirectory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;

/// The keys of a store in their order, and those that expire by time. The registers themselves are
/// ordered by partition first, so a page of keys could not be found among them without looking into
/// every partition.
///
/// | row | stands for | value |
/// | --- | --- | --- |
/// | `k`, key | a key with a value, or one whose deletion may not be chosen | its partition, and its [size][Indexed#size] |
/// | `e`, eight bytes of milliseconds, key | a value that expires, or [remains][Expiry] | its partition |
///
/// A row is written with the first value of a key, and deleted when its tombstone is known to be
/// chosen. An update of a value writes nothing here, unless the size or the expiry changes.
///
/// No row has a size until the data directory has [Indexed#SIZES_VERSION]. From then on, older
/// releases refuse the directory, and [IndexUpgrade] adds the sizes to the older rows.
final class IndexTable {

  static final byte KEYS = 'k';
  static final byte EXPIRIES = 'e';

  private final RocksDatabase database;

  private final DataDirectory directory;

  IndexTable(RocksDatabase database, DataDirectory directory) {
    this.database = database;
    this.directory = directory;
  }

  /// Whether rows are written with sizes.
  boolean hasSizes() {
    return directory.version() >= Indexed.SIZES_VERSION;
  }

  /// Adds what changes in the index when a register goes from one state to another.
  void update(WriteBatch batch, int partition, Key key, Indexed before, Indexed after)
      throws RocksDBException {
    if (after.isRemovedAfter(before)) {
      unlist(batch, key);
    } else if (hasSizes() && (after.isAddedAfter(before) || after.isResizedAfter(before))) {
      putSized(batch, partition, key, after.size());
    } else if (after.isAddedAfter(before)) {
      put(batch, keyRow(key), partition, true);
    }
    if (before.expiresAtMillis() != after.expiresAtMillis()) {
      if (before.expiresAtMillis() != 0) {
        put(batch, expiryRow(new Expiry(before.expiresAtMillis(), key)), partition, false);
      }
      if (after.expiresAtMillis() != 0) {
        put(batch, expiryRow(new Expiry(after.expiresAtMillis(), key)), partition, true);
      }
    }
  }

  /// Adds the deletion of the row of a key that is deleted, or has no register any more.
  void unlist(WriteBatch batch, Key key) throws RocksDBException {
    batch.delete(database.index(), keyRow(key));
  }

  /// Adds the row of a listed key, with its size.
  void putSized(WriteBatch batch, int partition, Key key, int size) throws RocksDBException {
    byte[] value = ByteBuffer.allocate(2 * Integer.BYTES).putInt(partition).putInt(size).array();
    batch.put(database.index(), keyRow(key), value);
  }

  private void put(WriteBatch batch, byte[] row, int partition, boolean exists)
      throws RocksDBException {
    if (exists) {
      batch.put(
          database.index(), row, ByteBuffer.allocate(Integer.BYTES).putInt(partition).array());
    } else {
      batch.delete(database.index(), row);
    }
  }

  /// Adds the deletion of all rows of a partition whose registers go. If these cannot be read,
  /// which may be why they go, the rows are searched in the whole index.
  ///
  /// @return the approximate size in bytes of the registers that could be read
  long erase(WriteBatch batch, int partition, Function<byte[], Register> decode)
      throws RocksDBException {
    var all = new Selection.OfPartition(partition, Optional.empty());
    long bytes = 0;
    try (RegisterScan scan = new RegisterScan(database.db(), decode, all)) {
      while (scan.hasNext()) {
        StoredRegister stored = scan.next();
        update(batch, partition, stored.key(), Indexed.of(stored.register()), Indexed.NOT);
        bytes += stored.bytes();
      }
      scan.check();
    } catch (RocksDBException | IllegalArgumentException _) {
      search(batch, partition);
    }
    return bytes;
  }

  private void search(WriteBatch batch, int partition) throws RocksDBException {
    try (RocksIterator rows = database.db().newIterator(database.index())) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        if (partitionOf(rows.value()) == partition) {
          batch.delete(database.index(), rows.key());
        }
      }
      rows.status();
    }
  }

  /// The partition in the value of a row.
  static int partitionOf(byte... value) {
    return ByteBuffer.wrap(value).getInt();
  }

  /// The size in the value of a key's row; [Indexed#UNKNOWN_SIZE] if it has none.
  static int sizeOf(ByteBuffer value) {
    return value.limit() < 2 * Integer.BYTES ? Indexed.UNKNOWN_SIZE : value.getInt(Integer.BYTES);
  }

  /// Adds up the rows of a view.
  IndexSums sums(Selection.Sizes selection, Snapshot view) throws RocksDBException {
    var sums = new IndexSums(selection.partitions());
    int left = selection.most();
    for (KeyRange.Interval interval : selection.keys().toScan(selection.after())) {
      try (var rows =
          new RowCursor(database, bound(interval.lower()), bound(interval.upper()), view)) {
        for (; rows.hasRow(); rows.advance()) {
          ByteBuffer value = rows.smallValue();
          sums.add(value.getInt(0), rows.rowLength() - 1, sizeOf(value));
          if (--left == 0) {
            sums.endAt(keyOf(rows.row()));
            return sums;
          }
        }
        rows.check();
      }
    }
    addExpired(sums, selection, view);
    return sums;
  }

  private void addExpired(IndexSums sums, Selection.Sizes selection, Snapshot view)
      throws RocksDBException {
    try (var options = new ReadOptions().setSnapshot(view);
        var rows = new RowCursor(database, row(EXPIRIES), behind(selection.wallMillis()), view)) {
      for (; rows.hasRow(); rows.advance()) {
        Key key = keyOf(rows.row());
        if (selection.keys().contains(key)) {
          byte[] listed = database.db().get(database.index(), options, keyRow(key));
          int size = listed == null ? Indexed.UNKNOWN_SIZE : sizeOf(ByteBuffer.wrap(listed));
          sums.addExpired(partitionOf(rows.value()), key, size);
        }
      }
      rows.check();
    }
  }

  /// Opens a scan of a selection over several partitions.
  IndexScan scan(Selection selection, IndexScan.Source source) {
    return switch (selection) {
      case Selection.ByKey(KeyScope.WithPrefix scope, Optional<Key> after, _) ->
          new IndexScan(keyRows(scope.level(), after), _ -> true, source).skipping(scope);
      case Selection.ByExpiry(long untilMillis, Optional<Expiry> after, _, var wanted) ->
          new IndexScan(expiryRows(untilMillis, after), wanted, source);
      case Selection.InPartition _,
          Selection.ByKey(KeyScope.OfPartition _, _, _),
          Selection.Sizes _ ->
          throw new IllegalArgumentException("the index leads to no registers of this selection");
    };
  }

  private RowCursor keyRows(Level level, Optional<Key> after) {
    KeyRange.Interval interval = level.range().remaining(level.prefix(), after);
    return new RowCursor(
        database, bound(interval.lower()), bound(interval.upper()), level.range().isReverse());
  }

  private RowCursor expiryRows(long untilMillis, Optional<Expiry> after) {
    byte[] from =
        after
            .map(IndexTable::expiryRow)
            .map(row -> Arrays.copyOf(row, row.length + 1))
            .orElse(row(EXPIRIES));
    return new RowCursor(database, from, behind(untilMillis), false);
  }

  private static byte[] bound(String text) {
    return row(KEYS, text.getBytes(StandardCharsets.UTF_8));
  }

  /// The bound behind the rows of all that has expired by this time.
  private static byte[] behind(long millis) {
    // Rows compare as unsigned bytes: a negative time would come last, and an overflow is harmless.
    return row(EXPIRIES, ByteBuffer.allocate(Long.BYTES).putLong(Math.max(millis, 0) + 1).array());
  }

  /// The row of a listed key.
  static byte[] keyRow(Key key) {
    return row(KEYS, key.utf8());
  }

  /// The row of a value that expires.
  static byte[] expiryRow(Expiry expiry) {
    byte[] utf8 = expiry.key().utf8();
    return ByteBuffer.allocate(1 + Long.BYTES + utf8.length)
        .put(EXPIRIES)
        .putLong(expiry.atMillis())
        .put(utf8)
        .array();
  }

  /// The key in a row.
  static Key keyOf(byte... row) {
    int from = row[0] == KEYS ? 1 : 1 + Long.BYTES;
    return new Key(new String(row, from, row.length - from, StandardCharsets.UTF_8));
  }

  private static byte[] row(byte kind, byte... rest) {
    return ByteBuffer.allocate(1 + rest.length).put(kind).put(rest).array();
  }
}
