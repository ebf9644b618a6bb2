package io.trefoil.core.membership.state;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.membership.protocol.SignsOfLife;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The state that all parts of one node's membership share.
public final class SwimContext {

  public final MembershipSettings settings;
  public final RandomGenerator random;
  public final OwnClaim ownClaim;
  public final MemberTable table;
  public final ProbeSchedule schedule;
  public final GossipBuffer gossip;
  public final LocalHealth health;
  public final Set<Rule> rules;

  /// What the node's other protocols have heard from members.
  public final SignsOfLife signs;

  public SwimContext(
      OwnClaim ownClaim,
      MembershipSettings settings,
      SignsOfLife signs,
      Set<Rule> rules,
      RandomGenerator random) {
    this.settings = settings;
    this.signs = rules.contains(Rule.COUNT_ANSWERS_AS_LIFE) ? signs : SignsOfLife.NONE;
    this.rules = rules;
    this.random = random;
    this.ownClaim = ownClaim;
    this.table = new MemberTable(ownClaim.claim());
    this.schedule = new ProbeSchedule(table, ownClaim.id());
    this.gossip = new GossipBuffer(ownClaim.id());
    this.health = new LocalHealth(settings.probe().localHealthMax());
  }

  /// A number for a new question. Only those that receive the question know it, so an answer with
  /// this number proves that the question arrived.
  public long nextNumber() {
    return random.nextLong(1, Long.MAX_VALUE);
  }

  /// N: the number of members that are neither dead nor left, this node included.
  public int size() {
    return table.live() + 1;
  }

  /// How often each claim is sent: retransmit * ceil(log2(N+1)).
  public int transmissions() {
    return settings.gossip().retransmit() * (Integer.SIZE - Integer.numberOfLeadingZeros(size()));
  }

  /// The claims to send along in a packet for a node. If the receiver itself is accused, that
  /// accusation comes first, so that it can refute.
  public List<Claim> gossipFor(NodeId to) {
    return gossipWith(to, accusationOf(table.get(to)));
  }

  /// The claims to send along in the answer to a ping. If a later run of the sender is known, the
  /// sender learns about it.
  public List<Claim> gossipFor(Claim sender) {
    Claim held = table.get(sender.subject());
    boolean isReplaced = held != null && held.run() > sender.run();
    return gossipWith(sender.subject(), isReplaced ? Optional.of(held) : accusationOf(held));
  }

  /// A ping with gossip.
  public MembershipMessage.Ping ping(long number, NodeId target) {
    return new MembershipMessage.Ping(number, target, ownClaim.claim(), gossipFor(target));
  }

  /// A ping with gossip. If a received claim about the target is stronger than the held one, the
  /// ping carries that one.
  public MembershipMessage.Ping ping(long number, Claim heard) {
    NodeId target = heard.subject();
    return new MembershipMessage.Ping(
        number,
        target,
        ownClaim.claim(),
        gossipWith(target, accusationOf(stronger(heard, table.get(target)))));
  }

  /// The same without other gossip, which would be wasted on a target that may not receive
  /// anything.
  public MembershipMessage.Ping pingWithoutGossip(long number, Claim heard) {
    NodeId target = heard.subject();
    return new MembershipMessage.Ping(
        number,
        target,
        ownClaim.claim(),
        accusationOf(stronger(heard, table.get(target))).stream().toList());
  }

  private static Claim stronger(Claim heard, Claim held) {
    return held == null || heard.overrides(held) ? heard : held;
  }

  private static Optional<Claim> accusationOf(Claim ofIt) {
    return Optional.ofNullable(ofIt).filter(SwimContext::isAccusation);
  }

  private List<Claim> gossipWith(NodeId to, Optional<Claim> first) {
    if (first.isEmpty() && gossip.isEmpty()) {
      return List.of();
    }
    int room = settings.gossip().payloadBytes() - ownClaim.claim().encodedBytes();
    if (first.isEmpty()) {
      return gossip.take(room, transmissions(), to);
    }
    List<Claim> claims = new ArrayList<>();
    claims.add(first.get());
    claims.addAll(gossip.take(room - first.get().encodedBytes(), transmissions(), to));
    return List.copyOf(claims);
  }

  /// Whether the subject would refute the claim if it is alive.
  public static boolean isAccusation(Claim claim) {
    return claim.state() != MemberState.ALIVE;
  }

  /// The subject of a claim and its address.
  public static Peer peerOf(Claim claim) {
    return new Peer(claim.subject(), claim.metadata().address());
  }
}
