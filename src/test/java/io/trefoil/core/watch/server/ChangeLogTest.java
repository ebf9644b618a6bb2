package io.trefoil.core.watch.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.protocol.KeyFilter;
import io.trefoil.core.watch.protocol.WatchMessage.Excerpt;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChangeLogTest {

  private final ChangeLog log = new ChangeLog(20 << 20, 1);

  @Test
  void changesAreNumberedFromOneAndReadFromAnyPlace() {
    assertEquals(0, log.end());
    assertEquals(List.of(), from(1, 10));
    for (int i = 1; i <= 1_000; i++) {
      log.add(change(i, "k"), true);
    }
    assertEquals(List.of(change(1, "k"), change(2, "k")), from(1, 2));
    assertEquals(List.of(change(999, "k"), change(1_000, "k")), from(999, 10));
    assertEquals(List.of(), from(1_001, 10));
  }

  @Test
  void theOldestChangesAreDropped() {
    for (int i = 1; i <= ChangeLog.MAX_CHANGES + 10; i++) {
      log.add(change(i, "k"), true);
    }
    assertEquals(11, log.first());
    assertEquals(List.of(change(11, "k")), from(11, 1));
    assertEquals(ChangeLog.MAX_CHANGES + 10, log.end());
  }

  @Test
  void longKeysLeaveRoomForFewerChanges() {
    String key = "k".repeat(512);
    for (int i = 1; i <= ChangeLog.MAX_CHANGES; i++) {
      log.add(change(i, key), true);
    }
    long kept = log.end() - log.first() + 1;
    assertEquals((20 << 20) / (2 * 512 + 250.0), kept, 1.0);
  }

  @Test
  void aLogThatNobodyFollowsIsShort() {
    for (int i = 1; i <= 10_000; i++) {
      log.add(change(i, "k"), i <= 5_000);
    }
    assertEquals(10_000 - ChangeLog.FEW + 1, log.first());
    assertEquals(List.of(change(10_000, "k")), from(10_000, 5));
    log.add(change(10_001, "k"), true);
    assertEquals(ChangeLog.FEW + 1, from(log.first(), 5_000).size());
  }

  /// Whole blocks are passed over by their summaries, also after the log has dropped some changes.
  @Test
  void aCatchUpFindsEveryChangeOfItsKeys() {
    var small = new ChangeLog(200_000, 1);
    var random = new Random(1);
    for (int number = 1; number <= 3_000; number++) {
      small.add(change(number, "jobs/" + random.nextInt(2_000) + "/grüße"), true);
      String text = "jobs/" + random.nextInt(2_000) + "/grüße";
      WatchedKeys keys =
          random.nextBoolean()
              ? new WatchedKeys.One(new Key(text))
              : new WatchedKeys.WithPrefix(text.substring(0, random.nextInt(text.length() + 1)));
      List<Integer> added = List.of(KeyFilter.entryOf(keys));
      Excerpt found = small.excerpt(0, number, added, _ -> false, number);
      Excerpt all = small.excerpt(0, 0, List.of(), new KeyFilter().add(added)::passes, number);

      assertEquals(number, found.to());
      assertEquals(
          all.changes().stream().filter(each -> keys.contains(each.key())).toList(),
          found.changes().stream().filter(each -> keys.contains(each.key())).toList());
    }
  }

  private List<HeldKey> from(long first, int most) {
    return log.excerpt(first - 1, first - 1, List.of(), _ -> true, most).changes();
  }

  private static HeldKey change(int number, String key) {
    Ballot ballot = new Ballot(1, HybridTimestamp.ofMillis(number), new NodeId(1), number);
    return new HeldKey(new Key(key), ballot, new Version(ballot), false, 0);
  }
}
