package io.trefoil.wire.codec.map;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.map.protocol.MapDelta;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.proto.MapProto.Advanced;
import io.trefoil.wire.proto.MapProto.Advanced.ChangedSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Encodes and decodes the difference between two maps. Members are listed once; voters refer to
/// them by index.
final class MapDeltaCodec {

  private MapDeltaCodec() {}

  static Advanced.Builder encode(MapDelta delta) {
    var wire =
        Advanced.newBuilder()
            .setClusterId(delta.clusterId())
            .setBase(delta.base())
            .setEpoch(delta.epoch())
            .setReplication(delta.replication())
            .setForced(delta.forced())
            .setVersion(ClusterMapCodec.encodeVersion(delta.version()));
    ClusterMapCodec.encode(delta.restoreState()).ifPresent(wire::setRestoreState);
    delta.members().forEach(member -> wire.addMembers(MapCodec.encode(member)));
    delta.decommissioned().forEach(node -> wire.addDecommissioned(MapCodec.encode(node)));
    var places = ClusterMapCodec.placesOf(delta.members());
    wire.addAllCouncil(ClusterMapCodec.places(delta.council(), places));
    delta
        .changed()
        .forEach(
            (partition, set) ->
                wire.addChanged(
                    ChangedSet.newBuilder()
                        .setSet(ReplicaSetCodec.encode(partition, set, places))
                        .setEpoch(set.epoch())));
    return wire;
  }

  static MapDelta decode(Advanced wire) throws UndecodableException {
    unless(wire.getBase() > 0 && wire.getEpoch() > wire.getBase(), "epoch");
    List<MapMember> members = ClusterMapCodec.members(wire.getMembersList());
    List<NodeId> ids = members.stream().map(MapMember::id).toList();
    return new MapDelta(
        wire.getClusterId(),
        wire.getBase(),
        wire.getEpoch(),
        ClusterMapCodec.replication(wire.getReplication()),
        members,
        ClusterMapCodec.council(wire.getCouncilList(), ids),
        changed(wire, ids),
        ModelCodec.epoch(wire.getForced()),
        ClusterMapCodec.supportedVersion(wire.getVersion()),
        ClusterMapCodec.decode(wire.getRestoreState()),
        ClusterMapCodec.decommissioned(wire.getDecommissionedList()));
  }

  private static SortedMap<Integer, ReplicaSet> changed(Advanced wire, List<NodeId> ids)
      throws UndecodableException {
    var changed = new TreeMap<Integer, ReplicaSet>();
    int last = -1;
    for (ChangedSet each : wire.getChangedList()) {
      int partition = each.getSet().getPartition();
      unless(partition > last && partition < Partitions.MAX_COUNT, "partition");
      unless(each.getEpoch() > wire.getBase() && each.getEpoch() <= wire.getEpoch(), "epoch");
      changed.put(partition, ReplicaSetCodec.decode(each.getSet(), each.getEpoch(), ids));
      last = partition;
    }
    return changed;
  }
}
