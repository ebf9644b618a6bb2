package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.MemberStatus;
import java.util.Optional;

/// The rule for the cluster's version: it rises to the newest one that all members allow. Pure.
///
/// A member that is away or starting allows no rise. It may be on its way back to the earlier
/// release, or the new release may not work on its machine.
///
/// Safety does not depend on this rule, because what the steward knows may be out of date. A node
/// that is too old for the new map reads neither the packets nor the data folder that contain it.
public final class VersionPlanner {

  private VersionPlanner() {}

  /// The next map, which differs only in its version; empty if the version cannot rise.
  public static Optional<ClusterMap> next(ClusterMap map, LivenessSnapshot snapshot) {
    int allowed = ClusterVersion.NEWEST;
    for (var member : map.members()) {
      if (member.status() != MemberStatus.LOST) {
        allowed = Math.min(allowed, snapshot.maxVersion(member.id()));
      }
      if (allowed <= map.version()) {
        return Optional.empty();
      }
    }
    return Optional.of(
        map.next(map.members(), map.council(), map.replicaSets()).withVersion(allowed));
  }
}
