package io.trefoil.core.membership;

import static io.trefoil.core.membership.OneNode.accused;
import static io.trefoil.core.membership.OneNode.alive;
import static io.trefoil.core.membership.OneNode.announced;
import static io.trefoil.core.membership.OneNode.sent;
import static io.trefoil.core.membership.OneNode.wakeOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.membership.detection.PauseDetector;
import io.trefoil.core.membership.protocol.MembershipAlarm.GossipDue;
import io.trefoil.core.membership.protocol.MembershipAlarm.PeriodBegan;
import io.trefoil.core.membership.protocol.MembershipAlarm.ProbeOverdue;
import io.trefoil.core.membership.protocol.MembershipAlarm.SuspicionExpired;
import io.trefoil.core.membership.protocol.MembershipMessage.Ack;
import io.trefoil.core.membership.protocol.MembershipMessage.Gossip;
import io.trefoil.core.membership.protocol.MembershipMessage.Nack;
import io.trefoil.core.membership.protocol.MembershipMessage.Ping;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// What a node does when it is itself in trouble: paused, or cut off.
class OwnTroubleTest {

  private static final SuspicionExpired TWO_EXPIRED = new SuspicionExpired(new NodeId(2));
  private static final Duration PAUSE = Duration.ofSeconds(30);
  private static final Duration MAX =
      MembershipSettings.DEFAULT
          .suspicion()
          .min()
          .multipliedBy(MembershipSettings.DEFAULT.suspicion().spread());

  @Test
  void suspectGetsTheTimeBackThatTheNodeWasPaused() {
    OneNode node = OneNode.among(10);
    node.learn(accused(2, 0, MemberState.SUSPECT, 5));
    node.pass(MAX.plus(PAUSE));

    node.fireLate(TWO_EXPIRED, PAUSE);
    assertEquals(MemberState.DEAD, node.stateOf(2), "its time was over when the pause began");

    OneNode other = OneNode.among(10);
    other.learn(accused(2, 0, MemberState.SUSPECT, 5));
    other.pass(Duration.ofSeconds(1).plus(PAUSE));
    var effects = other.fireLate(new PeriodBegan(), PAUSE);

    assertEquals(MAX.minusSeconds(1), wakeOf(effects, TWO_EXPIRED));
    other.fireLate(TWO_EXPIRED, PAUSE);
    assertEquals(MemberState.SUSPECT, other.stateOf(2));
  }

  @Test
  void pauseVoidsTheProbesUnderWayAndCostsLocalHealthOnce() {
    OneNode node = OneNode.among(10);
    Ping ping = node.probe();
    node.pass(PAUSE);

    var effects = node.fireLate(new ProbeOverdue(ping.number()), PAUSE);
    node.fireLate(new GossipDue(), PAUSE);

    assertEquals(List.of(new Effect.Cancel<>(new ProbeOverdue(ping.number()))), effects);
    assertEquals(MemberState.ALIVE, node.stateOf((int) ping.target().bits()));
    assertEquals(1, node.swim.localHealth());
  }

  @Test
  void ordinaryLatenessIsNoPause() {
    OneNode node = OneNode.among(10);
    Ping ping = node.probe();
    node.pass(Duration.ofMillis(280));

    assertFalse(node.fireLate(new ProbeOverdue(ping.number()), Duration.ofMillis(250)).isEmpty());
    assertEquals(0, node.swim.localHealth());
  }

  @Test
  void twoPausesAreCountedBoth() {
    PauseDetector pauseDetector = new PauseDetector(250);

    assertEquals(1_000, pauseDetector.newlyPausedNanos(5_000, 1_000));
    assertEquals(0, pauseDetector.newlyPausedNanos(5_000, 900));
    assertEquals(0, pauseDetector.newlyPausedNanos(5_010, 1_010));
    assertEquals(2_000, pauseDetector.newlyPausedNanos(8_000, 2_000));
  }

  @Test
  void nodeWithMoreThanAThirdOfTenTargetsFailedIsIsolated() {
    OneNode node = OneNode.among(12);
    for (int i = 0; i < 3; i++) {
      failWithNack(node);
    }
    assertFalse(node.swim.isIsolated());

    failWithNack(node);

    assertTrue(node.swim.isIsolated());
  }

  @Test
  void nodeThatHearsNothingOfTwoProbesIsIsolatedUntilARelayAnswers() {
    OneNode node = OneNode.among(12);
    node.failProbe();
    assertFalse(node.swim.isIsolated());

    node.failProbe();

    assertTrue(node.swim.isIsolated());
    Ping ping = node.probe();
    node.hear(2, new Nack(ping.number()));
    assertFalse(node.swim.isIsolated());
  }

  @Test
  void isolationIsAnnouncedWhenItBeginsAndWhenItEnds() {
    OneNode node = OneNode.among(2);
    Ping ping = node.probe();

    List<Event> begun = announced(node.silence(ping));
    List<Event> ended = announced(node.learn(alive(2, 1)));

    assertEquals(new Event.Isolated(true), begun.getLast());
    assertEquals(new Event.Isolated(false), ended.getLast());
  }

  @Test
  void isolatedNodeDeclaresNobodyDead() {
    OneNode node = isolated();
    NodeId suspect = firstSuspect(node);
    node.pass(Duration.ofMinutes(5));

    var effects = node.fire(new SuspicionExpired(suspect));

    assertEquals(
        List.of(
            new Effect.Wake<>(
                new SuspicionExpired(suspect), MembershipSettings.DEFAULT.suspicion().min())),
        effects);
    assertEquals(MemberState.SUSPECT, node.swim.claimOf(suspect).orElseThrow().state());
  }

  /// With a bad health score, the second probe takes longer than the suspicion of the first target.
  @Test
  void aNodeThatHeardNothingOfItsLastProbeWaitsWithItsVerdict() {
    OneNode node = OneNode.among(5);
    NodeId suspect = node.failProbe().target();
    node.pass(MAX);

    node.fire(new SuspicionExpired(suspect));
    assertEquals(MemberState.SUSPECT, node.stateOf((int) suspect.bits()));

    node.hear(2, new Nack(node.probe().number()));
    node.fire(new SuspicionExpired(suspect));
    assertEquals(MemberState.DEAD, node.stateOf((int) suspect.bits()));
  }

  @Test
  void suspectsGetTheirWholeTimeAgainWhenIsolationEnds() {
    OneNode node = isolated();
    NodeId suspect = firstSuspect(node);
    node.exhaustGossip();
    node.pass(Duration.ofMinutes(5));
    for (int answers = 0; answers < 12 && node.swim.isIsolated(); answers++) {
      Ping ping = node.probe();
      int target = (int) ping.target().bits();
      if (!ping.target().equals(suspect)) {
        node.hear(target, new Ack(ping.number(), alive(target, 1), List.of()));
      }
    }
    assertFalse(node.swim.isIsolated());

    var effects = node.fire(new SuspicionExpired(suspect));

    assertEquals(MAX, wakeOf(effects, new SuspicionExpired(suspect)));
    boolean spread =
        sent(node.fire(new GossipDue()), Gossip.class).stream()
            .flatMap(g -> g.claims().stream())
            .anyMatch(c -> c.subject().equals(suspect));
    assertTrue(spread, "what it said while cut off reached nobody");
  }

  /// Found by seed 77009574 of mayhem: its periods were as long as six others, so it only probed
  /// one of three members, which was dead. It thought for ever that it was cut off.
  @Test
  void aNodeInTroubleStillProbesEverybody() {
    for (int others = 2; others < 12; others++) {
      OneNode node = OneNode.among(others + 1);
      for (int i = 0; i < 10; i++) {
        node.failProbe();
      }
      Set<NodeId> targets = new TreeSet<>();
      for (int i = 0; i < others; i++) {
        targets.add(node.failProbe().target());
      }
      assertEquals(others, targets.size());
    }
  }

  @Test
  void oneDeadMemberOfThreeIsolatesNobody() {
    OneNode node = OneNode.among(3);
    for (int round = 0; round < 10; round++) {
      Ping ping = node.probe();
      if (ping.target().equals(new NodeId(2))) {
        node.hear(2, new Ack(ping.number(), alive(2, 0), List.of()));
      } else {
        node.silence(ping);
      }
      assertFalse(node.swim.isIsolated());
    }
    assertEquals(MemberState.SUSPECT, node.stateOf(3));
  }

  private static void failWithNack(OneNode node) {
    Ping ping = node.probe();
    node.hear(2, new Nack(ping.number()));
    node.silence(ping);
  }

  private static OneNode isolated() {
    OneNode node = OneNode.among(12);
    for (int i = 0; i < 4; i++) {
      node.failProbe();
    }
    return node;
  }

  private static NodeId firstSuspect(OneNode node) {
    return node.swim.members().stream()
        .filter(c -> c.state() == MemberState.SUSPECT)
        .findFirst()
        .orElseThrow()
        .subject();
  }
}
