package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Set;

/// Computes the state of all copies from the map, the reports, and which nodes are alive. Pure.
/// While copies are made it runs twice a second over all partitions, so it uses plain lists.
public final class ReplicationAudit {

  private final ClusterMap map;
  private final LivenessSnapshot snapshot;
  private final CopyReports reports;
  private final Set<NodeId> silent;
  private final List<List<NodeId>> targets;

  /// @param silent the members whose last report is too old to say anything about the present
  /// @param targets the target of every partition
  public ReplicationAudit(
      ClusterMap map,
      LivenessSnapshot snapshot,
      CopyReports reports,
      Set<NodeId> silent,
      List<List<NodeId>> targets) {
    this.map = map;
    this.snapshot = snapshot;
    this.reports = reports;
    this.silent = silent;
    this.targets = targets;
  }

  /// The state of all partitions, counted. The surplus copies of a node that is gone do not matter:
  /// if it returns, it deletes them.
  public ReplicationHealth summary() {
    var surplus = reports.surplus(snapshot::isAlive);
    int fullyReplicated = 0;
    int unverified = 0;
    int moving = 0;
    int underReplicated = 0;
    int unavailable = 0;
    int forced = 0;
    for (int partition = 0; partition < map.replicaSets().size(); partition++) {
      var set = map.replicaSet(partition);
      if (!hasQuorum(partition, set)) {
        unavailable++;
      } else if (isFullyReplicated(partition, set) && !surplus.get(partition)) {
        fullyReplicated++;
      } else if (hasEnoughCopies(partition, set)) {
        unverified++;
      } else {
        underReplicated++;
      }
      moving += set.isMoving() ? 1 : 0;
      forced += set.forced() > 0 ? 1 : 0;
    }
    return new ReplicationHealth(
        map.epoch(),
        map.replicaSets().size(),
        fullyReplicated,
        unverified,
        moving,
        underReplicated,
        unavailable,
        forced);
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

  /// Whether as many voters are alive as there should be copies, apart from those that reported an
  /// incomplete copy. A voter that has not reported yet is not known to lack anything.
  private boolean hasEnoughCopies(int partition, ReplicaSet set) {
    int copies = 0;
    for (NodeId node : set.all()) {
      copies += snapshot.isAlive(node) && !reports.isBehind(node, partition, set.epoch()) ? 1 : 0;
    }
    return copies >= Math.max(set.old().size(), targets.get(partition).size());
  }

  private boolean hasQuorum(int partition, ReplicaSet set) {
    return isQuorum(partition, set.epoch(), set.old())
        && (!set.isMoving() || isQuorum(partition, set.epoch(), set.target()));
  }

  /// Whether a majority of the voters votes. A voter with a damaged copy does not.
  private boolean isQuorum(int partition, long epoch, List<NodeId> voters) {
    int voting = 0;
    for (NodeId node : voters) {
      voting += snapshot.isAlive(node) && !reports.isDamaged(node, partition, epoch) ? 1 : 0;
    }
    return voting * 2 > voters.size();
  }
}
