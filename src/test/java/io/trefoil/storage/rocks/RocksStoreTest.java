package io.trefoil.storage.rocks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.Adopted;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.LogRow;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.storage.DamagedRegisterException;
import io.trefoil.storage.DataDirectory;
import io.trefoil.storage.IndexCodecs;
import io.trefoil.storage.Samples;
import io.trefoil.storage.Store;
import io.trefoil.storage.StoreCodecs;
import io.trefoil.storage.StoreContract;
import io.trefoil.storage.StoreSettings;
import io.trefoil.storage.UnusableDirectoryException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RocksStoreTest extends StoreContract {

  private static final String CLUSTER = "orchard";
  private static final Key APPLE = new Key("apple");
  private static final NodeId OAK = new NodeId(7);
  private static final Address ADDRESS = new Address("10.0.0.7", 7400);
  private static final StoreProgress OF_OAK = new StoreProgress(1, 2, 3, 4);

  @TempDir Path folder;

  private final StoreCodecs codecs = IndexCodecs.format();

  @Override
  public Store fresh(String node) throws IOException {
    return open(folder.resolve(node));
  }

  private Store open(Path directory) throws IOException {
    return RocksStore.open(new StoreSettings(directory, CLUSTER, 0), codecs, new SecureRandom());
  }

  private Store reopen() throws IOException {
    store.close();
    store = open(folder.resolve("one"));
    return store;
  }

  @Test
  void identityStaysAndTheRunCountsStarts() throws IOException {
    NodeId id = store.recovered().id();

    assertEquals(2, reopen().recovered().run());
    assertEquals(3, reopen().recovered().run());
    assertEquals(id, store.recovered().id());
  }

  @Test
  void itTellsTheMemoryOfItsWriteBuffersUntilItIsClosed() throws IOException {
    long empty = store.memoryBytes();
    for (int n = 0; n < 10_000; n++) {
      store.commit(List.of(Samples.write(1, "k".repeat(400) + n, 1)), false);
    }
    assertTrue(store.memoryBytes() > empty + (1 << 20), empty + " then " + store.memoryBytes());

    Store closed = store;
    reopen();
    assertEquals(0, closed.memoryBytes());
  }

  @Test
  void whatAStopSavesIsThereForOneStart() throws IOException {
    var saved = new SavedReplicas(1, 7, List.of());
    store.commit(List.of(new Write.AtStop(saved)), true);

    assertEquals(Optional.of(saved), reopen().recovered().saved());
    assertEquals(Optional.empty(), reopen().recovered().saved());
  }

  @Test
  void theChangeLogIsThereUntilItIsEnded() throws IOException {
    long first = LogHead.MAX_CHANGES - 2;
    var earlier = List.of(new EarlierRun(3, 9));
    store.commit(List.of(new Write.OfLog(new LogHead(5, earlier, first, first - 1))), true);
    List<HeldKey> changes = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      var stored = new StoredRegister(new Key("k" + i), Samples.register(i + 1));
      changes.add(HeldKey.of(stored));
      var row = new LogRow(first + i, changes.getLast(), first + i / 3);
      var write =
          new RegisterWrite.Changed(
              0, stored.key(), Indexed.NOT, stored.register(), Optional.of(row));
      store.commit(List.of(new Write.OfRegister(write)), true);
    }

    StoredLog log = reopen().recovered().log().orElseThrow();

    assertEquals(new LogHead(5, earlier, first + 1, first + 3), log.head());
    assertEquals(changes.subList(1, 4), List.copyOf(log.changes()));
    store.commit(List.of(new Write.OfLog(LogHead.NONE)), true);
    assertEquals(Optional.empty(), reopen().recovered().log());
  }

  /// The oldest change lies in the middle of a row, and older rows are deleted meanwhile.
  @Test
  void aLongChangeLogKeepsItsLatestChanges() throws IOException {
    int count = LogHead.MAX_CHANGES / 2;
    int kept = 150;
    Register register = Samples.register(1);
    store.commit(List.of(new Write.OfLog(new LogHead(5, List.of(), 1, 0))), true);
    List<HeldKey> changes = new ArrayList<>();
    List<Write> group = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      changes.add(HeldKey.of(new StoredRegister(new Key("k" + number), register)));
      var row = new LogRow(number, changes.getLast(), Math.max(1, number - kept + 1));
      group.add(
          new Write.OfRegister(
              new RegisterWrite.Changed(0, APPLE, Indexed.NOT, register, Optional.of(row))));
      if (number % 64 == 0) {
        store.commit(group, false);
        group.clear();
      }
    }

    StoredLog log = reopen().recovered().log().orElseThrow();

    assertEquals(new LogHead(5, List.of(), count - kept + 1, count), log.head());
    assertEquals(changes.subList(count - kept, count), List.copyOf(log.changes()));
  }

  /// The change comes back, as after a passing failure to read it. But the run that did not find
  /// the log has not continued it.
  @Test
  void aChangeLogThatLacksAChangeCountsAsNoneForGood() throws IOException {
    store.commit(List.of(new Write.OfLog(new LogHead(5, List.of(), 1, 1))), true);
    assertEquals(Optional.empty(), reopen().recovered().log());

    Register register = Samples.register(1);
    var row = new LogRow(1, HeldKey.of(new StoredRegister(APPLE, register)), 1);
    var write = new RegisterWrite.Changed(0, APPLE, Indexed.NOT, register, Optional.of(row));
    store.commit(List.of(new Write.OfRegister(write)), true);

    assertEquals(Optional.empty(), reopen().recovered().log());
  }

  @Test
  void registersVoteAndMapAreThereAfterReopening() throws IOException {
    store.commit(
        List.of(
            Samples.write(3, "apple", 1),
            Samples.write(Samples.vote(4)),
            Samples.write(new Adopted(Samples.map(1)))),
        true);

    reopen();

    assertEquals(Samples.register(1), store.load(3, APPLE));
    assertEquals(Samples.vote(4), store.recovered().persistedVotes().genesis());
    assertEquals(Optional.of(Samples.map(1)), store.recovered().map());
  }

  /// Copies the directory of a running store, as a killed process would leave it.
  @Test
  void everyCommitOutlivesAKill() throws IOException {
    NodeId id = store.recovered().id();
    for (int draw = 1; draw <= 50; draw++) {
      store.commit(List.of(Samples.write(draw, "key" + draw, draw)), true);
    }
    Path copy = copy(folder.resolve("one"), folder.resolve("killed"));

    try (Store survivor = open(copy)) {
      assertEquals(id, survivor.recovered().id());
      assertEquals(2, survivor.recovered().run());
      for (int draw = 1; draw <= 50; draw++) {
        assertEquals(Samples.register(draw), survivor.load(draw, new Key("key" + draw)));
      }
    }
  }

  @Test
  void tornEndOfTheLogIsDroppedAndWhatCameBeforeIsThere() throws IOException {
    store.commit(List.of(Samples.write(1, "apple", 1)), true);
    Path copy = copy(folder.resolve("one"), folder.resolve("before"));
    Path log = log(copy);
    long kept = Files.size(log);
    store.commit(List.of(Samples.write(1, "apple", 2)), true);
    byte[] all = Files.readAllBytes(log(folder.resolve("one")));
    byte[] torn = Arrays.copyOf(all, (int) kept + 5);
    Files.write(log, torn);

    try (Store survivor = open(copy)) {
      assertEquals(Samples.register(1), survivor.load(1, APPLE));
    }
  }

  @Test
  void theNumberOfWritesIsThereAfterReopening() throws IOException {
    store.commit(List.of(new Write.OfMap(new MapWrite.Confirmed())), true);
    store.commit(List.of(Samples.write(1, "apple", 1), Samples.write(1, "pear", 2)), true);
    store.commit(List.of(new Write.OfMap(new MapWrite.Remembered(OAK, ADDRESS, OF_OAK))), true);
    store.commit(List.of(Samples.write(1, "apple", 3)), true);

    assertEquals(4, reopen().recovered().writes());
    assertEquals(
        List.of(new MapWrite.Remembered(OAK, ADDRESS, OF_OAK)),
        store.recovered().persistedVotes().stores());

    store.commit(List.of(new Write.OfMap(new MapWrite.Forgotten(OAK))), true);
    assertEquals(4, reopen().recovered().writes());
    assertEquals(List.of(), store.recovered().persistedVotes().stores());
  }

  @Test
  void aVoidStoreIsEmptyAtTheNextStartAndHasANewIdentity() throws IOException {
    NodeId id = store.recovered().id();
    store.commit(List.of(Samples.write(1, "apple", 1)), true);
    store.commit(List.of(new Write.OfMap(new MapWrite.Voided())), true);

    assertNotEquals(id, reopen().recovered().id());
    assertEquals(1, store.recovered().run());
    assertEquals(0, store.recovered().writes());
    assertEquals(Register.EMPTY, store.load(1, new Key("apple")));
    NodeId next = store.recovered().id();
    assertEquals(next, reopen().recovered().id());
  }

  @Test
  void directoryInUseIsRefused() {
    UnusableDirectoryException refusal =
        assertThrows(UnusableDirectoryException.class, () -> open(folder.resolve("one")));

    assertEquals(
        "The data directory " + folder.resolve("one") + " is in use by another process.",
        refusal.getMessage());
  }

  @Test
  void directoryOfAnotherClusterIsRefusedAndItsRunIsNotCounted() throws IOException {
    store.close();

    UnusableDirectoryException refusal =
        assertThrows(
            UnusableDirectoryException.class,
            () ->
                RocksStore.open(
                    new StoreSettings(folder.resolve("one"), "meadow", 0),
                    codecs,
                    new SecureRandom()));

    assertEquals(
        "The data directory "
            + folder.resolve("one")
            + " belongs to the cluster 'orchard', but trefoil.cluster.name is 'meadow'.",
        refusal.getMessage());
    assertEquals(2, reopen().recovered().run());
  }

  private List<String> keys() throws IOException {
    var all = new Selection.ByKey(new KeyScope.WithPrefix(""), Optional.empty(), 10);
    return store.scan(all, 1 << 20).registers().stream().map(row -> row.key().text()).toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 10, ClusterVersion.NEWEST + 1})
  void anotherFormatIsRefused(int format) throws IOException {
    store.close();
    Files.writeString(folder.resolve("one/format"), "trefoil " + format + "\n");

    UnusableDirectoryException refusal =
        assertThrows(UnusableDirectoryException.class, () -> open(folder.resolve("one")));

    assertTrue(
        refusal.getMessage().contains("has format " + format + ", which this release cannot read"),
        refusal.getMessage());
  }

  @Test
  void onlyItsOwnerCanOpenANewStore() throws IOException {
    var mode = Files.getPosixFilePermissions(folder.resolve("one/store"));
    assertEquals("rwx------", PosixFilePermissions.toString(mode));
  }

  /// This release writes what those of these formats would drop.
  @ParameterizedTest
  @ValueSource(ints = {9, 13})
  void anOldFormatRisesWhenTheFolderIsOpened(int old) throws IOException {
    Path format = folder.resolve("one/format");
    store.close();
    Files.writeString(format, "trefoil " + old + "\n");

    store = open(folder.resolve("one"));

    assertEquals("trefoil " + ClusterVersion.OLDEST + "\n", Files.readString(format));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theFormatRisesWithTheFirstMapOfANewerVersion(boolean isDecided) throws IOException {
    Path format = folder.resolve("one/format");
    store.commit(List.of(new Write.OfMap(new MapWrite.Adopted(Samples.map(1)))), true);
    assertEquals("trefoil " + ClusterVersion.OLDEST + "\n", Files.readString(format));

    var newer = Samples.map(2).withVersion(ClusterVersion.NEWEST);
    var ballot = new MapBallot(1, new NodeId(1));
    MapWrite write =
        isDecided
            ? new MapWrite.Adopted(newer)
            : new MapWrite.CouncilVote(2, ballot, ballot, Optional.of(newer));
    store.commit(List.of(new Write.OfMap(write)), true);
    store.close();
    store = open(folder.resolve("one"));
    store.commit(List.of(new Write.OfMap(new MapWrite.Adopted(Samples.map(3)))), true);

    assertEquals("trefoil " + ClusterVersion.NEWEST + "\n", Files.readString(format));
  }

  @Test
  void folderWithOtherFilesIsRefused() throws IOException {
    Path home = Files.createDirectory(folder.resolve("home"));
    Files.writeString(home.resolve("letter.txt"), "Dear Ann");

    UnusableDirectoryException refusal =
        assertThrows(UnusableDirectoryException.class, () -> open(home));

    assertTrue(refusal.getMessage().contains("holds files that do not belong to a node"));
  }

  @Test
  void rootOfAFreshVolumeIsTaken() throws IOException {
    Files.createDirectories(folder.resolve("volume/lost+found"));

    try (Store taken = open(folder.resolve("volume"))) {
      assertEquals(1, taken.recovered().run());
    }
  }

  @Test
  void fileInPlaceOfTheFolderIsRefused() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");

    UnusableDirectoryException refusal =
        assertThrows(UnusableDirectoryException.class, () -> open(file));

    assertTrue(
        refusal.getMessage().contains("cannot be written: a file has this name"),
        refusal.getMessage());
  }

  @Test
  void dataWithoutIdentityIsRefused() throws Exception {
    try (DataDirectory directory = DataDirectory.open(folder.resolve("bare"))) {
      try (RocksDatabase files = RocksDatabase.open(directory, 32 << 20)) {
        files.db().put(RegisterKey.of(1, APPLE), new byte[] {1});
      }
    }

    UnusableDirectoryException refusal =
        assertThrows(UnusableDirectoryException.class, () -> open(folder.resolve("bare")));

    assertTrue(refusal.getMessage().contains("holds data but no identity"));
  }

  @Test
  void undecodableRegisterIsDamageThatIsRemembered() throws Exception {
    store.close();
    try (DataDirectory directory = DataDirectory.open(folder.resolve("one"))) {
      try (RocksDatabase files = RocksDatabase.open(directory, 32 << 20)) {
        files.db().put(RegisterKey.of(1, APPLE), new byte[] {1});
      }
    }
    reopen();

    assertEquals(Optional.empty(), store.loadFromMemory(1, APPLE));
    DamagedRegisterException damage =
        assertThrows(DamagedRegisterException.class, () -> store.load(1, APPLE));

    assertEquals(
        "The register of key 'apple' in partition 1 is damaged: not of this format",
        damage.getMessage());
    assertEquals(Register.EMPTY, store.load(1, new Key("pear")));
    assertEquals(List.of(1), reopen().recovered().damaged());
  }

  /// A key can be removed between the scan of the index and the read of its register.
  @Test
  void aListedKeyWhoseRegisterIsGoneIsNoDamage() throws Exception {
    store.commit(List.of(Samples.write(1, "apple", 1), Samples.write(2, "pear", 2)), true);
    store.close();
    try (DataDirectory directory = DataDirectory.open(folder.resolve("one"));
        RocksDatabase files = RocksDatabase.open(directory, 32 << 20)) {
      files.db().delete(RegisterKey.of(1, APPLE));
    }
    reopen();

    assertEquals(List.of("pear"), keys());
    assertFalse(store.isDamaged());
  }

  /// Otherwise a list could lack the keys of a partition whose replica still counts for the node.
  @Test
  void aDamagedPartitionIsNotLeftOutBeforeTheNodeKnowsOfIt() throws Exception {
    store.commit(List.of(Samples.write(1, "apple", 1), Samples.write(2, "pear", 2)), true);
    store.close();
    try (DataDirectory directory = DataDirectory.open(folder.resolve("one"));
        RocksDatabase files = RocksDatabase.open(directory, 32 << 20)) {
      files.db().put(RegisterKey.of(1, APPLE), new byte[] {1});
    }
    store = open(folder.resolve("one"));
    assertThrows(DamagedRegisterException.class, () -> store.load(1, APPLE));
    assertThrows(DamagedRegisterException.class, this::keys);

    store.leaveOut(1);
    assertEquals(List.of("pear"), keys());
    assertEquals(List.of(1), reopen().recovered().damaged());
    assertEquals(List.of("pear"), keys());
  }

  @Test
  void aDiskSmallerThanTheReserveIsNotWrittenTo() throws IOException {
    store.close();
    StoreSettings greedy = new StoreSettings(folder.resolve("one"), CLUSTER, Long.MAX_VALUE);

    UnusableDirectoryException refusal =
        assertThrows(
            UnusableDirectoryException.class,
            () -> RocksStore.open(greedy, codecs, new SecureRandom()));

    String reason = "trefoil.storage.reserve-bytes asks for";
    assertTrue(refusal.getMessage().contains(reason), refusal.getMessage());
    assertEquals(2, reopen().recovered().run());
  }

  /// The node must learn that the disk is full, above all when RocksDB can write nothing more.
  @Test
  void theSpaceIsKnownEvenIfNoneCanBeGivenBack() throws IOException {
    deleteOnFullDisk();
    Files.move(folder.resolve("one/store"), folder.resolve("one/gone"));

    assertTrue(store.space().isFull());
  }

  /// The process would crash if RocksDB were used then.
  @Test
  void theSpaceCanBeAskedForWhenTheStoreIsClosed() throws IOException {
    deleteOnFullDisk();
    store.close();

    assertTrue(store.space().isFull());
  }

  /// Leaves a deletion whose space can be given back.
  private void deleteOnFullDisk() throws IOException {
    store.close();
    Path directory = folder.resolve("one");
    FileStore disk = Files.getFileStore(directory);
    long reserve = Math.min(disk.getTotalSpace() - 1, 2 * disk.getUsableSpace());
    StoreSettings settings = new StoreSettings(directory, CLUSTER, reserve);
    store = RocksStore.open(settings, codecs, new SecureRandom());
    store.commit(List.of(Samples.write(1, "apple", 1)), true);
    PartitionReplica replica = PartitionReplica.entering(1, 1);
    store.commit(
        List.of(new Write.OfRegister(new RegisterWrite.Collected(replica, APPLE, Indexed.NOT))),
        true);
  }

  @Test
  void partitionIsOneRangeInKeyOrder() {
    assertArrayEquals(new byte[] {0, 0, 1, 2, 'a', 'b'}, RegisterKey.of(258, new Key("ab")));
    assertEquals(0, ByteBuffer.wrap(RegisterKey.of(0, new Key("z"))).getInt());
  }

  private static Path log(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("store"))) {
      return files
          .filter(f -> f.toString().endsWith(".log"))
          .max(Comparator.naturalOrder())
          .orElseThrow();
    }
  }

  private static Path copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Path target = to.resolve(from.relativize(file));
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target);
        }
      }
    }
    Files.write(to.resolve("lock"), new byte[0], StandardOpenOption.CREATE);
    return to;
  }
}
