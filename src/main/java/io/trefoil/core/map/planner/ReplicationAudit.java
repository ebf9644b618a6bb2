package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Set;

/// Computes the state of all replicas from the map, the reports, and which nodes are alive. Pure.
/// While replicas are made it runs twice a second over all partitions, so it uses plain lists.
public final class ReplicationAudit {

  private final ClusterMap map;
  private final LivenessSnapshot snapshot;
  private final ReplicaReports reports;
  private final Set<NodeId> silent;
  private final List<List<NodeId>> targets;

  /// @param silent the members whose last report is too old to say anything about the present
  /// @param targets the target of every partition
  public ReplicationAudit(
      ClusterMap map,
      LivenessSnapshot snapshot,
      ReplicaReports reports,
      Set<NodeId> silent,
      List<List<NodeId>> targets) {
    this.map = map;
    this.snapshot = snapshot;
    this.reports = reports;
    this.silent = silent;
    this.targets = targets;
  }

  /// The result of an audit.
  ///
  /// @param conditions of each partition
  /// @param summary the same, counted
  public record Findings(List<PartitionCondition> conditions, ReplicationHealth summary) {

    /// Before the first audit.
    public static final Findings NONE = new Findings(List.of(), ReplicationHealth.NONE);
  }

  /// The state of all partitions. The surplus replicas of a node that is gone do not matter: if it
  /// returns, it deletes them.
  public Findings findings() {
    var surplus = reports.surplus(snapshot::isAlive);
    var conditions = new PartitionCondition[map.replicaSets().size()];
    int[] counts = new int[PartitionCondition.values().length];
    int moving = 0;
    int forced = 0;
    for (int partition = 0; partition < conditions.length; partition++) {
      var set = map.replicaSet(partition);
      conditions[partition] = conditionOf(partition, set, surplus.get(partition));
      counts[conditions[partition].ordinal()]++;
      moving += set.isMoving() ? 1 : 0;
      forced += set.forced() > 0 ? 1 : 0;
    }
    return new Findings(
        List.of(conditions),
        new ReplicationHealth(
            map.epoch(),
            conditions.length,
            counts[PartitionCondition.FULLY_REPLICATED.ordinal()],
            counts[PartitionCondition.UNVERIFIED.ordinal()],
            moving,
            counts[PartitionCondition.UNDER_REPLICATED.ordinal()],
            counts[PartitionCondition.UNAVAILABLE.ordinal()],
            forced));
  }

  private PartitionCondition conditionOf(int partition, ReplicaSet set, boolean hasSurplus) {
    if (!hasQuorum(partition, set)) {
      return PartitionCondition.UNAVAILABLE;
    }
    if (isFullyReplicated(partition, set) && !hasSurplus) {
      return PartitionCondition.FULLY_REPLICATED;
    }
    return hasEnoughReplicas(partition, set)
        ? PartitionCondition.UNVERIFIED
        : PartitionCondition.UNDER_REPLICATED;
  }

  private boolean isFullyReplicated(int partition, ReplicaSet set) {
    if (set.isMoving()
        || isReuniting(set)
        || !TargetSets.areSame(set.old(), targets.get(partition))) {
      return false;
    }
    for (NodeId node : set.old()) {
      if (!snapshot.isAlive(node)
          || silent.contains(node)
          || !reports.isFullyReplicated(node, partition, set.epoch())) {
        return false;
      }
    }
    return true;
  }

  /// Whether a voter that the partition went on without is back, and may hold what others lack.
  private boolean isReuniting(ReplicaSet set) {
    return !set.absent().isEmpty()
        && set.absent().stream().anyMatch(absent -> snapshot.isAlive(absent.node()));
  }

  /// Whether as many voters are alive as there should be replicas, apart from those that reported
  /// an incomplete replica. A voter that has not reported yet is not known to lack anything.
  /// Neither is one that only compares its replica again, as all voters do during every move. But a
  /// voter that has joined in this epoch began with nothing.
  private boolean hasEnoughReplicas(int partition, ReplicaSet set) {
    int replicas = 0;
    for (NodeId node : set.all()) {
      boolean isNew = !set.old().contains(node) && set.since(node) == set.epoch();
      boolean hasReplica =
          isNew
              ? reports.isComplete(node, partition, set.epoch())
              : !reports.isLacking(node, partition, set.epoch());
      replicas += snapshot.isAlive(node) && hasReplica ? 1 : 0;
    }
    return replicas >= Math.max(set.old().size(), targets.get(partition).size());
  }

  private boolean hasQuorum(int partition, ReplicaSet set) {
    return isQuorum(partition, set.epoch(), set.old())
        && (!set.isMoving() || isQuorum(partition, set.epoch(), set.target()));
  }

  /// Whether a majority of the voters votes. A voter with a damaged replica does not.
  private boolean isQuorum(int partition, long epoch, List<NodeId> voters) {
    int voting = 0;
    for (NodeId node : voters) {
      voting += snapshot.isAlive(node) && !reports.isDamaged(node, partition, epoch) ? 1 : 0;
    }
    return voting * 2 > voters.size();
  }
}
