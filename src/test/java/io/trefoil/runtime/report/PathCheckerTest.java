package io.trefoil.runtime.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.BlockedPeer.IpProtocol;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.model.report.ReportMessage.PathPadding;
import io.trefoil.core.model.report.ReportMessage.PathQuery;
import io.trefoil.core.model.report.ReportMessage.PathReply;
import io.trefoil.transport.PeerStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Node A checks its path to node B, in virtual time.
class PathCheckerTest {

  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final long SECOND = 1_000_000_000;
  private static final List<BlockedPeer> TCP = List.of(new BlockedPeer(B, IpProtocol.TCP));

  private final Network network = new Network();
  private final PathChecker a =
      new PathChecker(A, (_, sent) -> network.unread.add(sent), network, new Random(1));
  private final PathChecker b =
      new PathChecker(B, (_, sent) -> network.toA(sent), network, new Random(2));
  private Claim claimOfB = claim(2, 1, MemberState.ALIVE);
  private boolean isIsolated;
  private long nanos;

  private final class Network implements PeerStreams {
    final List<ReportMessage> unread = new ArrayList<>();
    boolean carriesTcp = true;
    boolean carriesUdp = true;
    boolean isFrozen;

    /// A connection that has lost data carries nothing until it is replaced.
    boolean isConnectionStuck;

    Optional<Long> largeNanos = Optional.empty();
    int resets;

    /// B reads its datagrams before its stream.
    void toB() {
      for (ReportMessage message : unread) {
        if (carriesUdp && message instanceof PathQuery query) {
          b.queried(A, query);
        }
      }
      if (unread.stream().anyMatch(PathPadding.class::isInstance)) {
        isConnectionStuck |= !carriesTcp;
        largeNanos = isConnectionStuck ? largeNanos : Optional.of(nanos);
      }
      unread.clear();
    }

    void toA(ReportMessage reply) {
      a.replied(B, (PathReply) reply, nanos);
    }

    @Override
    public Optional<Duration> sinceLargePacket(NodeId sender) {
      return largeNanos.map(then -> Duration.ofNanos(nanos - then));
    }

    @Override
    public void resetStream(Address destination) {
      isConnectionStuck = false;
      resets++;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 21, 26, 31, 36, 40})
  void blockedTcpIsFoundWheneverItBeginsAndForgottenWhenItEnds(int healthySeconds) {
    passWithoutAlarm(healthySeconds);

    network.carriesTcp = false;
    pass(36);
    assertEquals(TCP, a.blocked());
    pass(600);
    assertEquals(TCP, a.blocked());

    network.carriesTcp = true;
    pass(10);
    passWithoutAlarm(60);
  }

  @Test
  void aStuckConnectionIsReplacedWithoutAnAlarm() {
    network.isConnectionStuck = true;
    passWithoutAlarm(120);
    assertEquals(1, network.resets);
  }

  @Test
  void aStreamThatCarriesOtherLargeDataIsNotBlamedForLostPadding() {
    network.carriesTcp = false;
    for (int i = 0; i < 50; i++) {
      network.largeNanos = Optional.of(nanos);
      passWithoutAlarm(10);
    }
  }

  @Test
  void aMemberThatPausesAgainAndAgainIsNotBlamed() {
    for (int i = 0; i < 20; i++) {
      network.isFrozen = true;
      passWithoutAlarm(18);
      network.isFrozen = false;
      passWithoutAlarm(1);
    }
    assertEquals(0, network.resets);
  }

  @ParameterizedTest
  @EnumSource(names = "ALIVE", mode = EnumSource.Mode.EXCLUDE)
  void aFrozenMemberIsLeftToMembership(MemberState state) {
    network.isFrozen = true;
    passWithoutAlarm(15);
    claimOfB = claim(2, 1, state);
    passWithoutAlarm(300);
    claimOfB = claim(2, 1, MemberState.ALIVE);
    network.isFrozen = false;
    passWithoutAlarm(60);
  }

  @Test
  void anAlarmEndsWithTheProcessThatItIsAbout() {
    network.carriesTcp = false;
    pass(36);
    claimOfB = claim(2, 2, MemberState.ALIVE);
    passWithoutAlarm(10);
    pass(26);
    assertEquals(TCP, a.blocked());
    claimOfB = claim(2, 2, MemberState.DEAD);
    passWithoutAlarm(60);
  }

  @Test
  void aLiveMemberThatNeverRepliesIsBlockedUnlessThisNodeIsIsolated() {
    network.carriesUdp = false;
    isIsolated = true;
    passWithoutAlarm(120);

    isIsolated = false;
    pass(25);
    assertEquals(List.of(new BlockedPeer(B, IpProtocol.UDP)), a.blocked());

    network.carriesUdp = true;
    pass(3);
    passWithoutAlarm(60);
  }

  @Test
  void aReplyWithAnotherNumberChangesNothing() {
    network.carriesTcp = false;
    pass(36);
    a.replied(B, new PathReply(7, OptionalLong.of(0)), nanos);
    assertEquals(TCP, a.blocked());
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1_000})
  void aLargeClusterCostsFiveChecksASecond(int size) {
    var members =
        IntStream.rangeClosed(1, size).mapToObj(n -> claim(n, 1, MemberState.ALIVE)).toList();
    List<Runnable> replies = new ArrayList<>();
    List<ReportMessage> sent = new ArrayList<>();
    PathChecker[] node = new PathChecker[1];
    node[0] =
        new PathChecker(
            A,
            (to, message) -> {
              sent.add(message);
              if (message instanceof PathQuery(long nonce)) {
                replies.add(
                    () ->
                        node[0].replied(to.id(), new PathReply(nonce, OptionalLong.of(0)), nanos));
              }
            },
            network,
            new Random(1));
    node[0].update(members, false, nanos);

    for (; nanos < 400 * SECOND; nanos += SECOND / 4) {
      node[0].tick(nanos);
      replies.forEach(Runnable::run);
      replies.clear();
    }

    assertEquals(5, sent.stream().filter(PathPadding.class::isInstance).count() / 400.0, 0.1);
    assertTrue(sent.size() < 2 * 5.1 * 400, sent.size() + " messages");
  }

  private void passWithoutAlarm(int seconds) {
    for (int i = 0; i < seconds; i++) {
      pass(1);
      assertEquals(List.of(), a.blocked(), "after " + nanos / SECOND + " s");
    }
  }

  private void pass(int seconds) {
    List<Claim> members = List.of(claim(1, 1, MemberState.ALIVE), claimOfB);
    for (int i = 0; i < 4 * seconds; i++) {
      nanos += SECOND / 4;
      a.update(members, isIsolated, nanos);
      b.update(members, false, nanos);
      a.tick(nanos);
      if (!network.isFrozen) {
        network.toB();
      }
    }
  }

  private static Claim claim(int n, long run, MemberState state) {
    var metadata = new NodeMetadata("n" + n, new Address("n" + n, 7400), "", 1, "", 3);
    return Claim.own(new NodeId(n), run, 0, state, metadata);
  }
}
