package io.trefoil.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.MapWrite.Adopted;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.IndexCodecs;
import io.trefoil.storage.Samples;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.StoreSettings;
import io.trefoil.storage.UnusableDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;

class StoreCheckTest {

  @TempDir Path folder;

  private final StoreCodecs codecs = IndexCodecs.format();

  @Test
  void aSoundDirectoryHasNoFindingsAndItsRunIsNotCounted() throws IOException {
    commit(Samples.write(new Adopted(Samples.map(3))), Samples.write(0, "a", 1));

    StoreCheck.Result result = inspect();

    assertEquals(List.of(), result.messages());
    assertEquals(1, result.registers());
    assertEquals(1, result.node().orElseThrow().run());
    assertEquals(1, inspect().node().orElseThrow().run());
  }

  @Test
  void anIdempotencyRowIsSoundAndLeavesNothingInTheIndex() throws IOException {
    Register row =
        IdempotencyRow.of(
            new StoredOutcome(7, 0, 8, 200, new ChangeResult.Refused(Optional.empty())));
    Key key = IdempotencyRow.keyOf(new Key("a"), 7);
    commit(Samples.write(new Adopted(Samples.map(3))), register(key.text(), row));
    assertEquals(List.of(), inspect().messages());
    commit(
        new Write.OfRegister(
            new RegisterWrite.Collected(PartitionReplica.entering(0, 1), key, Indexed.of(row))));
    assertEquals(List.of(), inspect().messages());
    assertEquals(0, inspect().registers());
  }

  @Test
  void aDirectoryInUseOrOfNobodyIsRefused() throws IOException {
    try (RocksStore store = open()) {
      assertEquals(1, store.recovered().run());
      assertTrue(refusal(folder.resolve("data")).contains("is in use by another process"));
    }
    assertTrue(refusal(folder.resolve("nothing")).contains("is not the data directory of a node"));
    assertTrue(Files.notExists(folder.resolve("nothing")), "nothing is made");
  }

  @Test
  void nothingIsAddedToACopyThatLacksFiles() throws IOException {
    commit(Samples.write(new Adopted(Samples.map(3))), Samples.write(0, "a", 1));
    List<Path> notNeeded =
        Stream.of("lock", "synced").map(folder.resolve("data")::resolve).toList();
    for (Path file : notNeeded) {
      Files.delete(file);
    }
    assertEquals(List.of(), inspect().messages());
    assertEquals(List.of(), notNeeded.stream().filter(Files::exists).toList());
  }

  @Test
  void whatBreaksAnInvariantIsNamed() throws Exception {
    Ballot high = new Ballot(1, HybridTimestamp.ofMillis(9), Samples.NODE, 9);
    Register backwards =
        new Register(Ballot.ZERO, high, Samples.register(1).record(), DedupState.EMPTY);
    Register hollow = new Register(high, high, Optional.empty(), DedupState.EMPTY);
    commit(
        Samples.write(new Adopted(Samples.map(3))),
        Samples.write(1, "elsewhere", 1),
        register("backwards", backwards),
        register("hollow", hollow));
    raw(RegisterKey.of(0, new Key("senseless")), new byte[] {1});

    assertEquals(
        List.of(
            "partition 0 has key 'backwards', accepted above its promise",
            "partition 0 has key 'hollow', whose record does not match its accepted ballot",
            "partition 0 has a register that cannot be decoded: not of this format",
            "partition 1 has key 'elsewhere', which belongs to partition 0"),
        inspect().messages());
    assertEquals(List.of(0, 1), inspect().damaged());
  }

  @Test
  void aTableWithAWrongChecksumIsFoundWithItsPartition() throws Exception {
    commit(Samples.write(new Adopted(Samples.map(3))), Samples.write(0, "a", 1));
    try (DataDirectory directory = DataDirectory.open(folder.resolve("data"));
        RocksDatabase files = RocksDatabase.open(directory, 32 << 20);
        FlushOptions waiting = new FlushOptions()) {
      files.db().flush(waiting);
    }
    Path table = table();
    byte[] bytes = Files.readAllBytes(table);
    bytes[5] ^= 1;
    Files.write(table, bytes);

    StoreCheck.Result result = inspect();

    assertEquals(List.of(0), result.damaged());
    assertTrue(result.messages().getFirst().startsWith("partition 0 cannot be read completely: "));
  }

  @Test
  void aMissingIdentityIsFound() throws Exception {
    raw(RegisterKey.of(0, new Key("a")), codecs.registers().encode().apply(Samples.register(1)));

    assertEquals(
        List.of(
            "the node's own state is damaged: the identity is missing or damaged",
            "the index lacks key 'a' of partition 0"),
        inspect().messages());
  }

  private Path table() throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve("data/store"))) {
      return all.filter(f -> f.toString().endsWith(".sst"))
          .min((a, b) -> a.compareTo(b))
          .orElseThrow();
    }
  }

  private static Write register(String key, Register register) {
    return new Write.OfRegister(new RegisterWrite.Changed(0, new Key(key), register));
  }

  private void raw(byte[] place, byte[] stored) throws Exception {
    try (DataDirectory directory = DataDirectory.open(folder.resolve("data"));
        RocksDatabase files = RocksDatabase.open(directory, 32 << 20)) {
      files.db().put(place, stored);
    }
  }

  private void commit(Write... writes) throws IOException {
    try (RocksStore store = open()) {
      store.commit(List.of(writes), true);
    }
  }

  private RocksStore open() throws IOException {
    StoreSettings settings = new StoreSettings(folder.resolve("data"), "orchard", 0);
    return RocksStore.open(settings, codecs, new SecureRandom());
  }

  private StoreCheck.Result inspect() throws IOException {
    return StoreCheck.of(folder.resolve("data"), codecs, _ -> {});
  }

  private String refusal(Path path) {
    return assertThrows(
            UnusableDirectoryException.class, () -> StoreCheck.of(path, codecs, _ -> {}))
        .getMessage();
  }
}
