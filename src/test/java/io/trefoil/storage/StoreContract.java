package io.trefoil.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.trefoil.core.map.protocol.MapWrite.GenesisVote;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.Expiry;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The tests that every store must pass.
public abstract class StoreContract {

  private static final Key APPLE = new Key("apple");

  public Store store;

  /// A store of a node that never ran before.
  public abstract Store fresh(String node) throws IOException;

  @BeforeEach
  void open() throws IOException {
    store = fresh("one");
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void firstStartHasAnIdentityAndIsRunOne() {
    assertNotEquals(NodeId.NONE, store.recovered().id());
    assertEquals(1, store.recovered().run());
    assertEquals(GenesisVote.NONE, store.recovered().persistedVotes().genesis());
    assertEquals(Optional.empty(), store.recovered().map());
  }

  @Test
  void twoNodesNeverShareAnIdentity() throws IOException {
    try (Store other = fresh("two")) {
      assertNotEquals(store.recovered().id(), other.recovered().id());
    }
  }

  @Test
  void keyNobodyWroteIsEmpty() throws IOException {
    assertEquals(Register.EMPTY, store.load(0, APPLE));
    assertEquals(Optional.of(Register.EMPTY), store.loadFromMemory(0, APPLE));
  }

  @Test
  void committedRegisterIsLoaded() throws IOException {
    store.commit(List.of(Samples.write(3, "apple", 1)), true);

    assertEquals(Samples.register(1), store.load(3, APPLE));
    assertEquals(Optional.of(Samples.register(1)), store.loadFromMemory(3, APPLE));
  }

  @Test
  void namedKeysAreReadInPagesAndMissingOnesAreLeftOut() throws IOException {
    store.commit(Stream.of("b", "c", "d").map(key -> Samples.write(3, key, 1)).toList(), true);
    List<Key> keys = Stream.of("d", "a", "b").map(Key::new).toList();
    var b = new StoredRegister(new Key("b"), Samples.register(1));
    var d = new StoredRegister(new Key("d"), Samples.register(1));

    assertEquals(
        new ScanPage(List.of(b), false),
        store.scan(Selection.OfKeys.behind(3, keys, Optional.empty()), 1));
    assertEquals(
        new ScanPage(List.of(d), true),
        store.scan(Selection.OfKeys.behind(3, keys, Optional.of(b.key())), 1));
  }

  @Test
  void lastWriteOfOneCommitWins() throws IOException {
    store.commit(List.of(Samples.write(3, "apple", 1), Samples.write(3, "apple", 2)), true);

    assertEquals(Samples.register(2), store.load(3, APPLE));
  }

  @Test
  void writesWithoutSyncAreLoadedToo() throws IOException {
    store.commit(List.of(Samples.write(3, "apple", 1)), false);
    store.sync();

    assertEquals(Samples.register(1), store.load(3, APPLE));
  }

  @Test
  void partitionIsReadInTheOrderOfItsKeysAndNoFurther() throws IOException {
    store.commit(
        List.of(
            Samples.write(3, "b", 1),
            Samples.write(3, "\uD83D\uDE00", 2),
            Samples.write(3, "\uFFFD", 3),
            Samples.write(3, "ab", 4),
            Samples.write(2, "y", 5),
            Samples.write(4, "a", 6)),
        true);

    assertEquals(
        new ScanPage(
            List.of(
                stored("ab", 4), stored("b", 1), stored("\uFFFD", 3), stored("\uD83D\uDE00", 2)),
            true),
        store.scan(new Selection.OfPartition(3, Optional.empty()), 1 << 20));
    assertEquals(
        new ScanPage(List.of(), true),
        store.scan(new Selection.OfPartition(9, Optional.empty()), 1 << 20));
  }

  @Test
  void partitionIsReadInPartsOfAtLeastOneRegister() throws IOException {
    store.commit(List.of(Samples.write(3, "a", 1), Samples.write(3, "b", 2)), true);
    store.commit(List.of(Samples.write(3, "c", 3)), true);

    assertEquals(
        new ScanPage(List.of(stored("a", 1)), false),
        store.scan(new Selection.OfPartition(3, Optional.empty()), 1));
    assertEquals(
        new ScanPage(List.of(stored("b", 2)), false),
        store.scan(new Selection.OfPartition(3, Optional.of(new Key("a"))), 1));
    assertEquals(
        new ScanPage(List.of(stored("c", 3)), true),
        store.scan(new Selection.OfPartition(3, Optional.of(new Key("bb"))), 1));
    assertEquals(
        new ScanPage(List.of(), true),
        store.scan(new Selection.OfPartition(3, Optional.of(new Key("c"))), 1));
  }

  @Test
  void unwantedKeysOfAPartitionAreSkippedAndTakeNoRoomInAPage() throws IOException {
    for (String key : List.of("a", "bb", "c", "dd", "e")) {
      store.commit(List.of(Samples.write(3, key, 1)), true);
    }
    Predicate<Key> isLong = key -> key.bytes() > 1;

    assertEquals(
        new ScanPage(List.of(stored("bb", 1)), false),
        store.scan(new Selection.OfPartition(3, Optional.empty(), isLong, Optional.empty()), 1));
    assertEquals(
        new ScanPage(List.of(stored("dd", 1)), true),
        store.scan(
            new Selection.OfPartition(3, Optional.of(new Key("bb")), isLong, Optional.empty()), 1));
    assertEquals(
        new ScanPage(List.of(), true),
        store.scan(
            new Selection.OfPartition(3, Optional.of(new Key("dd")), isLong, Optional.empty()), 1));
  }

  @Test
  void theIdempotencyRowsOfAPartitionAreReadAlone() throws IOException {
    String row = IdempotencyRow.keyOf(new Key("a"), -1).text();
    for (String key : List.of("a", row, "z")) {
      store.commit(List.of(Samples.write(3, key, 1)), true);
    }

    assertEquals(
        new ScanPage(List.of(stored(row, 1)), true),
        store.scan(Selection.OfPartition.idempotencyRows(3, Optional.empty()), 1 << 20));
  }

  @Test
  void keysOfAllPartitionsAreReadInTheirOrderByPrefix() throws IOException {
    store.commit(
        List.of(
            Samples.write(7, "a/3", 3),
            Samples.write(1, "b", 4),
            Samples.write(9, "a/1", 1),
            Samples.write(2, "a", 5),
            Samples.write(4, "a/2", 2)),
        true);

    assertEquals(
        new ScanPage(List.of(listed("a/1", 1), listed("a/2", 2), listed("a/3", 3)), true),
        keys("a/", Optional.empty(), 10));
    assertEquals(new ScanPage(List.of(listed("a/2", 2)), false), keys("a/", Optional.of("a/1"), 1));
    assertEquals(new ScanPage(List.of(listed("b", 4)), true), keys("b", Optional.of("a"), 10));
    assertEquals(5, keys("", Optional.empty(), 10).registers().size());
  }

  @Test
  void theRestOfAFolderIsSkippedAfterItsFirstValue() throws IOException {
    String last = new Key("b/").lastWithPrefix().text();
    for (String key : List.of("a", "b/2", "b/3", last, "b0", "c/", "c/d/e")) {
      store.commit(List.of(Samples.write(1, key, 1)), true);
    }
    Ballot ballot = Samples.register(1).accepted();
    Register deleted = Register.accepting(ballot, Record.tombstone(new Version(ballot)));
    store.commit(
        List.of(new Write.OfRegister(new RegisterWrite.Changed(1, new Key("b/1"), deleted))), true);
    var scope = new KeyScope.WithPrefix(new Level("", "/"), true);
    assertEquals(
        List.of("a", "b/1", "b/2", "b0", "c/"),
        names(store.scan(new Selection.ByKey(scope, Optional.empty(), 10), 1 << 20)));
  }

  @Test
  void aReverseScanSkipsAFolderAfterItsGreatestValueInTheRange() throws IOException {
    for (String key : List.of("a/1", "a/2", "a/3", "b", "b/", "b/1", "c/1", "c/2", "c/3")) {
      store.commit(List.of(Samples.write(1, key, 1)), true);
    }
    var range = new KeyRange(Optional.of(new Key("a/2")), Optional.of(new Key("c/3")), true);
    assertEquals(
        List.of("c/2", "b/1", "b", "a/3"), scan(new Level("", "/", range), Optional.empty()));
  }

  /// The keys expire, so that the index also has rows of another kind next to theirs.
  @Test
  void boundsCombineWithPrefixAndPositionInBothDirections() throws IOException {
    Key greatest = new Key(Character.toString(Character.MAX_CODE_POINT)).lastWithPrefix();
    List<Key> keys =
        List.of(
            new Key("\0"),
            new Key("b"),
            new Key("b\0"),
            new Key("b").lastWithPrefix(),
            new Key("c"),
            new Key("\uFFFD"),
            greatest);
    store.commit(keys.stream().map(key -> expiring(key.text(), 5, 0)).toList(), true);
    List<Optional<Key>> bounds =
        new ArrayList<>(List.of(Optional.empty(), Optional.of(new Key("bb"))));
    keys.forEach(key -> bounds.add(Optional.of(key)));
    for (Optional<Key> start : bounds) {
      for (Optional<Key> end :
          bounds.stream().filter(each -> KeyRange.areInOrder(start, each)).toList()) {
        for (Optional<Key> after : bounds) {
          assertScans(keys, new KeyRange(start, end, false), after);
          assertScans(keys.reversed(), new KeyRange(start, end, true), after);
        }
      }
    }
  }

  private void assertScans(List<Key> ordered, KeyRange range, Optional<Key> after)
      throws IOException {
    for (String prefix : List.of("", "a", "b")) {
      List<String> expected =
          ordered.stream()
              .filter(key -> range.start().stream().allMatch(start -> key.compareTo(start) >= 0))
              .filter(key -> range.end().stream().allMatch(end -> key.compareTo(end) < 0))
              .filter(key -> after.stream().allMatch(last -> range.compare(key, last) > 0))
              .map(Key::text)
              .filter(text -> text.startsWith(prefix))
              .toList();
      var level = new Level(prefix, "", range);
      assertEquals(expected, scan(level, after), () -> level + " after " + after);
    }
  }

  private List<String> scan(Level level, Optional<Key> after) throws IOException {
    var scope = new KeyScope.WithPrefix(level, true);
    return names(store.scan(new Selection.ByKey(scope, after, 10), 1 << 20));
  }

  @Test
  void aKeyLeavesTheIndexWithItsRegister() throws IOException {
    store.commit(
        List.of(Samples.write(1, "a", 1), Samples.write(1, "b", 2), Samples.write(2, "c", 3)),
        true);
    PartitionReplica replica = PartitionReplica.entering(1, 1);
    Indexed before = Indexed.of(Samples.register(1));
    store.commit(
        List.of(
            new Write.OfRegister(new RegisterWrite.Collected(replica, new Key("a"), before)),
            Samples.write(1, "d", 4)),
        true);
    assertEquals(List.of("b", "c", "d"), names(keys("", Optional.empty(), 10)));
    store.commit(
        List.of(
            Samples.write(1, "e", 5),
            new Write.OfRegister(new RegisterWrite.ReplicasChanged(List.of(replica), List.of(1))),
            Samples.write(1, "f", 6)),
        true);
    assertEquals(List.of("c", "f"), names(keys("", Optional.empty(), 10)));
  }

  /// Its tombstone stays among the registers until all voters have it.
  @Test
  void aDeletedKeyLeavesTheIndexWhenTheDeletionIsChosen() throws IOException {
    store.commit(List.of(Samples.write(1, "a", 1), Samples.write(1, "b", 2)), true);
    Register value = Samples.register(1);
    Record tombstone = Record.tombstone(value.record().orElseThrow().version());
    Register deleted = Register.accepting(tombstone.version().ballot(), tombstone);
    store.commit(
        List.of(
            new Write.OfRegister(
                new RegisterWrite.Changed(1, new Key("a"), Indexed.of(value), deleted))),
        true);
    assertEquals(List.of("a", "b"), names(keys("", Optional.empty(), 10)));
    store.commit(List.of(new Write.OfRegister(new RegisterWrite.Unlisted(1, new Key("a")))), true);
    assertEquals(List.of("b"), names(keys("", Optional.empty(), 10)));
    var partition = new Selection.ByKey(new KeyScope.OfPartition(1), Optional.empty(), 10);
    assertEquals(List.of("a", "b"), names(store.scan(partition, 1 << 20)));
    store.commit(
        List.of(
            new Write.OfRegister(
                new RegisterWrite.Changed(
                    1, new Key("a"), Indexed.of(deleted), Samples.register(2)))),
        true);
    assertEquals(List.of("a", "b"), names(keys("", Optional.empty(), 10)));
  }

  @Test
  void whatExpiresIsReadByTime() throws IOException {
    store.commit(
        List.of(expiring("late", 300, 0), expiring("soon", 200, 0), Samples.write(1, "never", 1)),
        true);
    assertEquals(List.of("soon"), names(expired(299, Optional.empty())));
    assertEquals(List.of("soon", "late"), names(expired(300, Optional.empty())));
    assertEquals(
        List.of("late"), names(expired(300, Optional.of(new Expiry(200, new Key("soon"))))));
    store.commit(List.of(expiring("soon", 400, 200), expiring("late", 0, 300)), true);
    assertEquals(List.of(), names(expired(399, Optional.empty())));
    assertEquals(List.of("soon"), names(expired(400, Optional.empty())));
  }

  @Test
  void aFrozenPartHasExactlyTheWritesBeforeIt() throws IOException {
    store.commit(
        List.of(
            Samples.write(1, "a", 1),
            Samples.write(1, "b", 1),
            Samples.write(1, "b☘", 1),
            Samples.write(1, "c", 1),
            Samples.write(2, "d", 1),
            new Write.OfView(new ViewWrite.Freeze(7)),
            Samples.write(1, "b", 2),
            Samples.write(1, "ba", 2)),
        true);
    store.commit(
        List.of(new Write.OfRegister(new RegisterWrite.ReplicasChanged(List.of(), List.of(1)))),
        true);

    assertEquals(List.of("a", "b", "b☘", "c"), names(frozen("", Optional.empty(), 9)));
    assertEquals(List.of("b", "b☘"), names(frozen("b", Optional.of(new Key("A")), 9)));
    assertEquals(List.of("b☘"), names(frozen("b", Optional.of(new Key("b")), 9)));
    assertEquals(List.of(), names(frozen("b", Optional.of(new Key("z")), 9)));
    assertEquals(
        new ScanPage(List.of(new StoredRegister(new Key("b"), Samples.register(1))), false),
        frozen("b", Optional.empty(), 1));
  }

  private ScanPage frozen(String prefix, Optional<Key> after, int most) throws IOException {
    return store.scan(new Selection.InSnapshot(7, 1, prefix, after, most), 1 << 20);
  }

  @Test
  void anIdempotencyRowIsFoundByItsExpiryAndNotListed() throws IOException {
    Register row =
        IdempotencyRow.of(
            new StoredOutcome(7, 0, 8, 200, new ChangeResult.Refused(Optional.empty())));
    Key key = IdempotencyRow.keyOf(new Key("a"), 7);
    store.commit(List.of(new Write.OfRegister(new RegisterWrite.Changed(1, key, row))), true);
    assertEquals(List.of(), names(keys("", Optional.empty(), 10)));
    Optional<Expiry> remains = Expiry.before(Expiry.REMAINS);
    assertEquals(List.of(), names(expired(200, Optional.empty())), "it is no value");
    assertEquals(List.of(), names(expired(Expiry.REMAINS + 199, remains)));
    assertEquals(
        List.of(new StoredRegister(key, row).withoutContent()),
        expired(Expiry.REMAINS + 200, remains).registers());
    var removal =
        new RegisterWrite.Collected(PartitionReplica.entering(1, 1), key, Indexed.of(row));
    store.commit(List.of(new Write.OfRegister(removal)), true);
    assertEquals(List.of(), names(expired(Expiry.REMAINS + 200, remains)));
  }

  private static Write expiring(String key, long atMillis, long beforeMillis) {
    Record plain = Samples.register(1).record().orElseThrow();
    Record record = new Record(plain.version(), plain.value(), atMillis);
    Register register = Register.accepting(record.version().ballot(), record);
    return new Write.OfRegister(
        new RegisterWrite.Changed(
            1,
            new Key(key),
            new Indexed(
                beforeMillis == 0 ? Indexed.Listed.NO : Indexed.Listed.YES,
                beforeMillis,
                0,
                record.valueBytes()),
            register));
  }

  private ScanPage keys(String prefix, Optional<String> after, int most) throws IOException {
    KeyScope scope = new KeyScope.WithPrefix(prefix);
    return store.scan(new Selection.ByKey(scope, after.map(Key::new), most), 1 << 20);
  }

  private ScanPage expired(long untilMillis, Optional<Expiry> after) throws IOException {
    return store.scan(new Selection.ByExpiry(untilMillis, after, 10), 1 << 20);
  }

  private static List<String> names(ScanPage page) {
    return page.registers().stream().map(stored -> stored.key().text()).toList();
  }

  private static StoredRegister listed(String key, long draw) {
    return stored(key, draw).withoutContent();
  }

  private static StoredRegister stored(String key, long draw) {
    return new StoredRegister(new Key(key), Samples.register(draw));
  }

  @Test
  void keysAreKeptApart() throws IOException {
    store.commit(List.of(Samples.write(0, "a", 1), Samples.write(0, "aa", 2)), true);
    store.commit(List.of(Samples.write(1, "é", 3), Samples.write(1, "\uD83D\uDE00", 4)), true);

    assertEquals(Samples.register(1), store.load(0, new Key("a")));
    assertEquals(Samples.register(2), store.load(0, new Key("aa")));
    assertEquals(Samples.register(3), store.load(1, new Key("é")));
    assertEquals(Samples.register(4), store.load(1, new Key("\uD83D\uDE00")));
    assertEquals(Register.EMPTY, store.load(1, new Key("a\u0000")));
  }
}
