package io.trefoil.core.watch.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.TestPools;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.LogRow;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.core.watch.protocol.WatchAlarm;
import io.trefoil.core.watch.protocol.WatchMessage;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchMessage.Wanted;
import io.trefoil.core.watch.protocol.WatchSettings;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangeServerTest {

  private static final long RUN = 7;
  private static final Wanted UNFILTERED = new Wanted(1, 1, 1, List.of(), Optional.empty());

  private final List<Effect<WatchMessage, WatchAlarm, LogHead>> effects = new ArrayList<>();
  private final FakeReplicas replicas = new FakeReplicas();

  /// Its log has room for 10 changes.
  private final ChangeServer server =
      new ChangeServer(
          new WatchSettings(RUN, TestPools.ofHeap(8L * 10_000), Rule.ALL), replicas, () -> 1);

  private WatchTurn turn = new WatchTurn(new Now(0, 0), effects::add);

  /// A forger can ask under as many names as it likes.
  @Test
  void tooManyQuestionsAreDropped() {
    for (int node = 1; node <= 2_000; node++) {
      server.asked(peer(node), new Follow(RUN, 0, 0, 0, UNFILTERED), turn);
    }
    write(1, false);
    effects.clear();

    server.answerDue(turn);

    assertEquals(1_000, effects.stream().filter(Effect.Send.class::isInstance).count());
  }

  @Test
  void changesAreCollectedOnlyForAFollowerThatGetsMany() {
    assertEquals(Duration.ZERO, delayOfChange(1, 0), "the first change");
    assertEquals(Duration.ZERO, delayOfChange(2, 8), "the next one comes 8 ms later");
    assertEquals(Duration.ofMillis(10), delayOfChange(3, 9), "and one after 1 ms");
    assertEquals(Duration.ZERO, delayOfChange(4, 100), "the burst is over");
  }

  /// How long the answer with a change waits, if the change comes at this time.
  private Duration delayOfChange(int number, long millis) {
    turn = new WatchTurn(new Now(millis * 1_000_000, 0), effects::add);
    server.asked(peer(1), new Follow(RUN, number - 1, 0, number - 1, UNFILTERED), turn);
    write(number, false);
    Duration delay = ((Effect.Wake<?, ?, ?>) effects.getLast()).after();
    server.answerDue(turn);
    return delay;
  }

  @Test
  void theLogIsOnDiskOnlyWhileItIsFollowed() {
    assertEquals(Optional.empty(), write(1, false));

    ask(0, 0);
    assertEquals(Optional.of(new LogRow(2, change(2), 2)), write(2, false));
    turn = new WatchTurn(new Now(Duration.ofMinutes(3).toNanos(), 0), effects::add);
    write(3, false);

    assertEquals(Optional.empty(), write(4, false));
    assertEquals(List.of(new LogHead(RUN, List.of(), 2, 1), LogHead.NONE), heads());
  }

  @Test
  void aContinuedLogHasGapsOnlyForReplicasThatAreNewerThanItsMap() {
    replicas.incomplete.addAll(List.of(0, 1));

    restart();

    assertEquals(List.of(new LogHead(RUN, List.of(new EarlierRun(5, 12)), 11, 12)), heads());
    assertTrue(server.recorder().logsCopies(0));
    assertFalse(server.recorder().logsCopies(1));
    assertEquals(List.of(1), ask(5, 11).gaps());
    assertEquals(
        LogHead.NONE, heads().getLast(), "after another restart it would log the new replica");
  }

  @Test
  void aFollowerGoesOnAfterARestartUnlessItHasReadWhatTheDiskLost() {
    restart();
    write(13, false);
    write(14, false);

    assertEquals(List.of(change(12), change(13), change(14)), ask(5, 11).excerpt().changes());
    assertEquals(11, ask(5, 13).first());
  }

  @Test
  void aNodeThatHasMissedMoreThanHalfALogGivesItsLogUp() {
    replicas.incomplete.add(0);
    restart();
    for (int number = 13; number <= 16; number++) {
      write(number, true);
    }
    assertEquals(RUN, ask(5, 12).run());

    write(17, true);

    assertEquals(LogHead.NONE, heads().getLast());
    Changes answer = ask(RUN, 16);
    assertEquals(
        List.of(RUN + 1, List.of(), List.of(0)),
        List.of(answer.run(), answer.earlier(), answer.gaps()));
    assertFalse(server.recorder().logsCopies(0));
  }

  /// Run 5 has left the changes 11 and 12.
  private void restart() {
    var changes = new ArrayDeque<>(List.of(change(11), change(12)));
    server.restore(new StoredLog(new LogHead(5, List.of(), 11, 12), changes));
    server.started(turn);
  }

  private Optional<LogRow> write(int number, boolean isMissed) {
    Optional<LogRow> row = server.recorder().record(change(number));
    server.changed(change(number), isMissed, turn);
    return row;
  }

  private Changes ask(long run, long after) {
    server.asked(peer(1), new Follow(run, after, 1, after, UNFILTERED), turn);
    return (Changes) ((Effect.Send<?, ?, ?>) effects.getLast()).message();
  }

  private List<LogHead> heads() {
    List<LogHead> heads = new ArrayList<>();
    for (var effect : effects) {
      if (effect instanceof Effect.Persist(_, LogHead head)) {
        heads.add(head);
      }
    }
    return heads;
  }

  private static Peer peer(int node) {
    return new Peer(new NodeId(node), new Address("node", 1));
  }

  private static HeldKey change(int number) {
    Ballot ballot = new Ballot(1, HybridTimestamp.ofMillis(number), new NodeId(1), number);
    return new HeldKey(new Key("k"), ballot, new Version(ballot), false, 0);
  }
}
