package io.trefoil.runtime.view;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.membership.protocol.Claim;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/// Which node a client should ask for each key, for `GET /v1/cluster/routes`.
///
/// @param cluster the cluster's id
/// @param nodes the members that are alive
/// @param proposers for each partition an index into `nodes`, or -1 if it has no quorum
@RegisterForReflection(registerFullHierarchy = true)
public record RoutesView(String cluster, List<LiveMember> nodes, List<Integer> proposers) {
  /// The routes of a node without a map.
  public static final RoutesView NONE = new RoutesView("", List.of(), List.of());

  /// @param address where clients reach it, as for `--endpoint`; empty if it serves none
  public record LiveMember(String name, String address) {}

  /// Chooses as coordinators usually do: the first live voter that is not deprioritized.
  ///
  /// @param live what the reachable members of the map say about themselves
  public static RoutesView of(ClusterMap map, List<Claim> live) {
    List<NodeId> ids = live.stream().map(Claim::subject).toList();
    Comparator<Integer> deprioritizedLast =
        Comparator.comparing(i -> live.get(i).metadata().responsiveness().isDeprioritized());
    Function<ReplicaSet, Integer> proposer =
        set -> {
          List<NodeId> voters = set.where(ids::contains);
          return Quorum.isMet(set, voters)
              ? voters.stream().map(ids::indexOf).min(deprioritizedLast).orElseThrow()
              : -1;
        };
    return new RoutesView(
        map.clusterIdText(),
        live.stream()
            .map(Claim::metadata)
            .map(each -> new LiveMember(each.name(), each.http()))
            .toList(),
        map.replicaSets().stream().map(proposer).toList());
  }
}
