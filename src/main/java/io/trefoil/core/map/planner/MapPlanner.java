package io.trefoil.core.map.planner;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.Liveness.Presence;
import io.trefoil.core.map.protocol.MapPolicy;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Plans the next map: all changes that are due, in one map. A pure function of the present map and
/// of what the steward knows about the nodes.
///
/// Membership may be wrong about which nodes are alive, and two nodes may both act as steward.
/// Safety does not depend on either. It follows from three things: the council decides each map,
/// old and new quorums overlap, and where they cannot overlap, all leases of the old voters have
/// ended.
public final class MapPlanner {

  private final MemberPlanner memberPlanner;
  private final CouncilPlanner councilPlanner;
  private final ReplicaPlanner replicaPlanner;

  /// Every time for which a rule asks whether a node has been away that long.
  private final List<Duration> delays;

  /// What the rules can know about a node that is away or evicted.
  ///
  /// @param delaysPassed how many of the policy's delays it has been away for
  /// @param isSilent whether it certainly holds no lease
  public record Absence(NodeId node, Presence presence, long delaysPassed, boolean isSilent) {}

  /// The part of the input that changes only because time passes.
  ///
  /// @param haveEarlierLeasesEnded whether all leases of earlier councils and starts have ended
  public record Absences(List<Absence> nodes, boolean haveEarlierLeasesEnded) {}

  public MapPlanner(MapPolicy policy, TargetSets targets, Set<Rule> rules) {
    delays = List.of(policy.seatDelay(), policy.evictionDelay(), policy.survivorAfter());
    memberPlanner = new MemberPlanner(policy, rules);
    councilPlanner = new CouncilPlanner(policy);
    replicaPlanner = new ReplicaPlanner(policy, targets, rules);
  }

  /// The next map; empty if no change is due.
  public Optional<ClusterMap> next(PlannerInput input) {
    var map = input.map();
    var all = memberPlanner.members(input);
    var council = councilPlanner.fill(input, all);
    var sets = replicaPlanner.next(input, all);
    var members = memberPlanner.needed(all, council, sets, input.snapshot());
    var decommissioned = memberPlanner.decommissioned(input, all, members);
    boolean same =
        members.equals(map.members())
            && decommissioned.equals(map.decommissioned())
            && input.replication() == map.replication()
            && council.equals(map.council())
            && sets.equals(map.replicaSets());
    return same
        ? Optional.empty()
        : Optional.of(
            map.next(members, council, sets)
                .withReplication(input.replication())
                .withDecommissioned(decommissioned));
  }

  /// While the result stays the same, time makes no change due. No partition is looked at.
  public Absences absences(PlannerInput input) {
    var nodes =
        input.snapshot().absent().stream()
            .map(node -> absence(node.member().id(), node.presence(), input))
            .toList();
    return new Absences(nodes, input.silent().test(List.of()));
  }

  private Absence absence(NodeId node, Presence presence, PlannerInput input) {
    long passed = delays.stream().filter(delay -> input.snapshot().isAwayFor(node, delay)).count();
    return new Absence(node, presence, passed, input.silent().test(List.of(node)));
  }
}
