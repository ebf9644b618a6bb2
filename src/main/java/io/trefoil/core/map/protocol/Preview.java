package io.trefoil.core.map.protocol;

import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Ring;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/// What would move if the members changed, computed from the map alone.
///
/// @param moves the partitions that would get another voter, in their order
/// @param total number of all replicas: partitions times replication
/// @param peakToMean the largest number of partitions on a member, divided by the mean
/// @param shares how many partitions each member would store, in order of node id
public record Preview(List<Handover> moves, int total, double peakToMean, List<Share> shares) {

  /// The change of one partition.
  ///
  /// @param from the members that would lose their replica
  /// @param to the members that would get one
  public record Handover(int partition, List<NodeId> from, List<NodeId> to) {}

  /// How many partitions would get another voter.
  public int partitions() {
    return moves.size();
  }

  /// How many replicas would be made.
  public int newReplicas() {
    return moves.stream().mapToInt(move -> move.to().size()).sum();
  }

  /// The share of one member.
  ///
  /// @param before number of its partitions now
  /// @param after number of its partitions after the change
  public record Share(MapMember member, int before, int after) {}

  /// The preview of a node that joins.
  public static Preview join(ClusterMap map, MapMember joiner) {
    var members = new ArrayList<>(active(map.members()));
    members.add(joiner.with(MemberStatus.ACTIVE));
    return of(map, members);
  }

  /// The preview of a member that leaves.
  public static Preview leave(ClusterMap map, NodeId leaver) {
    return of(map, active(map.members()).stream().filter(m -> !m.id().equals(leaver)).toList());
  }

  private static Preview of(ClusterMap map, List<MapMember> then) {
    var now = active(map.members());
    var before = sets(map, now);
    var after = sets(map, then);
    var moves = new ArrayList<Handover>();
    for (int partition = 0; partition < after.size(); partition++) {
      var to = without(after.get(partition), before.get(partition));
      if (!to.isEmpty()) {
        moves.add(
            new Handover(partition, without(before.get(partition), after.get(partition)), to));
      }
    }
    var shares = shares(now, then, before, after);
    int total = after.stream().mapToInt(List::size).sum();
    int peak = shares.stream().mapToInt(Share::after).max().orElse(0);
    double mean = total / (double) Math.max(1, then.size());
    return new Preview(moves, total, total == 0 ? 0 : peak / mean, shares);
  }

  private static List<NodeId> without(List<NodeId> nodes, List<NodeId> others) {
    return nodes.stream().filter(node -> !others.contains(node)).toList();
  }

  private static List<Share> shares(
      List<MapMember> now,
      List<MapMember> then,
      List<List<NodeId>> before,
      List<List<NodeId>> after) {
    var members = new TreeMap<NodeId, MapMember>();
    now.forEach(member -> members.put(member.id(), member));
    then.forEach(member -> members.put(member.id(), member));
    var kept = counts(before);
    var keeps = counts(after);
    return members.values().stream()
        .map(m -> new Share(m, kept.getOrDefault(m.id(), 0), keeps.getOrDefault(m.id(), 0)))
        .toList();
  }

  private static TreeMap<NodeId, Integer> counts(List<List<NodeId>> sets) {
    var counts = new TreeMap<NodeId, Integer>();
    sets.forEach(set -> set.forEach(node -> counts.merge(node, 1, Integer::sum)));
    return counts;
  }

  private static List<MapMember> active(List<MapMember> members) {
    return members.stream().filter(m -> m.status() == MemberStatus.ACTIVE).toList();
  }

  private static List<List<NodeId>> sets(ClusterMap map, List<MapMember> members) {
    var ringMembers = members.stream().map(MapMember::onRing).toList();
    return new Ring(ringMembers, map.partitions(), map.virtualNodes()).replicas(map.replication());
  }
}
