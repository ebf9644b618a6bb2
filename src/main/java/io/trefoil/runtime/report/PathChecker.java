package io.trefoil.runtime.report;

import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.report.BlockedPeer;
import io.trefoil.core.model.report.BlockedPeer.IpProtocol;
import io.trefoil.core.model.report.ReportMessage;
import io.trefoil.core.model.report.ReportMessage.PathPadding;
import io.trefoil.core.model.report.ReportMessage.PathQuery;
import io.trefoil.core.model.report.ReportMessage.PathReply;
import io.trefoil.transport.PeerStreams;
import io.trefoil.wire.codec.WireLimits;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/// Finds the live members to which the network does not carry this node's packets. Membership
/// cannot find them: its probes are small datagrams, and may go through other members.
///
/// Each member gets a *check* every 20 seconds. A check consists of *attempts* of three steps, a
/// second apart. The first step sends a large packet over the stream. The other two ask by datagram
/// when data of a large packet last arrived. The check ends as soon as the member replies that this
/// was after the check began.
///
/// Only a reply counts against TCP, so a member that is frozen or gone is not blamed. Any large
/// data counts for TCP, so a stream that is merely slow or full is not blamed either.
///
/// A node makes at most five checks a second, so in a cluster of more than 100 members each path is
/// checked less often.
final class PathChecker {

  private static final long SECOND = 1_000_000_000;

  /// Longer: less traffic, but a blocked path is found later.
  private static final long ROUND_NANOS = 20 * SECOND;

  /// With more than 100 members, this limit makes a round longer.
  private static final int CHECKS_PER_SECOND = 5;

  private static final int STEPS_PER_ATTEMPT = 3;

  /// After so many failed attempts, TCP counts as blocked.
  private static final int MAX_FAILURES = 5;

  /// The connection is replaced after every so many failed attempts. TCP doubles its pauses up to
  /// two minutes, so the old connection would stay silent long after the network was fixed.
  private static final int FAILURES_PER_CONNECTION = 2;

  /// After so many steps without a reply, UDP counts as blocked. Membership suspects a member that
  /// has stopped much sooner, and then the count begins again.
  private static final int MAX_SILENT_STEPS = 24;

  private final NodeId self;
  private final BiConsumer<Peer, ReportMessage> network;
  private final PeerStreams streams;
  private final RandomGenerator random;
  private Map<NodeId, Target> targets = new HashMap<>();

  /// One run of a member.
  private static final class Target {
    Claim claim;
    long dueNanos;

    /// Null between checks.
    Check check;

    boolean isChecked() {
      return claim.state() == MemberState.ALIVE || claim.state() == MemberState.SUSPECT;
    }

    Peer peer() {
      return new Peer(claim.subject(), claim.metadata().address());
    }
  }

  /// A check that has not succeeded yet.
  private static final class Check {
    final long nonce;
    final long beganNanos;
    long steps;
    long silentSteps;
    long failures;
    boolean hasAttemptFailed;

    Check(long nonce, long beganNanos) {
      this.nonce = nonce;
      this.beganNanos = beganNanos;
    }

    Optional<IpProtocol> blocked() {
      if (silentSteps >= MAX_SILENT_STEPS) {
        return Optional.of(IpProtocol.UDP);
      }
      return failures >= MAX_FAILURES ? Optional.of(IpProtocol.TCP) : Optional.empty();
    }
  }

  /// A checker that knows no member yet. All times given to it are monotonic, in nanoseconds.
  PathChecker(
      NodeId self,
      BiConsumer<Peer, ReportMessage> network,
      PeerStreams streams,
      RandomGenerator random) {
    this.self = self;
    this.network = network;
    this.streams = streams;
    this.random = random;
  }

  /// Follows membership. The first check of a process comes at a random time within one round.
  ///
  /// @param members all of them, this node included
  /// @param isIsolated whether this node is cut off; the silence of a member means nothing then
  void update(List<Claim> members, boolean isIsolated, long nanos) {
    Map<NodeId, Target> before = targets;
    targets = HashMap.newHashMap(members.size());
    for (Claim claim : members) {
      Target target = before.get(claim.subject());
      if (target == null || !target.isChecked() || target.claim.run() != claim.run()) {
        target = new Target();
        target.dueNanos = nanos + random.nextLong(roundNanos(members.size()));
      }
      target.claim = claim;
      if (!target.isChecked()) {
        target.check = null;
      } else if (target.check != null && (isIsolated || claim.state() != MemberState.ALIVE)) {
        target.check.silentSteps = 0;
      }
      targets.put(claim.subject(), target);
    }
    targets.remove(self);
  }

  /// Takes the steps that are due. To be called a few times a second.
  void tick(long nanos) {
    for (Target target : targets.values()) {
      if (target.isChecked() && nanos >= target.dueNanos) {
        step(target, nanos);
      }
    }
  }

  private void step(Target target, long nanos) {
    if (target.check == null) {
      target.check = new Check(random.nextLong(), nanos);
    }
    Check check = target.check;
    if (check.steps % STEPS_PER_ATTEMPT == 0) {
      check.hasAttemptFailed = false;
      network.accept(target.peer(), new PathPadding(WireLimits.SEGMENT_BYTES));
    } else {
      network.accept(target.peer(), new PathQuery(check.nonce));
    }
    check.steps++;
    check.silentSteps++;
    target.dueNanos = nanos + SECOND;
  }

  /// Answers a member, at the address that membership has for it.
  void queried(NodeId from, PathQuery query) {
    Target target = targets.get(from);
    if (target != null) {
      OptionalLong ageMillis =
          streams.sinceLargePacket(from).stream().mapToLong(Duration::toMillis).findAny();
      network.accept(target.peer(), new PathReply(query.nonce(), ageMillis));
    }
  }

  /// Takes a reply, whoever has sent it. An attempt fails only once, because a member that was
  /// paused answers many queries together, before it has read its streams.
  void replied(NodeId from, PathReply reply, long nanos) {
    Target target = targets.get(from);
    if (target == null || target.check == null || target.check.nonce != reply.nonce()) {
      return;
    }
    Check check = target.check;
    check.silentSteps = 0;
    if (reply.ageMillis().orElse(Long.MAX_VALUE) <= (nanos - check.beganNanos) / 1_000_000) {
      target.check = null;
      target.dueNanos = check.beganNanos + roundNanos(targets.size());
    } else if (!check.hasAttemptFailed) {
      check.hasAttemptFailed = true;
      if (++check.failures % FAILURES_PER_CONNECTION == 0) {
        streams.resetStream(target.peer().address());
      }
    }
  }

  /// The members that this node cannot reach, those over TCP first.
  List<BlockedPeer> blocked() {
    return targets.values().stream()
        .filter(target -> target.check != null)
        .flatMap(
            target ->
                target
                    .check
                    .blocked()
                    .map(protocol -> new BlockedPeer(target.claim.subject(), protocol))
                    .stream())
        .sorted(Comparator.comparing(BlockedPeer::protocol).thenComparing(BlockedPeer::peer))
        .toList();
  }

  private static long roundNanos(int members) {
    return Math.max(ROUND_NANOS, members * SECOND / CHECKS_PER_SECOND);
  }
}
