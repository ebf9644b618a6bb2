package io.trefoil.storage.rocks;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.node.RecoveredState;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.runtime.host.WireStoreCodecs;
import io.trefoil.storage.DamagedRegisterException;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.FileDamage;
import io.trefoil.storage.Samples;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.StoreSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;

@Tag("slow")
class StoreRepairTest {

  private static final int KEYS = 160;
  private static final int BYTES = 2_000;
  private static final CouncilVote PROMISE =
      new CouncilVote(5, new MapBallot(3, Samples.NODE), MapBallot.ZERO, Optional.empty());

  private FilledStore filled;
  private RecoveredState before;

  /// A closed store with one table of each column family, and the last keys only in the log.
  @BeforeEach
  void fill(@TempDir Path folder) throws Exception {
    filled = new FilledStore(folder);
    filled.put(0, KEYS - 10, BYTES);
    filled.store.commit(List.of(Samples.write(PROMISE)), true);
    before = filled.reopen().recovered();
    filled.put(KEYS - 10, KEYS, BYTES);
    filled.store.sync();
    filled.close();
  }

  @AfterEach
  void close() {
    filled.close();
  }

  @Test
  void aBitThatAReadFindsCostsOneReplicaAndIsGoneAfterTheNextStart() throws Exception {
    FileDamage.BIT_IN_THE_MIDDLE.applyTo(table("default"));
    filled.reopen();
    assertFalse(filled.store.isDamaged());
    assertThrows(DamagedRegisterException.class, () -> assertKeysAreThereExcept(List.of()));
    assertTrue(filled.store.isDamaged());
    filled.close();
    var check = StoreCheck.of(filled.path, WireStoreCodecs.create(), _ -> {});
    assertTrue(
        check.messages().getFirst().contains("not repaired yet"), check.messages().toString());

    List<Integer> damaged = assertRepaired();

    assertTrue(!damaged.isEmpty() && damaged.size() <= 2, damaged.toString());
    assertTrue(filled.reopen().setAside().isPresent());
    filled.store.deleteSetAside();
    assertEquals(Optional.empty(), filled.reopen().setAside());
  }

  @ParameterizedTest
  @CsvSource({"node, FIRST_BIT", "node, HALF_CUT_OFF", "index, FIRST_BIT", "index, DELETED"})
  void damageToATableThatNobodyReadsIsFoundWhileTheStoreIsOpen(String family, FileDamage damage)
      throws Exception {
    try (DataDirectory directory = DataDirectory.open(filled.path);
        RocksDatabase database = RocksDatabase.open(directory, StoreSettings.TOOL_BYTES)) {
      FilledStore.compact(database); // Otherwise the next start would replace the table.
    }
    Path table = table(family);
    filled.reopen();
    filled.store.verifyTables();
    assertFalse(filled.store.isDamaged());

    damage.applyTo(table);
    filled.store.verifyTables();

    assertTrue(filled.store.isDamaged());
  }

  @Test
  void anEmptyFolderForRepairsCostsNoStore() throws Exception {
    Files.createDirectory(filled.path.resolve("repair"));

    assertEquals(before.id(), filled.reopen().recovered().id());
    assertKeysAreThereExcept(List.of());
  }

  @Test
  void aListingDoesNotTakeADamagedBlockForAbsentKeys() throws Exception {
    FileDamage.BIT_IN_THE_MIDDLE.applyTo(table("default"));
    RocksStore store = filled.reopen();
    var all = new Selection.ByKey(new KeyScope.WithPrefix(""), Optional.empty(), KEYS);

    assertThrows(DamagedRegisterException.class, () -> store.scan(all, Integer.MAX_VALUE));
    assertTrue(store.isDamaged());
  }

  /// Otherwise a new replica or a backup would lack the keys behind the damage.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDamagedBlockIsNotTheEndOfItsPartition(boolean isInSnapshot) throws Exception {
    FileDamage.BIT_IN_THE_MIDDLE.applyTo(table("default"));
    RocksStore store = filled.reopen();
    store.commit(List.of(new Write.OfView(new ViewWrite.Freeze(1))), false);
    List<Integer> damaged = new ArrayList<>();

    for (int partition = 0; partition < FilledStore.PARTITIONS; partition++) {
      Selection all =
          isInSnapshot
              ? new Selection.InSnapshot(1, partition, "", Optional.empty(), KEYS)
              : new Selection.OfPartition(partition, Optional.empty());
      try {
        assertEquals(
            KEYS / FilledStore.PARTITIONS, store.scan(all, Integer.MAX_VALUE).registers().size());
      } catch (DamagedRegisterException found) {
        damaged.add(found.partition());
      }
    }

    assertFalse(damaged.isEmpty());
    assertEquals(damaged, assertRepaired());
  }

  @Test
  void aRepairLeavesTheChangeLogOut() throws Exception {
    filled.reopen().commit(List.of(new Write.OfLog(new LogHead(5, List.of(), 1, 0))), true);
    assertTrue(filled.reopen().recovered().log().isPresent());
    filled.close();
    FileDamage.BIT_IN_THE_MIDDLE.applyTo(table("default"));
    filled.reopen();
    assertThrows(DamagedRegisterException.class, () -> assertKeysAreThereExcept(List.of()));
    filled.close();

    assertRepaired();

    assertEquals(Optional.empty(), filled.reopen().recovered().log());
  }

  /// Each start adds a table, and RocksDB compacts four.
  @Test
  void aBitThatACompactionFindsIsGoneAfterTheNextStart() throws Exception {
    FileDamage.BIT_IN_THE_MIDDLE.applyTo(table("default"));
    for (int start = 0; start < 3; start++) {
      filled.reopen();
      if (start < 2) {
        filled.commit(
            new RegisterWrite.Changed(0, FilledStore.key(0), FilledStore.register(0, BYTES)));
      }
    }
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> filled.store.isDamaged() || filled.store.setAside().isPresent());

    assertFalse(assertRepaired().isEmpty());
  }

  @ParameterizedTest
  @EnumSource(
      names = {"FIRST_BIT", "BIT_IN_THE_MIDDLE"},
      mode = EnumSource.Mode.EXCLUDE)
  void aTableThatCannotBeOpenedCostsReplicasButNoPromise(FileDamage damage) throws Exception {
    damage.applyTo(table("default"));

    assertFalse(assertRepaired().isEmpty());
    assertTrue(filled.reopen().setAside().isPresent());
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedIndexCostsNothing(FileDamage damage) throws Exception {
    damage.applyTo(table("index"));
    try {
      filled.reopen();
      listed();
    } catch (IOException _) {
      assertTrue(filled.store.isDamaged());
    }

    assertEquals(List.of(), assertRepaired());
    assertEquals(Optional.empty(), filled.reopen().setAside());
    assertEquals(KEYS, listed());
  }

  @ParameterizedTest
  @CsvSource({
    ".log, BIT_IN_THE_MIDDLE",
    ".log, HALF_CUT_OFF",
    ".log, DELETED",
    "MANIFEST, BIT_IN_THE_MIDDLE",
    "MANIFEST, HALF_CUT_OFF",
    "MANIFEST, LAST_BYTE_CUT_OFF",
    "MANIFEST, DELETED",
    "CURRENT, BIT_IN_THE_MIDDLE",
    "CURRENT, DELETED"
  })
  void aStoreThatMayHaveLostPromisesIsSetAside(String name, FileDamage damage) throws Exception {
    damage.applyTo(FileDamage.largest(filled.path, name));

    assertSetAside(FileDamage.largest(filled.path, ".sst"));
  }

  @Test
  void aStoreWhoseOwnStateIsDamagedIsSetAside() throws Exception {
    Path registers = table("default");
    FileDamage.HALF_CUT_OFF.applyTo(table("node"));

    assertSetAside(registers);
  }

  /// With this type, RocksDB takes the record for one of a log that is used again, and hangs.
  @Test
  void aBitInTheTypeOfALogRecordDoesNotHangTheStart() throws Exception {
    Path log = FileDamage.largest(filled.path, ".log");
    byte[] bytes = Files.readAllBytes(log);
    int second = 7 + ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getShort(4);
    bytes[second + 6] ^= 4;
    Files.write(log, bytes);

    assertSetAside(FileDamage.largest(filled.path, ".sst"));
  }

  /// The last entry is sound, and RocksDB fails at the table before it reads the log.
  @Test
  void aMissingTableDoesNotHideDamageInTheLog() throws Exception {
    filled.reopen();
    filled.put(KEYS, 2 * KEYS, BYTES);
    filled.close();
    Path registers = table("default");
    FileDamage.DELETED.applyTo(table("index"));
    FileDamage.BIT_IN_THE_MIDDLE.applyTo(FileDamage.largest(filled.path, ".log"));

    assertSetAside(registers);
  }

  /// The older log is still needed for the node's own state, and the newer one ends as it should.
  @ParameterizedTest
  @EnumSource(names = {"HALF_CUT_OFF", "DELETED"})
  void theLossOfAnOlderLogIsNoticed(FileDamage damage) throws Exception {
    filled.withFiles(
        database -> {
          try (FlushOptions waiting = new FlushOptions();
              WriteBatch batch = new WriteBatch()) {
            batch.put(database.node(), new byte[] {1}, new byte[BYTES]);
            batch.put(RegisterKey.first(FilledStore.PARTITIONS), new byte[BYTES]);
            database.write(batch, true);
            database.db().flush(waiting);
            database.write(batch, true);
          }
        });
    damage.applyTo(FileDamage.files(filled.path, ".log").getFirst());

    assertSetAside(FileDamage.largest(filled.path, ".sst"));
  }

  /// The repair ends at the last partition, after it has deleted the first tables.
  @Test
  void anInterruptedRepairContinuesAndNeedsNoRoomForTwoStores() throws Exception {
    filled.reopen();
    filled.put(KEYS, KEYS + 96, 1 << 20);
    filled.withFiles(FilledStore::compact);
    int tables = FileDamage.files(filled.path, ".sst").size();
    Files.createFile(filled.path.resolve("damaged"));
    try (DataDirectory directory = DataDirectory.open(filled.path)) {
      StoreCodecs failing = failingAfter(KEYS + 90);
      assertThrows(
          IllegalStateException.class,
          () -> StoreRepair.runIfDue(directory, failing, StoreSettings.TOOL_BYTES));
    }
    try (Stream<Path> old = Files.list(filled.path.resolve("repair"))) {
      assertTrue(old.filter(file -> file.toString().endsWith(".sst")).count() <= tables - 3);
    }

    assertEquals(List.of(), assertRepaired());
    filled.reopen();
    assertEquals(KEYS + 96, listed());
  }

  @ParameterizedTest
  @CsvSource({
    "While pread offset 0 len 5: 7.sst: Input/output error, true",
    "While open a file for random read: 7.sst: No such file or directory, true",
    "While open a file for random read: 7.sst: Permission denied, false",
    "While open a file for random read: 7.sst: Too many open files, false",
    "While fdatasync: 7.log: Input/output error, false",
    "While appending to file: 7.sst: No space left on device, false"
  })
  void onlyLostBytesAreDamage(String message, boolean isDamage) {
    var status = new Status(Status.Code.IOError, Status.SubCode.None, message);

    assertEquals(isDamage, DamageMark.isDamage(new RocksDBException(message, status)));
  }

  private static StoreCodecs failingAfter(int registers) {
    StoreCodecs real = WireStoreCodecs.create();
    int[] left = {registers};
    var failing =
        new StoreCodecs.Codec<Register>(
            real.registers().encode(),
            bytes -> {
              if (left[0]-- == 0) {
                throw new IllegalStateException("the process is killed");
              }
              return real.registers().decode().apply(bytes);
            });
    return new StoreCodecs(
        failing,
        real.votes(),
        real.councilVotes(),
        real.maps(),
        real.replicas(),
        real.stores(),
        real.saved(),
        real.changes());
  }

  /// Opens the store, checks it, and closes it.
  ///
  /// @return the damaged partitions
  private List<Integer> assertRepaired() throws Exception {
    RecoveredState after = filled.reopen().recovered();
    assertEquals(before.id(), after.id());
    assertTrue(after.run() > before.run());
    assertEquals(PROMISE, after.persistedVotes().council());
    assertEquals(before.replicas(), after.replicas());
    assertKeysAreThereExcept(after.damaged());
    filled.withFiles(FilledStore::compact);
    var check = StoreCheck.of(filled.path, WireStoreCodecs.create(), _ -> {});
    assertEquals(after.damaged().size(), check.findings(), check.messages().toString());
    return after.damaged();
  }

  private void assertSetAside(Path table) throws IOException {
    RecoveredState after = filled.reopen().recovered();
    assertNotEquals(before.id(), after.id());
    assertEquals(RecoveredState.fresh(after.id()), after);
    assertEquals(0, listed());
    Path kept = filled.store.setAside().orElseThrow().resolve("1");
    assertTrue(Files.exists(kept.resolve(table.getFileName())));
    assertEquals(after.id(), filled.reopen().recovered().id());
  }

  private void assertKeysAreThereExcept(List<Integer> partitions) throws IOException {
    for (int n = 0; n < KEYS; n++) {
      if (!partitions.contains(n % FilledStore.PARTITIONS)) {
        assertEquals(FilledStore.register(n, BYTES), filled.load(n));
      }
    }
  }

  private int listed() throws IOException {
    var all = new Selection.ByKey(new KeyScope.WithPrefix(""), Optional.empty(), 10 * KEYS);
    return filled.store.scan(all, Integer.MAX_VALUE).registers().size();
  }

  /// The largest table of a column family.
  private Path table(String family) throws Exception {
    List<LiveFileMetaData> tables = new ArrayList<>();
    try (DataDirectory directory = DataDirectory.existing(filled.path);
        RocksDatabase database =
            RocksDatabase.openReadOnly(directory.databaseFolder(), directory.watermarkFile())) {
      tables.addAll(database.db().getLiveFilesMetaData());
    }
    return tables.stream()
        .filter(each -> new String(each.columnFamilyName(), StandardCharsets.UTF_8).equals(family))
        .max(Comparator.comparingLong(LiveFileMetaData::size))
        .map(each -> Path.of(each.path(), each.fileName()))
        .orElseThrow();
  }
}
