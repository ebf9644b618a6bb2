package io.trefoil.core.map.protocol;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.ring.Ring;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/// The operator's settings for a new cluster. They count only while the cluster is founded; later
/// the map holds them.
///
/// @param seeds number of configured seeds, resolved or not; 1 or more
/// @param partitions how the ring is divided
/// @param replication replicas of each key, 1 or more
/// @param virtualNodes number of virtual nodes per unit of weight, 1 or more
/// @param maxVersion the newest cluster version that this seed allows
/// @param awaitsRestore whether this seed wants the cluster to begin closed
public record GenesisSettings(
    int seeds,
    Partitions partitions,
    int replication,
    int virtualNodes,
    int maxVersion,
    boolean awaitsRestore) {

  /// The largest council. Five members survive two failures; more would only decide more slowly.
  public static final int MAX_COUNCIL = 5;

  /// Refuses counts below 1.
  public GenesisSettings {
    Check.that(seeds >= 1, "there is at least one seed");
    Check.that(replication >= 1, "there is at least one replica of each key");
    Check.that(virtualNodes >= 1, "a member has at least one virtual node");
  }

  /// The number of seeds that must accept the first map.
  public int majority() {
    return seeds / 2 + 1;
  }

  /// The first map of a cluster, in the oldest version. Its members are the seeds; the ring gives
  /// the voters.
  ///
  /// @param clusterId a random number
  /// @param members the seeds, in any order, without duplicates
  public ClusterMap found(long clusterId, List<MapMember> members) {
    var ringMembers = members.stream().map(MapMember::onRing).toList();
    var shared = new LinkedHashMap<List<NodeId>, ReplicaSet>();
    var replicaSets =
        new Ring(ringMembers, partitions, virtualNodes)
            .replicas(replication).stream()
                .map(nodes -> shared.computeIfAbsent(nodes, n -> ReplicaSet.of(1, n)))
                .toList();
    int seats = odd(Math.min(members.size(), MAX_COUNCIL));
    var council =
        members.stream()
            .sorted(
                Comparator.<MapMember>comparingLong(member -> rankInZone(member, members))
                    .thenComparing(MapMember::id))
            .limit(seats)
            .map(MapMember::id)
            .sorted()
            .toList();
    return new ClusterMap(
        clusterId, 1, partitions, replication, virtualNodes, members, council, replicaSets);
  }

  /// The zones take turns to fill the seats.
  private static long rankInZone(MapMember member, List<MapMember> all) {
    return all.stream()
        .filter(
            other -> other.zone().equals(member.zone()) && other.id().compareTo(member.id()) < 0)
        .count();
  }

  /// The largest odd number that is not above this one.
  public static int odd(int count) {
    return count - 1 + count % 2;
  }
}
