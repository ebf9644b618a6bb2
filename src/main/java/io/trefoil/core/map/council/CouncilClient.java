package io.trefoil.core.map.council;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.consensus.Outbox;
import io.trefoil.core.map.council.StartupFence.State;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Growth;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Outdated;
import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.ReportAnswer;
import io.trefoil.core.map.protocol.MapPolicy;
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
import java.util.TreeMap;

/// Sends this node's heartbeats ([Report]) to the council members, and keeps what their responses
/// carry: the [Lease], the state of all replicas, and the replicas that this node may delete.
///
/// The responses also go to the [StartupFence]. A node may vote while the fence has confirmed it
/// and it holds the lease. A [NameConflict] can hold the heartbeats back.
public final class CouncilClient {

  private final MapMember self;
  private final Growth growth;
  private final Lease lease;
  private final StartupFence fence;
  private final Duration leaseTime;

  /// The time between two heartbeats while nothing changes.
  private final Duration idleInterval;

  private final NodeView view;
  private final Outbox outbox;

  /// The heartbeats whose responses still count, by number.
  private final TreeMap<Long, Sent> sent = new TreeMap<>();

  private Optional<ClusterMap> map = Optional.empty();
  private Optional<NameConflict> nameConflict = Optional.empty();

  /// Whether partitions move or members join, so that the steward needs a heartbeat in every round.
  private boolean isChanging;

  private boolean isLeaseAnnounced;

  /// The number of the last heartbeat. The first one is random for each process, so that neither a
  /// forger nor a response to an earlier process can match a heartbeat
  /// (`ForgersTest.nobodyGetsALeaseFromAForger`).
  private long number;

  private Optional<Report> last = Optional.empty();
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
      StartupFence fence) {
    this.self = self;
    this.growth = growth;
    this.fence = fence;
    this.lease = new Lease(policy);
    this.leaseTime = policy.lease();
    this.idleInterval = policy.lease().dividedBy(4);
    this.view = view;
    this.outbox = outbox;
  }

  /// @param epoch epoch of the map in force when the heartbeat was sent
  private record Sent(Now at, long epoch) {}

  /// This node starts.
  ///
  /// @param found the map on its disk
  public void started(Optional<ClusterMap> found, MapTurn turn) {
    number = view.store().start() >>> 2;
    fence.started(found, turn);
  }

  /// A map came into force. Without a lease the node sends a heartbeat at once.
  public void inForce(ClusterMap next, MapTurn turn) {
    map = Optional.of(next);
    fence.countNonces(next);
    isChanging =
        next.replicaSets().stream().anyMatch(ReplicaSet::isMoving)
            || next.members().stream()
                .anyMatch(member -> member.isJoining() && !member.status().isGone());
    droppable = Optional.empty();
    nameConflict = NameConflict.in(next, self, nameConflict);
    if (!lease.isHeld(next.council(), turn.now())) {
      heartbeat(view.progress(), turn);
    }
  }

  /// Sends a heartbeat if one is due, and announces a lease that has ended. Forgets the state of
  /// all replicas if the steward has not repeated it for the length of a lease.
  ///
  /// @param hasAdminCommands whether an admin command waits for the steward, which may have a new
  ///   nonce
  public void round(boolean hasAdminCommands, MapTurn turn) {
    if (map.isEmpty()) {
      return;
    }
    if (turn.nanos() - healthNanos > leaseTime.toNanos()) {
      health = ReplicationHealth.NONE;
    }
    var replicaReport = view.progress();
    boolean unchanged =
        last.filter(report -> report.replicaReport().equals(replicaReport))
                .filter(report -> report.store().equals(view.store()))
                .filter(report -> report.nonces().equals(fence.noncesOf(map.get().council())))
                .isPresent()
            && mayVote(turn.now());
    boolean busy =
        hasAdminCommands || isChanging || !replicaReport.isFullyReplicated() || !unchanged;
    if (busy || turn.nanos() - sent.lastEntry().getValue().at.nanos() >= idleInterval.toNanos()) {
      heartbeat(replicaReport, turn);
    }
    announceLease(turn);
  }

  /// A packet shows that another node runs, and has a map of this epoch.
  public void heardOfEpoch(NodeId other, long epoch, MapTurn turn) {
    if (nameConflict.isPresent() && nameConflict.get().equals(new NameConflict(other, false))) {
      nameConflict = Optional.of(new NameConflict(other, fence.isAlive(other, turn)));
    }
    if (map.isPresent()
        && fence.needsEpochOf(other, map.get(), turn)
        && fence.observeEpoch(epoch, turn)) {
      tryConfirm(turn);
    }
  }

  /// This node got the map in force from another one.
  public void mapIsShared(MapTurn turn) {
    if (fence.observeEpoch(map.orElseThrow().epoch(), turn)) {
      tryConfirm(turn);
    }
  }

  /// A node responded to a heartbeat. Only the council gets heartbeats, so others are ignored.
  public void noted(NodeId from, ReportAnswer noted, MapTurn turn) {
    var report = sent.get(noted.number());
    if (report == null || !isInCouncil(from)) {
      return;
    }
    State before = fence.state();
    fence.approved(from, noted.nonce(), map.get());
    if (noted.granted()) {
      lease.granted(from, report.at);
      announceLease(turn);
    }
    if (before != State.CONFIRMED && fence.state() == State.CONFIRMED) {
      heartbeat(view.progress(), turn);
    }
    tryConfirm(turn);
    if (from.equals(noted.steward())) {
      steward = Optional.of(from);
      health = noted.health();
      healthNanos = report.at.nanos();
      droppable = report.epoch == map.get().epoch() ? Optional.of(noted.droppable()) : droppable;
    }
  }

  /// A node objects to this node's store.
  public void outdated(NodeId by, Outdated objection) {
    if (isInCouncil(by)) {
      fence.objected(by, objection, map.get());
    }
  }

  private boolean isInCouncil(NodeId node) {
    return map.filter(known -> known.council().contains(node)).isPresent();
  }

  /// The council learns of a confirmation from the nonces in a heartbeat, so one follows at once.
  private void tryConfirm(MapTurn turn) {
    if (fence.tryConfirm(map.orElseThrow(), turn)) {
      heartbeat(view.progress(), turn);
    }
  }

  /// Whether this node may vote.
  public boolean mayVote(Now now) {
    return fence.state() == State.CONFIRMED && lease.isHeld(map.get().council(), now);
  }

  public Optional<NameConflict> nameConflict() {
    return nameConflict;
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

  private void heartbeat(ReplicaReport replicaReport, MapTurn turn) {
    ClusterMap to = map.orElseThrow();
    if (fence.isDuplicate()
        || nameConflict.filter(conflict -> conflict.stopsHeartbeats(fence, turn)).isPresent()
        || growth == Growth.JOINS_NO_SINGLE_NODE && to.wouldGetSecond(self.id())) {
      return;
    }
    sent.put(++number, new Sent(turn.now(), to.epoch()));
    sent.values().removeIf(old -> turn.nanos() - old.at.nanos() > 4 * idleInterval.toNanos());
    List<Long> nonces = fence.noncesOf(to.council());
    var report = new Report(number, replicaReport, view.store(), nonces, self.machine());
    last = Optional.of(report);
    to.council().forEach(member -> outbox.send(member, report, turn));
    if (fence.mayBeClone()) {
      sendToListedAddresses(to, report, turn);
    }
  }

  /// The council members that a clone has found may be clones, too. So the heartbeat also goes to
  /// the addresses in the map, including this node's own. An original there refuses it.
  private void sendToListedAddresses(ClusterMap to, Report report, MapTurn turn) {
    for (NodeId member : to.council()) {
      Address listed = to.member(member).orElseThrow().address();
      if (!listed.equals(view.peer(member).address())) {
        turn.send(member.equals(self.id()) ? Peer.at(listed) : new Peer(member, listed), report);
      }
    }
  }

  private void announceLease(MapTurn turn) {
    boolean isHeld = mayVote(turn.now());
    if (isHeld != isLeaseAnnounced) {
      isLeaseAnnounced = isHeld;
      turn.announce(isHeld ? new Event.LeaseHeld() : new Event.LeaseLost());
    }
  }
}
