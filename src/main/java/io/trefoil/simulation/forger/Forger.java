package io.trefoil.simulation.forger;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A sender that is not a member, but can send packets to the nodes of an unencrypted cluster. It
/// knows everything that `GET /v1/cluster` shows. It sends under a member's name, and receives
/// nothing.
///
/// @param cluster the cluster's name
/// @param member the subject of the false messages, and the sender that they name
/// @param name the member's name
/// @param run the member's run
public record Forger(String cluster, Peer member, String name, long run) {

  private static final NodeId GHOST = new NodeId(666);
  private static final Address NOWHERE = new Address("10.66.6.6", 7400);
  private static final long LATER = 1_000_000;
  private static final Duration LONG = Duration.ofMinutes(10);

  /// False claims: the member left, was replaced, will be away, or cannot refute any more.
  public List<Envelope> claims() {
    Claim left = claim(run + LATER, 1, MemberState.LEFT, member.address());
    Claim moved = claim(run + LATER, 0, MemberState.ALIVE, NOWHERE);
    Claim last = claim(run, Long.MAX_VALUE, MemberState.SUSPECT, member.address());
    Claim away =
        new Claim(
            member.id(),
            run,
            LATER,
            MemberState.RESTARTING,
            member.id(),
            LONG,
            metadata(member.address()));
    Claim gone = claim(run, LATER, MemberState.LEFT, member.address());
    Claim namesake = Claim.own(GHOST, 1, 0, MemberState.ALIVE, metadata(NOWHERE));
    return Stream.of(
            new MembershipMessage.Gossip(List.of(left)),
            new MembershipMessage.Gossip(List.of(moved)),
            new MembershipMessage.Gossip(List.of(last, away, gone)),
            new MembershipMessage.Reconcile(List.of(namesake)),
            new MembershipMessage.Ping(1, GHOST, left, List.of()),
            new MembershipMessage.Ack(1, left, List.of()),
            new MembershipMessage.Welcome(1, moved, List.of(left, namesake)))
        .map(Message.OfMembership::new)
        .map(this::envelope)
        .toList();
  }

  /// False maps that give the council to a node that does not exist: as a decided map, and as a
  /// proposal for the next one.
  ///
  /// @param known the map in force
  public List<Envelope> maps(ClusterMap known) {
    var members = new ArrayList<>(known.members());
    members.add(MapMember.active(GHOST, "ghost", "", 1, NOWHERE));
    ClusterMap next = known.next(members, List.of(GHOST), known.replicaSets());
    ClusterMap later = next.forced(known.epoch() + LATER, List.of(GHOST), List.of());
    var ballot = new MapBallot(LATER, member.id());
    var highest = new MapBallot(Long.MAX_VALUE, member.id());
    return Stream.of(
            new MapMessage.Decided(later, 1),
            new MapMessage.Accept(next.epoch(), ballot, next, List.of(1L)),
            new MapMessage.Prepare(next.epoch(), highest))
        .map(Message.OfMap::new)
        .map(this::envelope)
        .toList();
  }

  /// False admin commands: take the member out, and let another one stop.
  public List<Envelope> commands() {
    return Stream.of(
            new MapMessage.ChangeStatus(LATER, name, MemberStatus.LEAVING, 1),
            new MapMessage.ChangeStatus(LATER + 1, name, MemberStatus.LOST, 0),
            new MapMessage.MayStop(LATER + 2, name, 1, false),
            new MapMessage.Replicate(LATER + 3, ClusterMap.HIGH_REPLICATION, 1),
            new MapMessage.Open(LATER + 4, 1, 1, List.of()))
        .map(Message.OfMap::new)
        .map(this::envelope)
        .toList();
  }

  /// False answers to the first reports of a node: they grant it a lease.
  public List<Envelope> answers(int most) {
    return LongStream.rangeClosed(1, most)
        .mapToObj(
            number ->
                new MapMessage.ReportAnswer(
                    number, true, ReplicationHealth.NONE, List.of(), member.id(), 1))
        .map(Message.OfMap::new)
        .map(this::envelope)
        .toList();
  }

  private Claim claim(long claimedRun, long incarnation, MemberState state, Address address) {
    return Claim.own(member.id(), claimedRun, incarnation, state, metadata(address));
  }

  private NodeMetadata metadata(Address address) {
    return new NodeMetadata(name, address, "", 1, "", ClusterVersion.NEWEST);
  }

  private Envelope envelope(Message message) {
    return new Envelope(
        Node.clusterHash(cluster),
        member.id(),
        run,
        NodeId.NONE,
        LATER,
        HybridTimestamp.ZERO,
        ClockReading.NONE,
        message);
  }
}
