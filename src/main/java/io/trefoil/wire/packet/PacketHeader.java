package io.trefoil.wire.packet;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.ProtoReader;
import io.trefoil.wire.codec.ProtoWriter;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.proto.PacketProto;
import io.trefoil.wire.proto.PacketProto.Header;

/// The header of a packet, which applies to all its messages.
///
/// @param version as in [Envelope]
/// @param cluster a hash of the cluster's name
/// @param from the sender
/// @param run the sender's boot counter
/// @param origin as in [Envelope]
/// @param to the node that it is for; [NodeId#NONE] for any node at the address
/// @param epoch the sender's map epoch; 0 without a map
/// @param at the sender's hybrid time
/// @param clocks the sender's clocks
public record PacketHeader(
    int version,
    long cluster,
    NodeId from,
    long run,
    int origin,
    NodeId to,
    long epoch,
    HybridTimestamp at,
    ClockReading clocks) {

  /// The header of a packet that only names its sender.
  public static PacketHeader of(long cluster, NodeId from, long run) {
    return new PacketHeader(
        ClusterVersion.OLDEST,
        cluster,
        from,
        run,
        0,
        NodeId.NONE,
        0,
        HybridTimestamp.ZERO,
        ClockReading.NONE);
  }

  /// The header of a packet with this message.
  public static PacketHeader of(Envelope envelope) {
    return new PacketHeader(
        envelope.version(),
        envelope.cluster(),
        envelope.from(),
        envelope.run(),
        envelope.origin(),
        envelope.to(),
        envelope.epoch(),
        envelope.at(),
        envelope.clocks());
  }

  /// A message from a packet with this header.
  public Envelope envelope(Message message) {
    return new Envelope(version, cluster, from, run, origin, to, epoch, at, clocks, message);
  }

  /// Encodes the header as the first field of a packet.
  void encode(ProtoWriter out) {
    int message = out.begin(PacketProto.Packet.HEADER_FIELD_NUMBER);
    out.fixed64(Header.CLUSTER_FIELD_NUMBER, cluster);
    out.fixed64(Header.SENDER_FIELD_NUMBER, from.bits());
    out.varint(Header.RUN_FIELD_NUMBER, run);
    out.fixed64(Header.TARGET_FIELD_NUMBER, to.bits());
    out.varint(Header.EPOCH_FIELD_NUMBER, epoch);
    out.fixed64(Header.AT_FIELD_NUMBER, at.bits());
    out.varint(Header.WALL_MILLIS_FIELD_NUMBER, clocks.wallMillis());
    out.varint(Header.NANOS_FIELD_NUMBER, clocks.nanos());
    out.varint(Header.ECHO_RUN_FIELD_NUMBER, clocks.echoRun());
    out.varint(Header.ECHO_NANOS_FIELD_NUMBER, clocks.echoNanos());
    out.varint(Header.AGREED_MILLIS_FIELD_NUMBER, clocks.agreedMillis());
    out.fixed32(Header.ORIGIN_FIELD_NUMBER, origin);
    out.end(message);
  }

  /// @param version the version in the packet's frame
  /// @param cluster the hash of this cluster's name
  static PacketHeader decode(ProtoReader in, int version, long cluster)
      throws UndecodableException {
    unless(in.fixed64(Header.CLUSTER_FIELD_NUMBER) == cluster, "foreign-cluster");
    NodeId from = ModelCodec.node(in.fixed64(Header.SENDER_FIELD_NUMBER));
    long run = ModelCodec.run(in.varint(Header.RUN_FIELD_NUMBER));
    NodeId to = new NodeId(in.fixed64(Header.TARGET_FIELD_NUMBER));
    long epoch = ModelCodec.epoch(in.varint(Header.EPOCH_FIELD_NUMBER));
    var at = new HybridTimestamp(in.fixed64(Header.AT_FIELD_NUMBER));
    var clocks =
        new ClockReading(
            in.varint(Header.WALL_MILLIS_FIELD_NUMBER),
            in.varint(Header.NANOS_FIELD_NUMBER),
            in.varint(Header.ECHO_RUN_FIELD_NUMBER),
            in.varint(Header.ECHO_NANOS_FIELD_NUMBER),
            in.varint(Header.AGREED_MILLIS_FIELD_NUMBER));
    int origin = in.fixed32(Header.ORIGIN_FIELD_NUMBER);
    return new PacketHeader(version, cluster, from, run, origin, to, epoch, at, clocks);
  }
}
