package io.trefoil.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.runtime.host.WireStoreCodecs;
import io.trefoil.storage.DamagedRegisterException;
import io.trefoil.storage.FileDamage;
import io.trefoil.storage.MemoryStore;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.StoreSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The cache never changes an answer of its store. The model is a [MemoryStore].
class RowCacheTest {

  private static final int PARTITIONS = 3;
  private static final int KEYS = 90;

  /// Two buckets, which cannot hold all keys.
  private static final int CACHE_BYTES = 8_192;

  /// Sizes of values on both sides of the largest entry.
  private static final int[] SIZES = {0, 1, 30, 200, 950, 985, 1_100, 5_000};

  @TempDir Path folder;

  private final MemoryStore model = new MemoryStore(() -> 1);
  private RocksStore store;
  private int hits;

  /// Runs once, when a read has a row from the database and has not cached it yet.
  private Write duringNextRead;

  @AfterEach
  void close() {
    store.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void writesRemovalsAndErasuresAreSeenByEveryRead(long seed) throws IOException {
    reopen();

    assertEquals(0, work(new Random(seed), 5_000));
    assertTrue(hits > 300, hits + " reads came from memory");
    for (int partition = 0; partition < PARTITIONS; partition++) {
      var all = new Selection.OfPartition(partition, Optional.empty());
      assertEquals(model.scan(all, Integer.MAX_VALUE), store.scan(all, Integer.MAX_VALUE));
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aDamagedTableMakesReadsFailButNeverMakesThemWrong(long seed) throws IOException {
    var random = new Random(seed);
    reopen();
    for (int number = 0; number < KEYS; number++) {
      commit(List.of(write(number, 900 + number)));
    }
    reopen();
    store.close();
    FileDamage.BIT_IN_THE_MIDDLE.applyTo(FileDamage.largest(folder, ".sst"));
    reopen();
    int failed = 0;
    for (int number = 0; number < KEYS; number++) {
      failed += read(number) ? 0 : 1;
    }

    assertTrue(failed > 0);
    work(random, 2_000);
  }

  @Test
  void aReadThatAWriteOvertakesLeavesNothingOutdated() throws IOException {
    reopen();
    for (Write write : List.of(write(0, 7), write(0, 5_000), removal(0), erasure(0))) {
      commit(List.of(write(0, 1)));
      reopen();
      duringNextRead = write;

      assertEquals(FilledStore.register(0, 1), store.load(0, FilledStore.key(0)));
      assertTrue(read(0));
    }
  }

  @Test
  void whatWasWrittenOrReadIsAtHand() throws IOException {
    reopen();
    commit(List.of(write(0, 100)));
    assertTrue(store.loadFromMemory(0, FilledStore.key(0)).isPresent());

    reopen();
    assertTrue(read(0));
    assertEquals(0, hits);
    assertTrue(read(0));
    assertEquals(1, hits);
  }

  @Test
  void aNewKeyNeedsNoDisk() throws IOException {
    reopen();
    commit(List.of(write(0, 100)));
    reopen();
    assertEquals(FilledStore.register(0, 100), store.load(0, FilledStore.key(0)));

    assertEquals(Optional.of(Register.EMPTY), store.loadFromMemory(0, new Key("new")));
  }

  /// @return how many reads have found damage
  private int work(Random random, int steps) throws IOException {
    int failed = 0;
    for (int step = 0; step < steps; step++) {
      if (random.nextInt(3) > 0) {
        failed += read(random.nextInt(KEYS)) ? 0 : 1;
      } else {
        commit(Stream.generate(() -> anyWrite(random)).limit(random.nextInt(1, 6)).toList());
      }
    }
    return failed;
  }

  private static Write anyWrite(Random random) {
    int number = random.nextInt(KEYS);
    int kind = random.nextInt(100);
    if (kind == 0) {
      return erasure(number % PARTITIONS);
    }
    return kind < 20
        ? removal(number)
        : write(number, SIZES[random.nextInt(SIZES.length)] + random.nextInt(20));
  }

  private static Write write(int number, int bytes) {
    Register register = FilledStore.register(number, bytes);
    return new Write.OfRegister(
        new RegisterWrite.Changed(number % PARTITIONS, FilledStore.key(number), register));
  }

  private static Write removal(int number) {
    var replica = PartitionReplica.entering(number % PARTITIONS, 1);
    return new Write.OfRegister(
        new RegisterWrite.Collected(replica, FilledStore.key(number), Indexed.NOT));
  }

  private static Write erasure(int partition) {
    return new Write.OfRegister(new RegisterWrite.ReplicasChanged(List.of(), List.of(partition)));
  }

  private void commit(List<Write> writes) throws IOException {
    store.commit(writes, false);
    model.commit(writes, false);
  }

  /// Reads a key as a node does, and compares it with the model.
  ///
  /// @return false if the read has found damage
  private boolean read(int number) throws IOException {
    int partition = number % PARTITIONS;
    Key key = FilledStore.key(number);
    Optional<Register> cached = store.loadFromMemory(partition, key);
    hits += cached.isPresent() ? 1 : 0;
    try {
      assertEquals(
          model.load(partition, key),
          cached.isPresent() ? cached.get() : store.load(partition, key));
      return true;
    } catch (DamagedRegisterException _) {
      return false;
    }
  }

  private void reopen() throws IOException {
    if (store != null) {
      store.close();
    }
    StoreCodecs wire = WireStoreCodecs.create();
    var registers =
        new StoreCodecs.Codec<>(
            wire.registers().encode(), wire.registers().decode().andThen(this::overtaken));
    var codecs =
        new StoreCodecs(
            registers,
            wire.votes(),
            wire.councilVotes(),
            wire.maps(),
            wire.replicas(),
            wire.stores(),
            wire.saved(),
            wire.changes());
    var settings = new StoreSettings(folder, "orchard", 0, StoreSettings.TOOL_BYTES, CACHE_BYTES);
    store = RocksStore.open(settings, codecs, new SecureRandom());
  }

  private Register overtaken(Register read) {
    List<Write> writes = Stream.ofNullable(duringNextRead).toList();
    duringNextRead = null;
    if (!writes.isEmpty()) {
      assertDoesNotThrow(() -> commit(writes));
    }
    return read;
  }
}
