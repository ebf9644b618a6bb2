package io.trefoil.storage.rocks;

import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.storage.DamagedRegisterException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// Adds sizes to the rows of the [IndexTable] that were written without them, while the node
/// serves. It goes through the registers partition by partition, and continues after a restart.
///
/// A commit that changes a key's size writes its row anew, with the size. So if a row still has
/// none, the size of a register that was read earlier is still right. Only such rows are written,
/// and no commit comes between that check and the write.
final class IndexUpgrade {

  /// The pause between two runs. A run begins no further partition after this time.
  static final Duration PERIOD = Duration.ofMillis(100);

  private static final int PAGE_BYTES = 64 << 10;
  private static final long DONE = Integer.MAX_VALUE;

  private final RocksDatabase database;
  private final IndexTable index;
  private final RegisterReader reader;

  /// All rows of the partitions below this one have sizes.
  private long next;

  IndexUpgrade(RocksDatabase database, IndexTable index, RegisterReader reader)
      throws RocksDBException {
    this.database = database;
    this.index = index;
    this.reader = reader;
    this.next = NodeStateTable.number(database, NodeStateTable.SIZED);
  }

  /// Upgrades some partitions, if any are left and the data directory's version has sizes.
  void run() throws RocksDBException, IOException {
    if (next == DONE || !index.hasSizes()) {
      return;
    }
    long began = System.nanoTime();
    List<Integer> left =
        NodeStateTable.partitions(database, NodeStateTable.REPLICA).stream()
            .filter(partition -> partition >= next)
            .toList();
    int done = 0;
    while (done < left.size() && (done == 0 || System.nanoTime() - began < PERIOD.toNanos())) {
      upgrade(left.get(done++));
    }
    next = done < left.size() ? left.get(done) : DONE;
    try (WriteBatch batch = new WriteBatch()) {
      batch.put(database.node(), NodeStateTable.SIZED, NodeStateTable.bytes(next));
      database.write(batch, false);
    }
  }

  private void upgrade(int partition) throws RocksDBException, IOException {
    try {
      ScanPage page = new ScanPage(List.of(), false);
      while (!page.last()) {
        var after = page.registers().reversed().stream().findFirst().map(StoredRegister::key);
        page = reader.scan(new Selection.OfPartition(partition, after), PAGE_BYTES);
        addSizes(partition, page.registers());
      }
    } catch (DamagedRegisterException _) {
      // The reader has recorded the damage. The replica gets new rows when it is copied again.
    }
  }

  /// Gives sizes to those rows of these registers that have none now.
  void addSizes(int partition, List<StoredRegister> registers) throws RocksDBException {
    // The first look may wait for the disk. The second finds the rows in the cache.
    List<StoredRegister> candidates = withoutSize(registers);
    if (candidates.isEmpty()) {
      return;
    }
    try (WriteBatch batch = new WriteBatch()) {
      synchronized (database) { // Each write takes this lock.
        for (StoredRegister each : withoutSize(candidates)) {
          index.putSized(batch, partition, each.key(), Indexed.of(each.register()).size());
        }
        database.write(batch, false);
      }
    }
  }

  private List<StoredRegister> withoutSize(List<StoredRegister> registers) throws RocksDBException {
    List<StoredRegister> found = new ArrayList<>();
    for (StoredRegister each : registers) {
      byte[] row = database.db().get(database.index(), IndexTable.keyRow(each.key()));
      if (row != null && IndexTable.sizeOf(ByteBuffer.wrap(row)) == Indexed.UNKNOWN_SIZE) {
        found.add(each);
      }
    }
    return found;
  }
}
