package io.trefoil.wire.codec.map;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.ring.ReplicaSet.Absent;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.MapProto;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Encodes and decodes one replica set in full, without its epoch.
final class ReplicaSetCodec {

  private ReplicaSetCodec() {}

  /// @param places the index of each member in the list of members
  static MapProto.ClusterMap.ReplicaSet encode(
      int partition, ReplicaSet set, Map<NodeId, Integer> places) {
    var wire =
        MapProto.ClusterMap.ReplicaSet.newBuilder()
            .setPartition(partition)
            .addAllOld(ClusterMapCodec.places(set.old(), places))
            .addAllAges(ages(set))
            .setForced(set.forced())
            .setReunited(set.reunited());
    List<NodeId> absent = set.absent().stream().map(Absent::node).toList();
    wire.addAllAbsent(ClusterMapCodec.places(absent, places));
    set.absent().forEach(each -> wire.addAbsentAges(set.epoch() - each.since()));
    if (set.isMoving()) {
      wire.addAllTarget(ClusterMapCodec.places(set.target(), places));
    }
    return wire.build();
  }

  private static List<Long> ages(ReplicaSet set) {
    return set.since().stream().map(since -> set.epoch() - since).toList();
  }

  /// @param ids the members, in the order of the list
  static ReplicaSet decode(MapProto.ClusterMap.ReplicaSet set, long epoch, List<NodeId> ids)
      throws UndecodableException {
    List<NodeId> old = voters(set.getOldList(), ids);
    List<NodeId> target = set.getTargetCount() == 0 ? old : voters(set.getTargetList(), ids);
    long newcomers = target.stream().filter(node -> !old.contains(node)).count();
    unless(set.getAgesCount() == old.size() + newcomers, "ages");
    unless(set.getForced() >= 0 && set.getForced() <= epoch, "forced");
    unless(set.getReunited() >= 0 && set.getReunited() <= epoch, "reunited");
    return new ReplicaSet(
        epoch,
        old,
        target,
        since(set.getAgesList(), epoch),
        set.getForced(),
        set.getReunited(),
        absent(set, epoch, ids));
  }

  private static List<Absent> absent(
      MapProto.ClusterMap.ReplicaSet set, long epoch, List<NodeId> ids)
      throws UndecodableException {
    unless(set.getAbsentCount() <= 2 * WireLimits.VOTERS, "absent");
    unless(set.getAbsentAgesCount() == set.getAbsentCount(), "absent");
    List<NodeId> nodes = ClusterMapCodec.nodes(set.getAbsentList(), ids);
    List<Long> since = since(set.getAbsentAgesList(), epoch);
    var absent = new ArrayList<Absent>(nodes.size());
    for (int i = 0; i < nodes.size(); i++) {
      absent.add(new Absent(nodes.get(i), since.get(i)));
    }
    return absent;
  }

  private static List<Long> since(List<Long> ages, long epoch) throws UndecodableException {
    var since = new ArrayList<Long>(ages.size());
    for (long age : ages) {
      unless(age >= 0 && age < epoch, "ages");
      since.add(epoch - age);
    }
    return since;
  }

  private static List<NodeId> voters(List<Integer> places, List<NodeId> ids)
      throws UndecodableException {
    unless(!places.isEmpty() && places.size() <= WireLimits.VOTERS, "voters");
    return ClusterMapCodec.nodes(places, ids);
  }
}
