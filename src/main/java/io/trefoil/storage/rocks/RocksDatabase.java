package io.trefoil.storage.rocks;

import io.trefoil.files.Folders;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.FileDescriptors;
import io.trefoil.storage.StoreSettings;
import io.trefoil.storage.rocks.LogFile.TornEnd;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.Checkpoint;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.HashLinkedListMemTableConfig;
import org.rocksdb.Holder;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.TablePropertiesCollectorFactory;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/// An open RocksDB database, with all native objects that must be closed together with it.
public final class RocksDatabase implements AutoCloseable {

  /// The block cache has only 2^1 shards. A block that is larger than a shard is never cached, and
  /// older tables have their whole index in one block.
  private static final int BLOCK_CACHE_PART_BITS = 1;

  /// The share of the block cache in which indexes and filters are not pushed out by values.
  /// Otherwise a lookup in a large store would often have to read its index from the disk.
  private static final double INDEX_CACHE_SHARE = 0.8;

  /// Only one in so many keys of a table's index is stored whole, which halves the index.
  private static final int INDEX_RESTART_INTERVAL = 16;

  /// A compaction writes its output before it deletes its input. With these sizes it needs about
  /// 130 MiB for that, whatever the size of the store, so that the reserve of the disk is enough.
  private static final long WRITE_BUFFER_BYTES = 16L << 20;

  private static final long FIRST_LEVEL_BYTES = 64L << 20;
  private static final long TABLE_BYTES = 16L << 20;

  /// Deleted rows of the index slow listings down until they are compacted. So its tables are
  /// small, and compacted soon.
  private static final long INDEX_BUFFER_BYTES = 4L << 20;

  private static final int INDEX_FILES = 2;

  /// About how much log must be read at most when a node starts after a crash.
  private static final long MAX_LOG_BYTES = 128L << 20;

  /// Reading [#MAX_LOG_BYTES] of log takes seconds, so this is ample.
  private static final Duration MAX_OPEN_TIME = Duration.ofMinutes(2);

  /// A new table goes to the disk in parts of this size. Otherwise it would go all at once, and a
  /// sync of the log would wait behind it.
  private static final long BYTES_PER_SYNC = 1L << 20;

  /// The [ManifestChecksum] reads the whole file, so RocksDB begins a new one early.
  private static final long MAX_MANIFEST_BYTES = 4L << 20;

  /// A deleted table takes space as long as it is open. So a repair keeps few of them open.
  private static final int REPAIR_OPEN_FILES = 32;

  private static final double BLOOM_BITS_PER_KEY = 10;

  /// The share of a write buffer that holds a Bloom filter of its keys, so that most reads need not
  /// search the buffer.
  private static final double WRITE_BUFFER_FILTER_SHARE = 0.01;

  /// The write buffer of the registers is a hash table by partition, because one list of all rows
  /// is slow to search. A list with more rows becomes a skip list. An iterator that is not limited
  /// to one partition must sort the whole buffer first; see [RegisterScan#within].
  private static final int WRITE_BUFFER_LISTS = 16_384;

  private static final int MAX_LIST_ROWS = 32;

  /// A table is compacted soon if this share of its rows are deletions. Until then the values that
  /// they delete take space.
  private static final double DELETIONS = 0.25;

  /// A table is also compacted soon if any `PART_ROWS` consecutive rows contain `PART_DELETIONS`
  /// deletions.
  private static final int PART_ROWS = 128;

  private static final int PART_DELETIONS = 64;

  /// The file that names the MANIFEST. A database exists as soon as this file does.
  static final String CURRENT = "CURRENT";

  private static final String BACKGROUND_ERRORS = "rocksdb.background-errors";
  private static final String NEW_DELETIONS = "rocksdb.num-deletes-active-mem-table";

  private final List<AutoCloseable> natives;
  private final RocksDB db;
  private final Cache cache;
  private final ColumnFamilyHandle registers;
  private final ColumnFamilyHandle node;
  private final ColumnFamilyHandle index;
  private final WriteOptions withSync = new WriteOptions().setSync(true);
  private final WriteOptions withoutSync = new WriteOptions();
  private final ReadOptions memoryOnly = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER);
  private final CompactRangeOptions wholly =
      new CompactRangeOptions()
          .setExclusiveManualCompaction(false)
          .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
  private final SyncWatermark watermark;

  /// For sync notes; 0 in a database that is only read.
  private long salt;

  private RocksDatabase(
      RocksDB db,
      Cache cache,
      List<ColumnFamilyHandle> families,
      List<AutoCloseable> natives,
      SyncWatermark synced) {
    this.db = db;
    this.cache = cache;
    this.watermark = synced;
    this.registers = families.get(0);
    this.node = families.get(1);
    this.index = families.get(2);
    this.natives = natives;
  }

  /// Opens the database of a directory; creates it if it is missing.
  ///
  /// @param memoryBytes for its cache and its write buffers together
  /// @throws RocksDBException if it is damaged or holds less than was synced
  public static RocksDatabase open(DataDirectory directory, long memoryBytes)
      throws RocksDBException, IOException {
    return openToWrite(directory, RocksDB::open, MAX_OPEN_TIME, memoryBytes);
  }

  /// Opens a database for reading. Nothing is changed: not even the log is replayed.
  ///
  /// @throws RocksDBException as [#open]
  static RocksDatabase openReadOnly(Path folder, Path watermark)
      throws RocksDBException, IOException {
    SyncWatermark synced = SyncWatermark.readOnly(watermark);
    checkFiles(folder, synced);
    WALRecoveryMode mode =
        checkLogs(folder, synced).isEmpty()
            ? WALRecoveryMode.TolerateCorruptedTailRecords
            : WALRecoveryMode.PointInTimeRecovery;
    return open(
        folder,
        synced,
        (options, path, families, handles) ->
            RocksDB.openReadOnly(options.setWalRecoveryMode(mode), path, families, handles));
  }

  /// Opens a database for reading, although tables may be damaged or missing. Reading from these
  /// fails.
  ///
  /// @param watermark the file of its [SyncWatermark]
  /// @throws RocksDBException if its log or its MANIFEST is damaged
  static RocksDatabase openDamaged(Path folder, Path watermark)
      throws RocksDBException, IOException {
    if (Files.notExists(folder.resolve(CURRENT))) {
      throw missingCurrent();
    }
    SyncWatermark synced = SyncWatermark.readOnly(watermark);
    dropTornEnds(folder, synced);
    return open(folder, synced, RocksDatabase::openLeniently);
  }

  private static RocksDB openLeniently(
      DBOptions options,
      String path,
      List<ColumnFamilyDescriptor> families,
      List<ColumnFamilyHandle> handles)
      throws RocksDBException {
    options
        .setParanoidChecks(false)
        .setMaxOpenFiles(REPAIR_OPEN_FILES)
        .setTableCacheNumshardbits(0);
    return RocksDB.openReadOnly(options, path, families, handles);
  }

  /// A way to open a database.
  @FunctionalInterface
  public interface Opener {
    RocksDB open(
        DBOptions options,
        String path,
        List<ColumnFamilyDescriptor> families,
        List<ColumnFamilyHandle> handles)
        throws RocksDBException;
  }

  /// @param limit when to give up
  public static RocksDatabase open(DataDirectory directory, Opener opener, Duration limit)
      throws RocksDBException, IOException {
    return openToWrite(directory, opener, limit, StoreSettings.TOOL_BYTES);
  }

  private static RocksDatabase openToWrite(
      DataDirectory directory, Opener opener, Duration limit, long memoryBytes)
      throws RocksDBException, IOException {
    Path folder = directory.databaseFolder();
    SyncWatermark synced = SyncWatermark.open(directory.watermarkFile());
    dropTornEnds(folder, synced);
    long salt = LogCheck.keepSalt(folder);
    RocksDatabase database = open(folder, synced, opener, limit, memoryBytes);
    database.salt = salt;
    return database;
  }

  private static RocksDatabase open(Path folder, SyncWatermark synced, Opener opener)
      throws RocksDBException, IOException {
    return open(folder, synced, opener, MAX_OPEN_TIME, StoreSettings.TOOL_BYTES);
  }

  private static RocksDatabase open(
      Path folder, SyncWatermark synced, Opener opener, Duration limit, long memoryBytes)
      throws RocksDBException, IOException {
    Cache cache = new LRUCache(memoryBytes, BLOCK_CACHE_PART_BITS, false, INDEX_CACHE_SHARE);
    var buffers = new WriteBufferManager(memoryBytes / 2, cache);
    BloomFilter filter = new BloomFilter(BLOOM_BITS_PER_KEY);
    Options common = new Options();
    var deletions =
        TablePropertiesCollectorFactory.NewCompactOnDeletionCollectorFactory(
            PART_ROWS, PART_DELETIONS, DELETIONS);
    common.setTablePropertiesCollectorFactory(List.of(deletions));
    ColumnFamilyOptions family =
        familyOptions(common, cache, filter)
            .setMemtableWholeKeyFiltering(true)
            .setMemtablePrefixBloomSizeRatio(WRITE_BUFFER_FILTER_SHARE);
    // Only the last level is compressed. It has most of the data, and is rewritten least often.
    ColumnFamilyOptions registerFamily =
        new ColumnFamilyOptions(family)
            .setCompressionType(CompressionType.NO_COMPRESSION)
            .setBottommostCompressionType(CompressionType.LZ4_COMPRESSION)
            .useFixedLengthPrefixExtractor(Integer.BYTES)
            .setMemTableConfig(
                new HashLinkedListMemTableConfig()
                    .setBucketCount(WRITE_BUFFER_LISTS)
                    .setThresholdUseSkiplist(MAX_LIST_ROWS));
    ColumnFamilyOptions indexFamily =
        familyOptions(common, cache, filter)
            .setWriteBufferSize(INDEX_BUFFER_BYTES)
            .setLevel0FileNumCompactionTrigger(INDEX_FILES);
    DBOptions options = options().setWriteBufferManager(buffers);
    List<AutoCloseable> natives =
        List.of(
            options,
            family,
            registerFamily,
            indexFamily,
            common,
            deletions,
            filter,
            buffers,
            cache);
    List<ColumnFamilyDescriptor> families =
        List.of(
            new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, registerFamily),
            new ColumnFamilyDescriptor("node".getBytes(StandardCharsets.US_ASCII), family),
            new ColumnFamilyDescriptor("index".getBytes(StandardCharsets.US_ASCII), indexFamily));
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    try {
      String path = folder.toString();
      RocksDB db = within(limit, () -> opener.open(options, path, families, handles));
      RocksDatabase database = new RocksDatabase(db, cache, handles, natives, synced);
      database.checkEnd();
      return database;
    } catch (RocksDBException failure) {
      closeAll(natives);
      throw failure;
    }
  }

  /// Finds the damage that RocksDB handles badly. It would hang, or open an empty or an earlier
  /// database, and delete the tables that this one does not have.
  private static void checkFiles(Path folder, SyncWatermark synced)
      throws RocksDBException, IOException {
    if (Files.notExists(folder.resolve(CURRENT))
        && (synced.read() > 0 || !files(folder, "*.{sst,log}").isEmpty())) {
      throw missingCurrent();
    }
    new ManifestChecksum(folder).verify();
  }

  /// Checks the files, and cuts off what a loss of power has torn. The MANIFEST has no watermark,
  /// so its end is cut off only if nothing but zeros is lost.
  private static void dropTornEnds(Path folder, SyncWatermark synced)
      throws RocksDBException, IOException {
    checkFiles(folder, synced);
    for (Path manifest : files(folder, "MANIFEST-*")) {
      Optional<TornEnd> end =
          isCurrent(manifest) ? LogFile.read(manifest, _ -> {}) : Optional.empty();
      if (end.isPresent() && end.get().isBlank()) {
        end.get().drop();
      }
    }
    // The newest goes first, so that an interruption leaves no entries behind a gap.
    for (TornEnd end : checkLogs(folder, synced).reversed()) {
      end.drop();
    }
  }

  private static boolean isCurrent(Path manifest) throws IOException {
    Path current = manifest.resolveSibling(CURRENT);
    return Files.exists(current)
        && Files.readString(current, StandardCharsets.ISO_8859_1)
            .equals(manifest.getFileName() + "\n");
  }

  /// The parts of the logs that a loss of power has torn.
  ///
  /// @throws RocksDBException if a log is damaged, or a part that looks torn was synced
  private static List<TornEnd> checkLogs(Path folder, SyncWatermark watermark)
      throws RocksDBException, IOException {
    LogCheck logs = LogCheck.of(folder, files(folder, "[0-9]*.log"));
    long synced = Math.max(watermark.read(), logs.noted());
    if (!logs.torn().isEmpty() && logs.whole() < synced && !tablesReach(synced, folder)) {
      throw DamageMark.damage(
          "the log %s has a hole or ends early, but was synced up to entry %d"
              .formatted(logs.torn().getFirst().file().getFileName(), synced));
    }
    return logs.torn();
  }

  /// Whether the tables alone have all entries up to a sequence number, as they do before the first
  /// write to a new log. RocksDB is made to look for the logs in a folder that has none.
  private static boolean tablesReach(long sequence, Path folder)
      throws RocksDBException, IOException {
    String elsewhere = folder.toAbsolutePath().getParent().toString();
    Opener withoutLogs =
        (options, path, families, handles) ->
            openLeniently(options.setWalDir(elsewhere), path, families, handles);
    try (RocksDatabase tables = open(folder, SyncWatermark.unknown(), withoutLogs)) {
      return tables.db.getLatestSequenceNumber() >= sequence;
    } catch (RocksDBException failure) {
      if (DamageMark.isDamage(failure)) {
        return false;
      }
      throw failure;
    }
  }

  /// The files with such names, in the order of their numbers.
  private static List<Path> files(Path folder, String glob) throws IOException {
    List<Path> found = new ArrayList<>();
    if (Files.exists(folder)) {
      try (var files = Files.newDirectoryStream(folder, glob)) {
        files.forEach(found::add);
      }
    }
    found.sort(
        Comparator.comparingInt((Path file) -> file.toString().length()).thenComparing(f -> f));
    return found;
  }

  private static RocksDBException missingCurrent() {
    return DamageMark.damage("the file " + CURRENT + " is missing");
  }

  /// Opens the database on a thread of its own. With a damaged MANIFEST, RocksDB can search for
  /// hours, and only the end of the process stops it. So the caller gets an explanation and can end
  /// the process.
  private static RocksDB within(Duration limit, Callable<RocksDB> opening)
      throws RocksDBException, IOException {
    var attempt = new FutureTask<>(opening);
    Thread.ofPlatform().daemon().name("trefoil-open").start(attempt);
    try {
      return attempt.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failure) {
      if (failure.getCause() instanceof RocksDBException cause) {
        throw cause;
      }
      throw new IOException("The store cannot be opened: " + failure.getCause(), failure);
    } catch (TimeoutException failure) {
      throw new IOException(
          "The store could not be opened within "
              + limit.toSeconds()
              + " s. Its file MANIFEST may be damaged. If the other nodes are healthy, move the"
              + " data directory away: this node then starts as a new one.",
          failure);
    } catch (InterruptedException failure) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("Opening the store was interrupted.");
    }
  }

  /// The database; its default column family holds the registers.
  public RocksDB db() {
    return db;
  }

  /// The column family of registers.
  ColumnFamilyHandle registers() {
    return registers;
  }

  /// The column family of the node's own state.
  ColumnFamilyHandle node() {
    return node;
  }

  /// The column family of the [IndexTable].
  ColumnFamilyHandle index() {
    return index;
  }

  /// Reads a row of the registers from the write buffers, the filters and the block cache. This
  /// reads no file, and so can meet no damage.
  ///
  /// @return [RowCache#ABSENT] if there is no such row; empty if only the disk can tell
  Optional<byte[]> getFromMemory(byte[] name) {
    var value = new Holder<byte[]>();
    return db.keyMayExist(memoryOnly, name, value)
        ? Optional.ofNullable(value.getValue()).filter(found -> found.length > 0)
        : Optional.of(RowCache.ABSENT);
  }

  /// Writes a batch, with a [sync note][LogCheck] at its end. Batches are written one at a time, so
  /// that the sequence number tells what was synced.
  ///
  /// @param durable whether the batch must be synced before this returns
  synchronized void write(WriteBatch batch, boolean durable) throws RocksDBException {
    batch.putLogData(LogCheck.note(salt, watermark.read()));
    db.write(durable ? withSync : withoutSync, batch);
    if (durable) {
      watermark.raise(db.getLatestSequenceNumber());
    }
  }

  /// Syncs all batches written so far.
  synchronized void sync() throws RocksDBException {
    long written = db.getLatestSequenceNumber();
    db.syncWal();
    watermark.raise(written);
  }

  /// Makes a durable copy of the database in a new folder. The tables are hard links, so it takes
  /// space only as the database replaces them.
  void checkpoint(Path folder) throws RocksDBException, IOException {
    try (Checkpoint checkpoint = Checkpoint.create(db)) {
      checkpoint.createCheckpoint(folder.toString());
    }
    Folders.syncParent(folder);
  }

  /// Starts to free the space of recently deleted registers. Their deletions would otherwise stay
  /// in the write buffer until it is full, and free nothing on disk.
  void reclaim() throws RocksDBException {
    if (db.getLongProperty(registers, NEW_DELETIONS) > 0) {
      try (FlushOptions options = new FlushOptions()) {
        db.flush(options, registers);
      }
    }
  }

  /// The size of the tables in bytes.
  ///
  /// @param aboveLastLevel the part that may hide older rows
  record TableBytes(long all, long aboveLastLevel) {}

  TableBytes tableBytes() {
    int lastLevel = db.numberLevels() - 1;
    long all = 0;
    long above = 0;
    for (LiveFileMetaData table : db.getLiveFilesMetaData()) {
      all += table.size();
      above += table.level() < lastLevel ? table.size() : 0;
    }
    return new TableBytes(all, above);
  }

  /// Writes all buffers into tables, and waits for that. RocksDB then deletes the log.
  void flush() throws RocksDBException {
    try (FlushOptions options = new FlushOptions()) {
      db.flush(options, List.of(registers, node, index));
    }
  }

  /// Rewrites tables without their replaced and deleted rows. It begins at a row of the registers,
  /// and ends after about `bytes` of tables. The call that reaches the last register also rewrites
  /// the other two column families, which are small.
  ///
  /// @param from no bytes for the first row
  /// @return where the next call must begin; empty if this one has reached the end
  /// @throws RocksDBException also after [#cancelCompaction]
  Optional<byte[]> compact(byte[] from, long bytes) throws RocksDBException {
    Optional<byte[]> to = rowAfter(from, bytes);
    db.compactRange(registers, from.length == 0 ? null : from, to.orElse(null), wholly);
    if (to.isEmpty()) {
      db.compactRange(node, null, null, wholly);
      db.compactRange(index, null, null, wholly);
    }
    return to;
  }

  /// Where the tables of registers behind a row exceed this size; empty if they do not.
  private Optional<byte[]> rowAfter(byte[] from, long bytes) {
    List<LiveFileMetaData> tables =
        db.getLiveFilesMetaData().stream()
            .filter(table -> Arrays.equals(table.columnFamilyName(), RocksDB.DEFAULT_COLUMN_FAMILY))
            .filter(table -> Arrays.compareUnsigned(table.largestKey(), from) > 0)
            .sorted(Comparator.comparing(LiveFileMetaData::largestKey, Arrays::compareUnsigned))
            .toList();
    long sum = 0;
    for (LiveFileMetaData table : tables) {
      sum += table.size();
      if (sum > bytes) {
        return Optional.of(table.largestKey());
      }
    }
    return Optional.empty();
  }

  /// Ends the running call of [#compact] soon, and all later ones at once.
  void cancelCompaction() {
    wholly.setCanceled(true);
  }

  /// Throws the failure of a flush or a compaction that RocksDB began by itself, if there was one.
  /// RocksDB tells it only to the next write.
  void checkBackgroundWork() throws RocksDBException {
    if (db.getLongProperty(BACKGROUND_ERRORS) > 0) {
      try (WriteBatch nothing = new WriteBatch()) {
        write(nothing, false);
      }
    }
  }

  /// The bytes in the cache. The write buffers count against it.
  long memoryBytes() {
    return cache.getUsage();
  }

  /// Whether no register is stored.
  boolean isEmpty() throws RocksDBException {
    try (RocksIterator first = db.newIterator(registers)) {
      first.seekToFirst();
      first.status();
      return !first.isValid();
    }
  }

  /// Deletes everything.
  void clear() throws RocksDBException {
    for (ColumnFamilyHandle family : List.of(registers, node, index)) {
      try (WriteBatch batch = new WriteBatch();
          RocksIterator last = db.newIterator(family)) {
        last.seekToLast();
        last.status();
        if (last.isValid()) {
          batch.deleteRange(family, new byte[0], last.key());
          batch.delete(family, last.key());
          write(batch, true);
        }
      }
    }
  }

  @Override
  public void close() {
    registers.close();
    node.close();
    index.close();
    db.close();
    closeAll(List.of(withSync, withoutSync, memoryOnly, wholly));
    closeAll(natives);
  }

  private void checkEnd() throws RocksDBException {
    long found = db.getLatestSequenceNumber();
    if (found < watermark.read()) {
      close();
      throw DamageMark.damage(
          "the log ends at entry " + found + ", but was synced up to entry " + watermark.read());
    }
  }

  private static DBOptions options() {
    // Java has no methods for these. With the first, the MANIFEST lists the closed logs with their
    // sizes, so that a missing or truncated one is noticed. With the second, an iterator sees all
    // partitions unless it asks for only one.
    Properties more = new Properties();
    more.setProperty("track_and_verify_wals_in_manifest", "true");
    more.setProperty("prefix_seek_opt_in_only", "true");
    return DBOptions.getDBOptionsFromProps(more)
        .setAllowConcurrentMemtableWrite(false)
        .setMaxManifestFileSize(MAX_MANIFEST_BYTES)
        .setCreateIfMissing(true)
        .setCreateMissingColumnFamilies(true)
        .setParanoidChecks(true)
        .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
        .setMaxTotalWalSize(MAX_LOG_BYTES)
        .setMaxBackgroundJobs(2)
        .setBytesPerSync(BYTES_PER_SYNC)
        .setMaxOpenFiles(FileDescriptors.ofThisProcess().forTables())
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setKeepLogFileNum(4)
        .setStatsDumpPeriodSec(0);
  }

  private static ColumnFamilyOptions familyOptions(
      Options common, Cache cache, BloomFilter filter) {
    return new ColumnFamilyOptions(common)
        .setCompressionType(CompressionType.LZ4_COMPRESSION)
        .setWriteBufferSize(WRITE_BUFFER_BYTES)
        .setMaxBytesForLevelBase(FIRST_LEVEL_BYTES)
        .setTargetFileSizeBase(TABLE_BYTES)
        .setMaxCompactionBytes(FIRST_LEVEL_BYTES)
        .setTableFormatConfig(
            new BlockBasedTableConfig()
                .setBlockCache(cache)
                .setFilterPolicy(filter)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(true)
                .setIndexBlockRestartInterval(INDEX_RESTART_INTERVAL)
                .setEnableIndexCompression(false)
                .setCacheIndexAndFilterBlocks(true)
                .setPinL0FilterAndIndexBlocksInCache(true));
  }

  private static void closeAll(List<? extends AutoCloseable> natives) {
    for (AutoCloseable one : natives) {
      try {
        one.close();
      } catch (Exception failure) {
        throw new IllegalStateException("a native object cannot be closed", failure);
      }
    }
  }
}
