package io.trefoil.runtime.view;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.runtime.view.ClusterView.PartitionCounts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The replicas of each partition in one cluster map, for `GET /v1/cluster/ring`.
///
/// @param epoch the map's epoch; 0 while no map is known, and then all else is empty
/// @param replication how many replicas each key should have
/// @param members in order of node id
/// @param replicas for each partition the members that store it, in ring order, as indexes into
///   `members`
/// @param moving for each moving partition the members that will store it, as indexes into
///   `members`
/// @param health the condition of each partition; in JSON, an index into [#conditions]
@RegisterForReflection(registerFullHierarchy = true)
@JsonPropertyOrder({
  "epoch",
  "partitions",
  "replication",
  "members",
  "replicas",
  "moving",
  "conditions"
})
public record RingView(
    long epoch,
    int replication,
    List<Share> members,
    List<List<Integer>> replicas,
    Map<Integer, List<Integer>> moving,
    List<PartitionCondition> health) {

  /// Without a map there is no ring.
  public static final RingView NONE = new RingView(0, 0, List.of(), List.of(), Map.of(), List.of());

  /// How many partitions there are.
  @JsonProperty
  public int partitions() {
    return replicas.size();
  }

  /// The names of the [PartitionCondition]s, from best to worst.
  @JsonProperty
  public List<String> conditions() {
    return List.of("fullyReplicated", "unverified", "underReplicated", "unavailable");
  }

  /// The ring of a map, still without its health.
  public static RingView of(ClusterMap map) {
    Map<NodeId, Integer> indexes = new HashMap<>();
    map.members().forEach(member -> indexes.put(member.id(), indexes.size()));
    Map<Integer, List<Integer>> moving = new TreeMap<>();
    for (int partition = 0; partition < map.replicaSets().size(); partition++) {
      ReplicaSet set = map.replicaSet(partition);
      if (set.isMoving()) {
        moving.put(partition, indexes(set.target(), indexes));
      }
    }
    return new RingView(
        map.epoch(),
        map.replication(),
        shares(map, indexes),
        map.replicaSets().stream().map(set -> indexes(set.old(), indexes)).toList(),
        moving,
        List.of());
  }

  /// The same ring with the condition of each partition.
  ///
  /// @param reported what the council says. If it is empty, only the voters that are alive count
  public RingView withHealth(List<PartitionCondition> reported, Predicate<NodeId> isAlive) {
    List<PartitionCondition> conditions =
        reported.size() == replicas.size()
            ? reported
            : IntStream.range(0, replicas.size())
                .mapToObj(partition -> estimate(partition, isAlive))
                .toList();
    return new RingView(epoch, replication, members, replicas, moving, conditions);
  }

  private PartitionCondition estimate(int partition, Predicate<NodeId> isAlive) {
    List<NodeId> now = ids(replicas.get(partition));
    List<NodeId> next = ids(moving.getOrDefault(partition, replicas.get(partition)));
    if (!PartitionCounts.hasQuorum(now, isAlive) || !PartitionCounts.hasQuorum(next, isAlive)) {
      return PartitionCondition.UNAVAILABLE;
    }
    return now.stream().allMatch(isAlive)
        ? PartitionCondition.UNVERIFIED
        : PartitionCondition.UNDER_REPLICATED;
  }

  private List<NodeId> ids(List<Integer> indexes) {
    return indexes.stream().map(index -> members.get(index).id()).toList();
  }

  private static List<Integer> indexes(List<NodeId> nodes, Map<NodeId, Integer> indexes) {
    return nodes.stream().map(indexes::get).toList();
  }

  private static List<Share> shares(ClusterMap map, Map<NodeId, Integer> indexes) {
    int[] replicas = new int[map.members().size()];
    for (ReplicaSet set : map.replicaSets()) {
      set.target().forEach(voter -> replicas[indexes.get(voter)]++);
    }
    double all = IntStream.of(replicas).sum();
    return IntStream.range(0, replicas.length)
        .mapToObj(
            index -> Share.of(map.members().get(index), replicas[index], replicas[index] / all))
        .toList();
  }

  /// Rounds to four decimal places.
  static double rounded(double ratio) {
    return Math.round(ratio * 10_000) / 10_000.0;
  }

  /// One member's share of the ring.
  ///
  /// @param name the operator's name for it
  /// @param id its identity
  /// @param zone its failure domain; empty if none was named
  /// @param weight its share relative to others
  /// @param status its place in the cluster map
  /// @param replicas how many partitions it stores, or will store
  /// @param share its part of all replicas, from 0 to 1, rounded to four decimal places
  public record Share(
      String name,
      NodeId id,
      String zone,
      int weight,
      MemberStatus status,
      int replicas,
      double share) {

    /// Rounds the share.
    public Share {
      share = rounded(share);
    }

    private static Share of(MapMember member, int replicas, double share) {
      return new Share(
          member.name(),
          member.id(),
          member.zone(),
          member.weight(),
          member.status(),
          replicas,
          share);
    }
  }
}
