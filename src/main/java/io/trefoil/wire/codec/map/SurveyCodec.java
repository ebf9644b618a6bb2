package io.trefoil.wire.codec.map;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.map.protocol.MapMessage.Force;
import io.trefoil.core.map.protocol.MapMessage.MayStop;
import io.trefoil.core.map.protocol.MapMessage.Open;
import io.trefoil.core.map.protocol.MapMessage.Replicate;
import io.trefoil.core.map.protocol.MapMessage.Survey;
import io.trefoil.core.map.protocol.MapMessage.Surveyed;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.NodeUsage;
import io.trefoil.core.model.PartitionCondition;
import io.trefoil.core.ring.Partitions;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.MapProto;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes questions to the steward about members, and the answers.
final class SurveyCodec {

  private SurveyCodec() {}

  static MapProto.Replicate encode(Replicate command) {
    return MapProto.Replicate.newBuilder()
        .setNumber(command.number())
        .setReplicas(command.replicas())
        .setNonce(command.nonce())
        .build();
  }

  static Replicate decode(MapProto.Replicate wire) {
    return new Replicate(wire.getNumber(), wire.getReplicas(), wire.getNonce());
  }

  static MapProto.Open encode(Open command) {
    return MapProto.Open.newBuilder()
        .setNumber(command.number())
        .setReplaces(command.replaces())
        .addAllDescent(command.descent())
        .setNonce(command.nonce())
        .build();
  }

  static Open decode(MapProto.Open wire) throws UndecodableException {
    return new Open(
        wire.getNumber(),
        wire.getReplaces(),
        wire.getNonce(),
        ClusterMapCodec.descent(wire.getDescentList()));
  }

  static MapProto.Force encode(Force command) {
    return MapProto.Force.newBuilder()
        .setNumber(command.number())
        .addAllGivenUp(command.givenUp().stream().map(NodeId::bits).toList())
        .setNonce(command.nonce())
        .build();
  }

  static Force decode(MapProto.Force wire) throws UndecodableException {
    unless(wire.getGivenUpCount() <= WireLimits.MEMBERS, "given-up");
    return new Force(wire.getNumber(), ModelCodec.nodes(wire.getGivenUpList()), wire.getNonce());
  }

  static MapProto.MayStop encode(MayStop question) {
    return MapProto.MayStop.newBuilder()
        .setNumber(question.number())
        .setName(question.name())
        .setNonce(question.nonce())
        .setDryRun(question.isDryRun())
        .build();
  }

  static MayStop decode(MapProto.MayStop wire) throws UndecodableException {
    return new MayStop(
        wire.getNumber(), ModelCodec.name(wire.getName()), wire.getNonce(), wire.getDryRun());
  }

  static MapProto.Survey encode(Survey question) {
    return MapProto.Survey.newBuilder()
        .setNumber(question.number())
        .setPartitionAndOne(Math.max(0, question.partition() + 1))
        .setWithConditions(question.withConditions())
        .build();
  }

  static Survey decode(MapProto.Survey wire) throws UndecodableException {
    int partition = wire.getPartitionAndOne() - 1;
    unless(partition >= -1 && partition < Partitions.MAX_COUNT, "partition");
    return new Survey(wire.getNumber(), partition, wire.getWithConditions());
  }

  static MapProto.Surveyed encode(Surveyed surveyed) {
    var wire = MapProto.Surveyed.newBuilder().setNumber(surveyed.number());
    for (NodeUsage nodeUsage : surveyed.nodeUsages()) {
      wire.addNodeUsages(
          MapProto.Surveyed.NodeUsage.newBuilder()
              .setNode(nodeUsage.node().bits())
              .setKeys(nodeUsage.keys())
              .setBytes(nodeUsage.bytes()));
    }
    surveyed.complete().forEach(node -> wire.addComplete(node.bits()));
    surveyed.outdated().forEach(node -> wire.addOutdated(node.bits()));
    surveyed.conditions().forEach(condition -> wire.addConditions(condition.ordinal()));
    return wire.build();
  }

  static Surveyed decode(MapProto.Surveyed wire) throws UndecodableException {
    unless(wire.getNodeUsagesCount() <= WireLimits.MEMBERS, "usages");
    unless(wire.getCompleteCount() <= 2 * WireLimits.VOTERS, "complete");
    var nodeUsages = new ArrayList<NodeUsage>(wire.getNodeUsagesCount());
    for (MapProto.Surveyed.NodeUsage usage : wire.getNodeUsagesList()) {
      nodeUsages.add(
          new NodeUsage(ModelCodec.node(usage.getNode()), usage.getKeys(), usage.getBytes()));
    }
    unless(wire.getOutdatedCount() <= WireLimits.MEMBERS, "outdated");
    return new Surveyed(
        wire.getNumber(),
        nodeUsages,
        ModelCodec.nodes(wire.getCompleteList()),
        ModelCodec.nodes(wire.getOutdatedList()),
        conditions(wire.getConditionsList()));
  }

  private static List<PartitionCondition> conditions(List<Integer> wire)
      throws UndecodableException {
    var all = PartitionCondition.values();
    unless(wire.size() <= Partitions.MAX_COUNT, "conditions");
    unless(wire.stream().allMatch(index -> index >= 0 && index < all.length), "condition");
    return wire.stream().map(index -> all[index]).toList();
  }
}
