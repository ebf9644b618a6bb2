package io.trefoil.runtime.report;

import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.runtime.view.Activity;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Estimates the progress of copying and of decommissions. The size of a job is taken to be the
/// most partitions that were ever left to do. The remaining time follows from the average speed so
/// far.
final class MoveProgress {

  private Optional<Job> copying = Optional.empty();
  private Map<String, Job> decommissions = Map.of();

  private record Job(long sinceNanos, long total, long left) {

    static Job after(Optional<Job> before, long left, long nanos) {
      return before
          .map(job -> new Job(job.sinceNanos, Math.max(job.total, left), left))
          .orElse(new Job(nanos, left, left));
    }

    Activity show(String kind, String message, Optional<String> member, long nanos) {
      long done = total - left;
      Optional<Long> seconds =
          done == 0
              ? Optional.empty()
              : Optional.of((long) Math.ceil((nanos - sinceNanos) / 1e9 * left / done));
      return new Activity(kind, message, member, done, total, "partitions", seconds);
    }
  }

  /// @param isAnyAway whether a member of the ring is away. Partitions then count as
  ///   under-replicated although nothing is being copied, so that alone does not start a job
  void observe(PartitionCounts counts, boolean isAnyAway, long nanos) {
    long left = counts.total() - counts.fullyReplicated();
    boolean isCatchingUp = counts.underReplicated() > 0 || copying.isPresent() && left > 0;
    copying =
        counts.moving() > 0 || isCatchingUp && !isAnyAway
            ? Optional.of(Job.after(copying, left, nanos))
            : Optional.empty();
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
    decommissions.forEach(
        (name, job) ->
            all.add(
                job.show(
                    "decommission",
                    name + " is handing its data over to the other members.",
                    Optional.of(name),
                    nanos)));
    copying.ifPresent(
        job ->
            all.add(
                job.show(
                    "copying",
                    "Partitions are being copied and checked.",
                    Optional.empty(),
                    nanos)));
    return all;
  }
}
