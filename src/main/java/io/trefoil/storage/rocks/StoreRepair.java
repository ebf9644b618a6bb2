package io.trefoil.storage.rocks;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.files.Folders;
import io.trefoil.files.OwnerOnly;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.StoreCodecs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.jboss.logging.Logger;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;

/// Replaces a damaged database with a new one, before the node starts (docs/internals/storage.md).
///
/// It copies the node's own state, and then the replicas one by one, and builds their index. A
/// replica that cannot be read completely is marked as damaged: the node does not vote for it, and
/// copies it from the other nodes when the council allows that.
///
/// If the log, the MANIFEST or the node's own state is damaged, nobody knows which promises are
/// lost. Then nothing is copied, and the node starts with a new identity, as after the loss of its
/// disk.
///
/// Old tables are deleted as soon as all their rows are durable in the new database, so the disk
/// needs no room for both databases. What could not be copied is set aside. Every step can be
/// repeated, so a repair that was interrupted continues at the next start.
final class StoreRepair {

  private static final Logger LOG = Logger.getLogger(StoreRepair.class);

  private static final long BATCH_BYTES = 4L << 20;

  /// After about so many bytes, the progress is made durable and old tables are deleted.
  private static final long STEP_BYTES = 64L << 20;

  private final RocksDatabase from;
  private final RocksDatabase to;
  private final StoreCodecs codecs;
  private final IndexTable index;
  private final WriteBatch batch;
  private final TreeSet<Integer> damaged = new TreeSet<>();

  /// The old tables of registers that may be deleted. Those of level 0 stay: every scan opens all
  /// of them, so a repair that continues would find all partitions damaged without one.
  private final List<LiveFileMetaData> tables = new ArrayList<>();

  private long stepBytes;

  private StoreRepair(
      RocksDatabase from,
      RocksDatabase to,
      StoreCodecs codecs,
      IndexTable index,
      WriteBatch batch) {
    this.from = from;
    this.to = to;
    this.codecs = codecs;
    this.index = index;
    this.batch = batch;
    from.db().getLiveFilesMetaData().stream()
        .filter(table -> Arrays.equals(table.columnFamilyName(), RocksDB.DEFAULT_COLUMN_FAMILY))
        .filter(table -> table.level() > 0)
        .forEach(tables::add);
  }

  /// Repairs the database of a directory, if it has the [DamageMark] or its repair was interrupted.
  ///
  /// @param memoryBytes for the cache and the write buffers of the new database
  /// @throws RocksDBException if the disk fails in another way than by damage, such as being full
  static void runIfDue(DataDirectory directory, StoreCodecs codecs, long memoryBytes)
      throws RocksDBException, IOException {
    Path old = directory.repairFolder();
    if (Files.isDirectory(old)
        && Folders.isEmpty(old)
        && Files.exists(directory.databaseFolder())) {
      Folders.delete(old); // An operator has made it. A repair would have moved the database there.
    }
    if (Files.exists(directory.damageFile())) {
      if (Files.notExists(old)) {
        moveDatabase(directory, old);
      }
      Folders.delete(directory.damageFile());
    }
    if (Files.notExists(old)) {
      return;
    }
    LOG.warn("The store is damaged. The node tries to copy its data into new files.");
    try {
      finish(directory, copy(directory, codecs, memoryBytes));
    } catch (RocksDBException failure) {
      if (!DamageMark.isDamage(failure)) {
        throw failure;
      }
      giveUp(directory, failure);
    }
  }

  /// Moves the database away together with its watermark, which says nothing about the next one.
  private static void moveDatabase(DataDirectory directory, Path target) throws IOException {
    Path database = Files.createDirectories(directory.databaseFolder(), OwnerOnly.FOLDER);
    if (Files.exists(directory.watermarkFile())) {
      Folders.move(directory.watermarkFile(), watermarkIn(database, directory));
    }
    Folders.move(database, target);
  }

  private static Path watermarkIn(Path folder, DataDirectory directory) {
    return folder.resolve(directory.watermarkFile().getFileName());
  }

  /// @return the number of damaged replicas
  private static int copy(DataDirectory directory, StoreCodecs codecs, long memoryBytes)
      throws RocksDBException, IOException {
    Path old = directory.repairFolder();
    try (RocksDatabase from = RocksDatabase.openDamaged(old, watermarkIn(old, directory));
        RocksDatabase to = RocksDatabase.open(directory, memoryBytes);
        WriteBatch batch = new WriteBatch()) {
      var repair = new StoreRepair(from, to, codecs, new IndexTable(to, directory), batch);
      repair.copyNodeState();
      repair.copyReplicas();
      return repair.damaged.size();
    }
  }

  private static void finish(DataDirectory directory, int damaged) throws IOException {
    Path kept = directory.setAside(directory.repairFolder());
    if (damaged == 0) {
      Folders.delete(kept);
      if (Folders.isEmpty(directory.setAsideFolder())) {
        Folders.delete(directory.setAsideFolder());
      }
      LOG.info("The store is repaired, and nothing was lost.");
    } else {
      LOG.warnf(
          "The store is rewritten. Partitions that could not be read: %d. Their old files stay in %s"
              + " until the other nodes are known to have the data.",
          damaged, kept);
    }
  }

  /// What an unfinished copy holds is set aside too: its old tables may be deleted already.
  private static void giveUp(DataDirectory directory, RocksDBException failure) throws IOException {
    Path old = directory.repairFolder();
    if (Files.exists(directory.databaseFolder())) {
      moveDatabase(directory, Folders.unusedIn(old));
    }
    LOG.errorf(
        "The store cannot be repaired: %s. This node starts as a new one, and copies its data from"
            + " the other nodes. The old store stays in %s until they are known to have the data.",
        failure.getMessage(), directory.setAside(old));
  }

  /// The checksums that a clean stop has saved are left out, because registers may be lost. The
  /// change log is skipped without reading it, so that damage in it does not cost the identity.
  private void copyNodeState() throws RocksDBException {
    try (RocksIterator rows = from.db().newIterator(from.node())) {
      for (rows.seekToFirst(); ChangeLogTable.skip(rows).isValid(); rows.next()) {
        byte[] name = rows.key();
        if (!Arrays.equals(name, NodeStateTable.SAVED)
            && !Arrays.equals(name, NodeStateTable.REPAIRED)) {
          batch.put(to.node(), name, rows.value());
        }
      }
      rows.status();
    }
    write(true);
  }

  private void copyReplicas() throws RocksDBException, IOException {
    damaged.addAll(NodeStateTable.partitions(to, NodeStateTable.DAMAGED));
    long next = NodeStateTable.number(to, NodeStateTable.REPAIRED);
    for (int partition : NodeStateTable.partitions(to, NodeStateTable.REPLICA)) {
      if (partition >= next) {
        copyReplica(partition);
      }
      if (stepBytes >= STEP_BYTES) {
        finishStep(partition + 1);
      }
    }
    finishStep(Integer.MAX_VALUE);
  }

  private void copyReplica(int partition) throws RocksDBException {
    try (Slice end = new Slice(RegisterKey.first(partition + 1));
        ReadOptions options = RegisterScan.within(end);
        RocksIterator rows = from.db().newIterator(options)) {
      for (rows.seek(RegisterKey.first(partition)); rows.isValid(); rows.next()) {
        copyRow(partition, rows.key(), rows.value());
      }
      rows.status();
    } catch (RocksDBException | IllegalArgumentException failure) {
      if (failure instanceof RocksDBException && !DamageMark.isDamage(failure)) {
        throw failure;
      }
      damaged.add(partition);
      batch.put(to.node(), NodeStateTable.damage(partition), NodeStateTable.reason(failure));
    }
  }

  private void copyRow(int partition, byte[] place, byte[] stored) throws RocksDBException {
    Key key = RegisterKey.at(place);
    Indexed indexed = Indexed.of(codecs.registers().decode().apply(stored));
    batch.put(place, stored);
    index.update(batch, partition, key, Indexed.NOT, indexed);
    stepBytes += place.length + stored.length;
    if (batch.getDataSize() >= BATCH_BYTES) {
      write(false);
    }
  }

  /// Records that all partitions below `next` are done, and deletes the tables that have only such
  /// partitions, none of them damaged.
  private void finishStep(int next) throws RocksDBException, IOException {
    batch.put(to.node(), NodeStateTable.REPAIRED, NodeStateTable.bytes(next));
    write(true);
    stepBytes = 0;
    for (var each = tables.iterator(); each.hasNext(); ) {
      LiveFileMetaData table = each.next();
      int first = partitionAt(table.smallestKey());
      int last = partitionAt(table.largestKey());
      if (last < next && damaged.subSet(first, true, last, true).isEmpty()) {
        Files.deleteIfExists(Path.of(table.path(), table.fileName()));
        each.remove();
      }
    }
  }

  /// A table may also begin or end with the bound of a deleted range, which can be shorter.
  private static int partitionAt(byte... place) {
    return ByteBuffer.wrap(Arrays.copyOf(place, Integer.BYTES)).getInt();
  }

  private void write(boolean durable) throws RocksDBException {
    to.write(batch, durable);
    batch.clear();
  }
}
