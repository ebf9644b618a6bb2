package io.trefoil.simulation.invariant;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Ring;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.util.List;
import java.util.Optional;

/// A cluster at rest, in which nothing happens any more, for checks of what its nodes hold.
///
/// @param hosts the running hosts, each with the product's node
/// @param map the map of the first of them
record AtRest(List<Host> hosts, ClusterMap map) {

  /// Looks at a world with a cluster that has a map.
  static AtRest of(World world) {
    var running = world.running();
    return new AtRest(running, mapOf(running.getFirst()).orElseThrow());
  }

  /// The current map of a node.
  static Optional<ClusterMap> mapOf(Host host) {
    return host.node().map();
  }

  /// The host of a running node.
  Optional<Host> host(NodeId node) {
    return hosts.stream().filter(host -> host.id().equals(node)).findFirst();
  }

  /// The nodes on which the ring places each partition, by partition number.
  List<List<NodeId>> targets() {
    return targets(map);
  }

  /// The same for any map.
  static List<List<NodeId>> targets(ClusterMap map) {
    var ringMembers =
        map.members().stream()
            .filter(member -> member.status() == MemberStatus.ACTIVE)
            .map(MapMember::onRing)
            .toList();
    return new Ring(ringMembers, map.partitions(), map.virtualNodes()).replicas(map.replication());
  }
}
