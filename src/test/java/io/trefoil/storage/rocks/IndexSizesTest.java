package io.trefoil.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.MapWrite.Adopted;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.CountedKeys;
import io.trefoil.core.model.table.IndexSums;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.RegisterTable;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.IndexCodecs;
import io.trefoil.storage.Samples;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.StoreSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// The sizes in the index of a store with one partition, compared with a table in memory.
@Timeout(120)
class IndexSizesTest {

  private static final long NOW = 5_000;
  private static final CountedKeys ALL =
      CountedKeys.in(KeyRange.ALL.remaining("", Optional.empty()));
  private static final CountedKeys RANGE = CountedKeys.in(new KeyRange.Interval("a", "z"));
  private static final List<String> PREFIXES =
      List.of("é", "k", "trefoil/k", HiddenKeys.PREFIX, "u");

  @TempDir Path folder;

  private final StoreCodecs codecs = IndexCodecs.format();
  private final RegisterTable model = new RegisterTable();
  private final SplittableRandom random = new SplittableRandom(5);
  private RocksStore store;
  private long draws;

  @BeforeEach
  void begin() throws IOException {
    open();
    var replicas =
        new RegisterWrite.ReplicasChanged(List.of(PartitionReplica.entering(0, 1)), List.of());
    store.commit(List.of(new Write.OfRegister(replicas)), false);
    adopt(14);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void theSumsOfAViewAreThoseOfItsRegisters() throws IOException {
    adopt(15);
    for (int round = 0; round < 20; round++) {
      change(100, 40);
      freeze();
      change(20, 40);
      for (CountedKeys keys : List.of(ALL, RANGE, CountedKeys.PLAIN)) {
        assertEquals(text(expected(keys)), text(sums(keys, 1 + random.nextInt(50))));
      }
      store.commit(List.of(new Write.OfView(new ViewWrite.Discard(1))), false);
    }
  }

  /// A rollback is possible until then, and the older release would not keep them up to date.
  @Test
  void neitherWritesNorARepairGiveSizesBeforeVersion15() throws IOException {
    change(100, 40);
    store.close();
    Files.writeString(folder.resolve("data/damaged"), "for a test");
    open();
    freeze();
    assertFalse(sums(RANGE, 1).isKnown(0));
    store.close();
    try (var directory = DataDirectory.open(folder.resolve("data"));
        var database = RocksDatabase.open(directory, 1 << 24);
        var rows = database.db().newIterator(database.index())) {
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        assertEquals(Integer.BYTES, rows.value().length);
      }
    } catch (RocksDBException failure) {
      throw new IOException(failure);
    }
  }

  @Test
  void olderRowsGetTheirSizesWhileTheyAreWrittenAndAcrossARestart() throws IOException {
    change(20_000, 2_000);
    adopt(15);
    store.close();
    open();
    IndexSums sums;
    do {
      change(10, 2_000);
      freeze();
      sums = sums(RANGE, 100_000);
      store.commit(List.of(new Write.OfView(new ViewWrite.Discard(1))), false);
    } while (!sums.isKnown(0));

    assertEquals(text(expected(RANGE)), text(sums));
    store.close();
    assertEquals(List.of(), check());
  }

  @Test
  void aRowThatIsWrittenAfterItsRegisterWasReadKeepsItsSize() throws IOException, RocksDBException {
    var key = new Key("k");
    store.commit(List.of(write(key, 7, 0)), false);
    store.close();
    try (var directory = DataDirectory.open(folder.resolve("data"));
        var database = RocksDatabase.open(directory, 1 << 24);
        var batch = new WriteBatch()) {
      var index = new IndexTable(database, directory);
      var reader =
          new RegisterReader(
              database, codecs, index, new DamageMark(directory), new RowCache(1 << 20), List.of());
      var read = reader.scan(new Selection.OfPartition(0, Optional.empty()), 1_000).registers();
      index.putSized(batch, 0, key, 9);
      database.write(batch, false);

      new IndexUpgrade(database, index, reader).addSizes(0, read);
    }
    // The row says 9, as that later commit would have left it, and the check sees the difference.
    assertEquals(List.of("the index has a wrong size for key 'k'"), check());
  }

  private List<String> check() throws IOException {
    return StoreCheck.of(folder.resolve("data"), codecs, _ -> {}).messages();
  }

  private void open() throws IOException {
    store =
        RocksStore.open(
            new StoreSettings(folder.resolve("data"), "orchard", 0), codecs, new SecureRandom());
  }

  private void adopt(int version) throws IOException {
    store.commit(
        List.of(Samples.write(new Adopted(Samples.map(version).withVersion(version)))), false);
  }

  private void freeze() throws IOException {
    store.commit(List.of(new Write.OfView(new ViewWrite.Freeze(1))), false);
    model.freeze(1);
  }

  /// Writes, deletes and removes keys. Some values have expired.
  private void change(int times, int keys) throws IOException {
    List<Write> writes = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      var key = new Key(PREFIXES.get(random.nextInt(PREFIXES.size())) + random.nextInt(keys));
      if (random.nextInt(8) == 0) {
        var replica = PartitionReplica.entering(0, 1);
        writes.add(
            new Write.OfRegister(
                new RegisterWrite.Collected(replica, key, Indexed.of(model.get(0, key)))));
        model.remove(0, key);
      } else {
        writes.add(
            write(
                key, random.nextInt(-1, 3), List.of(0L, 0L, NOW, NOW + 1).get(random.nextInt(4))));
      }
    }
    store.commit(writes, false);
  }

  private Write write(Key key, int size, long expiry) {
    var version = new Version(Samples.register(++draws).accepted());
    Record record =
        size < 0
            ? Record.tombstone(version)
            : new Record(version, Optional.of(Value.of(new byte[size])), expiry);
    Register register = Register.accepting(version.ballot(), record);
    var change = new RegisterWrite.Changed(0, key, Indexed.of(model.get(0, key)), register);
    model.put(0, key, register);
    return new Write.OfRegister(change);
  }

  private IndexSums expected(CountedKeys keys) {
    var all = new Selection.Sizes(1, keys, Optional.empty(), Integer.MAX_VALUE, NOW, 1);
    IndexSums sums = model.page(all, Set.of(), 0).sums().orElseThrow();
    assertTrue(sums.isKnown(0));
    return sums;
  }

  private IndexSums sums(CountedKeys keys, int pageRows) throws IOException {
    var sums = new IndexSums(1);
    do {
      sums.append(
          store
              .scan(new Selection.Sizes(1, keys, sums.end(), pageRows, NOW, 1), 0)
              .sums()
              .orElseThrow());
    } while (sums.end().isPresent());
    return sums;
  }

  private static String text(IndexSums sums) {
    return sums.isKnown(0) + " " + sums.keys(0) + " " + sums.bytes(0) + " " + sums.expired();
  }
}
