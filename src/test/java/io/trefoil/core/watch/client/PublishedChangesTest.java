package io.trefoil.core.watch.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.client.OpenChanges.Chosen;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PublishedChangesTest {

  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);

  private final PublishedChanges published = new PublishedChanges((_, _) -> {});

  /// Two voters have the change: as number 3 and as number 55 of their logs.
  @BeforeEach
  void change() {
    var ballot = new Ballot(1, new HybridTimestamp(2), ONE, 4);
    var held = new HeldKey(new Key("key"), ballot, new Version(ballot), false, 0);
    published.add(new Chosen(held, held, Map.of(ONE, new Place(7, 3), TWO, new Place(7, 55)), 2));
  }

  private int missed(String one, String two) {
    var position = WatchPosition.parse("1." + ONE + "-" + one + "." + TWO + "-" + two);
    return published
        .since(
            position.orElseThrow(),
            new Origin(1, 1, List.of(ONE, TWO)),
            new WatchedKeys.WithPrefix(""))
        .size();
  }

  @Test
  void aWatcherHasSeenWhatAQuorumHadReportedToItsNode() {
    assertEquals(0, missed("7-3", "7-55"));

    assertEquals(1, missed("7-3", "7-54"));
    assertEquals(1, missed("7-2", "7-54"));
    assertEquals(1, missed("6-9", "7-54"));
  }

  /// Found by `simulate --seed 41001720 --scenario mayhem --nodes 3`.
  @Test
  void aLogWithAGapMayNotHaveShownIt() {
    assertEquals(1, missed("7-8x", "7-54"));
    assertEquals(0, missed("7-8x", "7-55"));
  }

  /// One voter has reported a transaction's write. Then a quorum accepts the locked, empty key
  /// again, and only later the write.
  @Test
  void aLockedKeyWithoutAVersionIsOlderThanItsTransactionsWrite() {
    var key = new Key("new");
    var lock =
        new KeyLock(
            new TransactionId(1, ONE, 1), new Version(ballotAt(10)), Optional.empty(), List.of());
    var write = new HeldKey(key, ballotAt(11), lock.versionAfter(Version.NONE), false, 0);
    var locked =
        Register.accepting(
            ballotAt(12), Record.tombstone(Version.NONE).withLock(Optional.of(lock)));

    var told =
        published.add(new Chosen(HeldKey.of(new StoredRegister(key, locked)), write, Map.of(), 2));

    assertTrue(told.orElseThrow().version().compareTo(write.version()) < 0);
  }

  private static Ballot ballotAt(long time) {
    return new Ballot(1, new HybridTimestamp(time), ONE, 4);
  }
}
