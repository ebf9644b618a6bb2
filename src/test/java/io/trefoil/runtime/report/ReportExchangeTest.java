package io.trefoil.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Now;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.IntervalCounts;
import io.trefoil.core.model.report.NodeLoad;
import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.NodeTraffic.Usage;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.model.report.ReportMessage.NodeReport;
import io.trefoil.core.model.report.ReportMessage.ReportWanted;
import io.trefoil.core.model.report.TimelineEntry;
import io.trefoil.core.operation.Outcome;
import io.trefoil.runtime.view.Release;
import io.trefoil.runtime.view.StatsView;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportExchangeTest {

  private static final NodeTraffic TRAFFIC =
      new NodeTraffic(1, new Usage("", 1, 2, 3), List.of(), List.of(), List.of(), List.of());

  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final long INTERVAL = 1_000;
  private static final Outcome NOT_FOUND = new Outcome.Found(Optional.empty());

  private final Deque<Sent> network = new ArrayDeque<>();
  private long nonce;
  private NodeLoad load = new NodeLoad(6_000, 1, 0, 0, 1, 100, 1, 2);
  private final ReportExchange a = exchange(A);
  private ReportExchange b = exchange(B);
  private Now now = new Now(0, INTERVAL * IntervalCounts.MILLIS);

  private record Sent(NodeId from, Peer to, ReportMessage message) {}

  ReportExchangeTest() {
    meet(1);
    deliver();
  }

  @Test
  void whileNobodyLooksOnlyANewProcessIsAsked() {
    assertEquals(Optional.of(Release.VERSION), a.releaseOf(B));
    assertEquals(Optional.of(-40L), a.clockOffsetOf(B, now));
    pass(61);
    meet(1);
    assertEquals(0, network.size());
    assertEquals(Optional.empty(), a.clockOffsetOf(B, now));
    for (int i = 0; i < 10; i++) {
      meet(2);
    }
    assertEquals(3, network.size());
    assertEquals(Optional.empty(), a.releaseOf(B));
  }

  @Test
  void percentilesAreThoseOfAllOperationsTogether() {
    read(a, 980, 1);
    read(b, 20, 500);
    round();
    assertEquals(500, sample().reads());
    assertEquals(1, sample().p50Ms(), 0.05);
    assertEquals(500, sample().p99Ms(), 25);
    assertNull(a.samples().getFirst().p50Ms());
  }

  @Test
  void notFoundAndRefusalsAreNoFailures() {
    var late = new Outcome.Reason.Late();
    read(b, 2, 1);
    for (Outcome outcome :
        List.of(
            new Outcome.Refused(Optional.empty()),
            new Outcome.NotDone(late),
            new Outcome.Unknown(late))) {
      b.ownOperations().count(INTERVAL, OperationKind.WRITE, outcome, 0);
    }
    round();
    assertEquals(
        List.of(1.0, 1.5, 1.0), List.of(sample().reads(), sample().writes(), sample().failures()));
  }

  @Test
  void overABlockedStreamTheReportIsShortAndTheRestFollowsLater() {
    var blocked = List.of(new BlockedPeer(A, BlockedPeer.IpProtocol.TCP));
    read(b, 2, 1);
    note("kept");
    b.setOwnBlocked(blocked);

    var report = (NodeReport) reportOfB();
    a.heard(B, report, now);

    assertTrue(report.isShort());
    assertEquals(blocked, a.blockedAt(B, now));
    assertEquals(Optional.of(load), a.loadOf(B, now));

    b.setOwnBlocked(List.of());
    round();

    assertEquals(List.of(), a.blockedAt(B, now));
    assertEquals(1, sample().reads());
    assertEquals(1, a.timeline().after(0).size());
  }

  @Test
  void aMemberLearnsOfItsOwnDeathsOnceEach() {
    a.timeline().add("n3", death("n1", 1_000));
    b.ownEntries().add("n2", death("n1", 1_200));
    b.ownEntries().add("n2", death("n4", 1_200));
    b.ownEntries().add("n2", death("n1", 60_000));
    round();
    assertEquals(
        List.of(death("n1", 1_000), death("n1", 60_000)),
        a.timeline().after(0).stream().map(Timeline.Line::entry).toList());
  }

  private static TimelineEntry death(String name, long millis) {
    return new TimelineEntry(
        millis, "member", TimelineEntry.Severity.ERROR, name + " is dead", Map.of("member", name));
  }

  @Test
  void lostAndDoubledReportsChangeNothing() {
    read(b, 2, 1);
    note("once");
    reportOfB();
    ReportMessage doubled = reportOfB();
    a.heard(B, doubled, now);
    a.heard(B, doubled, now);
    ReportMessage next = reportOfB();
    a.heard(B, doubled, now);
    a.heard(B, next, now);
    assertEquals(1, sample().reads());
    assertEquals(1, a.timeline().after(0).size());
  }

  @Test
  void aSilentPeerIsMissingAndItsPastComesLater() {
    round();
    b.ownOperations().count(INTERVAL + 1, OperationKind.READ, NOT_FOUND, 1);
    reportOfB();
    assertEquals(sample(), a.samples().getLast());
    pass(10);
    reportOfB();
    assertFalse(a.isCurrent(B));
    assertEquals(now.wallMillis(), a.samples().getLast().time());
    round();
    assertTrue(a.isCurrent(B));
    assertEquals(0.5, a.samples().stream().mapToDouble(StatsView.Sample::reads).sum());
  }

  @Test
  void aRestartedPeerNumbersItsEntriesFromTheStart() {
    note("first");
    round();
    long last = a.timeline().last();
    b = exchange(B);
    note("second");
    meet(2);
    round();
    assertEquals(
        List.of("second"),
        a.timeline().after(last).stream().map(line -> line.entry().message()).toList());
  }

  @Test
  void countingGoesOnAfterTheTimeWasSetBack() {
    pass(3_600);
    round();
    now = new Now(now.nanos(), INTERVAL * IntervalCounts.MILLIS);
    read(b, 2, 1);
    round();
    assertEquals(1, sample().reads());
  }

  @Test
  void theFirstLookAfterAPauseWaitsForASlowReportAndLaterLooksDoNot() {
    pass(60);
    load = new NodeLoad(6_000, 1, 500, 0, 100, 100, 1, 2);
    a.look(now);
    pass(2);
    assertTrue(a.isAnyAwaited(now));
    assertEquals(Optional.empty(), a.loadOf(B, now));
    deliver();
    assertFalse(a.isAnyAwaited(now));
    assertEquals(Optional.of(load), a.loadOf(B, now));
    reportOfB();
    assertFalse(a.isAnyAwaited(now));
  }

  @Test
  void aMemberThatDoesNotAnswerIsSilentAndIsNotWaitedForAgain() {
    pass(60);
    reportOfB();
    reportOfB();
    assertFalse(a.isSilent(B, now));
    reportOfB();
    assertTrue(a.isSilent(B, now));
    assertFalse(a.isAnyAwaited(now));
    round();
    assertFalse(a.isSilent(B, now));
  }

  @Test
  void aQuestionThatWasLostBeforeAPauseMakesNobodySilent() {
    reportOfB();
    pass(60);
    assertFalse(a.isSilent(B, now));
    a.look(now);
    assertFalse(a.isSilent(B, now));
    assertTrue(a.isAnyAwaited(now));
  }

  @Test
  void aDeadMemberIsNotWaitedForAndHasNoLoad() {
    pass(5);
    a.look(now);
    assertTrue(a.isAnyAwaited(now));
    see(MemberState.DEAD);
    assertFalse(a.isAnyAwaited(now));
    assertEquals(Optional.empty(), a.loadOf(B, now));
  }

  @Test
  void aSuspectIsAskedButNotWaitedFor() {
    pass(60);
    see(MemberState.SUSPECT);
    a.look(now);
    assertFalse(a.isAnyAwaited(now));
    deliver();
    assertEquals(Optional.of(load), a.loadOf(B, now));
  }

  @Test
  void aMemberThatCameBackAfterTheLastRoundIsWaitedFor() {
    pass(60);
    see(MemberState.DEAD);
    a.look(now);
    see(MemberState.ALIVE);
    assertTrue(a.isAnyAwaited(now));
    round();
    assertFalse(a.isAnyAwaited(now));
  }

  @Test
  void manyLookersCostOneQuestion() {
    for (int i = 0; i < 100; i++) {
      a.look(now);
    }
    assertEquals(1, network.size());
  }

  @Test
  void aFloodOfQuestionsGetsOneReportAtTheAddressOfAMember() {
    for (int i = 0; i < 1_000; i++) {
      note("entry " + i);
      b.ownEntries().add("n2", bulk("ann", "10.0.0.1", i + "/", true));
      b.ownEntries().add("n2", bulk("bob", "10.0.0.1", i + "/", false));
    }
    pass(1);
    for (int i = 0; i < 100; i++) {
      b.heard(new NodeId(i % 5), new ReportWanted(i, Long.MIN_VALUE, Long.MAX_VALUE, -1), now);
    }
    assertEquals(
        List.of(new Peer(A, new Address("n1", 7400))), network.stream().map(Sent::to).toList());
    assertEquals(
        NodeReport.MAX_ENTRIES, ((NodeReport) network.remove().message()).entries().size());
  }

  /// A `#` differs in each entry of the flood.
  @ParameterizedTest
  @CsvSource({
    "eve, 10.0.0.1, shop/#/",
    "eve, host#, #/",
    "token#, 10.0.0.2, #/",
    "token#, host#, cache:#"
  })
  void noFloodOfBulkOperationsPushesOutThatOfAnotherClient(
      String by, String address, String prefix) {
    assertSurvive(
        bulk("bob", "10.0.0.1", "shop/", false),
        i ->
            bulk(
                by.replace("#", "" + i),
                address.replace("#", "" + i),
                prefix.replace("#", "" + i),
                false));
  }

  @Test
  void noCrowdOfClientsPushesOutTheEntriesOfOperators() {
    assertSurvive(
        bulk("ann", "10.0.0.1", "orders/", true),
        i -> bulk("token " + i, "address " + i, i + "/", false));
  }

  /// A writer can fill the disks again and again.
  @Test
  void noRecurringTroublePushesOutOtherKinds() {
    assertSurvive(entry("lease"), _ -> entry("disk"));
  }

  /// The entry and an admin command are still known at both nodes after a flood, whether or not
  /// somebody looks during the flood.
  private void assertSurvive(TimelineEntry entry, IntFunction<TimelineEntry> flood) {
    List<TimelineEntry> kept = List.of(entry, entry("admin-command"));
    for (int i = -kept.size(); i < 5_000; i++) {
      TimelineEntry next = i < 0 ? kept.get(i + kept.size()) : flood.apply(i);
      b.ownEntries().add("n2", next);
      b.timeline().add("n2", next);
      if (i > 1_000 && i % 50 == 0) {
        round();
      }
    }
    for (ReportExchange each : List.of(a, b)) {
      var known = each.timeline().after(0).stream().map(Timeline.Line::entry);
      assertTrue(known.toList().containsAll(kept));
    }
  }

  private static TimelineEntry entry(String kind) {
    return new TimelineEntry(1, kind, TimelineEntry.Severity.INFO, "", Map.of());
  }

  private static TimelineEntry bulk(String by, String address, String prefix, boolean isOperator) {
    var fields = new HashMap<>(Map.of("by", by, "address", address, "prefix", prefix));
    if (isOperator) {
      fields.put(Timeline.OF_OPERATOR, "true");
    }
    return new TimelineEntry(1, Timeline.BULK_OPERATION, TimelineEntry.Severity.INFO, "", fields);
  }

  @Test
  void trafficAndDamageAreKnownWhileTheirMemberLives() {
    b.setOwnDamaged(true);
    round();
    assertEquals(Map.of("n1", TRAFFIC, "n2", TRAFFIC), a.traffic(now));
    assertTrue(a.isDamaged(B, now));

    see(MemberState.DEAD);

    assertEquals(Map.of("n1", TRAFFIC), a.traffic(now));
    assertFalse(a.isDamaged(B, now));
  }

  @Test
  void aStoreThatIsKeptAsideIsKnownAtItsNodeAndAtTheOthers() {
    b.setOwnSetAside(true);
    round();
    assertTrue(a.hasSetAside(B, now));
    assertTrue(b.hasSetAside(B, now));
    assertFalse(a.hasSetAside(A, now));
  }

  @Test
  void intervalsThatWereNotWantedReplaceNothing() {
    read(a, 2, 1);
    reportOfB();
    var future = new IntervalCounts(INTERVAL + IntervalCounts.KEPT + 1, 9, 9, 9, List.of());
    a.heard(
        B,
        new NodeReport(
            nonce,
            "x",
            0,
            Long.MAX_VALUE,
            List.of(future),
            List.of(),
            0,
            load,
            List.of(),
            false,
            false,
            Optional.of(7),
            Optional.empty()),
        now);
    assertEquals(Optional.of("x"), a.releaseOf(B));
    assertEquals(1, sample().reads());
  }

  private ReportExchange exchange(NodeId id) {
    return new ReportExchange(
        id,
        (to, message) -> network.add(new Sent(id, to, message)),
        () -> ++nonce,
        _ -> load,
        () -> TRAFFIC,
        0);
  }

  private void meet(long runOfB) {
    List<Claim> members = List.of(claim(A, 1), claim(B, runOfB));
    a.update(members, 0);
    b.update(members, -40);
  }

  private void see(MemberState stateOfB) {
    a.update(List.of(claim(A, 1), Claim.own(B, 1, 0, stateOfB, claim(B, 1).metadata())), 0);
  }

  private static Claim claim(NodeId id, long run) {
    String name = "n" + id.bits();
    return Claim.own(
        id,
        run,
        0,
        MemberState.ALIVE,
        new NodeMetadata(name, new Address(name, 7400), "", 1, "", 3));
  }

  private static void read(ReportExchange node, int count, long millis) {
    for (int i = 0; i < count; i++) {
      node.ownOperations().count(INTERVAL, OperationKind.READ, NOT_FOUND, millis * 1_000_000);
    }
  }

  private void note(String message) {
    b.ownEntries()
        .add(
            "n2",
            new TimelineEntry(1, "admin-command", TimelineEntry.Severity.INFO, message, Map.of()));
  }

  /// A round whose report is not delivered.
  private ReportMessage reportOfB() {
    pass(2);
    a.look(now);
    b.heard(A, network.remove().message(), now);
    return network.remove().message();
  }

  private void round() {
    pass(2);
    a.look(now);
    deliver();
  }

  private void deliver() {
    for (Sent sent = network.poll(); sent != null; sent = network.poll()) {
      (sent.to.id().equals(A) ? a : b).heard(sent.from, sent.message, now);
    }
  }

  private void pass(long seconds) {
    now = new Now(now.nanos() + seconds * 1_000_000_000, now.wallMillis() + seconds * 1_000);
  }

  private StatsView.Sample sample() {
    return a.samples().stream()
        .filter(each -> each.time() == (INTERVAL + 1) * IntervalCounts.MILLIS)
        .findAny()
        .orElseThrow();
  }
}
