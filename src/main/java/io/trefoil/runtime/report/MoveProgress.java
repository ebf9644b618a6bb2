package io.trefoil.runtime.report;

import io.trefoil.core.map.protocol.JoinProgress;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.runtime.view.Activity;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Estimates the progress of joins, of decommissions and of other copying. The size of a join is
/// the member's share. That of any other job is taken to be the most partitions that were ever left
/// to do. The remaining time follows from the average speed so far.
final class MoveProgress {

  private static final String UNIT = "partitions";

  private Optional<Job> copying = Optional.empty();
  private Map<String, Job> decommissions = Map.of();
  private Map<JoinProgress, Job> joins = Map.of();

  private record Job(long sinceNanos, long total, long left) {

    static Job after(Optional<Job> before, long left, long nanos) {
      return before
          .map(job -> new Job(job.sinceNanos, Math.max(job.total, left), left))
          .orElse(new Job(nanos, left, left));
    }

    Activity show(String kind, String message, Optional<String> member, long nanos) {
      return new Activity(
          kind, message, member, total - left, total, UNIT, secondsLeft(nanos), Optional.empty());
    }

    Optional<Long> secondsLeft(long nanos) {
      long done = total - left;
      return done == 0
          ? Optional.empty()
          : Optional.of((long) Math.ceil((nanos - sinceNanos) / 1e9 * left / done));
    }
  }

  /// @param isAnyAway whether a member of the ring is away. Partitions then count as
  ///   under-replicated although nothing is being copied, so that alone does not start a job
  /// @param lacksMembers whether the ring has fewer members than a key has replicas. Then there is
  ///   nowhere to copy to
  void observe(PartitionCounts counts, boolean isAnyAway, boolean lacksMembers, long nanos) {
    long left = (long) counts.total() - counts.fullyReplicated();
    boolean isCatchingUp = counts.underReplicated() > 0 || copying.isPresent() && left > 0;
    // A partition without a majority cannot be copied.
    boolean isMoving = counts.moving() > counts.unavailable();
    copying =
        !lacksMembers && (isMoving || isCatchingUp && !isAnyAway)
            ? Optional.of(Job.after(copying, left, nanos))
            : Optional.empty();
  }

  /// A job begins again when the member's share changes, because the partitions that it no longer
  /// needs would count as copied.
  void observe(List<JoinProgress> now, long nanos) {
    Map<NodeId, Map.Entry<JoinProgress, Job>> before = new HashMap<>();
    joins.entrySet().forEach(entry -> before.put(entry.getKey().member().id(), entry));
    joins = new LinkedHashMap<>();
    for (JoinProgress join : now) {
      Optional<Job> job =
          Optional.ofNullable(before.get(join.member().id()))
              .filter(entry -> entry.getKey().share() == join.share())
              .map(Map.Entry::getValue);
      joins.put(join, Job.after(job, join.left(), nanos));
    }
  }

  void mapAdopted(List<MapMember> members, List<ReplicaSet> sets, long nanos) {
    Map<String, Job> before = decommissions;
    decommissions = new TreeMap<>();
    for (MapMember member : members) {
      if (member.status() == MemberStatus.LEAVING) {
        long left = sets.stream().filter(set -> set.needs(member.id())).count();
        if (left > 0) {
          decommissions.put(
              member.name(),
              Job.after(Optional.ofNullable(before.get(member.name())), left, nanos));
        }
      }
    }
  }

  List<Activity> activities(long nanos) {
    List<Activity> all = new ArrayList<>();
    joins.forEach((join, job) -> all.add(show(join, job.secondsLeft(nanos))));
    decommissions.forEach(
        (name, job) ->
            all.add(
                job.show(
                    "decommission",
                    name + " is handing its data over to the other members.",
                    Optional.of(name),
                    nanos)));
    copying
        .filter(_ -> joins.isEmpty())
        .ifPresent(
            job ->
                all.add(
                    job.show(
                        "copying",
                        "Partitions are being copied and checked.",
                        Optional.empty(),
                        nanos)));
    return all;
  }

  private static Activity show(JoinProgress join, Optional<Long> secondsLeft) {
    String name = join.member().name();
    String message =
        join.obstacle()
            .map(obstacle -> " cannot finish joining: " + obstacle + ".")
            .orElse(
                join.left() > 0
                    ? " is joining, and copies its share of the data."
                    : " is joining; the replicas are being checked.");
    return new Activity(
        Activity.JOIN,
        name + message,
        Optional.of(name),
        join.share() - join.left(),
        join.share(),
        UNIT,
        secondsLeft.filter(_ -> join.obstacle().isEmpty() && join.left() > 0),
        join.obstacle());
  }
}
