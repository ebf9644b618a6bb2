package io.trefoil.wire.codec;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.report.NodeTraffic;
import io.trefoil.core.model.report.NodeTraffic.Incident;
import io.trefoil.core.model.report.NodeTraffic.Usage;
import io.trefoil.wire.proto.ReportProto;

/// Encodes and decodes the traffic in a node's report, and limits its size.
final class TrafficCodec {

  /// More than any real amount, and so little that the sum of all nodes cannot overflow.
  private static final long MAX_NUMBER = 1L << 50;

  private TrafficCodec() {}

  static ReportProto.NodeTraffic encode(NodeTraffic traffic) {
    return ReportProto.NodeTraffic.newBuilder()
        .setMillis(traffic.millis())
        .setTotal(encode(traffic.total()))
        .addAllKeys(traffic.keys().stream().map(TrafficCodec::encode).toList())
        .addAllClients(traffic.clients().stream().map(TrafficCodec::encode).toList())
        .addAllSlow(traffic.slow().stream().map(TrafficCodec::encode).toList())
        .addAllRefused(traffic.refused().stream().map(TrafficCodec::encode).toList())
        .build();
  }

  private static ReportProto.NodeTraffic.Usage encode(Usage usage) {
    return ReportProto.NodeTraffic.Usage.newBuilder()
        .setName(usage.name())
        .setRequests(usage.requests())
        .setBytes(usage.bytes())
        .setMicros(usage.micros())
        .build();
  }

  private static ReportProto.NodeTraffic.Incident encode(Incident incident) {
    return ReportProto.NodeTraffic.Incident.newBuilder()
        .setMillis(incident.millis())
        .setClient(incident.client())
        .setRequest(incident.request())
        .setKey(incident.key())
        .setCause(incident.cause())
        .setMicros(incident.micros())
        .setCount(incident.count())
        .build();
  }

  static NodeTraffic decode(ReportProto.NodeTraffic wire) throws UndecodableException {
    int most = Usage.MEASURES.size() * NodeTraffic.TOP;
    unless(Math.max(wire.getKeysCount(), wire.getClientsCount()) <= most, "usage");
    unless(
        Math.max(wire.getSlowCount(), wire.getRefusedCount()) <= NodeTraffic.MAX_INCIDENTS,
        "incidents");
    return new NodeTraffic(
        bounded(wire.getMillis()),
        decode(wire.getTotal()),
        wire.getKeysList().stream().map(TrafficCodec::decode).toList(),
        wire.getClientsList().stream().map(TrafficCodec::decode).toList(),
        wire.getSlowList().stream().map(TrafficCodec::decode).toList(),
        wire.getRefusedList().stream().map(TrafficCodec::decode).toList());
  }

  private static Usage decode(ReportProto.NodeTraffic.Usage wire) {
    return new Usage(
        NodeTraffic.cut(wire.getName()),
        bounded(wire.getRequests()),
        bounded(wire.getBytes()),
        bounded(wire.getMicros()));
  }

  private static Incident decode(ReportProto.NodeTraffic.Incident wire) {
    return new Incident(
        bounded(wire.getMillis()),
        wire.getClient(),
        wire.getRequest(),
        wire.getKey(),
        wire.getCause(),
        bounded(wire.getMicros()),
        bounded(wire.getCount()));
  }

  private static long bounded(long number) {
    return Math.clamp(number, 0, MAX_NUMBER);
  }
}
