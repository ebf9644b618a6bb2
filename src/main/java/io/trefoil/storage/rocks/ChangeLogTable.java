package io.trefoil.storage.rocks;

import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.LogRow;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.storage.StoreCodecs;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jboss.logging.Logger;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/// The change log for watchers, in the column family `node`. Its changes are in a ring of rows, so
/// a new change overwrites an old one, and nothing has to be deleted while the log is kept.
final class ChangeLogTable {

  private static final Logger LOG = Logger.getLogger(ChangeLogTable.class);

  /// The run that writes the log, and then the run and the end of each earlier run.
  private static final byte[] RUNS = name("log/runs");

  /// The numbers of the first and the last change.
  private static final byte[] RANGE = name("log/range");

  /// The names of changes begin with this; four bytes of their place in the ring follow.
  private static final byte[] CHANGE = name("log/change/");

  /// All names above lie between these two.
  private static final byte[] BEFORE = name("log/");

  private static final byte[] AFTER = name("log0");

  private final RocksDatabase database;
  private final StoreCodecs codecs;

  ChangeLogTable(RocksDatabase database, StoreCodecs codecs) {
    this.database = database;
    this.codecs = codecs;
  }

  /// Adds the write of a new head to a batch. [LogHead#NONE] deletes the log.
  void put(WriteBatch batch, LogHead head) throws RocksDBException {
    if (!head.isKept()) {
      batch.deleteRange(database.node(), BEFORE, AFTER);
      return;
    }
    ByteBuffer runs = ByteBuffer.allocate(Long.BYTES * (1 + 2 * head.earlier().size()));
    runs.putLong(head.run());
    head.earlier().forEach(each -> runs.putLong(each.run()).putLong(each.end()));
    batch.put(database.node(), RUNS, runs.array());
    putRange(batch, head.first(), head.end());
  }

  /// Adds the write of the next change to a batch.
  void put(WriteBatch batch, LogRow row) throws RocksDBException {
    batch.put(database.node(), place(row.number()), codecs.changes().encode().apply(row.change()));
    putRange(batch, row.first(), row.number());
  }

  private void putRange(WriteBatch batch, long first, long end) throws RocksDBException {
    byte[] range = ByteBuffer.allocate(2 * Long.BYTES).putLong(first).putLong(end).array();
    batch.put(database.node(), RANGE, range);
  }

  /// Adds a write to a batch that hides the log from all later starts. This run does not continue
  /// the log, so it would lack this run's changes, even if it could be read again.
  void abandon(WriteBatch batch) throws RocksDBException {
    batch.delete(database.node(), RUNS);
  }

  /// Moves an iterator behind the log, if it has reached the log, and returns it.
  static RocksIterator skip(RocksIterator rows) {
    if (rows.isValid() && Arrays.mismatch(rows.key(), BEFORE) == BEFORE.length) {
      rows.seek(AFTER);
    }
    return rows;
  }

  /// The stored log; empty if there is none. A log that cannot be read counts as none, because no
  /// vote depends on it.
  Optional<StoredLog> read() {
    try {
      byte[] runs = database.db().get(database.node(), RUNS);
      return runs == null ? Optional.empty() : Optional.of(read(ByteBuffer.wrap(runs)));
    } catch (RocksDBException | RuntimeException failure) {
      LOG.warnf("The change log for watchers cannot be read, and begins anew: %s", failure);
      return Optional.empty();
    }
  }

  private StoredLog read(ByteBuffer runs) throws RocksDBException {
    long run = runs.getLong();
    List<EarlierRun> earlier = new ArrayList<>();
    while (runs.hasRemaining()) {
      earlier.add(new EarlierRun(runs.getLong(), runs.getLong()));
    }
    ByteBuffer range = ByteBuffer.wrap(require(RANGE));
    LogHead head = new LogHead(run, earlier, range.getLong(), range.getLong());
    Queue<HeldKey> changes = new ArrayDeque<>();
    for (long number = head.first(); number <= head.end(); number++) {
      changes.add(codecs.changes().decode().apply(require(place(number))));
    }
    return new StoredLog(head, changes);
  }

  private byte[] require(byte[] name) throws RocksDBException {
    byte[] value = database.db().get(database.node(), name);
    if (value == null) {
      throw new RocksDBException("a row is missing");
    }
    return value;
  }

  private static byte[] place(long number) {
    int place = (int) (number % LogHead.MAX_CHANGES);
    return ByteBuffer.allocate(CHANGE.length + Integer.BYTES).put(CHANGE).putInt(place).array();
  }

  private static byte[] name(String ascii) {
    return ascii.getBytes(StandardCharsets.US_ASCII);
  }
}
