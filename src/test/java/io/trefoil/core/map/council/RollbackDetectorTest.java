package io.trefoil.core.map.council;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.council.RollbackDetector.Verdict;
import io.trefoil.core.map.protocol.MapAlarm;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.StoreProgress;
import io.trefoil.core.map.protocol.MapWrite;
import io.trefoil.core.map.protocol.MapWrite.Forgotten;
import io.trefoil.core.map.protocol.MapWrite.Remembered;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RollbackDetectorTest {

  private static final NodeId SELF = new NodeId(1);
  private static final Peer OAK = new Peer(new NodeId(2), new Address("10.0.0.2", 7400));
  private static final Peer OAK_ELSEWHERE = new Peer(OAK.id(), new Address("10.0.0.9", 7400));

  private final List<Effect<MapMessage, MapAlarm, MapWrite>> effects = new ArrayList<>();
  private final Nonce nonce = new Nonce(new SplittableRandom(1));
  private RollbackDetector memory = remembering(List.of());
  private long seconds;
  private long reports;

  @Test
  void aRestartedNodeIsCurrentIfItsStoreHasAllThatItTold() {
    report(OAK, new StoreProgress(71, 1, 0, 40));

    assertEquals(Verdict.CURRENT, report(OAK, new StoreProgress(72, 2, 40, 40)));
    assertEquals(Verdict.CURRENT, report(OAK, new StoreProgress(73, 3, 55, 60)));
  }

  @Test
  void aStoreThatLacksOneToldWriteIsOutdatedAndIsAnnouncedOnce() {
    report(OAK, new StoreProgress(71, 1, 0, 40));

    assertEquals(Verdict.OUTDATED, report(OAK, new StoreProgress(72, 2, 39, 90)));
    assertEquals(Verdict.OUTDATED, report(OAK, new StoreProgress(72, 2, 39, 95)));
    assertTrue(memory.isOutdated(OAK.id()));
    assertEquals(List.of(OAK.id()), memory.outdated());
    assertEquals(
        1,
        effects.stream()
            .filter(new Effect.Announce<>(new Event.DiskOutdated(OAK.id()))::equals)
            .count());
  }

  @Test
  void aRunThatWasUsedBeforeIsOutdatedWhateverItHolds() {
    report(OAK, new StoreProgress(71, 5, 40, 40));

    assertEquals(Verdict.OUTDATED, report(OAK, new StoreProgress(72, 5, 90, 90)));
    assertEquals(Verdict.OUTDATED, report(OAK, new StoreProgress(73, 4, 90, 90)));
  }

  @Test
  void theMemoryOutlastsTheProcess() {
    report(OAK, new StoreProgress(71, 1, 0, 40));
    report(OAK, new StoreProgress(71, 1, 0, 50));

    memory = remembering(List.of(written().getLast()));

    assertEquals(Verdict.OUTDATED, report(OAK, new StoreProgress(72, 2, 45, 45)));
  }

  @Test
  void nothingIsWrittenWhileNothingChanges() {
    report(OAK, new StoreProgress(71, 1, 0, 40));
    report(OAK, new StoreProgress(71, 1, 0, 40));

    assertEquals(1, written().size());
  }

  /// A late packet must neither lower what is known nor make the node outdated.
  @Test
  void latePacketsChangeNothing() {
    report(OAK, new StoreProgress(71, 1, 0, 40));
    report(OAK, new StoreProgress(71, 1, 0, 30));
    assertEquals(Verdict.OUTDATED, report(OAK, new StoreProgress(72, 2, 35, 35)));

    report(OAK, new StoreProgress(73, 2, 40, 40));
    seconds -= 2;
    assertEquals(Verdict.CONTESTED, report(OAK, new StoreProgress(71, 1, 0, 40)));
    assertFalse(memory.isOutdated(OAK.id()));
  }

  @Test
  void aStartElsewhereWaitsUntilTheLastLeaseHasEnded() {
    report(OAK, new StoreProgress(71, 1, 0, 40));

    assertEquals(Verdict.CONTESTED, report(OAK_ELSEWHERE, new StoreProgress(72, 2, 40, 40), false));
    assertEquals(Verdict.CURRENT, report(OAK_ELSEWHERE, new StoreProgress(72, 2, 40, 40), true));
  }

  @Test
  void aCopyThatRunsBesideTheNodeIsADuplicateAndTheNodeGoesOn() {
    report(OAK, new StoreProgress(71, 1, 0, 40));
    report(OAK_ELSEWHERE, new StoreProgress(72, 2, 40, 40), false);

    assertEquals(Verdict.CURRENT, report(OAK, new StoreProgress(71, 1, 0, 40)));
    assertEquals(Verdict.DUPLICATE, report(OAK_ELSEWHERE, new StoreProgress(72, 2, 40, 40), false));
    assertEquals(Verdict.CURRENT, report(OAK, new StoreProgress(71, 1, 0, 41)));
  }

  /// A member that was away returns, and remembers more than those that confirmed the node.
  @Test
  void aProcessConfirmedByTheMajorityIsCurrentEvenIfThisMemberRemembersMore() {
    report(OAK, new StoreProgress(71, 1, 0, 40));
    var restored = new StoreProgress(72, 2, 30, 90);

    var verdict =
        memory.judge(
            OAK, reportOf(restored, List.of(nonce.current(turn().nanos()))), true, true, turn());

    assertEquals(Verdict.CURRENT, verdict);
    assertEquals(Verdict.CURRENT, report(OAK, new StoreProgress(72, 2, 30, 91)));
  }

  /// Anybody can send a report under the name of a node.
  @Test
  void aReportWithAWrongNonceIsNotRemembered() {
    report(OAK, new StoreProgress(71, 1, 0, 40));
    var forged = new StoreProgress(66, 1_000, 1_000, 1_000);

    memory.judge(OAK, reportOf(forged, List.of(98L)), true, false, turn());

    assertEquals(Verdict.CURRENT, report(OAK, new StoreProgress(71, 1, 0, 41)));
    assertEquals(Verdict.CURRENT, report(OAK, new StoreProgress(72, 2, 41, 41)));
  }

  /// Nodes come and go for years, each with an identity of its own. Only [#OAK] is in the map.
  @Test
  void onlySoManyNodesAreRememberedAndThoseInTheMapAlways() {
    report(OAK, new StoreProgress(71, 1, 0, 40));
    for (int other = 1; other <= RollbackDetector.MAX_NODES + 10; other++) {
      report(new Peer(new NodeId(100 + other), OAK.address()), new StoreProgress(other, 1, 0, 1));
    }
    long forgotten =
        effects.stream()
            .filter(effect -> effect instanceof Effect.Persist<?, ?, ?>(_, Forgotten _))
            .count();
    assertEquals(11, forgotten);
    assertEquals(Verdict.OUTDATED, report(OAK, new StoreProgress(72, 2, 39, 90)));
  }

  private RollbackDetector remembering(List<Remembered> stores) {
    return new RollbackDetector(SELF, OAK.id()::equals, stores, nonce, Rule.ALL);
  }

  private Verdict report(Peer from, StoreProgress told) {
    return report(from, told, true);
  }

  /// One report every three seconds.
  private Verdict report(Peer from, StoreProgress told, boolean hasLeaseEnded) {
    seconds += 3;
    var report = reportOf(told, List.of(nonce.current(turn().nanos())));
    return memory.judge(from, report, hasLeaseEnded, false, turn());
  }

  private MapTurn turn() {
    return new MapTurn(new Now(seconds * 1_000_000_000, 0), effects::add);
  }

  private Report reportOf(StoreProgress told, List<Long> nonces) {
    return new Report(++reports, ReplicaReport.nothing(1), told, nonces, "");
  }

  private List<Remembered> written() {
    return effects.stream()
        .filter(Effect.Persist.class::isInstance)
        .map(effect -> (Remembered) ((Effect.Persist<?, ?, ?>) effect).write())
        .toList();
  }
}
