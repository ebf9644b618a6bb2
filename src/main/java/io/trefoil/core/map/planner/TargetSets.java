package io.trefoil.core.map.planner;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.Ring;
import io.trefoil.core.ring.RingMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The target of every partition: a pure function of the active members. Computing all targets
/// takes milliseconds to seconds, so the last two results are kept. Two are needed while members
/// change: those of the map in force and those of the next map.
public final class TargetSets {

  private Optional<Placement> last = Optional.empty();
  private Optional<Placement> before = Optional.empty();

  /// @param sets the target of every partition
  private record Placement(
      List<RingMember> ringMembers,
      Partitions partitions,
      int virtualNodes,
      int replicas,
      List<List<NodeId>> sets) {

    boolean isOf(List<RingMember> active, ClusterMap shape) {
      return shape.virtualNodes() == virtualNodes
          && shape.replication() == replicas
          && shape.partitions().equals(partitions)
          && active.equals(ringMembers);
    }
  }

  /// The target of every partition, by its number; empty lists without an active member.
  ///
  /// @param shape a map with the partitions, virtual nodes and replication to use; its members are
  ///   not used
  public List<List<NodeId>> of(ClusterMap shape, List<MapMember> members) {
    var active =
        members.stream()
            .filter(member -> member.status() == MemberStatus.ACTIVE)
            .map(MapMember::onRing)
            .toList();
    if (last.filter(known -> known.isOf(active, shape)).isEmpty()) {
      var next =
          before.filter(known -> known.isOf(active, shape)).orElseGet(() -> place(active, shape));
      before = last;
      last = Optional.of(next);
    }
    return last.orElseThrow().sets;
  }

  private static Placement place(List<RingMember> ringMembers, ClusterMap shape) {
    var sets =
        new Ring(ringMembers, shape.partitions(), shape.virtualNodes())
            .replicas(shape.replication());
    return new Placement(
        ringMembers, shape.partitions(), shape.virtualNodes(), shape.replication(), sets);
  }

  /// Whether two lists contain the same nodes. Another order needs no move.
  static boolean areSame(List<NodeId> some, List<NodeId> others) {
    return some.size() == others.size() && others.containsAll(some);
  }

  /// The target of a replica set that must not shrink. If there are too few active members, old
  /// voters fill it up.
  ///
  /// @param wanted the nodes that the ring gives
  /// @param keep the old voters, best first
  static List<NodeId> filled(List<NodeId> wanted, List<NodeId> keep, int size) {
    if (wanted.size() >= size) {
      return wanted;
    }
    var filled = new ArrayList<>(wanted);
    keep.stream()
        .filter(node -> !wanted.contains(node))
        .limit(size - wanted.size())
        .forEach(filled::add);
    return filled;
  }
}
