package io.trefoil.core.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.membership.MembershipNetwork.Sighting;
import io.trefoil.core.membership.MembershipNetwork.Site;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipMessage.Gossip;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Whole clusters in virtual time.
@Tag("simulation")
@Tag("slow")
class ClusterTest {

  private static final MembershipSettings SETTINGS = MembershipSettings.DEFAULT;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 2", "3, 2", "10, 3", "100, 10"})
  void nodesStartedTogetherConverge(int nodes, int seconds) {
    MembershipNetwork cluster = new MembershipNetwork(nodes, nodes, SETTINGS);
    cluster.sites.forEach(Site::start);

    Duration took = cluster.runUntilConverged(nodes, MINUTE);

    assertTrue(took.toSeconds() < seconds, nodes + " nodes took " + took);
  }

  @Test
  void nodesStartedOneByOneWithThirtyPercentLossConverge() {
    MembershipNetwork cluster = new MembershipNetwork(10, 5, SETTINGS);
    cluster.lose(0.3);
    for (int n = 1; n <= 10; n++) {
      cluster.site(n).start();
      cluster.run(Duration.ofSeconds(1));
    }

    cluster.runUntilConverged(10, Duration.ofSeconds(10));
    assertEquals(100, joins(cluster), "each of ten sees each of ten join once");
  }

  @ParameterizedTest
  @CsvSource({"3, 0", "10, 0", "100, 0", "10, 10", "10, 30", "100, 30"})
  void crashedNodeIsDetectedByAll(int nodes, int lossPercent) {
    MembershipNetwork cluster = MembershipNetwork.of(nodes, 11, SETTINGS);
    cluster.lose(lossPercent / 100.0);
    int crashes = nodes == 100 ? 4 : 20;

    List<Long> times = ScaleTable.detect(cluster, crashes).stream().sorted().toList();

    System.out.println(nodes + " nodes, " + lossPercent + " % loss: " + ScaleTable.describe(times));
    assertEquals(crashes * (nodes - 1), times.size(), "every survivor saw every death once");
    assertTrue(ScaleTable.percentile(times, 50) < 2_500_000_000L, "median");
    assertTrue(times.getLast() < 6_000_000_000L, "longest");
    assertEquals(List.of(), cluster.falseDeaths);
  }

  @Test
  void fiveOfTenThatCrashTogetherAreDetectedByTheOtherFive() {
    MembershipNetwork cluster = MembershipNetwork.of(10, 3, SETTINGS);
    for (int n = 1; n <= 5; n++) {
      cluster.site(n).crash();
    }
    cluster.run(Duration.ofSeconds(20));

    assertEquals(25, count(cluster, MemberState.DEAD));
    assertTrue(cluster.isConverged(5), cluster.views());
    assertTrue(cluster.running().stream().noneMatch(h -> h.swim().isIsolated()));
  }

  @ParameterizedTest
  @CsvSource({"10, 10, 30", "50, 10, 6", "10, 30, 30", "50, 30, 6"})
  void lossDeclaresNobodyDead(int nodes, int lossPercent, int minutes) {
    MembershipNetwork cluster = MembershipNetwork.of(nodes, 5, SETTINGS);
    cluster.run(Duration.ofSeconds(61));
    cluster.lose(lossPercent / 100.0);

    cluster.run(Duration.ofMinutes(minutes));

    assertEquals(List.of(), cluster.falseDeaths);
  }

  @Test
  void pausedNodeComesBackAndDeclaresNobodyDead() {
    MembershipNetwork cluster = MembershipNetwork.of(10, 6, SETTINGS);
    Site paused = cluster.site(4);
    paused.pause(Duration.ofSeconds(30));
    cluster.run(Duration.ofSeconds(30));
    assertEquals(9, count(cluster, MemberState.DEAD), "the others hold it dead");

    Duration back = cluster.runUntilConverged(10, Duration.ofSeconds(20));

    assertTrue(back.toMillis() < 3_000, "back after " + back);
    assertEquals(9, count(cluster, MemberState.DEAD), "and nobody else");
    assertFalse(paused.swim().isIsolated());
  }

  @Test
  void shortPauseIsForgiven() {
    MembershipNetwork cluster = MembershipNetwork.of(10, 6, SETTINGS);
    for (int n = 1; n <= 10; n++) {
      cluster.site(n).pause(Duration.ofMillis(900));
      cluster.run(Duration.ofSeconds(5));
    }

    assertEquals(0, count(cluster, MemberState.DEAD));
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "5, 2", "7, 3", "9, 4"})
  void splitHealsToOneView(int left, long seed) {
    MembershipNetwork cluster = MembershipNetwork.of(10, seed, SETTINGS);
    cluster.cut((a, b) -> a.id.bits() <= left != b.id.bits() <= left);
    cluster.run(MINUTE);
    assertEquals(left == 9, cluster.site(10).swim().isIsolated());
    cluster.links().heal();

    Duration healed = cluster.runUntilConverged(10, MINUTE);

    System.out.println("split " + left + " of 10 healed in " + healed.toMillis() + " ms");
    cluster.run(MINUTE);
    assertTrue(cluster.isConverged(10), cluster.views());
  }

  @Test
  void islandsThatNeverMetBecomeOneCluster() {
    MembershipNetwork cluster = new MembershipNetwork(12, 8, SETTINGS);
    cluster.cut((a, b) -> a.id.bits() % 2 != b.id.bits() % 2);
    cluster.sites.forEach(Site::start);
    cluster.run(Duration.ofSeconds(30));
    assertTrue(cluster.isConverged(6), cluster.views());
    cluster.links().heal();

    cluster.runUntilConverged(12, Duration.ofSeconds(90));
  }

  @Test
  void memberHeardButNotReachedByOneOtherStaysThroughRelays() {
    MembershipNetwork cluster = MembershipNetwork.of(10, 9, SETTINGS);
    cluster.cut((a, b) -> a.id.bits() == 4 && b.id.bits() == 5);

    cluster.run(Duration.ofMinutes(5));

    assertEquals(0, count(cluster, MemberState.DEAD));
  }

  @Test
  void nodeThatCanOnlySpeakIsNeverTakenIn() {
    MembershipNetwork cluster = new MembershipNetwork(6, 9, SETTINGS);
    cluster.start(5);
    cluster.cut((_, b) -> b.id.bits() == 6);
    cluster.site(6).start();

    cluster.run(MINUTE);

    assertTrue(
        cluster.sightings.stream()
            .noneMatch(s -> s.subject().bits() == 6 && s.observer().bits() != 6));
  }

  @ParameterizedTest
  @CsvSource({"3, both", "10, both", "10, out", "10, in", "50, both", "50, out"})
  void nodeCutOffCallsItselfIsolatedAndDeclaresNobodyDead(int nodes, String way) {
    MembershipNetwork cluster = MembershipNetwork.of(nodes, 10, SETTINGS);
    cluster.cut(
        (from, to) ->
            !way.equals("in") && from.id.bits() == 2 || !way.equals("out") && to.id.bits() == 2);
    cluster.run(MINUTE);

    assertTrue(cluster.site(2).swim().isIsolated());
    assertEquals(0, declaredDeadBy(cluster, 2));
    cluster.links().heal();
    cluster.runUntilConverged(nodes, MINUTE);
    cluster.run(MINUTE);
    assertFalse(cluster.site(2).swim().isIsolated());
    assertEquals(0, declaredDeadBy(cluster, 2));
    assertEquals(nodes - 1, count(cluster, MemberState.DEAD), "only node 2, by each other");
  }

  /// Each pause drops the probe that would have told it that it is isolated.
  @Test
  void aNodeThatIsNotHeardAndPausesOftenDeclaresNobodyDead() {
    MembershipNetwork cluster = MembershipNetwork.of(5, 10, SETTINGS);
    cluster.site(2).pause(Duration.ofMillis(800));
    cluster.run(Duration.ofMillis(800));
    cluster.cut((from, _) -> from.id.bits() == 2);

    for (int i = 0; i < 20; i++) {
      cluster.run(Duration.ofMillis(1_500));
      cluster.site(2).pause(Duration.ofMillis(400));
      cluster.run(Duration.ofMillis(400));
    }

    assertEquals(0, declaredDeadBy(cluster, 2));
  }

  @Test
  void restartWithAHigherRunAndANewAddressIsTakenAtOnce() {
    MembershipNetwork cluster = new MembershipNetwork(11, 12, SETTINGS);
    cluster.start(10);
    cluster.site(7).crash();
    cluster.run(Duration.ofMillis(300));
    Site again = cluster.site(11);
    again.id = new NodeId(7);
    again.runs = 1;
    again.start();

    cluster.run(Duration.ofSeconds(3));

    assertTrue(cluster.isConverged(10), cluster.views());
    for (Site host : cluster.running()) {
      assertEquals(Optional.of(again.address), host.swim().addressOf(again.id));
    }
    assertEquals(0, count(cluster, MemberState.DEAD));
  }

  /// Anybody can send one node such a packet. The member never heard of these incarnations.
  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void aMemberRefutesAlsoWhatIsFarAboveItsIncarnation(int leaps) {
    MembershipNetwork cluster = MembershipNetwork.of(3, 14, SETTINGS);
    Site site = cluster.site(1);
    Claim claim = site.swim().claimOf(new NodeId(2)).orElseThrow();
    List<Claim> claims = new ArrayList<>();
    for (int leap = 0; leap < leaps; leap++) {
      claim =
          Claim.own(claim.subject(), 1, (leap + 1) * 1_000_000L, claim.state(), claim.metadata());
      claims.add(claim);
    }
    claims.add(claim.accusedBy(new NodeId(3), MemberState.SUSPECT));

    site.take(new Input.Heard<>(cluster.site(3).peer(), new Gossip(claims)));
    cluster.run(MINUTE);

    assertTrue(cluster.isConverged(3), cluster.views());
    assertEquals(0, count(cluster, MemberState.DEAD));
  }

  @Test
  void reusedAddressKillsTheOldMemberEverywhereAtOnce() {
    MembershipNetwork cluster = MembershipNetwork.of(10, 13, SETTINGS);
    Site site = cluster.site(7);
    site.crash();
    site.id = new NodeId(77);
    site.start();
    long began = cluster.now().nanos();

    cluster.run(Duration.ofSeconds(20));

    List<Sighting> sightings =
        cluster.sightings.stream().filter(s -> s.observer().bits() != 77).toList();
    List<Sighting> deaths = sightings.stream().filter(s -> s.state() == MemberState.DEAD).toList();
    assertEquals(9, deaths.size());
    assertTrue(deaths.getFirst().nanos() - began < 1_500_000_000L, "the first at " + deaths);
    assertTrue(
        sightings.stream().noneMatch(s -> s.state() == MemberState.SUSPECT),
        "nobody had to wait for a suspicion");
    assertTrue(cluster.isConverged(10), cluster.views());
  }

  @Test
  void leaveIsKnownToAllWithoutSuspicion() {
    MembershipNetwork cluster = MembershipNetwork.of(10, 14, SETTINGS);
    Site leaver = cluster.site(3);
    leaver.tell(new Notice.Leaving());
    cluster.run(Duration.ofMillis(500));
    leaver.crash();

    cluster.run(MINUTE);

    assertEquals(10, count(cluster, MemberState.LEFT) + 1, "nine others");
    assertEquals(0, count(cluster, MemberState.SUSPECT));
    assertTrue(cluster.isConverged(9), cluster.views());
  }

  @Test
  void restartAnnouncedIsWaitedForAndDeclaredDeadOnlyWhenOverdue() {
    MembershipNetwork cluster = MembershipNetwork.of(10, 15, SETTINGS);
    Site away = cluster.site(3);
    away.tell(new Notice.Restarting(Duration.ofSeconds(20)));
    cluster.run(Duration.ofMillis(500));
    away.crash();
    cluster.run(Duration.ofSeconds(19));
    assertEquals(9, count(cluster, MemberState.RESTARTING));
    assertEquals(0, count(cluster, MemberState.SUSPECT));

    cluster.run(Duration.ofSeconds(10));
    assertEquals(9, count(cluster, MemberState.DEAD));
    away.start();
    cluster.runUntilConverged(10, Duration.ofSeconds(3));
  }

  @Test
  void allNodesKilledAtOnceFindEachOtherAgain() {
    MembershipNetwork cluster = MembershipNetwork.of(10, 16, SETTINGS);
    cluster.sites.forEach(Site::crash);
    cluster.run(MINUTE);
    cluster.sites.forEach(Site::start);

    cluster.runUntilConverged(10, Duration.ofSeconds(5));
  }

  @Test
  void seedThatComesLateIsFoundByAll() {
    MembershipNetwork cluster = new MembershipNetwork(5, 17, SETTINGS);
    cluster.site(4).start();
    cluster.site(5).start();
    cluster.run(Duration.ofMinutes(10));
    assertTrue(cluster.isConverged(1), "both wait for their seeds");

    cluster.site(2).start();

    cluster.runUntilConverged(3, Duration.ofSeconds(3));
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 10, 100})
  void trafficAtRestIsFlatAndBelow3KilobytesPerSecond(int nodes) {
    MembershipNetwork cluster = MembershipNetwork.of(nodes, 18, SETTINGS);
    cluster.run(MINUTE);
    cluster.sites.forEach(
        h -> {
          h.bytesSent = 0;
          h.packetsSent = 0;
        });
    cluster.run(MINUTE);

    double sent = cluster.sites.stream().mapToLong(h -> h.bytesSent).sum() / 60.0 / nodes;
    double packets = cluster.sites.stream().mapToLong(h -> h.packetsSent).sum() / 60.0 / nodes;
    System.out.printf(
        "%d nodes at rest: %.0f B/s, %.1f packets/s per node%n", nodes, sent, packets);
    assertTrue(sent > 500 && 2 * sent < 3_000, "sent and received: " + 2 * sent + " B/s");
  }

  @Test
  void sameSeedGivesTheSameRun() {
    assertEquals(story(1), story(1));
    assertFalse(story(1).equals(story(2)));
  }

  private static List<Sighting> story(long seed) {
    MembershipNetwork cluster = MembershipNetwork.of(10, seed, SETTINGS);
    cluster.lose(0.3);
    cluster.site(4).crash();
    cluster.run(MINUTE);
    return cluster.sightings;
  }

  private static long count(MembershipNetwork cluster, MemberState state) {
    return cluster.sightings.stream().filter(s -> s.state() == state).count();
  }

  private static long declaredDeadBy(MembershipNetwork cluster, int observer) {
    return cluster.sightings.stream()
        .filter(s -> s.observer().bits() == observer && s.state() == MemberState.DEAD)
        .count();
  }

  private static long joins(MembershipNetwork cluster) {
    return cluster.events.stream()
        .filter(e -> e instanceof Event.MemberChanged c && c.before().isEmpty())
        .filter(e -> e instanceof Event.MemberChanged c && c.state() == MemberState.ALIVE)
        .count();
  }
}
