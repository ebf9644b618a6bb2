package io.trefoil.storage.rocks;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.model.Key;
import io.trefoil.storage.DataDirectory;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

@Tag("slow")
class RocksDatabaseTest {

  private static final int KEYS = 800_000;
  private static final int LARGE = 1 << 20;

  /// A table with as many keys has a filter and an index of 1 MB each. They must be kept in memory.
  @Test
  void aKeyThatWasReadOnceIsReadFromMemoryHoweverLargeItsTable(@TempDir Path folder)
      throws Exception {
    try (DataDirectory directory = DataDirectory.open(folder.resolve("data"))) {
      RocksLibrary.load(directory.libraryFolder());
      try (RocksDatabase files = RocksDatabase.open(directory, 32 << 20)) {
        fill(files);
        byte[] key = RegisterKey.of(0, new Key("key 300000"));
        byte[] value = files.db().get(key);
        assertArrayEquals(value, files.getFromMemory(key).orElseThrow());
      }
    }
  }

  /// Few deletions of large values fill no buffer. So they would stay in memory, and the values on
  /// the disk, which is full.
  @Test
  void theSpaceOfDeletedValuesComesBackSoon(@TempDir Path folder) throws Exception {
    try (DataDirectory directory = DataDirectory.open(folder.resolve("data"))) {
      RocksLibrary.load(directory.libraryFolder());
      try (RocksDatabase files = RocksDatabase.open(directory, 32 << 20)) {
        var random = new Random(1);
        byte[] value = new byte[LARGE];
        for (int i = 0; i < 100; i++) {
          random.nextBytes(value);
          files.db().put(large(i), value);
        }
        files.db().compactRange();
        assertTrue(bytes(files) > 90 * LARGE, () -> "it has " + bytes(files));
        for (int i = 0; i < 80; i++) {
          files.db().delete(large(i));
        }
        await()
            .atMost(WaitLimit.MAX_WAIT)
            .until(
                () -> {
                  files.reclaim();
                  return bytes(files) < 50 * LARGE;
                });
      }
    }
  }

  private static byte[] large(int number) {
    return RegisterKey.of(0, new Key("large " + number));
  }

  private static long bytes(RocksDatabase files) {
    return files.db().getLiveFilesMetaData().stream().mapToLong(LiveFileMetaData::size).sum();
  }

  private static void fill(RocksDatabase files) throws Exception {
    try (WriteOptions options = new WriteOptions()) {
      for (int i = 0; i < KEYS; i += 1_000) {
        try (WriteBatch batch = new WriteBatch()) {
          for (int j = i; j < i + 1_000; j++) {
            batch.put(RegisterKey.of(0, new Key("key " + j)), new byte[100]);
          }
          files.db().write(options, batch);
        }
      }
    }
    files.db().compactRange();
  }
}
