package io.trefoil.storage.rocks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/// Verifies the checksums of the tables that the scrub does not read: those of the node's own state
/// and of the index. Damage in them could otherwise build up unseen on several nodes, and then be
/// found on all of them in one rolling restart.
final class TableVerifier {

  /// The time between two calls of [#run].
  static final Duration PERIOD = Duration.ofSeconds(30);

  /// A call begins no further table after it has read this much.
  private static final long PERIOD_BYTES = 16L << 20;

  private final RocksDatabase database;

  /// The name of the table after which the next call continues; empty to begin with the first.
  private String last = "";

  TableVerifier(RocksDatabase database) {
    this.database = database;
  }

  /// Reads the next tables, in the order of their names.
  ///
  /// @throws RocksDBException if one is damaged
  void run() throws RocksDBException {
    long bytes = 0;
    for (LiveFileMetaData table : tables()) {
      if (bytes >= PERIOD_BYTES) {
        return;
      }
      if (table.fileName().compareTo(last) > 0) {
        last = table.fileName();
        bytes += table.size();
        verify(table);
      }
    }
    last = "";
  }

  private void verify(LiveFileMetaData table) throws RocksDBException {
    try (Options options = new Options();
        SstFileReader reader = new SstFileReader(options)) {
      reader.open(Path.of(table.path(), table.fileName()).toString());
      reader.verifyChecksum();
    } catch (RocksDBException failure) {
      // A compaction may have deleted the table meanwhile.
      if (tables().stream().anyMatch(live -> live.fileName().equals(table.fileName()))) {
        throw failure;
      }
    }
  }

  private List<LiveFileMetaData> tables() {
    return database.db().getLiveFilesMetaData().stream()
        .filter(table -> !Arrays.equals(table.columnFamilyName(), RocksDB.DEFAULT_COLUMN_FAMILY))
        .sorted(Comparator.comparing(LiveFileMetaData::fileName))
        .toList();
  }
}
