package io.trefoil.core.map.consensus;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapAlarm.AttemptDue;
import io.trefoil.core.map.protocol.MapBallot;
import io.trefoil.core.map.protocol.MapMessage.Accept;
import io.trefoil.core.map.protocol.MapMessage.Accepted;
import io.trefoil.core.map.protocol.MapMessage.OfCouncil;
import io.trefoil.core.map.protocol.MapMessage.Outbid;
import io.trefoil.core.map.protocol.MapMessage.Prepare;
import io.trefoil.core.map.protocol.MapMessage.Promised;
import io.trefoil.core.map.protocol.MapWrite.CouncilVote;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// How the council of one map decides the next one: by single-decree Paxos (Lamport, "Paxos Made
/// Simple", 2001).
///
/// ## Why there are never two maps of one epoch
///
/// The proof is by induction over epochs. Let there be one map of epoch e. Only its council votes
/// on epoch e+1, because a member answers messages about e+1 only while the map of epoch e is in
/// force there and lists it as a member. Within one council this is Paxos. A member writes promises
/// and acceptances to disk before it answers (`Rule.PERSIST_COUNCIL_VOTES`). It accepts nothing
/// below its promise (`Rule.KEEP_COUNCIL_PROMISES`). A proposer needs promises from a majority, and
/// proposes the map with the highest ballot that these members have accepted
/// (`Rule.PROPOSE_WHAT_WAS_ACCEPTED`). So if a majority accepted map M under ballot b, every
/// majority that promises a higher ballot has a member that accepted M before. By induction over
/// ballots, only M is proposed above b.
///
/// One ballot never carries two maps: a ballot contains its proposer's id, a proposer proposes only
/// when its own promise of the ballot is on disk (`Rule.PROMISE_TO_ONESELF`), and after a restart
/// it uses a ballot above all that it promised. Votes of different epochs are never mixed: each
/// vote names its epoch.
///
/// If a disk is lost, the node's id is lost too. So a member without memory does not vote in place
/// of the old one. The old one counts as missing until another member replaces it.
///
/// ## Why it terminates
///
/// Only the steward proposes, or a member that accepted a map which was then not decided for some
/// time. A proposer that is outbid waits for a random time. Messages are repeated until they are
/// answered or the attempt ends.
public final class CouncilPaxos {

  /// Time between two repetitions, and the shortest wait of a proposer that was outbid.
  static final Duration RETRY = Duration.ofMillis(300);

  /// An attempt without a majority ends after this time. The next one proposes what is due then.
  private static final Duration ATTEMPT_TIMEOUT = RETRY.multipliedBy(8);

  private final MapAcceptor mapAcceptor;
  private final MapProposer mapProposer;
  private final LeaseGrants grants;
  private final Set<Rule> rules;
  private final DurabilityBarrier barrier;
  private final Outbox outbox;
  private final RandomGenerator random;
  private RoundLimit rounds = new RoundLimit(MapBallot.ZERO);
  private Optional<ClusterMap> inForce = Optional.empty();
  private long quietUntilNanos = Long.MIN_VALUE;
  private long begunNanos;

  /// @param self this node
  /// @param vote the vote found on disk
  public CouncilPaxos(
      NodeId self,
      CouncilVote vote,
      LeaseGrants grants,
      DurabilityBarrier barrier,
      Outbox outbox,
      Set<Rule> rules,
      RandomGenerator random) {
    this.mapAcceptor = new MapAcceptor(vote, random.nextLong(), rules);
    this.mapProposer = new MapProposer(self, rules);
    this.grants = grants;
    this.rules = rules;
    this.barrier = barrier;
    this.outbox = outbox;
    this.random = random;
  }

  /// A map came into force, and this node is on its council. The next map is now to be decided.
  public void begin(ClusterMap map) {
    inForce = Optional.of(map);
    mapAcceptor.begin(map.epoch() + 1);
    rounds = new RoundLimit(mapAcceptor.promised());
    mapProposer.begin(map.epoch() + 1, map.council(), mapAcceptor.promised());
    quietUntilNanos = Long.MIN_VALUE;
  }

  /// A map came into force, and this node is not on its council.
  public void end() {
    inForce = Optional.empty();
    mapProposer.abandon();
  }

  /// The map that this node has accepted, if it may still be undecided.
  public Optional<ClusterMap> unfinished() {
    return inForce.isPresent() ? mapAcceptor.accepted() : Optional.empty();
  }

  /// The next map, if a majority accepted this node's proposal.
  public Optional<ClusterMap> decided() {
    return mapProposer.decided();
  }

  /// Begins or continues an attempt to have a map decided. Without a map, ends an attempt that has
  /// not proposed yet.
  public void pursue(Optional<ClusterMap> next, MapTurn turn) {
    if (mapProposer.hasProposed() && turn.nanos() - begunNanos > ATTEMPT_TIMEOUT.toNanos()) {
      mapProposer.abandon();
    }
    if (next.isPresent() && (mapProposer.isBusy() || turn.nanos() >= quietUntilNanos)) {
      boolean begun = !mapProposer.isBusy();
      mapProposer.attempt(next.get());
      if (begun) {
        begunNanos = turn.nanos();
        ask(turn);
      }
    } else if (next.isEmpty() && !mapProposer.hasProposed()) {
      mapProposer.abandon();
    }
  }

  /// Repeats the message to the members that have not answered.
  public void attemptDue(MapTurn turn) {
    if (mapProposer.isBusy()) {
      ask(turn);
    }
  }

  /// Handles a message about the epoch that is to be decided. Only members of the council take
  /// part.
  public void heard(Peer from, OfCouncil message, MapTurn turn) {
    if (inForce.filter(map -> map.council().contains(from.id())).isEmpty()
        || !rounds.allows(highest(message))) {
      return;
    }
    switch (message) {
      case Prepare prepare -> {
        heardOf(prepare.ballot(), turn);
        vote(from.id(), mapAcceptor.answer(prepare), turn);
      }
      case Accept accept -> {
        heardOf(accept.ballot(), turn);
        accept(from, accept, turn);
      }
      case Promised promised -> ask(mapProposer.promised(from.id(), promised), turn);
      case Accepted accepted -> mapProposer.accepted(from.id(), accepted);
      case Outbid outbid -> heardOf(outbid.promised(), turn);
    }
  }

  private static MapBallot highest(OfCouncil message) {
    return message instanceof Outbid outbid ? outbid.promised() : message.ballot();
  }

  private void ask(MapTurn turn) {
    ask(mapProposer.silent(), turn);
    turn.wake(new AttemptDue(), RETRY);
  }

  private void ask(List<NodeId> members, MapTurn turn) {
    members.forEach(member -> outbox.send(member, mapProposer.question(member), turn));
  }

  private void accept(Peer from, Accept accept, MapTurn turn) {
    if (!follows(accept.map())) {
      turn.announce(new Event.PacketRejected("unsound-map"));
    } else if (mapAcceptor.isInvited(accept) && grants.permit(accept.map(), turn.nanos())) {
      vote(from.id(), mapAcceptor.answer(accept), turn);
    }
  }

  private boolean follows(ClusterMap next) {
    return inForce
            .filter(map -> map.clusterId() == next.clusterId() && map.epoch() + 1 == next.epoch())
            .filter(map -> map.partitions().equals(next.partitions()))
            .isPresent()
        && next.isSound();
  }

  /// Sends an answer as soon as the vote in it is on disk. It goes to the member's known address,
  /// whatever the question said.
  private void vote(NodeId to, OfCouncil answer, MapTurn turn) {
    mapAcceptor.changed().ifPresent(vote -> barrier.write(vote, turn));
    if (rules.contains(Rule.PERSIST_COUNCIL_VOTES)) {
      barrier.answer(turn, later -> outbox.send(to, answer, later));
    } else {
      outbox.send(to, answer, turn);
    }
  }

  private void heardOf(MapBallot ballot, MapTurn turn) {
    if (mapProposer.heardOf(ballot)) {
      quietUntilNanos = turn.nanos() + RETRY.toNanos() + random.nextLong(RETRY.toNanos() * 3);
    }
  }
}
