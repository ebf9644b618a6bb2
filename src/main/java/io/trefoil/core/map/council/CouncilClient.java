package io.trefoil.core.map.council;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.consensus.DurabilityBarrier;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.consensus.Outbox;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Outdated;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.ReportAnswer;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapPolicy.MajorityLoss;
import io.trefoil.core.map.protocol.MapWrite.Confirmed;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Reports this node's replicas to the council members. Their answers carry the lease, the state of
/// all replicas, and the replicas that this node may delete.
///
/// This class also decides when the process is *confirmed*, and so may begin to vote. A node cannot
/// tell by itself whether its disk was restored from an earlier copy, and has thereby forgotten
/// promises. The council members remember how far its store had come ([RollbackDetector]). So after
/// each start, the node waits until a majority of them has answered and none has objected
/// (`Rule.REFUSE_OLD_DISKS`).
public final class CouncilClient {

  /// How long a starting node waits for nodes that it has not found yet. By then, nodes with a
  /// newer map have found it: they ask the address of a lost member twice in every period of
  /// membership.
  private static final Duration LISTENING = Duration.ofSeconds(1);

  /// The same for a node at a new address. The others ignore it for some seconds, while they find
  /// out whether it is a clone.
  private static final Duration LISTENING_AFTER_MOVE = Duration.ofSeconds(6);

  private final NodeId self;
  private final MapMember own;
  private final Growth growth;
  private final Lease lease;
  private final Duration memory;
  private final Duration pause;
  private final NodeView view;
  private final Outbox outbox;
  private final DurabilityBarrier barrier;
  private final TreeMap<Long, Sent> sent = new TreeMap<>();
  private Optional<ClusterMap> map = Optional.empty();

  /// Whether partitions move or members join, so that the steward needs a report in every round.
  private boolean isChanging;

  private boolean held;

  /// The number of the last report. The first one is random for each process, so that neither a
  /// forger nor an answer to an earlier process can answer a report
  /// (`ForgersTest.nobodyGetsALeaseFromAForger`).
  private long number;

  private Optional<Report> last = Optional.empty();

  /// The nonces of the council members that found nothing wrong with this node's store since it
  /// started.
  private final TreeMap<NodeId, Long> nonces = new TreeMap<>();

  /// The council members that remember a later state of this node's store, or another process with
  /// its identity.
  private final Set<NodeId> objecting = new TreeSet<>();

  /// Whether a majority of the present council has given nonces. It is cached, because every
  /// operation needs it.
  private boolean isVouched;

  /// Whether a majority has confirmed this node at a time when no member objected.
  private boolean wasConfirmed;

  private boolean isConfirmationStored;

  /// Whether the map with which this node started has another address for it.
  private boolean hasMoved;

  private boolean isDuplicate;

  /// The member that has this node's name, while this node is not in the map.
  private Optional<NodeId> namesake = Optional.empty();

  /// Whether that member has run at the same time as this process.
  private boolean hasMetNamesake;

  /// The highest epoch that another node has shown within the length of a lease, and when.
  private long shownEpoch;

  private long shownNanos;

  /// The others on the council of the map with which this node started.
  private List<NodeId> earlierCouncil = List.of();

  /// How long the other members must be silent before this node goes on without them; empty if it
  /// waits for them.
  private final Optional<Duration> aloneAfter;

  private long startNanos;

  private ReplicationHealth health = ReplicationHealth.NONE;
  private long healthNanos;
  private Optional<NodeId> steward = Optional.empty();
  private Optional<List<Integer>> droppable = Optional.empty();

  /// @param self this node
  public CouncilClient(
      MapMember self,
      Growth growth,
      MapPolicy policy,
      NodeView view,
      Outbox outbox,
      DurabilityBarrier barrier,
      Set<Rule> rules) {
    this.self = self.id();
    this.own = self;
    this.growth = growth;
    this.barrier = barrier;
    this.aloneAfter =
        rules.contains(Rule.REFUSE_OLD_DISKS)
            ? Optional.of(policy.survivorAfter())
                .filter(_ -> policy.onMajorityLoss() == MajorityLoss.SURVIVOR)
            : Optional.of(Duration.ZERO);
    this.lease = new Lease(policy);
    this.memory = policy.lease();
    this.pause = policy.lease().dividedBy(4);
    this.view = view;
    this.outbox = outbox;
  }

  /// @param epoch epoch of the map in force when the report was sent
  private record Sent(Now at, long epoch) {}

  /// This node starts.
  ///
  /// @param found the map on its disk
  public void started(Optional<ClusterMap> found, MapTurn turn) {
    startNanos = turn.nanos();
    number = view.store().start() >>> 2;
    earlierCouncil = found.map(this::othersOnCouncil).orElse(List.of());
    hasMoved =
        found
            .flatMap(m -> m.member(self))
            .filter(m -> !m.address().equals(own.address()))
            .isPresent();
  }

  private List<NodeId> othersOnCouncil(ClusterMap of) {
    return of.council().stream().filter(node -> !node.equals(self)).toList();
  }

  /// A map came into force. Without a lease the node reports at once.
  public void inForce(ClusterMap next, MapTurn turn) {
    map = Optional.of(next);
    isVouched = isMajorityVouching(next.council());
    isChanging =
        next.replicaSets().stream().anyMatch(ReplicaSet::isMoving)
            || next.members().stream()
                .anyMatch(member -> member.isJoining() && !member.status().isGone());
    droppable = Optional.empty();
    var found = namesakeIn(next);
    hasMetNamesake &= found.equals(namesake);
    namesake = found;
    if (!lease.isHeld(next.council(), turn.now())) {
      report(next, view.progress(), turn);
    }
  }

  private Optional<NodeId> namesakeIn(ClusterMap next) {
    return next.contains(self)
        ? Optional.empty()
        : next.members().stream()
            .filter(member -> member.name().equals(own.name()) && !member.status().isGone())
            .map(MapMember::id)
            .findFirst();
  }

  /// Sends a report if one is due, and announces a lease that has ended. Forgets the state of all
  /// replicas if the steward has not repeated it for the length of a lease.
  ///
  /// @param hasAdminCommands whether an admin command waits for the steward, which may have a new
  ///   nonce
  public void round(boolean hasAdminCommands, MapTurn turn) {
    if (map.isEmpty()) {
      return;
    }
    if (turn.nanos() - healthNanos > memory.toNanos()) {
      health = ReplicationHealth.NONE;
    }
    var replicaReport = view.progress();
    boolean unchanged =
        last.filter(report -> report.replicaReport().equals(replicaReport))
                .filter(report -> report.store().equals(view.store()))
                .filter(report -> report.nonces().equals(noncesOf(map.get().council())))
                .isPresent()
            && mayVote(turn.now());
    boolean busy =
        hasAdminCommands || isChanging || !replicaReport.isFullyReplicated() || !unchanged;
    if (busy || turn.nanos() - sent.lastEntry().getValue().at.nanos() >= pause.toNanos()) {
      report(map.get(), replicaReport, turn);
    }
    announce(turn);
  }

  /// How long this process has run.
  public Duration age(MapTurn turn) {
    return Duration.ofNanos(turn.nanos() - startNanos);
  }

  private boolean hasRunFor(Duration time, MapTurn turn) {
    return age(turn).compareTo(time) > 0;
  }

  /// Records that another node has a map of this epoch. Besides members, any node that is alive
  /// counts, because all other members may have been replaced since this node's map was made.
  public void heardOfEpoch(NodeId other, long epoch, MapTurn turn) {
    if (!hasMetNamesake && namesake.isPresent() && namesake.get().equals(other)) {
      hasMetNamesake = isAlive(other, turn);
    }
    if (!wasConfirmed && map.isPresent() && (map.get().contains(other) || isAlive(other, turn))) {
      shown(epoch, turn);
    }
  }

  /// This node got the map in force from another one.
  public void mapIsShared(MapTurn turn) {
    shown(map.orElseThrow().epoch(), turn);
  }

  private void shown(long epoch, MapTurn turn) {
    long before = highestShown(turn);
    if (epoch >= before) {
      shownEpoch = epoch;
      shownNanos = turn.nanos();
    }
    if (epoch > before) {
      confirm(turn);
    }
  }

  private long highestShown(MapTurn turn) {
    return turn.nanos() - shownNanos > memory.toNanos() ? 0 : shownEpoch;
  }

  private void confirm(MapTurn turn) {
    objecting.removeIf(node -> !map.orElseThrow().hasVote(node));
    if (!wasConfirmed
        && isVouched
        && objecting.isEmpty()
        && isMapCurrent(turn)
        && !isListening(turn)
        && (isAlone(turn) || hasEarlierMemberAnswered(turn))) {
      wasConfirmed = true;
      barrier.write(new Confirmed(), turn);
      barrier.then(turn, _ -> isConfirmationStored = true);
      report(map.get(), view.progress(), turn);
    }
  }

  /// Whether another node has the map in force, and none has a newer one. A node that was alone on
  /// the council when its disk was copied would otherwise confirm itself.
  private boolean isMapCurrent(MapTurn turn) {
    long own = map.orElseThrow().epoch();
    long shown = highestShown(turn);
    return shown == own || shown < own && isAlone(turn);
  }

  /// Whether all other members are given up, or this node has waited long enough for the others.
  private boolean isAlone(MapTurn turn) {
    return map.orElseThrow().members().stream().allMatch(m -> m.id().equals(self) || m.isLost())
        || aloneAfter.filter(time -> hasRunFor(time, turn)).isPresent();
  }

  /// Whether another council member may still answer, or any node if this one is the whole council.
  private boolean isListening(MapTurn turn) {
    var others = othersOnCouncil(map.orElseThrow());
    var search = hasMoved ? LISTENING_AFTER_MOVE : LISTENING;
    return others.isEmpty()
        ? !hasRunFor(LISTENING, turn)
        : !hasRunFor(memory, turn)
            && others.stream().anyMatch(n -> !nonces.containsKey(n) && !isAway(n, search, turn));
  }

  /// Members that have joined the council since this node started may remember nothing of it. So
  /// one of the earlier members must have answered, unless all of them are away.
  private boolean hasEarlierMemberAnswered(MapTurn turn) {
    List<NodeId> there =
        earlierCouncil.stream()
            .filter(node -> isInCouncil(node) && !isAway(node, memory, turn))
            .toList();
    return there.isEmpty() || there.stream().anyMatch(nonces::containsKey);
  }

  /// Whether a node does not run, as far as this one knows.
  ///
  /// @param search how long after its start this node may still find one that runs
  private boolean isAway(NodeId node, Duration search, MapTurn turn) {
    return presence(node, turn)
        .map(presence -> presence != Presence.ALIVE)
        .orElseGet(() -> hasRunFor(search, turn));
  }

  private boolean isAlive(NodeId node, MapTurn turn) {
    return presence(node, turn).filter(Presence.ALIVE::equals).isPresent();
  }

  private Optional<Presence> presence(NodeId node, MapTurn turn) {
    return view.liveness(turn.now()).stream()
        .filter(seen -> seen.member().id().equals(node))
        .map(Liveness::presence)
        .findFirst();
  }

  /// A node answered a report. Only members of the council are asked, so other answers are void.
  public void noted(NodeId from, ReportAnswer noted, MapTurn turn) {
    var report = sent.get(noted.number());
    if (report == null || !isInCouncil(from)) {
      return;
    }
    boolean wasVouched = isVouched;
    nonces.put(from, noted.nonce());
    isVouched = isMajorityVouching(map.get().council());
    objecting.remove(from);
    if (noted.granted()) {
      lease.granted(from, report.at);
      announce(turn);
    }
    if (wasConfirmed && !wasVouched && isVouched) {
      report(map.get(), view.progress(), turn);
    }
    confirm(turn);
    if (from.equals(noted.steward())) {
      steward = Optional.of(from);
      health = noted.health();
      healthNanos = report.at.nanos();
      droppable = report.epoch == map.get().epoch() ? Optional.of(noted.droppable()) : droppable;
    }
  }

  /// The nonces to put into a report; none until this node is confirmed. Council members take the
  /// nonces of a majority as proof of confirmation. If the node sent them earlier, a member that
  /// remembers a later state of its store would stop objecting.
  private List<Long> noncesOf(List<NodeId> council) {
    return !wasConfirmed || isOutdated()
        ? List.of()
        : council.stream().filter(nonces::containsKey).map(nonces::get).toList();
  }

  /// The nonce that a council member gave to this node; 0 for none.
  public long nonceOf(NodeId member) {
    return nonces.getOrDefault(member, 0L);
  }

  private boolean isMajorityVouching(List<NodeId> council) {
    return council.stream().filter(nonces::containsKey).count() * 2 > council.size();
  }

  private boolean isInCouncil(NodeId node) {
    return map.filter(known -> known.council().contains(node)).isPresent();
  }

  /// A node objects to this node's store.
  public void outdated(NodeId by, Outdated objection) {
    if (isInCouncil(by)) {
      nonces.remove(by);
      isVouched = isMajorityVouching(map.orElseThrow().council());
      objecting.add(by);
      isDuplicate |= objection.isDuplicate() && isOutdated();
    }
  }

  /// Whether this process was refused because another one with its identity runs. That is final.
  /// Otherwise a clone would take the place of the original at the original's next restart.
  public boolean isDuplicate() {
    return isDuplicate;
  }

  /// Whether this node is not in the map, and a member that is not evicted or lost has its name.
  public boolean hasNamesake() {
    return namesake.isPresent();
  }

  /// Whether that member has run at the same time as this process.
  public boolean hasMetNamesake() {
    return hasMetNamesake;
  }

  /// A node that reports replaces the member with its name as soon as that member is away. If the
  /// two have run side by side, this node is probably a mistake, and a restart of the member must
  /// not let it in. So it does not report until the member is evicted or lost.
  private boolean yieldsToNamesake(MapTurn turn) {
    return namesake.filter(n -> hasMetNamesake || !isAway(n, LISTENING, turn)).isPresent();
  }

  /// Whether a member of the council remembers a later state of this node's store.
  public boolean isOutdated() {
    return !objecting.isEmpty() && !isConfirmed();
  }

  /// Whether a majority of the council has answered since this node started, and none of them
  /// remembers a later state of its store. An objection that comes after that is too late: the
  /// others already rely on this node.
  public boolean isConfirmed() {
    return wasConfirmed && isVouched;
  }

  /// Whether it is on disk that a majority of the council has confirmed this process.
  public boolean isConfirmationStored() {
    return isConfirmationStored;
  }

  /// Whether this node may vote.
  public boolean mayVote(Now now) {
    return isConfirmed() && lease.isHeld(map.get().council(), now);
  }

  /// State of all replicas, from the steward's last answer; [ReplicationHealth#NONE] if that is
  /// old.
  public ReplicationHealth summary() {
    return health;
  }

  /// The member that last named itself as the steward.
  public Optional<NodeId> steward() {
    return steward;
  }

  /// The replicas that can be deleted here, if the steward has answered since the last call. Each
  /// answer replaces the earlier ones.
  public Optional<List<Integer>> takeDroppable() {
    var taken = droppable;
    droppable = Optional.empty();
    return taken;
  }

  private void report(ClusterMap to, ReplicaReport replicaReport, MapTurn turn) {
    if (isDuplicate
        || yieldsToNamesake(turn)
        || growth == Growth.JOINS_NO_SINGLE_NODE && to.wouldGetSecond(self)) {
      return;
    }
    sent.put(++number, new Sent(turn.now(), to.epoch()));
    sent.values().removeIf(old -> turn.nanos() - old.at.nanos() > 4 * pause.toNanos());
    var report =
        new Report(number, replicaReport, view.store(), noncesOf(to.council()), own.machine());
    last = Optional.of(report);
    to.council().forEach(member -> outbox.send(member, report, turn));
    if (hasMoved && !wasConfirmed) {
      reportToListedAddresses(to, report, turn);
    }
  }

  /// This process may be a clone, and the council members that it has found may be clones, too. So
  /// it also reports to the addresses in the map, including its own. An original there refuses it.
  private void reportToListedAddresses(ClusterMap to, Report report, MapTurn turn) {
    for (NodeId member : to.council()) {
      Address listed = to.member(member).orElseThrow().address();
      if (!listed.equals(view.peer(member).address())) {
        turn.send(member.equals(self) ? Peer.at(listed) : new Peer(member, listed), report);
      }
    }
  }

  private void announce(MapTurn turn) {
    boolean isHeld = mayVote(turn.now());
    if (isHeld != held) {
      held = isHeld;
      turn.announce(isHeld ? new Event.LeaseHeld() : new Event.LeaseLost());
    }
  }
}
