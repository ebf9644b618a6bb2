package io.trefoil.core.map.planner;

import io.trefoil.core.machine.Now;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.JoinProgress;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.NodeView;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Follows the members that are [joining][MapMember#isJoining]: how far each has come, why it does
/// not advance, and when the steward may end its join (docs/internals/map.md). Every node has a
/// tracker.
///
/// A member's *share* is the set of partitions that the ring assigns to it. Its join ends only when
/// it has a complete replica of each of them. If no other data is moving then, the join also waits
/// for the cluster to become stable, so that a deployment tool that waits for the last new node to
/// be ready has waited for a stable cluster. That wait is skipped or given up if the cluster cannot
/// become stable, because the member itself is able to serve.
///
/// Joins *advance* whenever a new map comes into force, or more partitions are fully replicated
/// than ever before in this map.
public final class JoinTracker {

  /// How long the cluster has been stable when a join ends. Nodes report in every round during a
  /// join, so all of them have heard by then that the cluster is stable.
  private static final Duration ANNOUNCING = Duration.ofMillis(1_500);

  /// After this time without an advance, a join no longer waits for the cluster to become stable.
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /// After this time without an advance, a full disk or an absent member counts as the cause.
  private static final Duration HELD_UP = Duration.ofSeconds(10);

  /// After this time without an advance, a join counts as blocked even without a known cause.
  private static final Duration STALLED = Duration.ofMinutes(1);

  private final TargetSets targets;
  private final ReplicaReports reports;
  private final NodeView view;
  private final LivenessTracker liveness = new LivenessTracker();

  /// The partitions of each joining member's share. Evicted and lost members are left out.
  private final Map<NodeId, List<Integer>> shares = new TreeMap<>();

  private Optional<ClusterMap> map = Optional.empty();

  /// The epoch of the last map that did more than end joins.
  private long changedEpoch;

  private int mostReplicated;
  private long advancedNanos;
  private List<JoinProgress> progress = List.of();

  /// A tracker that knows no map yet.
  ///
  /// @param targets computes the shares; it is asked only while a member is joining
  /// @param reports those that this node gets, if it is on the council
  public JoinTracker(TargetSets targets, ReplicaReports reports, NodeView view) {
    this.reports = reports;
    this.targets = targets;
    this.view = view;
  }

  /// A map came into force.
  public void inForce(ClusterMap next, Now now) {
    if (map.filter(before -> differOnlyInJoins(before, next)).isEmpty()) {
      changedEpoch = next.epoch();
    }
    map = Optional.of(next);
    mostReplicated = 0;
    advancedNanos = now.nanos();
    findShares(next);
    measure(now);
  }

  private static boolean differOnlyInJoins(ClusterMap before, ClusterMap next) {
    return before.replication() == next.replication()
        && before.council().equals(next.council())
        && withoutJoins(before).equals(withoutJoins(next))
        && before.replicaSets().equals(next.replicaSets());
  }

  private static List<MapMember> withoutJoins(ClusterMap of) {
    return of.members().stream().map(member -> member.joining(false)).toList();
  }

  private void findShares(ClusterMap next) {
    shares.clear();
    next.members().stream()
        .filter(member -> member.isJoining() && !member.status().isGone())
        .forEach(member -> shares.put(member.id(), new ArrayList<>()));
    List<List<NodeId>> wanted = shares.isEmpty() ? List.of() : targets.of(next, next.members());
    for (int partition = 0; partition < wanted.size(); partition++) {
      for (NodeId node : wanted.get(partition)) {
        if (shares.containsKey(node)) {
          shares.get(node).add(partition);
        }
      }
    }
  }

  /// The state of all replicas, carried over to the map in force if the maps since then have only
  /// ended joins. Otherwise a stable cluster would count as unstable for a moment, just when its
  /// new member becomes ready.
  public ReplicationHealth carriedOver(ReplicationHealth health) {
    long epoch = map.map(ClusterMap::epoch).orElse(0L);
    return changedEpoch <= health.epoch() && health.epoch() < epoch ? health.in(epoch) : health;
  }

  /// Updates the progress of all joins. To be called in every round.
  ///
  /// @param health the state of all replicas, as far as this node knows it
  public void round(ReplicationHealth health, Now now) {
    if (health.epoch() >= changedEpoch && health.fullyReplicated() > mostReplicated) {
      mostReplicated = health.fullyReplicated();
      advancedNanos = now.nanos();
    }
    measure(now);
  }

  /// The joining members that are not evicted or lost, in order of node id.
  public List<JoinProgress> progress() {
    return progress;
  }

  /// The next map, in which joins have ended and nothing else changes; empty if none may end.
  ///
  /// @param health the steward's own audit of the map in force
  public Optional<ClusterMap> next(PlannerInput input, ReplicationHealth health, long nanos) {
    if (shares.isEmpty() || isAwaitingStability(input, health, nanos)) {
      return Optional.empty();
    }
    ClusterMap inForce = input.map();
    List<MapMember> members =
        inForce.members().stream()
            .map(member -> holdsItsShare(member.id(), input) ? member.joining(false) : member)
            .toList();
    return members.equals(inForce.members())
        ? Optional.empty()
        : Optional.of(inForce.next(members, inForce.council(), inForce.replicaSets()));
  }

  /// Moves that remain after a member has its share belong to another join or to a decommission,
  /// and may take hours. With a dead member the cluster does not become stable at all.
  private boolean isAwaitingStability(PlannerInput input, ReplicationHealth health, long nanos) {
    if (health.isStableIn(input.map().epoch())) {
      return mostReplicated < health.total() || !hasStoodStill(ANNOUNCING, nanos);
    }
    boolean isAnyDead =
        input.map().members().stream()
            .filter(member -> member.status() != MemberStatus.LOST)
            .anyMatch(member -> input.snapshot().isAwayFor(member.id(), Duration.ZERO));
    return health.moving() == 0 && !isAnyDead && !hasStoodStill(PATIENCE, nanos);
  }

  private boolean holdsItsShare(NodeId node, PlannerInput input) {
    return shares.containsKey(node)
        && shares.get(node).stream().allMatch(partition -> holds(node, partition, input));
  }

  /// Being an old voter is not enough: while a member is away, a move can end before the replicas
  /// of all new voters are complete.
  private static boolean holds(NodeId node, int partition, PlannerInput input) {
    ReplicaSet set = input.map().replicaSet(partition);
    return set.old().contains(node)
        && set.target().contains(node)
        && input.reports().isComplete(node, partition, set.epoch());
  }

  private boolean hasStoodStill(Duration time, long nanos) {
    return nanos - advancedNanos >= time.toNanos();
  }

  private void measure(Now now) {
    progress = shares.keySet().stream().map(node -> measure(node, now)).toList();
  }

  private JoinProgress measure(NodeId node, Now now) {
    ClusterMap inForce = map.orElseThrow();
    List<ReplicaSet> share = shares.get(node).stream().map(inForce::replicaSet).toList();
    int left =
        (int)
            shares.get(node).stream()
                .filter(partition -> !hasCopied(node, partition, inForce))
                .count();
    return new JoinProgress(member(node), share.size(), left, obstacle(node, share, now));
  }

  /// A move ends only when all its new voters have copied the partition. If there are several, the
  /// map shows no progress for a long time.
  private boolean hasCopied(NodeId node, int partition, ClusterMap inForce) {
    ReplicaSet set = inForce.replicaSet(partition);
    return set.old().contains(node)
        || set.contains(node) && reports.isComplete(node, partition, set.epoch());
  }

  private Optional<String> obstacle(NodeId node, List<ReplicaSet> share, Now now) {
    if (!hasStoodStill(HELD_UP, now.nanos())) {
      return Optional.empty();
    }
    LivenessSnapshot snapshot = liveness.observe(map.orElseThrow(), view, now);
    return missingSources(share, snapshot)
        .or(() -> blockedReceivers(node, snapshot))
        .or(
            () ->
                Optional.of("no partition has been completed for more than a minute")
                    .filter(_ -> hasStoodStill(STALLED, now.nanos())));
  }

  /// A replica is copied from a majority of the old voters. A lost member is not named, because it
  /// will not return, and the joining member may have its name.
  private Optional<String> missingSources(List<ReplicaSet> share, LivenessSnapshot snapshot) {
    List<ReplicaSet> blocked =
        share.stream()
            .filter(
                set -> set.old().stream().filter(snapshot::isAlive).count() * 2 <= set.old().size())
            .toList();
    Stream<NodeId> away =
        blocked.stream()
            .flatMap(set -> set.old().stream())
            .filter(node -> member(node).status() != MemberStatus.LOST && !snapshot.isAlive(node));
    String names = troubles(away, snapshot).map(text -> " (" + text + ")").orElse("");
    return blocked.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "most replicas of " + blocked.size() + " of its partitions are missing" + names);
  }

  /// Only so many partitions move at once. So an established member that cannot receive its
  /// partitions holds up all joins.
  private Optional<String> blockedReceivers(NodeId joining, LivenessSnapshot snapshot) {
    Stream<NodeId> receivers =
        map.orElseThrow().replicaSets().stream()
            .filter(ReplicaSet::isMoving)
            .flatMap(set -> set.target().stream().filter(node -> !set.old().contains(node)));
    return troubles(
        Stream.concat(Stream.of(joining), receivers)
            .filter(node -> !snapshot.isAlive(node) || snapshot.isFull(node)),
        snapshot);
  }

  private Optional<String> troubles(Stream<NodeId> nodes, LivenessSnapshot snapshot) {
    String text =
        nodes
            .distinct()
            .map(n -> member(n).name() + (snapshot.isFull(n) ? " has a full disk" : " is away"))
            .sorted()
            .collect(Collectors.joining(", "));
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  private MapMember member(NodeId node) {
    return map.orElseThrow().member(node).orElseThrow();
  }
}
