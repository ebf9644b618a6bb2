package io.trefoil.storage.rocks;

import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import io.trefoil.core.node.WriteCounter;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.DiskSpace;
import io.trefoil.storage.DiskSpaceGuard;
import io.trefoil.storage.Store;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.StoreSettings;
import io.trefoil.storage.UnusableDirectoryException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jboss.logging.Logger;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;

/// Keeps a node's state in RocksDB, one write batch and one sync per commit.
///
/// There are three column families. `node` holds the identity, the votes and the map under fixed
/// names. The default one holds the registers under [RegisterKey]s, so that a partition is one
/// range, in the order of its keys. `index` has the keys of all partitions in their order: the
/// [IndexTable].
///
/// After a loss of power the last entries of the log may be incomplete. They are dropped on
/// opening; none of them was ever reported as durable. If the log is damaged elsewhere, the node
/// does not start. If a table is damaged, the node loses its replica of the affected partitions.
public final class RocksStore implements Store {

  private static final Logger LOG = Logger.getLogger(RocksStore.class);

  private final DataDirectory directory;
  private final DiskSpaceGuard diskSpaceGuard;
  private final RocksDatabase database;
  private final StoreCodecs codecs;
  private final RecoveredState recoveredState;
  private final IndexTable index;
  private final RegisterReader reader;

  /// Only the thread that commits uses it.
  private final WriteCounter writes;

  private boolean isReclaimRefused;
  private boolean isClosed;

  private RocksStore(
      DataDirectory directory,
      DiskSpaceGuard diskSpaceGuard,
      RocksDatabase database,
      StoreCodecs codecs,
      RecoveredState recoveredState) {
    this.directory = directory;
    this.diskSpaceGuard = diskSpaceGuard;
    this.database = database;
    this.codecs = codecs;
    this.recoveredState = recoveredState;
    this.index = new IndexTable(database);
    this.reader = new RegisterReader(database, codecs, index, recoveredState.damaged());
    this.writes = new WriteCounter(recoveredState.writes());
  }

  /// Opens a data directory and counts the start; creates the directory if it is missing.
  ///
  /// @param random makes the identity at first use; must not be predictable from another node's
  /// @throws UnusableDirectoryException with a message for the operator
  public static RocksStore open(StoreSettings settings, StoreCodecs codecs, RandomGenerator random)
      throws UnusableDirectoryException {
    Path path = settings.directory();
    DataDirectory directory = DataDirectory.open(path);
    RocksDatabase database = null;
    try {
      DiskSpaceGuard diskSpaceGuard =
          new DiskSpaceGuard(path, settings.reserveBytes(), System::nanoTime);
      diskSpaceGuard.check();
      RocksLibrary.load(directory.libraryFolder());
      database = RocksDatabase.open(directory, settings.memoryBytes());
      RecoveredState recoveredState =
          new NodeStateTable(path, database, codecs).start(settings.cluster(), random);
      RocksStore store =
          new RocksStore(directory, diskSpaceGuard, database, codecs, recoveredState);
      store.completeIndex();
      return store;
    } catch (RocksDBException | IOException | RuntimeException failure) {
      if (database != null) {
        database.close();
      }
      directory.close();
      throw failure instanceof UnusableDirectoryException unusable
          ? unusable
          : new UnusableDirectoryException(path, "cannot be opened" + adviceFor(failure), failure);
    }
  }

  private static String adviceFor(Exception failure) {
    return RegisterReader.code(failure) == Status.Code.Corruption
        ? ". If the other nodes are healthy, move it away: this node then starts as a new one."
            + " It is damaged"
        : "";
  }

  /// Builds the index if it was found damaged.
  private void completeIndex() throws RocksDBException, IOException {
    boolean isMissing = database.db().get(database.node(), NodeStateTable.NO_INDEX) != null;
    if (isMissing) {
      index.build(reader::decode);
      database.db().delete(database.node(), NodeStateTable.NO_INDEX);
    }
  }

  @Override
  public RecoveredState recovered() {
    return recoveredState;
  }

  @Override
  public void commit(List<Write> group, boolean durable) throws IOException {
    diskSpaceGuard.check();
    try (WriteBatch batch = new WriteBatch()) {
      for (Write write : group) {
        if (erases(write)) {
          database.write(batch, false);
          batch.clear();
        }
        put(batch, write);
        writes.add(write);
      }
      batch.put(database.node(), NodeStateTable.WRITES, NodeStateTable.bytes(writes.counted()));
      database.write(batch, durable);
    } catch (RocksDBException failure) {
      throw new IOException("The store cannot be written: " + failure.getMessage(), failure);
    }
  }

  @Override
  public void sync() throws IOException {
    try {
      database.sync();
    } catch (RocksDBException failure) {
      throw new IOException("The store cannot be synced: " + failure.getMessage(), failure);
    }
  }

  /// Whether a write deletes whole partitions. Their rows in the index are found by reading the
  /// registers, so all earlier writes must be in the database by then.
  private static boolean erases(Write write) {
    return write instanceof Write.OfRegister(RegisterWrite.ReplicasChanged(_, List<Integer> erased))
        && !erased.isEmpty();
  }

  @Override
  public Register load(int partition, Key key) throws IOException {
    return reader.load(partition, key);
  }

  @Override
  public Optional<Register> loadFromMemory(int partition, Key key) throws IOException {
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
  public synchronized long memoryBytes() {
    return isClosed ? 0 : database.memoryBytes();
  }

  @Override
  public boolean blocks() {
    return true;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    database.close();
    directory.close();
  }

  private void put(WriteBatch batch, Write write) throws RocksDBException {
    switch (write) {
      case Write.OfRegister(RegisterWrite change) -> put(batch, change);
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

  private void put(WriteBatch batch, RegisterWrite write) throws RocksDBException {
    switch (write) {
      case RegisterWrite.Changed(int partition, Key key, Indexed before, Register register) -> {
        batch.put(RegisterKey.of(partition, key), codecs.registers().encode().apply(register));
        index.update(batch, partition, key, before, Indexed.of(register));
      }
      case RegisterWrite.Collected(PartitionReplica replica, Key key, Indexed before) -> {
        batch.delete(RegisterKey.of(replica.partition(), key));
        index.update(batch, replica.partition(), key, before, Indexed.NOT);
        put(batch, replica);
      }
      case RegisterWrite.Unlisted(_, Key key) -> index.unlist(batch, key);
      case RegisterWrite.ReplicasChanged(List<PartitionReplica> kept, List<Integer> erased) -> {
        for (int partition : erased) {
          index.erase(batch, partition, reader::decode);
          reader.erased(partition);
          batch.deleteRange(RegisterKey.first(partition), RegisterKey.first(partition + 1));
          batch.delete(database.node(), NodeStateTable.replica(partition));
          batch.delete(database.node(), NodeStateTable.damage(partition));
        }
        for (PartitionReplica replica : kept) {
          put(batch, replica);
        }
      }
    }
  }

  private void put(WriteBatch batch, PartitionReplica replica) throws RocksDBException {
    batch.put(
        database.node(),
        NodeStateTable.replica(replica.partition()),
        codecs.replicas().encode().apply(replica));
  }
}
