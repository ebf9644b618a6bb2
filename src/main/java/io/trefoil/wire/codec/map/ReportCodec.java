package io.trefoil.wire.codec.map;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.map.protocol.MapMessage.Report;
import io.trefoil.core.map.protocol.MapMessage.ReportAnswer;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.map.protocol.ReplicationHealth;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Partitions;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.MapProto;
import java.util.ArrayList;
import java.util.List;

/// Encodes and decodes a node's reports to the council, and the answers.
final class ReportCodec {

  private ReportCodec() {}

  static MapProto.Report encode(Report report) {
    ReplicaReport replicaReport = report.replicaReport();
    return MapProto.Report.newBuilder()
        .setNumber(report.number())
        .setEpoch(replicaReport.epoch())
        .setBehind(encode(replicaReport.behind()))
        .setRechecking(encode(replicaReport.rechecking()))
        .setUnequal(encode(replicaReport.unequal()))
        .setSurplus(encode(replicaReport.surplus()))
        .setDamaged(encode(replicaReport.damaged()))
        .setKeys(replicaReport.keys())
        .setBytes(replicaReport.bytes())
        .setStore(MapCodec.encode(report.store()))
        .addAllNonces(report.nonces())
        .setMachine(report.machine())
        .build();
  }

  static Report decode(MapProto.Report wire) throws UndecodableException {
    return new Report(
        wire.getNumber(),
        new ReplicaReport(
            ModelCodec.epoch(wire.getEpoch()),
            decode(wire.getBehind()),
            decode(wire.getRechecking()),
            decode(wire.getUnequal()),
            decode(wire.getSurplus()),
            decode(wire.getDamaged()),
            wire.getKeys(),
            wire.getBytes()),
        MapCodec.decode(wire.getStore()),
        nonces(wire.getNoncesList()),
        ModelCodec.name(wire.getMachine()));
  }

  private static List<Long> nonces(List<Long> wire) throws UndecodableException {
    unless(wire.size() <= WireLimits.COUNCIL, "nonces");
    return List.copyOf(wire);
  }

  static MapProto.ReportAnswer encode(ReportAnswer noted) {
    return MapProto.ReportAnswer.newBuilder()
        .setNumber(noted.number())
        .setGranted(noted.granted())
        .setHealth(encode(noted.health()))
        .setDroppable(encode(noted.droppable()))
        .setSteward(noted.steward().bits())
        .setNonce(noted.nonce())
        .build();
  }

  static ReportAnswer decode(MapProto.ReportAnswer wire) throws UndecodableException {
    return new ReportAnswer(
        wire.getNumber(),
        wire.getGranted(),
        decode(wire.getHealth()),
        decode(wire.getDroppable()),
        new NodeId(wire.getSteward()),
        wire.getNonce());
  }

  private static MapProto.ReplicationHealth encode(ReplicationHealth health) {
    return MapProto.ReplicationHealth.newBuilder()
        .setEpoch(health.epoch())
        .setTotal(health.total())
        .setWhole(health.fullyReplicated())
        .setUnverified(health.unverified())
        .setMoving(health.moving())
        .setUnderReplicated(health.underReplicated())
        .setUnavailable(health.unavailable())
        .setForced(health.forced())
        .build();
  }

  private static ReplicationHealth decode(MapProto.ReplicationHealth wire)
      throws UndecodableException {
    return new ReplicationHealth(
        ModelCodec.epoch(wire.getEpoch()),
        wire.getTotal(),
        wire.getWhole(),
        wire.getUnverified(),
        wire.getMoving(),
        wire.getUnderReplicated(),
        wire.getUnavailable(),
        wire.getForced());
  }

  private static MapProto.PartitionRuns encode(List<Integer> partitions) {
    var wire = MapProto.PartitionRuns.newBuilder();
    int end = 0;
    for (int i = 0; i < partitions.size(); ) {
      int begin = partitions.get(i);
      wire.addLengths(begin - end);
      for (end = begin; i < partitions.size() && partitions.get(i) == end; i++) {
        end++;
      }
      wire.addLengths(end - begin);
    }
    return wire.build();
  }

  private static List<Integer> decode(MapProto.PartitionRuns wire) throws UndecodableException {
    var partitions = new ArrayList<Integer>();
    long next = 0;
    for (int i = 0; i < wire.getLengthsCount(); i++) {
      long end = next + Integer.toUnsignedLong(wire.getLengths(i));
      unless(end <= Partitions.MAX_COUNT, "partition");
      for (; i % 2 == 1 && next < end; next++) {
        partitions.add((int) next);
      }
      next = end;
    }
    return List.copyOf(partitions);
  }
}
