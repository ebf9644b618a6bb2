package io.trefoil.wire.codec.map;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.map.protocol.MapMember;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.RestoreState;
import io.trefoil.core.ring.Partitions;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.MapProto;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Encodes and decodes the cluster map. Members are listed once; everything else refers to them by
/// their index in that list.
public final class ClusterMapCodec {

  private static final int UNSTATED_VERSION = 12;

  private ClusterMapCodec() {}

  /// Encodes a map. All voters and council members must be members of the map.
  public static MapProto.ClusterMap encode(ClusterMap map) {
    var wire =
        MapProto.ClusterMap.newBuilder()
            .setClusterId(map.clusterId())
            .setEpoch(map.epoch())
            .setPartitions(map.partitions().count())
            .setReplication(map.replication())
            .setVirtualNodes(map.virtualNodes())
            .setForced(map.forced())
            .setVersion(encodeVersion(map.version()));
    encode(map.restoreState()).ifPresent(wire::setRestoreState);
    map.members().forEach(member -> wire.addMembers(MapCodec.encode(member)));
    map.decommissioned().forEach(node -> wire.addDecommissioned(MapCodec.encode(node)));
    var places = placesOf(map.members());
    wire.addAllCouncil(places(map.council(), places));
    new ReplicaSetsWriter(map.replicaSets(), places).writeTo(wire);
    return wire.build();
  }

  /// The index of each member in the list.
  static Map<NodeId, Integer> placesOf(List<MapMember> members) {
    var places = new HashMap<NodeId, Integer>();
    members.forEach(member -> places.put(member.id(), places.size()));
    return places;
  }

  /// The indexes of some nodes in the list of members.
  static List<Integer> places(List<NodeId> nodes, Map<NodeId, Integer> places) {
    var found = new ArrayList<Integer>(nodes.size());
    for (NodeId node : nodes) {
      Integer place = places.get(node);
      Check.that(place != null, () -> "the map names " + node + ", which is no member of it");
      found.add(place);
    }
    return found;
  }

  /// Decodes a map.
  ///
  /// @throws UndecodableException if a field is out of range, or an index does not name a member
  public static ClusterMap decode(MapProto.ClusterMap wire) throws UndecodableException {
    unless(wire.getEpoch() > 0, "epoch");

    unless(wire.getVirtualNodes() > 0, "virtual-nodes");
    Partitions partitions = partitions(wire.getPartitions());
    List<MapMember> members = members(wire.getMembersList());
    var ids = new ArrayList<NodeId>(members.size());
    for (MapMember member : members) {
      ids.add(member.id());
    }
    return new ClusterMap(
        wire.getClusterId(),
        wire.getEpoch(),
        partitions,
        replication(wire.getReplication()),
        wire.getVirtualNodes(),
        members,
        council(wire.getCouncilList(), ids),
        new ReplicaSetsReader(wire, ids).read(),
        ModelCodec.epoch(wire.getForced()),
        supportedVersion(wire.getVersion()),
        decode(wire.getRestoreState()),
        decommissioned(wire.getDecommissionedList()));
  }

  static List<MapMember> decommissioned(List<MapProto.MapMember> wire) throws UndecodableException {
    unless(wire.size() <= ClusterMap.MAX_DECOMMISSIONED, "members");
    List<MapMember> nodes = new ArrayList<>();
    for (MapProto.MapMember each : wire) {
      nodes.add(MapCodec.decode(each));
    }
    return nodes;
  }

  /// Encodes a restore state. The usual one is left out, because version 12 has no such field.
  static Optional<MapProto.RestoreState> encode(RestoreState state) {
    return state.equals(RestoreState.NONE)
        ? Optional.empty()
        : Optional.of(
            MapProto.RestoreState.newBuilder()
                .setPhase(state.phase().ordinal())
                .setReplaces(state.replaces())
                .addAllDescent(state.descent())
                .build());
  }

  static RestoreState decode(MapProto.RestoreState wire) throws UndecodableException {
    RestoreState.Phase[] phases = RestoreState.Phase.values();
    unless(wire.getPhase() >= 0 && wire.getPhase() < phases.length, "restore-state");
    return new RestoreState(
        phases[wire.getPhase()], wire.getReplaces(), descent(wire.getDescentList()));
  }

  static List<String> descent(List<String> wire) throws UndecodableException {
    unless(RestoreState.isDescent(wire), "restore-state");
    return List.copyOf(wire);
  }

  /// Encodes a cluster version. 12 is left out, because nodes of that version have no such field.
  static int encodeVersion(int version) {
    return version == UNSTATED_VERSION ? 0 : version;
  }

  /// Decodes a cluster version, which may be newer than this build.
  static int decodeVersion(int wire) throws UndecodableException {
    unless(wire == 0 || wire > UNSTATED_VERSION, "cluster-version");
    return wire == 0 ? UNSTATED_VERSION : wire;
  }

  /// Decodes the version of a map, which this build must understand.
  static int supportedVersion(int wire) throws UndecodableException {
    int version = decodeVersion(wire);
    unless(ClusterVersion.isReadable(version), "cluster-version");
    return version;
  }

  private static Partitions partitions(int count) throws UndecodableException {
    unless(
        count >= 1 && count <= Partitions.MAX_COUNT && Integer.bitCount(count) == 1, "partitions");
    return new Partitions(count);
  }

  /// Decodes the members, which must be in increasing order of id.
  static List<MapMember> members(List<MapProto.MapMember> wire) throws UndecodableException {
    int count = wire.size();
    unless(count >= 1 && count <= WireLimits.MEMBERS, "members");
    var members = new ArrayList<MapMember>(count);
    NodeId last = NodeId.NONE;
    for (MapProto.MapMember each : wire) {
      MapMember member = MapCodec.decode(each);
      unless(member.id().compareTo(last) > 0, "members");
      members.add(member);
      last = member.id();
    }
    return members;
  }

  /// Decodes the council from indexes in the list of members.
  static List<NodeId> council(List<Integer> places, List<NodeId> ids) throws UndecodableException {
    unless(!places.isEmpty() && places.size() <= WireLimits.COUNCIL, "council");
    return nodes(places, ids);
  }

  /// Decodes nodes from indexes in the list of members; each may occur once.
  static List<NodeId> nodes(List<Integer> places, List<NodeId> ids) throws UndecodableException {
    var nodes = new ArrayList<NodeId>(places.size());
    for (int place : places) {
      unless(place >= 0 && place < ids.size(), "member");
      NodeId node = ids.get(place);
      unless(!nodes.contains(node), "member");
      nodes.add(node);
    }
    return nodes;
  }

  static int replication(int wire) throws UndecodableException {
    unless(wire > 0 && wire <= WireLimits.VOTERS, "replication");
    return wire;
  }
}
