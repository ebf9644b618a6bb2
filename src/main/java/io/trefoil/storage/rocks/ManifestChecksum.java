package io.trefoil.storage.rocks;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/// A checksum of the synced part of RocksDB's file MANIFEST, which lists the tables.
///
/// If the end of that file is cut off, RocksDB takes this for an incomplete last entry. It then
/// opens an earlier list, and deletes the newer tables with their data. So the checksum is verified
/// before RocksDB opens anything. Like the [SyncWatermark], it may be behind or missing, which only
/// weakens the check.
final class ManifestChecksum {

  private static final String FILE = "manifest-checksum";
  private static final String PREFIX = "MANIFEST-";

  /// The number of the MANIFEST, its length and its checksum. The file has them twice, so that
  /// damage to the file itself is not taken for damage to the MANIFEST.
  private static final int BYTES = 3 * Long.BYTES;

  private final Path folder;

  @GuardedBy("this")
  private long length;

  @GuardedBy("this")
  private long number;

  /// @param folder the database's
  ManifestChecksum(Path folder) {
    this.folder = folder;
  }

  /// Records the present state of an open database, if it has changed.
  synchronized void update(RocksDB db) throws RocksDBException, IOException {
    RocksDB.LiveFiles live = db.getLiveFiles(false);
    String name = live.files.stream().filter(file -> file.contains(PREFIX)).findAny().orElseThrow();
    long current = Long.parseLong(name.substring(name.indexOf(PREFIX) + PREFIX.length()));
    if (current == number && live.manifestFileSize == length) {
      return;
    }
    try {
      long sum = checksum(current, live.manifestFileSize);
      ByteBuffer twice = ByteBuffer.allocate(2 * BYTES);
      while (twice.hasRemaining()) {
        twice.putLong(current).putLong(live.manifestFileSize).putLong(sum);
      }
      Files.write(folder.resolve(FILE), twice.array());
      number = current;
      length = live.manifestFileSize;
    } catch (NoSuchFileException _) {
      // RocksDB has just begun a new MANIFEST. The next update records it.
    }
  }

  /// Compares the MANIFEST of a closed database with what was recorded.
  ///
  /// @throws RocksDBException if it is damaged
  void verify() throws RocksDBException, IOException {
    try {
      byte[] twice = Files.readAllBytes(folder.resolve(FILE));
      if (twice.length == 2 * BYTES && Arrays.equals(twice, 0, BYTES, twice, BYTES, 2 * BYTES)) {
        ByteBuffer recorded = ByteBuffer.wrap(twice);
        if (checksum(recorded.getLong(), recorded.getLong()) != recorded.getLong()) {
          throw DamageMark.damage("the file MANIFEST was changed or truncated");
        }
      }
    } catch (NoSuchFileException _) {
      // Nothing was recorded, or RocksDB has begun a new MANIFEST since.
    }
  }

  private long checksum(long manifest, long bytes) throws IOException {
    try (InputStream in =
        Files.newInputStream(folder.resolve(PREFIX + "%06d".formatted(manifest)))) {
      CRC32C sum = new CRC32C();
      sum.update(in.readNBytes(Math.toIntExact(bytes)));
      return sum.getValue();
    }
  }
}
