package io.trefoil.core.membership;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.membership.detection.FailureDetector;
import io.trefoil.core.membership.detection.IndirectProbes;
import io.trefoil.core.membership.detection.PauseDetector;
import io.trefoil.core.membership.dissemination.AntiEntropy;
import io.trefoil.core.membership.dissemination.Gossiper;
import io.trefoil.core.membership.dissemination.JoinHandshake;
import io.trefoil.core.membership.dissemination.SeedMembers;
import io.trefoil.core.membership.dissemination.SplitHealer;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.membership.protocol.MembershipAlarm;
import io.trefoil.core.membership.protocol.MembershipAlarm.ComparisonDue;
import io.trefoil.core.membership.protocol.MembershipAlarm.FinalProbeDue;
import io.trefoil.core.membership.protocol.MembershipAlarm.GossipDue;
import io.trefoil.core.membership.protocol.MembershipAlarm.HealDue;
import io.trefoil.core.membership.protocol.MembershipAlarm.PeriodBegan;
import io.trefoil.core.membership.protocol.MembershipAlarm.ProbeOverdue;
import io.trefoil.core.membership.protocol.MembershipAlarm.RelayOverdue;
import io.trefoil.core.membership.protocol.MembershipAlarm.SuspicionExpired;
import io.trefoil.core.membership.protocol.MembershipMessage;
import io.trefoil.core.membership.protocol.MembershipSettings;
import io.trefoil.core.membership.protocol.MembershipTurn;
import io.trefoil.core.membership.protocol.NodeMetadata;
import io.trefoil.core.membership.protocol.Responsiveness;
import io.trefoil.core.membership.protocol.SignsOfLife;
import io.trefoil.core.membership.protocol.ViewDigest;
import io.trefoil.core.membership.state.ClaimRules;
import io.trefoil.core.membership.state.ClaimSource;
import io.trefoil.core.membership.state.OwnClaim;
import io.trefoil.core.membership.state.SwimContext;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.MemberState;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Membership and failure detection: SWIM (Das, Gupta, Motivala, 2002) with Lifeguard (Dadgar,
/// Phillips, Currey, 2018); docs/internals/membership.md has the rules. The view is eventually
/// consistent, and may be stale or wrong. It decides which nodes are asked first, and never counts
/// towards a quorum.
///
/// This class passes each input to the part that handles it. After every input it does what may
/// follow from any of them: probes of new suspects, the isolation check, the next round of gossip.
public final class Swim implements Machine<MembershipMessage, MembershipAlarm, Void> {

  private final SwimContext context;
  private final ClaimRules claimRules;
  private final AntiEntropy antiEntropy;
  private final JoinHandshake handshake;
  private final FailureDetector detector;
  private final IndirectProbes indirectProbes;
  private final SeedMembers seeds;
  private final SplitHealer healer;
  private final Gossiper gossiper;
  private final PauseDetector pauseDetector;

  /// A node that knows no other member yet.
  ///
  /// @param self its identity
  /// @param run its boot counter, higher than in every earlier run
  /// @param metadata name, address and other data that it publishes about itself
  /// @param signs what the node's other protocols have heard from members
  /// @param rules the rules in force: all of them, except in simulator runs that show what breaks
  /// @param random its own stream of random numbers
  public Swim(
      NodeId self,
      long run,
      NodeMetadata metadata,
      MembershipSettings settings,
      SignsOfLife signs,
      Set<Rule> rules,
      RandomGenerator random) {
    context = new SwimContext(new OwnClaim(self, run, metadata), settings, signs, rules, random);
    claimRules = new ClaimRules(context);
    antiEntropy = new AntiEntropy(context, claimRules);
    handshake = new JoinHandshake(context, claimRules, antiEntropy);
    detector = new FailureDetector(context, claimRules);
    indirectProbes = new IndirectProbes(context);
    seeds = new SeedMembers(context);
    healer = new SplitHealer(context, seeds, handshake);
    gossiper = new Gossiper(context);
    pauseDetector = new PauseDetector(settings.period().toNanos() / 2);
  }

  @Override
  public void on(
      Input<MembershipMessage, MembershipAlarm> input,
      Now now,
      Sink<MembershipMessage, MembershipAlarm, Void> out) {
    MembershipTurn turn = new MembershipTurn(now, out);
    switch (input) {
      case Input.Heard(Peer from, MembershipMessage message) -> heard(from, message, turn);
      case Input.Fired(MembershipAlarm alarm, long lateNanos) -> {
        resume(lateNanos, turn);
        fired(alarm, turn);
      }
      case Input.Told(Notice notice) -> told(notice, turn);
      case Input.Persisted<?, ?> _,
          Input.Fetched<?, ?> _,
          Input.Scanned<?, ?> _,
          Input.Unreadable<?, ?> _,
          Input.Asked<?, ?> _ ->
          Check.that(false, "membership writes nothing and serves no client");
    }
    claimRules.takeNewSuspects().forEach(suspect -> detector.probeSuspect(suspect, turn));
    claimRules.takeUnconfirmed().forEach(claim -> ask(claim, turn));
    claimRules.updateIsolation(turn);
    gossiper.arm(turn);
  }

  /// Checks an unconfirmed claim with its subject. If the claim is about a live process that this
  /// node knows, that process gets a full probe, including relays. Any other process gets only a
  /// direct ping.
  private void ask(Claim claim, MembershipTurn turn) {
    if (context.table.isLive(claim.subject())
        && claim.isOfSameProcess(context.table.get(claim.subject()))) {
      detector.verifyAbsence(claim, turn);
    } else {
      handshake.ask(claim, turn);
    }
  }

  /// All claims held, in order of node id. They include this node and the members that are dead or
  /// left.
  public List<Claim> members() {
    return context.table.all().stream().sorted(Comparator.comparing(Claim::subject)).toList();
  }

  /// How many members are in a state, this node included.
  public int count(MemberState state) {
    return context.table.count(state);
  }

  /// Grows when [#members] has another member, or one with another state, other fixed data, or one
  /// that asks for other work.
  public long changes() {
    return context.table.changes();
  }

  /// The claim held about a node, if there is one.
  public Optional<Claim> claimOf(NodeId node) {
    return Optional.ofNullable(context.table.get(node));
  }

  /// The last known address of a node, even if it is dead or left.
  public Optional<Address> addressOf(NodeId node) {
    return claimOf(node).map(claim -> claim.metadata().address());
  }

  /// Whether a node is held alive, so that a request to it makes sense. Suspects do not count.
  public boolean isReachable(NodeId node) {
    Claim held = context.table.get(node);
    return held != null && held.state() == MemberState.ALIVE;
  }

  /// For how long a node has been in its current state, if that is suspect, dead, restarting or
  /// left. 0 for a node that is alive or unknown.
  public long unreachableNanos(NodeId node, Now now) {
    return claimRules.unreachableNanos(node, now.nanos());
  }

  /// Whether this node considers itself cut off, rather than the others dead.
  public boolean isIsolated() {
    return claimRules.isIsolated();
  }

  /// Probes a live member now, unless a probe of it is under way.
  public void probe(NodeId member, Now now, Sink<MembershipMessage, MembershipAlarm, Void> out) {
    if (context.ownClaim.isParticipating() && context.table.isLive(member)) {
      detector.verifyAbsence(context.table.get(member), new MembershipTurn(now, out));
    }
  }

  /// Declares a member dead that an operator has given up, unless it answers.
  public void giveUp(NodeId member, Now now, Sink<MembershipMessage, MembershipAlarm, Void> out) {
    claimRules.giveUp(member, new MembershipTurn(now, out));
  }

  /// Whether members know a later run of this node at its address. It must not vote any more.
  public boolean isReplaced() {
    return context.ownClaim.isReplaced();
  }

  /// The local health score: 0 is good, `localHealthMax` is the worst.
  public int localHealth() {
    return context.health.score();
  }

  /// This node's claim about itself.
  public Claim self() {
    return context.ownClaim.claim();
  }

  /// Publishes this node's map epoch and the use of its disk, as in [NodeMetadata].
  public void describe(long epoch, int diskUse) {
    describe(self().metadata().with(epoch, diskUse));
  }

  /// Publishes whether this node should be deprioritized.
  public void describe(Responsiveness own) {
    describe(self().metadata().with(own));
  }

  /// Publishes this node's distance, and whether that makes it far.
  ///
  /// @param roundTripsNanos the round trips to some peers
  public void measured(Map<NodeId, Long> roundTripsNanos) {
    List<NodeId> peers = roundTripsNanos.keySet().stream().filter(this::isReachable).toList();
    if (!peers.isEmpty()) {
      long nanos =
          peers.stream().map(roundTripsNanos::get).sorted().toList().get((peers.size() - 1) / 2);
      var others = peers.stream().map(peer -> responsivenessOf(peer).distanceMillis()).toList();
      describe(self().metadata().responsiveness().at(nanos / 1_000_000, others));
    }
  }

  /// Others learn new data from the next packet that this node sends them. If it decides which work
  /// this node gets, the incarnation rises, so that all members hear of it at once.
  private void describe(NodeMetadata next) {
    NodeMetadata before = self().metadata();
    if (next.equals(before)) {
      return;
    }
    context.ownClaim.describe(next);
    if (!next.asksForSameWork(before) && context.ownClaim.isParticipating()) {
      context.ownClaim.raiseIncarnation();
      context.gossip.add(self());
    }
    context.table.put(self());
  }

  /// What a node has published about its speed; [Responsiveness#USUAL] if it is unknown.
  public Responsiveness responsivenessOf(NodeId node) {
    Claim held = context.table.get(node);
    return held == null ? Responsiveness.USUAL : held.metadata().responsiveness();
  }

  /// This node has a map of the cluster with this id. Nodes of another cluster are no members.
  ///
  /// @param members the addresses in the map. While no other member is known, they are asked like
  ///   seeds, so that a cluster also starts without its seeds
  public void joined(long clusterId, List<Address> members) {
    seeds.mapped(members);
    context.ownClaim.joined(clusterId);
    context.table.put(self());
  }

  /// Whether this node has met a node of another cluster with the same name in the last minutes.
  public boolean hasMetOtherCluster(Now now) {
    return handshake.hasMetOtherCluster(now.nanos());
  }

  private void told(Notice notice, MembershipTurn turn) {
    switch (notice) {
      case Notice.Started() -> start(turn);
      case Notice.SeedsResolved(List<Address> addresses) -> {
        seeds.resolved(addresses);
        healer.joinIfAlone(turn);
      }
      case Notice.MapAdopted(long epoch) -> {
        describe(epoch, self().metadata().diskUse());
        gossiper.epochChanged();
      }
      case Notice.DiskMeasured(int usePercent, _, _) ->
          describe(self().metadata().epoch(), usePercent);
      case Notice.Commanded _, Notice.Stopped _, Notice.WarmedUp _, Notice.CaughtUp _ -> {
        // These are for other parts of the node.
      }
      case Notice.Leaving() -> depart(MemberState.LEFT, Duration.ZERO, turn);
      case Notice.Restarting(Duration back) -> depart(MemberState.RESTARTING, back, turn);
    }
  }

  /// Sets the periodic alarms. Each gets a random phase, so that nodes started together do not act
  /// at the same moments.
  private void start(MembershipTurn turn) {
    Claim self = self();
    turn.announce(
        new Event.MemberChanged(
            self.subject(), self.metadata().name(), Optional.empty(), self.state()));
    context.gossip.add(self);
    healer.started(turn);
    turn.wake(new PeriodBegan(), phase(context.settings.period()));
    turn.wake(new ComparisonDue(), phase(context.settings.repair().compareEvery()));
    turn.wake(new HealDue(), phase(context.settings.repair().healEvery()));
  }

  private Duration phase(Duration cycle) {
    return Duration.ofNanos(context.random.nextLong(cycle.toNanos()));
  }

  private void depart(MemberState state, Duration absence, MembershipTurn turn) {
    context.ownClaim.depart(state, absence);
    context.table.put(self());
    context.gossip.add(self());
    detector.abandon(turn);
    gossiper.round(turn);
  }

  /// After a pause of this process the probes under way are dropped, suspects get the lost time
  /// back, and local health gets worse.
  private void resume(long lateNanos, MembershipTurn turn) {
    long paused = pauseDetector.newlyPausedNanos(turn.nanos(), lateNanos);
    if (paused > 0) {
      claimRules.paused(paused, turn);
      detector.abandon(turn);
      indirectProbes.abandon(turn);
      context.health.worsen(1);
    }
  }

  /// A node that is leaving or restarting only sends its remaining gossip.
  private void fired(MembershipAlarm alarm, MembershipTurn turn) {
    if (alarm instanceof GossipDue) {
      gossiper.due(turn);
      return;
    }
    if (!context.ownClaim.isParticipating()) {
      return;
    }
    switch (alarm) {
      case PeriodBegan() -> {
        handshake.expire(turn);
        healer.joinIfAlone(turn);
        healer.askLostSeed(turn);
        detector.periodBegan(turn);
      }
      case ProbeOverdue(long number) -> detector.overdue(number, turn);
      case RelayOverdue(long number) -> indirectProbes.overdue(number, turn);
      case FinalProbeDue(NodeId subject) -> detector.finalProbe(subject, turn);
      case SuspicionExpired(NodeId subject) -> claimRules.suspicionExpired(subject, turn);
      case ComparisonDue() -> antiEntropy.due(turn);
      case HealDue() -> healer.due(turn);
      case GossipDue() -> gossiper.due(turn);
    }
  }

  private void heard(Peer from, MembershipMessage message, MembershipTurn turn) {
    if (context.ownClaim.isSelf(from.id())) {
      if (message instanceof MembershipMessage.Join(long number, Claim _)) {
        seeds.answered(number, from.id());
      }
      return;
    }
    dispatch(from, message, turn);
    boolean refuted = claimRules.takeRefuted();
    if (refuted && !(message instanceof MembershipMessage.Ping)) {
      handshake.contact(from, OptionalLong.empty(), turn);
    }
  }

  private void dispatch(Peer from, MembershipMessage message, MembershipTurn turn) {
    switch (message) {
      case MembershipMessage.Ping ping -> pinged(from, ping, turn);
      case MembershipMessage.Ack ack -> acknowledged(from, ack, turn);
      case MembershipMessage.Relay relay -> {
        claimRules.applyAll(relay.claims(), ClaimSource.GOSSIP, turn);
        indirectProbes.requested(from, relay, turn);
      }
      case MembershipMessage.Nack(long number) -> detector.nacked(number, turn);
      case MembershipMessage.WrongTarget wrong -> wrongTarget(from, wrong, turn);
      case MembershipMessage.Gossip(List<Claim> claims) ->
          claimRules.applyAll(claims, ClaimSource.GOSSIP, turn);
      case MembershipMessage.Join(long number, Claim sender) ->
          handshake.join(sender, number, turn);
      case MembershipMessage.Welcome welcome -> welcomed(from, welcome, turn);
      case MembershipMessage.Compare(ViewDigest viewDigest) ->
          antiEntropy.compare(from, viewDigest, turn);
      case MembershipMessage.Differ differ -> antiEntropy.differ(from, differ, turn);
      case MembershipMessage.Reconcile(List<Claim> claims) ->
          claimRules.applyAll(claims, ClaimSource.TABLE, turn);
    }
  }

  private void pinged(Peer from, MembershipMessage.Ping ping, MembershipTurn turn) {
    if (!context.ownClaim.isSelf(ping.target())) {
      turn.send(from, new MembershipMessage.WrongTarget(ping.number(), ping.target(), self()));
      return;
    }
    claimRules.applyAll(ping.claims(), ClaimSource.GOSSIP, turn);
    handshake.heard(ping.sender(), from, true, turn);
    turn.send(
        from, new MembershipMessage.Ack(ping.number(), self(), context.gossipFor(ping.sender())));
  }

  private void acknowledged(Peer from, MembershipMessage.Ack ack, MembershipTurn turn) {
    Claim responder = ack.responder();
    boolean direct = from.id().equals(responder.subject());
    claimRules.applyAll(ack.claims(), ClaimSource.GOSSIP, turn);
    if (detector.acknowledged(ack.number(), responder.subject(), turn)) {
      handshake.reached(responder, direct ? from : SwimContext.peerOf(responder), turn);
    } else if (indirectProbes.acknowledged(ack.number(), responder, turn)) {
      handshake.reached(responder, from, turn);
    } else if (!handshake.acknowledged(ack.number(), responder, from, turn)) {
      if (direct) {
        handshake.heard(responder, from, false, turn);
      }
      return;
    }
    if (ack.claims().stream().anyMatch(this::isLaterRunHere) && context.ownClaim.replaced()) {
      turn.announce(new Event.Replaced());
    }
  }

  /// A later run at another address may be a clone, which must not end this process.
  private boolean isLaterRunHere(Claim claim) {
    return context.ownClaim.isSelf(claim.subject())
        && claim.run() > self().run()
        && claim.metadata().address().equals(self().metadata().address());
  }

  /// Another node has the address now, so the intended member is not there any more. This counts
  /// only as the answer to an own ping, and only while the address is still the one held for that
  /// member.
  private void wrongTarget(Peer from, MembershipMessage.WrongTarget wrong, MembershipTurn turn) {
    Optional<Peer> target =
        detector
            .wrongTarget(wrong.number(), wrong.meant(), turn)
            .or(() -> indirectProbes.wrongTarget(wrong.number(), wrong.meant(), turn))
            .or(() -> handshake.wrongTarget(wrong.number(), wrong.meant()));
    if (target.isEmpty()) {
      handshake.heard(wrong.sender(), from, false, turn);
      return;
    }
    Claim held = context.table.get(wrong.meant());
    if (context.table.isLive(wrong.meant()) && SwimContext.peerOf(held).equals(target.get())) {
      claimRules.declareDead(held, turn);
    }
    handshake.reached(wrong.sender(), from, turn);
  }

  private void welcomed(Peer from, MembershipMessage.Welcome welcome, MembershipTurn turn) {
    Claim sender = welcome.sender();
    if (seeds.answered(welcome.number(), sender.subject())) {
      handshake.reached(sender, from, turn);
      if (!context.table.isLive(sender.subject())) {
        return;
      }
      ClaimSource claimSource = handshake.isEstablished() ? ClaimSource.TABLE : ClaimSource.WELCOME;
      handshake.welcomed();
      claimRules.applyAll(welcome.claims(), claimSource, turn);
    } else {
      handshake.heard(sender, from, false, turn);
      claimRules.applyAll(welcome.claims(), ClaimSource.TABLE, turn);
    }
  }
}
