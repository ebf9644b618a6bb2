package io.trefoil.core.map.planner;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.ring.ReplicaSet.Absent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The rules for the voters of each partition. Pure.
///
/// A move ends when the replicas of all target voters are complete. If an old voter is not alive
/// and a new one is complete, a majority of complete replicas is enough (`Rule.ARRIVE_COMPLETE`). A
/// majority would always be safe. But if the old replica were dropped before the new one is
/// complete, a replica would be missing.
final class ReplicaPlanner {

  private final MapPolicy policy;
  private final TargetSets targets;
  private final Set<Rule> rules;

  ReplicaPlanner(MapPolicy policy, TargetSets targets, Set<Rule> rules) {
    this.policy = policy;
    this.targets = targets;
    this.rules = rules;
  }

  /// The replica sets of the next map.
  ///
  /// @param members the members of the next map, before any is removed
  List<ReplicaSet> next(PlannerInput input, List<MapMember> members) {
    return new Plan(input, members).sets();
  }

  private static boolean isMajority(long count, List<NodeId> of) {
    return count * 2 > of.size();
  }

  /// The moves of one map while it is planned.
  private final class Plan {

    private final PlannerInput input;
    private final long epoch;
    private final TreeMap<NodeId, MemberStatus> statuses = new TreeMap<>();
    private final List<List<NodeId>> wanted;
    private final Optional<Duration> survivorAfter;

    /// The joining members that have a full disk, or have been dead for some seconds.
    private final List<NodeId> blocked;

    Plan(PlannerInput input, List<MapMember> members) {
      this.input = input;
      this.epoch = input.map().epoch() + 1;
      this.survivorAfter = policy.survivorTimer();
      this.wanted = targets.of(input.map(), members);
      members.forEach(member -> statuses.put(member.id(), status(member)));
      var snapshot = input.snapshot();
      this.blocked =
          members.stream()
              .filter(MapMember::isJoining)
              .map(MapMember::id)
              .filter(node -> snapshot.isFull(node) || snapshot.isAwayFor(node, policy.seatDelay()))
              .toList();
    }

    /// A leaving member that is away for too long counts as evicted. The map does not say so:
    /// otherwise the member would stay if it returned.
    private MemberStatus status(MapMember member) {
      boolean isEvicted =
          member.status() == MemberStatus.LEAVING
              && input.snapshot().isAwayFor(member.id(), policy.evictionDelay());
      return isEvicted ? MemberStatus.EVICTED : member.status();
    }

    List<ReplicaSet> sets() {
      var sets = new ArrayList<>(input.map().replicaSets());
      List<Integer> unsettled = unsettled();
      unsettled.forEach(partition -> sets.set(partition, goOn(partition, sets.get(partition))));
      long moving = unsettled.stream().map(sets::get).filter(ReplicaSet::isMoving).count();
      List<Integer> due =
          unsettled.stream()
              .filter(partition -> isDue(partition, sets.get(partition)))
              .sorted(Comparator.comparingInt(partition -> urgency(sets.get(partition))))
              .toList();
      for (int partition : due) {
        var set = sets.get(partition);
        // A set that has lost a voter lacks redundancy, so it does not wait for its turn.
        if (moving++ < policy.movesAtOnce() || left(set).size() < set.old().size()) {
          sets.set(partition, set.moving(epoch, target(partition, set)));
        }
      }
      return sets;
    }

    /// The partitions to which a rule may apply. The others are undamaged and on their target,
    /// whose nodes are all active. A map is planned after each new report, so skipping them
    /// matters.
    private List<Integer> unsettled() {
      BitSet damaged = input.reports().damaged();
      boolean isAnyOutdated = statuses.keySet().stream().anyMatch(input.outdated());
      List<Integer> unsettled = new ArrayList<>();
      for (int partition = 0; partition < wanted.size(); partition++) {
        var set = input.map().replicaSet(partition);
        if (isAnyOutdated
            || damaged.get(partition)
            || set.isMoving()
            || !set.absent().isEmpty()
            || !TargetSets.areSame(set.old(), wanted.get(partition))) {
          unsettled.add(partition);
        }
      }
      return unsettled;
    }

    /// The next state of a replica set that is moving, or has lost its quorum for good.
    private ReplicaSet goOn(int partition, ReplicaSet set) {
      var still = set.absent().stream().filter(each -> isAwaited(partition, set, each)).toList();
      if (!set.isMoving() && still.size() < set.absent().size()) {
        return set.awaiting(epoch, still);
      }
      if (hasArrived(partition, set)) {
        return set.moved(epoch);
      }
      if (hasLostQuorum(set)) {
        return survive(partition, set);
      }
      var damaged = damaged(partition, set);
      if (damaged.isPresent()) {
        return set.readmitting(epoch, damaged.get(), target(partition, set));
      }
      var sound = soundInstead(partition, set);
      if (!sound.isEmpty()) {
        return goOnWith(sound, partition, set);
      }
      if (set.isMoving()
          && (!areActive(set.target())
              || set.target().stream().anyMatch(n -> isHeldBack(n, set)))) {
        var target = target(partition, set);
        return TargetSets.areSame(target, set.target())
            ? set
            : set.moving(epoch, back(target, set.old()));
      }
      return set;
    }

    /// Whether a forced partition still waits for the replica of an absent voter. It does not if
    /// the voter is lost, if it returned without a replica, or if it votes again and all replicas
    /// are equal.
    private boolean isAwaited(int partition, ReplicaSet set, Absent absent) {
      NodeId node = absent.node();
      if (statuses.getOrDefault(node, MemberStatus.LOST) == MemberStatus.LOST) {
        return false;
      }
      if (set.contains(node)) {
        return !set.old().stream()
            .allMatch(voter -> input.reports().isFullyReplicated(voter, partition, set.epoch()));
      }
      return !input.snapshot().isAlive(node)
          || !input.reports().holdsNothing(node, partition, set.epoch());
    }

    /// A voter whose replica is damaged, and which may therefore join its replica set again as a
    /// new voter. If it is an old voter, a majority of the others must be alive and complete
    /// (`MapPlannerTest.aDamagedReplicaStaysWhileItsPartitionCannotDoWithoutIt`): both of two, or
    /// three of four. Otherwise a quorum of the others could lack a write that the damaged replica
    /// had accepted.
    ///
    /// The same holds for one of two voters whose disk is outdated. It does not vote, and keeps its
    /// disk until the other one can do without it.
    private Optional<NodeId> damaged(int partition, ReplicaSet set) {
      boolean areTwo = set.old().size() == 2;
      return set.all().stream()
          .filter(
              node ->
                  isDamaged(node, partition, set)
                      || areTwo && set.old().contains(node) && input.outdated().test(node))
          .filter(node -> !set.old().equals(List.of(node)))
          .filter(node -> !set.old().contains(node) || areComplete(partition, set, node))
          .findFirst();
    }

    /// The nodes that go on as survivors when damaged replicas prevent a quorum.
    ///
    /// If exactly half of the old voters have sound replicas, these voters go on: each earlier
    /// quorum contained one of them. They cannot prove that they have everything, because to
    /// compare their replicas with a majority, they would need a damaged one. If all old voters
    /// have damaged replicas, their successors go on.
    private List<NodeId> soundInstead(int partition, ReplicaSet set) {
      var sound = set.old().stream().filter(node -> !isDamaged(node, partition, set)).toList();
      if (sound.isEmpty()) {
        return successors(partition, set);
      }
      boolean areStuck =
          sound.size() * 2 == set.old().size()
              && sound.stream().allMatch(input.snapshot()::isAlive)
              && sound.stream()
                  .allMatch(node -> input.reports().isBehind(node, partition, set.epoch()));
      return areStuck ? sound : List.of();
    }

    /// Goes on with some voters, without a quorum of the old ones. A node with a damaged replica is
    /// not among the next voters, so that it can join again as a new one. Those that are copying
    /// stay: they may have what the survivors missed.
    private ReplicaSet goOnWith(List<NodeId> left, int partition, ReplicaSet set) {
      var next = set.isMoving() && areActive(set.target()) ? set.target() : wanted.get(partition);
      var sound = next.stream().filter(node -> !isDamaged(node, partition, set)).toList();
      int size = Math.min(left.size(), input.map().replication());
      var target = back(TargetSets.filled(sound, left, size), left);
      return set.forced(epoch, left, target, notLost(partition, set));
    }

    private boolean isDamaged(NodeId node, int partition, ReplicaSet set) {
      return input.reports().isDamaged(node, partition, set.epoch());
    }

    private boolean areComplete(int partition, ReplicaSet set, NodeId without) {
      var others = set.old().stream().filter(node -> !node.equals(without)).toList();
      long complete =
          others.stream()
              .filter(input.snapshot()::isAlive)
              .filter(node -> input.reports().isComplete(node, partition, set.epoch()))
              .count();
      return isMajority(complete, others);
    }

    private boolean hasArrived(int partition, ReplicaSet set) {
      if (!set.isMoving() || !rules.contains(Rule.ARRIVE_COMPLETE)) {
        return set.isMoving();
      }
      var complete =
          set.target().stream()
              .filter(node -> input.reports().isComplete(node, partition, set.epoch()))
              .toList();
      boolean newcomer = complete.stream().anyMatch(node -> !set.old().contains(node));
      return isMajority(complete.size(), set.target())
          && (complete.size() == set.target().size() || newcomer && isAnyMissing(set.old()));
    }

    private boolean isAnyMissing(List<NodeId> nodes) {
      return !areActive(nodes) || !nodes.stream().allMatch(input.snapshot()::isAlive);
    }

    private boolean areActive(List<NodeId> nodes) {
      return nodes.stream().allMatch(node -> statuses.get(node) == MemberStatus.ACTIVE);
    }

    private boolean hasLostQuorum(ReplicaSet set) {
      return !isMajority(left(set).size(), set.old());
    }

    /// The old voters that are not evicted.
    private List<NodeId> left(ReplicaSet set) {
      return set.old().stream().filter(n -> !statuses.get(n).isGone()).toList();
    }

    /// Continues with the voters that are left, if they are alive, the others certainly hold no
    /// lease, and no majority can return with its disks
    /// (`MapPlannerTest.theSurvivorWaitsUntilTheOthersHaveSurelyFallenSilent`). Without a timer, an
    /// operator must have given up each voter that is left out. If the replicas of all voters are
    /// lost or damaged, their successors continue. If only those that are left have damaged
    /// replicas, or cannot vote because their disks are outdated, the partition waits for the
    /// others.
    private ReplicaSet survive(int partition, ReplicaSet set) {
      var left = hasNone(set.old(), partition, set) ? successors(partition, set) : left(set);
      var lost =
          set.old().stream()
              .filter(node -> !left.contains(node) && !isDamaged(node, partition, set))
              .toList();
      long returning = set.old().stream().filter(node -> !isLostForGood(node)).count();
      boolean survivable =
          !hasNone(left, partition, set)
              && left.stream().noneMatch(input.outdated())
              && left.stream().allMatch(input.snapshot()::isAlive)
              && !isMajority(returning, set.old())
              && (survivorAfter.isPresent() || lost.stream().allMatch(this::isLostForGood))
              && input.silent().test(lost);
      return survivable ? goOnWith(left, partition, set) : set;
    }

    /// Whether the replicas of all these voters are lost or damaged.
    private boolean hasNone(List<NodeId> voters, int partition, ReplicaSet set) {
      return voters.stream()
          .allMatch(
              node -> statuses.get(node) == MemberStatus.LOST || isDamaged(node, partition, set));
    }

    /// The nodes that go on if no old voter can. These are the new voters, if every majority of
    /// them has a complete replica: later writes are on one of them, too. So the choice waits while
    /// one of them is away for a short time (`MapPlannerTest.newVotersGoOnOnlyTogether`). Otherwise
    /// they are the absent voters that have returned with their replicas.
    private List<NodeId> successors(int partition, ReplicaSet set) {
      var joined =
          set.target().stream()
              .filter(node -> !set.old().contains(node) && isSound(node, partition, set))
              .toList();
      long incomplete =
          joined.stream()
              .filter(node -> !input.reports().isComplete(node, partition, set.epoch()))
              .count();
      boolean isAnyComplete = incomplete < joined.size();
      if (isAnyComplete && !joined.stream().allMatch(input.snapshot()::isAlive)) {
        return List.of();
      }
      if (isAnyComplete && !isMajority(incomplete, joined)) {
        return joined;
      }
      return set.absent().stream()
          .map(Absent::node)
          .filter(node -> isSound(node, partition, set) && input.snapshot().isAlive(node))
          .filter(
              node ->
                  set.contains(node) || !input.reports().holdsNothing(node, partition, set.epoch()))
          .toList();
    }

    private boolean isSound(NodeId node, int partition, ReplicaSet set) {
      return !statuses.get(node).isGone() && !isDamaged(node, partition, set);
    }

    /// The members that may return with a sound replica. A new voter that is still copying does not
    /// count (`MapPlannerTest.aVoterThatIsStillCopyingDoesNotReplaceADamagedSurvivor`): if the
    /// survivor were lost, too, the partition would go on with an almost empty replica.
    private List<NodeId> notLost(int partition, ReplicaSet set) {
      return statuses.keySet().stream()
          .filter(node -> rules.contains(Rule.REUNITE) && statuses.get(node) != MemberStatus.LOST)
          .filter(node -> !isDamaged(node, partition, set))
          .filter(
              node ->
                  set.isAbsent(node)
                      || !input.snapshot().isAlive(node)
                      || !input.reports().isBehind(node, partition, set.epoch()))
          .toList();
    }

    /// Whether a node is not expected to return with its disk.
    private boolean isLostForGood(NodeId node) {
      return statuses.get(node) == MemberStatus.LOST && !input.snapshot().isAlive(node)
          || survivorAfter.filter(time -> input.snapshot().isAwayFor(node, time)).isPresent();
    }

    private boolean isDue(int partition, ReplicaSet set) {
      return !set.isMoving()
          && !hasLostQuorum(set)
          && !TargetSets.areSame(target(partition, set), set.old());
    }

    private List<NodeId> target(int partition, ReplicaSet set) {
      var keep = set.old().stream().sorted(Comparator.comparing(statuses::get)).toList();
      int size = Math.min(set.old().size(), input.map().replication());
      var able = wanted(partition, set).stream().filter(node -> !isHeldBack(node, set)).toList();
      return TargetSets.filled(able, keep, size);
    }

    /// Whether a partition must not move to a node for now, because the node is joining and cannot
    /// receive it. The move would not end, and meanwhile the partition could not do without any of
    /// its other voters (`JoinTest.nothingMovesToAJoiningNodeThatCannotReceiveIt`).
    private boolean isHeldBack(NodeId node, ReplicaSet set) {
      return blocked.contains(node) && !set.old().contains(node);
    }

    /// The nodes that the ring gives. An absent voter that has returned takes the place of one of
    /// them, until the others have copied its data. It does so even if it is leaving.
    private List<NodeId> wanted(int partition, ReplicaSet set) {
      var nodes = new ArrayList<>(wanted.get(partition));
      for (var absent : set.absent()) {
        NodeId node = absent.node();
        if (!nodes.contains(node)
            && !statuses.getOrDefault(node, MemberStatus.LOST).isGone()
            && input.snapshot().isAlive(node)) {
          nodes.addFirst(node);
          if (nodes.size() > input.map().replication()) {
            nodes.removeLast();
          }
        }
      }
      return nodes;
    }

    /// The old voters in their own order, if they are the target. Then nothing moves.
    private static List<NodeId> back(List<NodeId> target, List<NodeId> old) {
      return TargetSets.areSame(target, old) ? old : target;
    }

    /// Lower means more urgent. Most urgent are sets with lost voters, then those with leaving
    /// ones, then those with too few voters, then those that are not on their target.
    private int urgency(ReplicaSet set) {
      int lost = set.old().size() - left(set).size();
      int leaving = count(set, MemberStatus.LEAVING);
      boolean isShort = set.old().size() < input.map().replication();
      return -(lost * 1_000 + leaving * 10 + (isShort ? 1 : 0));
    }

    private int count(ReplicaSet set, MemberStatus status) {
      return (int) set.old().stream().filter(n -> statuses.get(n) == status).count();
    }
  }
}
