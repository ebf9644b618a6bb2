package io.trefoil.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.runtime.CapturedLog;
import io.trefoil.runtime.host.WireStoreCodecs;
import io.trefoil.simulation.Seeds;
import io.trefoil.storage.FileDamage;
import io.trefoil.storage.UnusableDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// A loss of power leaves zeros in any pages of the log that were not synced. The node then keeps
/// its store. The same zeros in what was synced are damage.
class TornLogTest {

  private static final int PAGE = 4_096;
  private static final int SECTOR = 512;
  private static final int SYNCED = 20;
  private static final int BYTES = 1_000;

  @TempDir private Path folder;

  private FilledStore filled;
  private NodeId identity;

  @BeforeEach
  void fill() throws IOException {
    filled = new FilledStore(folder);
    identity = filled.store.recovered().id();
    putSynced(0, SYNCED);
  }

  @AfterEach
  void close() {
    filled.close();
  }

  /// The pages are counted from the one in which the synced part ends.
  @ParameterizedTest
  @CsvSource({
    "1, 20000, 0, 1",
    "1, 20000, 2, 3",
    "1, 20000, 2, 99",
    "1, 20000, 0, 99",
    "1, 200000, 3, 4",
    "1, 200000, 9, 30",
    "1, 200000, 48, 99",
    "300, 300, 0, 1",
    "300, 300, 5, 6",
    "8, 20000, 12, 13"
  })
  void zerosInWritesThatWereNotSyncedCostOnlyThoseWrites(int writes, int bytes, int from, int to)
      throws IOException {
    int synced = logBytes();
    filled.put(SYNCED, SYNCED + writes, bytes);
    filled.close();
    zero(log(), Math.max(synced, page(synced, from)), page(synced, to));
    byte[] torn = Files.readAllBytes(log());

    assertEquals(List.of(), check().messages());
    assertArrayEquals(torn, Files.readAllBytes(log()), "a check changes nothing");

    assertKept();
    int kept = SYNCED;
    while (!filled.load(kept).equals(Register.EMPTY)) {
      kept++;
    }
    assertTrue(kept < SYNCED + writes, "the torn write is gone");
    for (int n = kept; n < SYNCED + writes; n++) {
      assertEquals(Register.EMPTY, filled.load(n), "no write follows a lost one");
    }
    assertKept();
  }

  @Test
  void theFirstWriteOfANewLogMayBeTorn() throws Exception {
    filled.withFiles(database -> write(database, false));
    zero(log(), PAGE, 2 * PAGE);

    assertEquals(List.of(), check().messages());
    assertKept();
  }

  @Test
  void aTornLogDoesNotCostTheIdentityOfAStoreThatNeedsARepair() throws Exception {
    filled.withFiles(database -> write(database, false));
    zero(log(), PAGE, 2 * PAGE);
    Files.writeString(folder.resolve("damaged"), "a table");

    assertKept();
  }

  @Test
  void aLaterLogGoesWithTheTornEndOfAnEarlierOne() throws Exception {
    filled.reopen();
    filled.store.sync();
    int synced = logBytes();
    filled.put(SYNCED, SYNCED + 1, 20_000);
    int first = logBytes();
    filled.put(SYNCED + 1, SYNCED + 2, BYTES);
    filled.close();
    Path earlier = log();
    byte[] bytes = Files.readAllBytes(earlier);
    Files.write(earlier, Arrays.copyOf(bytes, first));
    Files.write(
        earlier.resolveSibling("009999.log"), Arrays.copyOfRange(bytes, first, bytes.length));
    zero(earlier, page(synced, 2), page(synced, 3));

    assertKept();
    assertEquals(Register.EMPTY, filled.load(SYNCED + 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 4})
  void zerosBelowTheWatermarkAreDamageAndTheLogIsKeptWhole(int page) throws IOException {
    filled.close();
    zero(log(), page * PAGE, (page + 1) * PAGE);

    assertSetAside();
  }

  @Test
  void zerosInTheLastWriteAreDamageIfItWasSynced() throws Exception {
    filled.withFiles(database -> write(database, true));
    zero(log(), PAGE, 2 * PAGE);

    assertSetAside();
  }

  @Test
  void laterWritesShowWhatWasSyncedAlthoughTheWatermarkIsBehind() throws IOException {
    byte[] watermark = Files.readAllBytes(folder.resolve("synced"));
    int before = logBytes();
    putSynced(SYNCED, 2 * SYNCED);
    filled.close();
    Files.write(folder.resolve("synced"), watermark);
    zero(log(), page(before, 2), page(before, 3));

    assertSetAside();
  }

  /// The log is new, and the watermark is from before its first write. A zeroed sector may then
  /// cost only writes that no readable note calls synced: those in it, and the one before. That
  /// happens only at the end of the log, where a torn write looks the same.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void zerosInAnySectorOfALogAreNoticed(boolean isWatermarkBehind) throws Exception {
    filled.reopen();
    filled.close();
    byte[] before = Files.readAllBytes(folder.resolve("synced"));
    filled.reopen();
    var random = new Random(Seeds.any());
    int lastTwoFrom = 0;
    for (int n = SYNCED; n < 3 * SYNCED; n++) {
      lastTwoFrom = n == 3 * SYNCED - 2 ? logBytes() : lastTwoFrom;
      filled.put(n, n + 1, SECTOR + random.nextInt(BYTES));
      filled.store.sync();
    }
    filled.close();
    if (isWatermarkBehind) {
      Files.write(folder.resolve("synced"), before);
    }
    byte[] whole = Files.readAllBytes(log());
    assertTrue(whole.length > LogFile.BLOCK_BYTES);

    for (int at = 0; at < (isWatermarkBehind ? lastTwoFrom - SECTOR : whole.length); at += SECTOR) {
      Files.write(log(), whole);
      zero(log(), at, at + SECTOR);
      if (!Arrays.equals(whole, Files.readAllBytes(log()))) {
        assertThrows(UnusableDirectoryException.class, this::check, "zeros at " + at);
      }
    }
    Files.write(log(), whole);
    zero(log(), 0, SECTOR);
    assertSetAside();
  }

  /// The flush of the registers has begun a new log. The older one still has the other rows.
  @Test
  void aHoleInAnOlderLogIsDamageAlthoughTheTablesHaveLaterWrites() throws Exception {
    filled.withFiles(
        database -> {
          write(database, true);
          try (WriteBatch batch = new WriteBatch();
              var options = new FlushOptions()) {
            batch.put(RegisterKey.of(0, FilledStore.key(0)), new byte[1]);
            database.write(batch, true);
            database.db().flush(options, database.registers());
          }
        });
    Path older = FileDamage.files(folder, ".log").getFirst();
    zero(older, PAGE, 2 * PAGE);
    byte[] damaged = Files.readAllBytes(older);

    filled.reopen();

    assertNotEquals(identity, filled.store.recovered().id());
    Path kept = filled.store.setAside().orElseThrow().resolve("1");
    assertArrayEquals(damaged, Files.readAllBytes(kept.resolve(older.getFileName())));
  }

  @Test
  void aCutIsLoggedWithItsSize() throws IOException {
    int synced = logBytes();
    filled.put(SYNCED, SYNCED + 1, 20_000);
    filled.close();
    int all = logBytes();
    zero(log(), page(synced, 1), page(synced, 2));

    try (var log = new CapturedLog(LogFile.class)) {
      assertKept();
      assertTrue(
          log.lines.toString().contains("%d of %d bytes".formatted(all - synced, all)),
          log.lines::toString);
    }
  }

  @Test
  void aWrongBitIsDamageAlsoBeyondTheWatermark() throws IOException {
    filled.put(SYNCED, SYNCED + 1, 20_000);
    filled.close();
    FileDamage.BIT_NEAR_THE_END.applyTo(log());

    assertSetAside();
  }

  /// The header of a record of 2,000 bytes and the start of its content have reached the disk.
  @Test
  void aTornEndOfTheManifestIsDropped() throws IOException {
    filled.close();
    byte[] record = Arrays.copyOf(new byte[] {1, 2, 3, 4, (byte) 0xd0, 7, 1, 9, 9, 9}, 2_007);
    Files.write(FileDamage.largest(folder, "MANIFEST"), record, StandardOpenOption.APPEND);

    assertKept();
  }

  private void putSynced(int first, int end) throws IOException {
    for (int n = first; n < end; n++) {
      filled.put(n, n + 1, BYTES);
      filled.store.sync();
    }
  }

  private static void write(RocksDatabase database, boolean durable) throws RocksDBException {
    byte[] value = new byte[20_000];
    Arrays.fill(value, (byte) 1);
    try (WriteBatch batch = new WriteBatch()) {
      batch.put(database.node(), new byte[] {1}, value);
      database.write(batch, durable);
    }
  }

  private void assertKept() throws IOException {
    filled.reopen();
    assertEquals(Optional.empty(), filled.store.setAside());
    assertEquals(identity, filled.store.recovered().id());
    for (int n = 0; n < SYNCED; n++) {
      assertEquals(FilledStore.register(n, BYTES), filled.load(n));
    }
  }

  private void assertSetAside() throws IOException {
    Path name = log().getFileName();
    byte[] damaged = Files.readAllBytes(log());
    assertThrows(UnusableDirectoryException.class, this::check);

    filled.reopen();

    assertNotEquals(identity, filled.store.recovered().id());
    Path kept = filled.store.setAside().orElseThrow().resolve("1");
    assertArrayEquals(damaged, Files.readAllBytes(kept.resolve(name)));
  }

  private StoreCheck.Result check() throws IOException {
    return StoreCheck.of(folder, WireStoreCodecs.create(), _ -> {});
  }

  private Path log() throws IOException {
    return FileDamage.files(folder, ".log").getLast();
  }

  private int logBytes() throws IOException {
    return (int) Files.size(log());
  }

  private static int page(int offset, int later) {
    return (offset / PAGE + later) * PAGE;
  }

  private static void zero(Path file, int from, int to) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Arrays.fill(bytes, from, Math.min(to, bytes.length), (byte) 0);
    Files.write(file, bytes);
  }
}
