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
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/// The change log for watchers, in the column family `node`. The changes of one write batch share a
/// row, because a row for each would cost the store about as much as the register does. A row has
/// the number of the log's oldest change, and then each change with its length before it. Only the
/// thread that commits may write.
final class ChangeLogTable {

  private static final Logger LOG = Logger.getLogger(ChangeLogTable.class);

  /// The run that writes the log, and then the run and the end of each earlier run.
  private static final byte[] RUNS = name("log/runs");

  /// The numbers of the first and the last change, when the head was written.
  private static final byte[] RANGE = name("log/range");

  /// The names of rows with changes begin with this; the number of their last change follows.
  private static final byte[] CHANGE = name("log/change/");

  /// All names above lie between these two.
  private static final byte[] BEFORE = name("log/");

  private static final byte[] AFTER = name("log0");

  /// Old rows are deleted after so many changes, with one range.
  private static final int TRIM_CHANGES = LogHead.MAX_CHANGES / 4;

  private final RocksDatabase database;
  private final StoreCodecs codecs;

  /// The changes that wait for [#flush].
  private final List<LogRow> waiting = new ArrayList<>();

  /// This run has deleted the rows before this number.
  private long trimmed;

  ChangeLogTable(RocksDatabase database, StoreCodecs codecs) {
    this.database = database;
    this.codecs = codecs;
  }

  /// Adds the write of a new head to a batch. [LogHead#NONE] deletes the log.
  void put(WriteBatch batch, LogHead head) throws RocksDBException {
    flush(batch);
    if (!head.isKept()) {
      abandon(batch);
      return;
    }
    ByteBuffer runs = ByteBuffer.allocate(Long.BYTES * (1 + 2 * head.earlier().size()));
    runs.putLong(head.run());
    head.earlier().forEach(each -> runs.putLong(each.run()).putLong(each.end()));
    batch.put(database.node(), RUNS, runs.array());
    ByteBuffer range = ByteBuffer.allocate(2 * Long.BYTES);
    batch.put(database.node(), RANGE, range.putLong(head.first()).putLong(head.end()).array());
  }

  /// Notes the next change. [#flush] must follow before the batch with its register is written.
  void add(LogRow row) {
    waiting.add(row);
  }

  /// Adds the write of the noted changes to a batch.
  void flush(WriteBatch batch) throws RocksDBException {
    if (waiting.isEmpty()) {
      return;
    }
    LogRow last = waiting.getLast();
    List<byte[]> changes = new ArrayList<>(waiting.size());
    int bytes = Long.BYTES;
    for (LogRow each : waiting) {
      changes.add(codecs.changes().encode().apply(each.change()));
      bytes += Integer.BYTES + changes.getLast().length;
    }
    waiting.clear();
    ByteBuffer row = ByteBuffer.allocate(bytes).putLong(last.first());
    changes.forEach(change -> row.putInt(change.length).put(change));
    batch.put(database.node(), rowName(last.number()), row.array());
    if (last.first() >= trimmed + TRIM_CHANGES) {
      batch.deleteRange(database.node(), rowName(trimmed), rowName(last.first()));
      trimmed = last.first();
    }
  }

  /// Drops the noted changes, because their batch has failed.
  void discard() {
    waiting.clear();
  }

  /// Adds the deletion of the log to a batch. If this run does not continue the log, it would lack
  /// this run's changes, even if it could be read again.
  void abandon(WriteBatch batch) throws RocksDBException {
    batch.deleteRange(database.node(), BEFORE, AFTER);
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
    long first = range.getLong();
    long end = range.getLong();
    Deque<HeldKey> changes = new ArrayDeque<>();
    try (RocksIterator rows = database.db().newIterator(database.node())) {
      rows.seekForPrev(rowName(Long.MAX_VALUE));
      if (isRow(rows) && numberOf(rows) > end) {
        end = numberOf(rows);
        first = ByteBuffer.wrap(rows.value()).getLong();
      }
      for (; changes.size() <= end - first; rows.prev()) {
        if (!isRow(rows) || numberOf(rows) != end - changes.size()) {
          throw new RocksDBException("a row is missing");
        }
        changesOf(rows).reversed().stream()
            .limit(end - first + 1 - changes.size())
            .forEach(changes::addFirst);
      }
    }
    return new StoredLog(new LogHead(run, earlier, first, end), changes);
  }

  /// Whether an iterator is at a row with changes. If it has failed, that is thrown, because the
  /// log must not seem to end earlier than it does.
  private static boolean isRow(RocksIterator rows) throws RocksDBException {
    rows.status();
    return rows.isValid() && Arrays.mismatch(rows.key(), CHANGE) == CHANGE.length;
  }

  private static long numberOf(RocksIterator rows) {
    return ByteBuffer.wrap(rows.key()).getLong(CHANGE.length);
  }

  private List<HeldKey> changesOf(RocksIterator rows) {
    List<HeldKey> changes = new ArrayList<>();
    for (var row = ByteBuffer.wrap(rows.value()).position(Long.BYTES); row.hasRemaining(); ) {
      byte[] change = new byte[row.getInt()];
      row.get(change);
      changes.add(codecs.changes().decode().apply(change));
    }
    return changes;
  }

  private byte[] require(byte[] name) throws RocksDBException {
    byte[] value = database.db().get(database.node(), name);
    if (value == null) {
      throw new RocksDBException("a row is missing");
    }
    return value;
  }

  private static byte[] rowName(long number) {
    return ByteBuffer.allocate(CHANGE.length + Long.BYTES).put(CHANGE).putLong(number).array();
  }

  private static byte[] name(String ascii) {
    return ascii.getBytes(StandardCharsets.US_ASCII);
  }
}
