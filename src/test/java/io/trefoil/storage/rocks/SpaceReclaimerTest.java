package io.trefoil.storage.rocks;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.model.Key;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.storage.rocks.SpaceReclaimer.Action;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

@Tag("slow")
class SpaceReclaimerTest {

  private static final int MIB = 1 << 20;
  private static final int KEYS = 16;

  private FilledStore filled;

  /// 16 MiB in the last level.
  @BeforeEach
  void fill(@TempDir Path folder) throws Exception {
    filled = new FilledStore(folder);
    filled.put(0, KEYS, MIB);
    filled.withFiles(FilledStore::compact);
    filled.reopen();
  }

  @AfterEach
  void close() {
    filled.close();
  }

  @Test
  void theSpaceOfDeletedValuesComesBack() throws Exception {
    filled.remove(0, 12);

    assertShrinksBelow(5);
    assertEquals(FilledStore.register(12, MIB), filled.load(12));
  }

  @Test
  void theSpaceOfValuesThatSmallOnesReplacedComesBack() throws Exception {
    filled.put(0, 12, 1);

    assertShrinksBelow(5);
  }

  @Test
  void theSpaceOfValuesThatEquallyLargeOnesReplacedComesBack() throws Exception {
    filled.put(0, KEYS, MIB);
    filled.put(0, KEYS, MIB);

    assertShrinksBelow(17);
  }

  @Test
  void theSpaceOfPartitionsThatWereHandedAwayComesBack() throws Exception {
    filled.commit(
        new RegisterWrite.ReplicasChanged(List.of(), IntStream.range(0, 12).boxed().toList()));

    assertShrinksBelow(5);
  }

  @Test
  void theSpaceOfManySmallValuesAndOfTheirLogComesBack() throws Exception {
    filled.put(KEYS, 20_000, 200);
    filled.remove(KEYS, 20_000);

    assertShrinksBelow(17);
  }

  @Test
  void aRestartDoesNotForgetThatTheDataHasShrunk() throws Exception {
    filled.put(0, 12, 1);
    filled.reopen();

    assertShrinksBelow(5);
  }

  @Test
  void spaceComesBackWhileOtherKeysAreWritten() throws Exception {
    filled.remove(0, 12);
    for (int period = 0; period < 4; period++) {
      filled.put(12, 13, MIB);
      period();
    }

    awaitBelow(9);
  }

  /// The reclaimer of the store itself is not used: its timer could end a period without writes.
  @Test
  void aSteadyLoadCausesNoWorkAndNewKeysNoCompaction() throws Exception {
    filled.withFiles(
        database -> {
          var reclaimer = new SpaceReclaimer(database);
          for (int period = 0; period < 20; period++) {
            reclaimer.count(0, 8 * MIB);
            reclaimer.count(8 * MIB, 8 * MIB);
            reclaimer.count(MIB, 0);
            assertEquals(Action.NONE, reclaimer.run());
          }
          assertEquals(Action.FLUSH, reclaimer.run());
          assertEquals(Action.NONE, reclaimer.run());
        });
  }

  @Test
  void oneShrinkingCausesOneCompaction() throws Exception {
    filled.withFiles(
        database -> {
          var reclaimer = new SpaceReclaimer(database);
          reclaimer.count(8 * MIB, 0);
          assertEquals(Action.NONE, reclaimer.run());
          assertEquals(Action.COMPACT, reclaimer.run());
          assertEquals(Action.NONE, reclaimer.run());
        });
  }

  @Test
  void aStoreWithReadersIsNotQuiet() throws Exception {
    filled.put(0, 8, MIB);
    for (int period = 0; period < 6; period++) {
      IntStream.range(0, 2_000).forEach(_ -> filled.store.loadFromMemory(0, new Key("absent")));
      assertEquals(Action.NONE, filled.store.reclaimer().run());
    }

    assertShrinksBelow(17);
  }

  @Test
  void aLargeStoreIsRewrittenOverSeveralPeriods() throws Exception {
    filled.put(KEYS, 64, MIB);
    filled.withFiles(FilledStore::compact);
    filled.reopen();
    for (int key = 0; key < 64; key += 2) {
      filled.put(key, key + 1, 1);
    }
    filled.withFiles(
        database -> {
          var reclaimer = new SpaceReclaimer(database, MIB);
          int periods = 0;
          while (reclaimer.run() == Action.COMPACT) {
            assertTrue(++periods < 20, "the compaction ends");
          }
          assertTrue(periods > 1, periods + " periods");
          assertTrue(database.tableBytes().all() < 33 * MIB);
        });
  }

  private void assertShrinksBelow(int mebibytes) throws Exception {
    for (int period = 0; period < 3; period++) {
      period();
    }
    awaitBelow(mebibytes);
  }

  private void period() throws RocksDBException {
    filled.store.reclaimer().run();
  }

  private void awaitBelow(int mebibytes) {
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .untilAsserted(
            () -> assertTrue(filled.bytes() < (long) mebibytes * MIB, "" + filled.bytes()));
  }
}
