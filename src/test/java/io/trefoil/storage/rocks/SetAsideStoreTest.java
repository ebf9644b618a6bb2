package io.trefoil.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.DecidedWrite;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.LockId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.Stage;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.runtime.host.WireStoreCodecs;
import io.trefoil.storage.Samples;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetAsideStoreTest {

  @TempDir private Path folder;

  @Test
  void theCopyHasAllEarlierWritesOfItsGroupAndOutlastsTheErasure() throws IOException {
    try (var filled = new FilledStore(folder)) {
      filled.put(0, 100, 50);
      List<Integer> all = IntStream.range(0, FilledStore.PARTITIONS).boxed().toList();
      Stream<RegisterWrite> group =
          Stream.of(
              new RegisterWrite.Changed(4, FilledStore.key(100), FilledStore.register(100, 50)),
              new RegisterWrite.SetAside(),
              new RegisterWrite.ReplicasChanged(List.of(), all));

      filled.store.commit(group.<Write>map(Write.OfRegister::new).toList(), true);

      assertEquals(Register.EMPTY, filled.load(7));
      Map<Key, Record> kept = read(filled.reopen().setAside().orElseThrow().resolve("1"));
      assertEquals(101, kept.size());
      assertEquals(record(100, 50), kept.get(FilledStore.key(100)));
    }
  }

  @Test
  void aLockedKeyHasTheValueThatItsTransactionHasCommitted() throws IOException {
    Key key = FilledStore.key(1);
    Register before = FilledStore.register(1, 5);
    var version = record(1, 5).version();
    var write = new DecidedWrite(new LockId(key, version), Optional.of(record(2, 9)), List.of());
    var lock =
        new KeyLock(
            new TransactionId(1, Samples.NODE, 1), version, Optional.empty(), List.of(write));
    try (var filled = new FilledStore(folder)) {
      Record locked = record(1, 5).withLock(Optional.of(lock));
      filled.commit(
          new RegisterWrite.Changed(1, key, Register.accepting(before.accepted(), locked)));
      filled.commit(new RegisterWrite.SetAside());
    }

    assertEquals(record(2, 9).value(), read(folder.resolve("set-aside/1")).get(key).value());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStagedWriteCountsIfNoLockIsMissing(boolean isMissing) throws IOException {
    Key key = FilledStore.key(1);
    List<Key> others = isMissing ? List.of(FilledStore.key(2)) : List.of();
    var stage = new Stage(key, 1, others, Optional.of(record(2, 9)), List.of(), false);
    var lock = KeyLock.staged(new TransactionId(1, Samples.NODE, 1), record(1, 5).version(), stage);
    try (var filled = new FilledStore(folder)) {
      Record locked = record(1, 5).withLock(Optional.of(lock));
      filled.commit(
          new RegisterWrite.Changed(
              1, key, Register.accepting(FilledStore.register(1, 5).accepted(), locked)));
      filled.commit(new RegisterWrite.SetAside());
    }

    assertEquals(
        (isMissing ? record(1, 5) : record(2, 9)).value(),
        read(folder.resolve("set-aside/1")).get(key).value());
  }

  @Test
  void anotherFolderIsRefusedWithTheRightOne() {
    var refusal = assertThrows(IOException.class, () -> read(folder));
    assertTrue(refusal.getMessage().endsWith("such as set-aside/1."), refusal::getMessage);
  }

  private static Record record(int number, int bytes) {
    return FilledStore.register(number, bytes).record().orElseThrow();
  }

  private static Map<Key, Record> read(Path store) throws IOException {
    Map<Key, Record> records = new HashMap<>();
    SetAsideStore.read(store, WireStoreCodecs.create(), records::put);
    return records;
  }
}
