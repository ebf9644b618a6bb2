package io.trefoil.storage.rocks;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// Gives disk space back that RocksDB would keep until further writes arrive.
///
/// RocksDB compacts when a level is full. A deletion or a smaller value fills nothing, so the old
/// value stays. This class counts what the writes replace, and flushes or compacts by three rules:
///
/// | if | and | then |
/// | --- | --- | --- |
/// | 4 MiB were written or replaced since the last flush | the store is quiet | flush, which deletes the log |
/// | the data has shrunk by a tenth of the tables | it is quiet, or this has lasted 40 s | compact |
/// | replaced values may fill a quarter of the tables | it is quiet | compact |
///
/// Under a steady load the store is not quiet and the data does not shrink, so nothing is done.
/// RocksDB's own compactions keep up with that.
///
/// A compaction rewrites one slice of the tables in each period, so that clients keep most of the
/// node's time however large the store is.
final class SpaceReclaimer {

  /// The time between two calls of [#run].
  static final Duration PERIOD = Duration.ofSeconds(10);

  /// The store is quiet if fewer bytes were read, written or replaced in a period.
  private static final long QUIET_BYTES = 256L << 10;

  /// A read counts towards [#QUIET_BYTES] like a write of this size: 100 a second are not quiet.
  private static final long READ_BYTES = 256;

  /// How much is rewritten in a period, which takes a second or two.
  private static final long SLICE_BYTES = 256L << 20;

  private static final long FLUSH_BYTES = 4L << 20;

  /// Less than this is not worth a compaction, nor worth recording.
  private static final long MIN_BYTES = 1L << 20;

  private static final int SHRUNK_DIVISOR = 10;
  private static final int REPLACED_DIVISOR = 4;

  /// For how many periods a busy store may grow back before it is compacted.
  private static final int BUSY_PERIODS = 4;

  private final RocksDatabase database;
  private final long sliceBytes;
  private final LongAdder readsInPeriod = new LongAdder();

  /// The row at which the compaction goes on; empty if none is under way. Only [#run] uses it.
  private Optional<byte[]> next = Optional.empty();

  /// The value of [#shrunk] when that compaction began.
  @GuardedBy("this")
  private long reclaiming;

  /// How far the data is below its largest size since the last compaction, in bytes.
  @GuardedBy("this")
  private long shrunk;

  /// The value of [#shrunk] that the next start would find.
  @GuardedBy("this")
  private long recorded;

  /// The bytes that were replaced or deleted since the last compaction.
  @GuardedBy("this")
  private long replaced;

  @GuardedBy("this")
  private long changedInPeriod;

  @GuardedBy("this")
  private long changedSinceFlush;

  @GuardedBy("this")
  private int shrunkPeriods;

  /// What one period calls for.
  enum Action {
    NONE,
    FLUSH,
    COMPACT
  }

  SpaceReclaimer(RocksDatabase database) throws RocksDBException {
    this(database, SLICE_BYTES);
  }

  SpaceReclaimer(RocksDatabase database, long sliceBytes) throws RocksDBException {
    this.database = database;
    this.sliceBytes = sliceBytes;
    this.shrunk = NodeStateTable.number(database, NodeStateTable.SHRUNK);
    this.recorded = shrunk;
  }

  /// Counts a write.
  ///
  /// @param before the bytes that it replaces or deletes
  /// @param after the bytes that it stores
  synchronized void count(long before, long after) {
    shrunk = Math.max(0, shrunk + before - after);
    replaced += before;
    changedInPeriod += before + after;
    changedSinceFlush += before + after;
  }

  /// Counts the read of a register.
  void countRead() {
    readsInPeriod.increment();
  }

  /// Adds to a batch how far the data has shrunk, so that a restart does not forget it.
  synchronized void record(WriteBatch batch) throws RocksDBException {
    if (Math.abs(shrunk - recorded) >= MIN_BYTES) {
      recorded = shrunk;
      batch.put(database.node(), NodeStateTable.SHRUNK, NodeStateTable.bytes(shrunk));
    }
  }

  /// Ends a period, and does what is due.
  Action run() throws RocksDBException {
    if (next.isEmpty()) {
      Action due = endPeriod(database.tableBytes());
      if (due != Action.NONE) {
        database.flush();
      }
      if (due != Action.COMPACT) {
        return due;
      }
    }
    next = database.compact(next.orElse(new byte[0]), sliceBytes);
    if (next.isEmpty()) {
      synchronized (this) {
        shrunk = Math.max(0, shrunk - reclaiming);
      }
    }
    return Action.COMPACT;
  }

  /// A value that was replaced by one of its size takes space only as long as the new one is above
  /// the last level.
  private synchronized Action endPeriod(RocksDatabase.TableBytes tables) {
    boolean isQuiet = changedInPeriod + READ_BYTES * readsInPeriod.sumThenReset() < QUIET_BYTES;
    changedInPeriod = 0;
    shrunkPeriods = isShare(shrunk, SHRUNK_DIVISOR, tables) ? shrunkPeriods + 1 : 0;
    long stale = Math.min(replaced, tables.aboveLastLevel());
    if (shrunkPeriods >= (isQuiet ? 1 : BUSY_PERIODS)
        || isQuiet && isShare(stale, REPLACED_DIVISOR, tables)) {
      reclaiming = shrunk;
      shrunkPeriods = 0;
      replaced = 0;
      changedSinceFlush = 0;
      return Action.COMPACT;
    }
    if (isQuiet && changedSinceFlush >= FLUSH_BYTES) {
      changedSinceFlush = 0;
      return Action.FLUSH;
    }
    return Action.NONE;
  }

  private static boolean isShare(long bytes, int divisor, RocksDatabase.TableBytes tables) {
    return bytes >= Math.max(MIN_BYTES, tables.all() / divisor);
  }
}
