package io.trefoil.storage.rocks;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import io.trefoil.core.node.WriteCounter;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.files.Folders;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.DiskSpace;
import io.trefoil.storage.DiskSpaceGuard;
import io.trefoil.storage.Store;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.StoreSettings;
import io.trefoil.storage.UnusableDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.jboss.logging.Logger;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// Keeps a node's state in RocksDB, one write batch and one sync per commit.
///
/// There are three column families. `node` holds the identity, the votes and the map under fixed
/// names. The default one holds the registers under [RegisterKey]s, so that a partition is one
/// range, in the order of its keys. `index` has the keys of all partitions in their order: the
/// [IndexTable].
///
/// After a loss of power the last entries of the log may be incomplete. They are dropped on
/// opening; none of them was ever reported as durable. Any other damage sets the [DamageMark],
/// whoever finds it, and the next opening runs the [StoreRepair].
public final class RocksStore implements Store {

  private static final Logger LOG = Logger.getLogger(RocksStore.class);

  /// How often the MANIFEST's checksum is recorded, and RocksDB is asked for failures.
  private static final Duration CHECK_PERIOD = Duration.ofSeconds(1);

  private final DataDirectory directory;
  private final DiskSpaceGuard diskSpaceGuard;
  private final RocksDatabase database;
  private final StoreCodecs codecs;
  private final RecoveredState recoveredState;
  private final IndexTable index;
  private final ChangeLogTable log;
  private final RowCache cache;
  private final RegisterReader reader;
  private final DamageMark mark;
  private final SpaceReclaimer reclaimer;
  private final ManifestChecksum manifest;
  private final TableVerifier verifier;
  private final IndexUpgrade upgrade;

  /// Has two threads, so that a long compaction does not delay the other work.
  private final ScheduledExecutorService maintenance =
      Executors.newScheduledThreadPool(
          2, Thread.ofPlatform().daemon().name("trefoil-maintenance-", 0).factory());

  private final AtomicBoolean hasMaintenanceFailed = new AtomicBoolean();
  private volatile boolean hasSetAside;

  /// Only the thread that commits uses it.
  private final WriteCounter writes;

  /// What the cache must learn once the running commit is in the database.
  private final List<Runnable> cacheUpdates = new ArrayList<>();

  @GuardedBy("this")
  private boolean isReclaimRefused;

  @GuardedBy("this")
  private boolean isClosed;

  private RocksStore(
      DataDirectory directory,
      DiskSpaceGuard diskSpaceGuard,
      RocksDatabase database,
      StoreCodecs codecs,
      RowCache cache,
      RecoveredState recoveredState)
      throws RocksDBException {
    this.directory = directory;
    this.diskSpaceGuard = diskSpaceGuard;
    this.database = database;
    this.codecs = codecs;
    this.recoveredState = recoveredState;
    this.index = new IndexTable(database, directory);
    this.log = new ChangeLogTable(database, codecs);
    this.mark = new DamageMark(directory);
    this.reclaimer = new SpaceReclaimer(database);
    directory.shutOthersOut();
    this.manifest = new ManifestChecksum(directory.databaseFolder());
    this.verifier = new TableVerifier(database);
    this.hasSetAside = Files.exists(directory.setAsideFolder());
    this.cache = cache;
    this.reader =
        new RegisterReader(database, codecs, index, mark, cache, recoveredState.damaged());
    this.upgrade = new IndexUpgrade(database, index, reader);
    this.writes = new WriteCounter(recoveredState.writes());
  }

  /// Opens a data directory and counts the start; creates the directory if it is missing. A damaged
  /// store is repaired first, which takes as long as copying it.
  ///
  /// @param random makes the identity at first use; must not be predictable from another node's
  /// @throws UnusableDirectoryException with a message for the operator
  public static RocksStore open(StoreSettings settings, StoreCodecs codecs, RandomGenerator random)
      throws UnusableDirectoryException {
    Path path = settings.directory();
    DataDirectory directory = DataDirectory.open(path);
    try {
      DiskSpaceGuard diskSpaceGuard =
          new DiskSpaceGuard(path, settings.reserveBytes(), System::nanoTime);
      diskSpaceGuard.check();
      RocksLibrary.load(directory.libraryFolder());
      var mark = new DamageMark(directory);
      StoreRepair.runIfDue(directory, codecs, settings.memoryBytes());
      try {
        return start(directory, diskSpaceGuard, settings, codecs, random);
      } catch (RocksDBException failure) {
        mark.note(failure);
        if (!mark.isSet()) {
          throw failure;
        }
      }
      StoreRepair.runIfDue(directory, codecs, settings.memoryBytes());
      return start(directory, diskSpaceGuard, settings, codecs, random);
    } catch (RocksDBException | IOException | RuntimeException failure) {
      directory.close();
      throw failure instanceof UnusableDirectoryException unusable
          ? unusable
          : new UnusableDirectoryException(path, "cannot be opened", failure);
    }
  }

  private static RocksStore start(
      DataDirectory directory,
      DiskSpaceGuard diskSpaceGuard,
      StoreSettings settings,
      StoreCodecs codecs,
      RandomGenerator random)
      throws RocksDBException, IOException {
    RocksDatabase database = RocksDatabase.open(directory, settings.memoryBytes());
    try {
      RecoveredState recoveredState =
          new NodeStateTable(settings.directory(), database, codecs)
              .start(settings.cluster(), random);
      var cache = new RowCache(settings.rowCacheBytes());
      var store =
          new RocksStore(directory, diskSpaceGuard, database, codecs, cache, recoveredState);
      store.manifest.update(database.db());
      store.repeat(CHECK_PERIOD, store::check);
      store.repeat(SpaceReclaimer.PERIOD, store.reclaimer::run);
      store.repeat(TableVerifier.PERIOD, store.verifier::run);
      store.repeat(IndexUpgrade.PERIOD, store.upgrade::run);
      return store;
    } catch (RocksDBException | IOException | RuntimeException failure) {
      database.close();
      throw failure;
    }
  }

  /// Background work of the store.
  private interface MaintenanceTask {
    void run() throws RocksDBException, IOException;
  }

  private void repeat(Duration period, MaintenanceTask task) {
    long millis = period.toMillis();
    maintenance.scheduleWithFixedDelay(() -> attempt(task), millis, millis, TimeUnit.MILLISECONDS);
  }

  /// A failure would be repeated every second, so only the first one is logged.
  private void attempt(MaintenanceTask task) {
    try {
      task.run();
    } catch (RocksDBException | IOException | RuntimeException failure) {
      mark.note(failure);
      if (!mark.isSet() && !maintenance.isShutdown() && !hasMaintenanceFailed.getAndSet(true)) {
        LOG.warnf("Background work of the store has failed: %s", failure.getMessage());
      }
    }
  }

  private void check() throws RocksDBException, IOException {
    hasSetAside = Files.exists(directory.setAsideFolder()); // An operator may have deleted it.
    database.checkBackgroundWork();
    manifest.update(database.db());
  }

  /// Verifies the next tables now, for tests that do not wait for [TableVerifier#PERIOD].
  void verifyTables() {
    attempt(verifier::run);
  }

  /// Gives disk space back, for tests that do not wait for [SpaceReclaimer#PERIOD].
  SpaceReclaimer reclaimer() {
    return reclaimer;
  }

  @Override
  public RecoveredState recovered() {
    return recoveredState;
  }

  @Override
  public void commit(List<Write> group, boolean durable) throws IOException {
    diskSpaceGuard.check();
    raiseVersion(group);
    try (WriteBatch batch = new WriteBatch()) {
      for (Write write : group) {
        if (readsStore(write)) {
          log.flush(batch);
          database.write(batch, false);
          batch.clear();
        }
        put(batch, write);
        writes.add(write);
      }
      log.flush(batch);
      batch.put(database.node(), NodeStateTable.WRITES, NodeStateTable.bytes(writes.counted()));
      reclaimer.record(batch);
      database.write(batch, durable);
      cacheUpdates.forEach(Runnable::run);
    } catch (RocksDBException failure) {
      mark.note(failure);
      throw new IOException("The store cannot be written: " + failure.getMessage(), failure);
    } finally {
      cacheUpdates.clear();
      log.discard();
    }
  }

  /// The version rises before any write of the group is prepared. Otherwise the [IndexUpgrade]
  /// could begin while a batch without sizes has yet to be written.
  private void raiseVersion(List<Write> group) throws IOException {
    for (Write write : group) {
      if (write instanceof Write.OfMap(MapWrite ofMap)) {
        directory.raiseVersion(ofMap.version());
      }
    }
  }

  @Override
  public void sync() throws IOException {
    try {
      database.sync();
    } catch (RocksDBException failure) {
      mark.note(failure);
      throw new IOException("The store cannot be synced: " + failure.getMessage(), failure);
    }
  }

  /// Whether all earlier writes must be in the database before this one. The rows of an erased
  /// partition in the index are found by reading its registers.
  private static boolean readsStore(Write write) {
    return switch (write) {
      case Write.OfRegister(RegisterWrite.ReplicasChanged(_, var erased)) -> !erased.isEmpty();
      case Write.OfRegister(RegisterWrite.SetAside _), Write.OfView(ViewWrite.Freeze _) -> true;
      default -> false;
    };
  }

  private void setCopyAside() throws RocksDBException, IOException {
    Path place = directory.placeAside();
    database.checkpoint(place);
    hasSetAside = true;
    LOG.errorf(
        "The other nodes have given up replicas of this node, and continued without their last writes."
            + " This node erases them, and keeps its old store in %s. To get the values out, run"
            + " 'trefoil recovery dump %<s'.",
        place.toAbsolutePath());
  }

  @Override
  public Register load(int partition, Key key) throws IOException {
    return reader.load(partition, key);
  }

  @Override
  public Optional<Register> loadFromMemory(int partition, Key key) {
    reclaimer.countRead();
    return reader.loadFromMemory(partition, key);
  }

  @Override
  public ScanPage scan(Selection selection, int maxBytes) throws IOException {
    return reader.scan(selection, maxBytes);
  }

  @Override
  public void leaveOut(int partition) {
    reader.leaveOut(partition);
  }

  @Override
  public DiskSpace space() throws IOException {
    DiskSpace space = diskSpaceGuard.space();
    diskSpaceGuard.keepSpare();
    if (space.isFull()) {
      reclaim();
    }
    return space;
  }

  /// Frees the space of deleted values. While the disk is full this is called all the time, so only
  /// the first failure is logged. It is synchronized with closing, because the thread that measures
  /// the disk may still call it then.
  private synchronized void reclaim() {
    if (isClosed) {
      return;
    }
    try {
      database.reclaim();
      isReclaimRefused = false;
    } catch (RocksDBException failure) {
      if (!isReclaimRefused) {
        isReclaimRefused = true;
        LOG.warnf("The space of deleted values cannot be given back: %s", failure.getMessage());
      }
    }
  }

  @Override
  public boolean isDamaged() {
    return mark.isSet();
  }

  @Override
  public Optional<Path> setAside() {
    return Optional.of(directory.setAsideFolder()).filter(_ -> hasSetAside);
  }

  @Override
  public void deleteSetAside() throws IOException {
    Folders.delete(directory.setAsideFolder());
    hasSetAside = false;
  }

  @Override
  public synchronized long memoryBytes() {
    return isClosed ? 0 : database.memoryBytes() + cache.bytes();
  }

  @Override
  public boolean blocks() {
    return true;
  }

  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    maintenance.shutdown();
    database.cancelCompaction();
    maintenance.close();
    attempt(this::check);
    reader.discardAll();
    database.close();
    directory.close();
  }

  private void put(WriteBatch batch, Write write) throws RocksDBException, IOException {
    switch (write) {
      case Write.OfRegister(RegisterWrite change) -> put(batch, change);
      case Write.OfView(ViewWrite.Freeze(long view)) -> reader.freeze(view);
      case Write.OfView(ViewWrite.Discard(long view)) -> reader.discard(view);
      case Write.OfLog(var head) -> log.put(batch, head);
      case Write.AtStop(var saved) ->
          batch.put(database.node(), NodeStateTable.SAVED, codecs.saved().encode().apply(saved));
      case Write.OfMap(MapWrite.GenesisVote vote) ->
          batch.put(database.node(), NodeStateTable.VOTE, codecs.votes().encode().apply(vote));
      case Write.OfMap(MapWrite.CouncilVote vote) ->
          batch.put(
              database.node(),
              NodeStateTable.COUNCIL_VOTE,
              codecs.councilVotes().encode().apply(vote));
      case Write.OfMap(MapWrite.Remembered store) ->
          batch.put(
              database.node(),
              NodeStateTable.store(store.node()),
              codecs.stores().encode().apply(store));
      case Write.OfMap(MapWrite.Forgotten(NodeId node)) ->
          batch.delete(database.node(), NodeStateTable.store(node));
      case Write.OfMap(MapWrite.Confirmed _) -> {
        // The write counter has handled it.
      }
      case Write.OfMap(MapWrite.Voided _) ->
          batch.put(database.node(), NodeStateTable.VOID, new byte[0]);
      case Write.OfMap(MapWrite.Adopted(var map)) ->
          batch.put(database.node(), NodeStateTable.MAP, codecs.maps().encode().apply(map));
    }
  }

  private void put(WriteBatch batch, RegisterWrite write) throws RocksDBException, IOException {
    switch (write) {
      case RegisterWrite.Changed(
              int partition,
              Key key,
              Indexed before,
              Register register,
              var row) -> {
        byte[] name = RegisterKey.of(partition, key);
        byte[] value = codecs.registers().encode().apply(register);
        batch.put(name, value);
        cacheUpdates.add(cache.update(name, value));
        update(batch, partition, key, before, Indexed.of(register));
        row.ifPresent(log::add);
      }
      case RegisterWrite.Page(List<RegisterWrite.Changed> registers) -> {
        for (RegisterWrite.Changed each : registers) {
          put(batch, each);
        }
      }
      case RegisterWrite.Collected(PartitionReplica replica, Key key, Indexed before) -> {
        byte[] name = RegisterKey.of(replica.partition(), key);
        batch.delete(name);
        cacheUpdates.add(cache.update(name, RowCache.ABSENT));
        update(batch, replica.partition(), key, before, Indexed.NOT);
        put(batch, replica);
      }
      case RegisterWrite.Unlisted(_, Key key) -> index.unlist(batch, key);
      case RegisterWrite.SetAside _ -> setCopyAside();
      case RegisterWrite.ReplicasChanged(List<PartitionReplica> kept, List<Integer> erased) -> {
        for (int partition : erased) {
          reclaimer.count(index.erase(batch, partition, reader::decode), 0);
          reader.erased(partition);
          batch.deleteRange(RegisterKey.first(partition), RegisterKey.first(partition + 1));
          batch.delete(database.node(), NodeStateTable.replica(partition));
          batch.delete(database.node(), NodeStateTable.damage(partition));
        }
        if (!erased.isEmpty()) {
          cacheUpdates.add(cache::clear);
        }
        for (PartitionReplica replica : kept) {
          put(batch, replica);
        }
      }
    }
  }

  /// Tells the index and the reclaimer that a register changes.
  private void update(WriteBatch batch, int partition, Key key, Indexed before, Indexed after)
      throws RocksDBException {
    index.update(batch, partition, key, before, after);
    reclaimer.count(bytes(key, before), bytes(key, after));
  }

  private static int bytes(Key key, Indexed register) {
    return register.bytes() == 0 ? 0 : key.bytes() + register.bytes();
  }

  private void put(WriteBatch batch, PartitionReplica replica) throws RocksDBException {
    batch.put(
        database.node(),
        NodeStateTable.replica(replica.partition()),
        codecs.replicas().encode().apply(replica));
  }
}
