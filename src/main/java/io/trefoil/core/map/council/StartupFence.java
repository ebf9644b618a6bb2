package io.trefoil.core.map.council;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.consensus.DurabilityBarrier;
import io.trefoil.core.map.consensus.MapTurn;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Liveness;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapMessage.Outdated;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.map.protocol.MapWrite.Confirmed;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Keeps a process from voting until the council has *confirmed* it. A node cannot tell by itself
/// whether its disk was restored from an earlier copy, and has thereby forgotten promises. The
/// council members remember how far its store had come ([RollbackDetector]), and respond to each
/// heartbeat with a nonce or with an objection. So after each start, the node waits until a
/// majority has given nonces and none objects ([Rule#REFUSE_OLD_DISKS]). [Wait] has all conditions.
public final class StartupFence {

  /// How long a starting node waits for nodes that it has not found yet. By then, nodes with a
  /// newer map have found it: they ask the address of a lost member twice in every period of
  /// membership.
  static final Duration DISCOVERY = Duration.ofSeconds(1);

  /// The same for a node at a new address. The others ignore it for some seconds, while they find
  /// out whether it is a clone.
  private static final Duration DISCOVERY_AFTER_MOVE = Duration.ofSeconds(6);

  /// What the present council says of this process. Only a confirmed one votes or coordinates.
  public enum State {
    /// No member objects, but the process is not confirmed, or lacks the nonces of a majority.
    LISTENING,
    /// The process was confirmed, and has the nonces of a majority. An objection of a minority
    /// comes too late: the others already rely on this node.
    CONFIRMED,
    /// A member remembers a later state of this node's store, or another process with its identity.
    ROLLED_BACK
  }

  /// What a process waits for before it is confirmed.
  private enum Wait {
    MAJORITY_OF_NONCES,
    END_OF_OBJECTIONS,
    /// Another node must have the current map, and none a newer one. A node that was alone on the
    /// council when its disk was copied would otherwise confirm itself.
    CURRENT_MAP,
    /// Another council member may still object, or any node if this one is the whole council.
    LATE_RESPONSES,
    /// Members that have joined the council since this node started may remember nothing of it. So
    /// one of the earlier members must have responded, unless all of them are away.
    EARLIER_MEMBER,
    NOTHING
  }

  /// A process is confirmed only once, and passes through these in order.
  private enum Confirmation {
    AWAITED,
    GIVEN,
    DURABLE
  }

  private final MapMember self;
  private final NodeView view;
  private final DurabilityBarrier barrier;
  private final Duration leaseTime;

  /// How long the other members must be silent before this node goes on without them; empty if it
  /// waits for them.
  private final Optional<Duration> aloneAfter;

  private long startNanos;

  /// The others on the council of the map with which this node started.
  private List<NodeId> earlierCouncil = List.of();

  /// Whether that map has another address for this node.
  private boolean hasMoved;

  private Confirmation confirmation = Confirmation.AWAITED;

  /// The nonces of the council members that found nothing wrong with this node's store.
  private final TreeMap<NodeId, Long> nonces = new TreeMap<>();

  /// Whether a majority of the present council has given nonces. It is cached, because every
  /// operation needs it.
  private boolean hasQuorum;

  private final Set<NodeId> objectors = new TreeSet<>();
  private boolean isDuplicate;

  /// The highest epoch that another node has shown within the length of a lease, and when.
  private long peerEpoch;

  private long peerEpochNanos;

  public StartupFence(
      MapMember self, MapPolicy policy, NodeView view, DurabilityBarrier barrier, Set<Rule> rules) {
    this.self = self;
    this.view = view;
    this.barrier = barrier;
    this.leaseTime = policy.lease();
    this.aloneAfter =
        rules.contains(Rule.REFUSE_OLD_DISKS) ? policy.survivorTimer() : Optional.of(Duration.ZERO);
  }

  public State state() {
    if (confirmation != Confirmation.AWAITED && hasQuorum) {
      return State.CONFIRMED;
    }
    return objectors.isEmpty() ? State.LISTENING : State.ROLLED_BACK;
  }

  /// Whether it is on disk that a majority of the council has confirmed this process.
  public boolean isConfirmationStored() {
    return confirmation == Confirmation.DURABLE;
  }

  /// Whether this process was refused because another one with its identity runs. Unlike a [State],
  /// that is final. Otherwise a clone would take the place of the original at its next restart.
  public boolean isDuplicate() {
    return isDuplicate;
  }

  /// Whether this process runs at a new address, and was never confirmed.
  boolean mayBeClone() {
    return hasMoved && confirmation == Confirmation.AWAITED;
  }

  /// The nonces to put into a heartbeat; none until this node is confirmed. Council members take
  /// the nonces of a majority as proof of confirmation. If the node sent them earlier, a member
  /// that remembers a later state of its store would stop objecting.
  List<Long> noncesOf(List<NodeId> council) {
    return confirmation == Confirmation.AWAITED || state() == State.ROLLED_BACK
        ? List.of()
        : council.stream().filter(nonces::containsKey).map(nonces::get).toList();
  }

  /// The nonce that a council member gave to this node; 0 for none.
  public long nonceOf(NodeId member) {
    return nonces.getOrDefault(member, 0L);
  }

  /// @param found the map on this node's disk
  void started(Optional<ClusterMap> found, MapTurn turn) {
    startNanos = turn.nanos();
    earlierCouncil = found.map(this::othersOnCouncil).orElse(List.of());
    hasMoved =
        found
            .flatMap(m -> m.member(self.id()))
            .filter(m -> !m.address().equals(self.address()))
            .isPresent();
  }

  /// A council member has found nothing wrong.
  void approved(NodeId by, long nonce, ClusterMap map) {
    nonces.put(by, nonce);
    objectors.remove(by);
    countNonces(map);
  }

  /// A council member objects.
  void objected(NodeId by, Outdated objection, ClusterMap map) {
    nonces.remove(by);
    objectors.add(by);
    countNonces(map);
    isDuplicate |= objection.isDuplicate() && state() == State.ROLLED_BACK;
  }

  /// Must be called for each new map, whose council may be another.
  void countNonces(ClusterMap map) {
    List<NodeId> council = map.council();
    hasQuorum = council.stream().filter(nonces::containsKey).count() * 2 > council.size();
  }

  /// Whether the epoch of another node's map matters. Besides members, any node that is alive
  /// counts, because all other members may have been replaced since this node's map was made.
  boolean needsEpochOf(NodeId other, ClusterMap map, MapTurn turn) {
    return confirmation == Confirmation.AWAITED && (map.contains(other) || isAlive(other, turn));
  }

  /// Records that another node has a map of this epoch, and returns whether that is a new high.
  boolean observeEpoch(long epoch, MapTurn turn) {
    long before = recentPeerEpoch(turn);
    if (epoch >= before) {
      peerEpoch = epoch;
      peerEpochNanos = turn.nanos();
    }
    return epoch > before;
  }

  private long recentPeerEpoch(MapTurn turn) {
    return turn.nanos() - peerEpochNanos > leaseTime.toNanos() ? 0 : peerEpoch;
  }

  /// Confirms the process if its wait is over, and returns whether this call did so.
  boolean tryConfirm(ClusterMap map, MapTurn turn) {
    objectors.removeIf(node -> !map.hasVote(node));
    if (confirmation != Confirmation.AWAITED || waitsFor(map, turn) != Wait.NOTHING) {
      return false;
    }
    confirmation = Confirmation.GIVEN;
    barrier.write(new Confirmed(), turn);
    barrier.then(turn, _ -> confirmation = Confirmation.DURABLE);
    return true;
  }

  private Wait waitsFor(ClusterMap map, MapTurn turn) {
    long epoch = recentPeerEpoch(turn);
    if (!hasQuorum) {
      return Wait.MAJORITY_OF_NONCES;
    } else if (!objectors.isEmpty()) {
      return Wait.END_OF_OBJECTIONS;
    } else if (epoch > map.epoch() || epoch < map.epoch() && !isAlone(map, turn)) {
      return Wait.CURRENT_MAP;
    } else if (mayStillRespond(othersOnCouncil(map), turn)) {
      return Wait.LATE_RESPONSES;
    }
    return isAlone(map, turn) || hasEarlierNonce(map, turn) ? Wait.NOTHING : Wait.EARLIER_MEMBER;
  }

  /// Whether all other members are given up, or this node has waited long enough for the others.
  private boolean isAlone(ClusterMap map, MapTurn turn) {
    return map.members().stream().allMatch(m -> m.id().equals(self.id()) || m.isLost())
        || aloneAfter.filter(time -> hasRunFor(time, turn)).isPresent();
  }

  private boolean mayStillRespond(List<NodeId> others, MapTurn turn) {
    var search = hasMoved ? DISCOVERY_AFTER_MOVE : DISCOVERY;
    return others.isEmpty()
        ? !hasRunFor(DISCOVERY, turn)
        : !hasRunFor(leaseTime, turn)
            && others.stream().anyMatch(n -> !nonces.containsKey(n) && !isAway(n, search, turn));
  }

  private boolean hasEarlierNonce(ClusterMap map, MapTurn turn) {
    List<NodeId> there =
        earlierCouncil.stream()
            .filter(node -> map.council().contains(node) && !isAway(node, leaseTime, turn))
            .toList();
    return there.isEmpty() || there.stream().anyMatch(nonces::containsKey);
  }

  private List<NodeId> othersOnCouncil(ClusterMap map) {
    return map.council().stream().filter(node -> !node.equals(self.id())).toList();
  }

  /// How long this process has run.
  public Duration age(MapTurn turn) {
    return Duration.ofNanos(turn.nanos() - startNanos);
  }

  private boolean hasRunFor(Duration time, MapTurn turn) {
    return age(turn).compareTo(time) > 0;
  }

  /// Whether a node does not run, as far as this one knows.
  ///
  /// @param search how long after its start this node may still find one that runs
  boolean isAway(NodeId node, Duration search, MapTurn turn) {
    return presence(node, turn)
        .map(presence -> presence != Presence.ALIVE)
        .orElseGet(() -> hasRunFor(search, turn));
  }

  boolean isAlive(NodeId node, MapTurn turn) {
    return presence(node, turn).filter(Presence.ALIVE::equals).isPresent();
  }

  private Optional<Presence> presence(NodeId node, MapTurn turn) {
    return view.liveness(turn.now()).stream()
        .filter(seen -> seen.member().id().equals(node))
        .map(Liveness::presence)
        .findFirst();
  }
}
