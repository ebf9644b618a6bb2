package io.trefoil.wire.packet;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.proto.PacketProto;

/// The header of a packet, which applies to all its messages.
///
/// @param cluster a hash of the cluster's name
/// @param from the sender
/// @param run the sender's boot counter
/// @param origin as in [Envelope]
/// @param to the node that it is for; [NodeId#NONE] for any node at the address
/// @param epoch the sender's map epoch; 0 without a map
/// @param at the sender's hybrid time
/// @param clocks the sender's clocks
public record PacketHeader(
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
        cluster, from, run, 0, NodeId.NONE, 0, HybridTimestamp.ZERO, ClockReading.NONE);
  }

  /// The header of a packet with this message.
  public static PacketHeader of(Envelope envelope) {
    return new PacketHeader(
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
    return new Envelope(cluster, from, run, origin, to, epoch, at, clocks, message);
  }

  PacketProto.Header encode() {
    return PacketProto.Header.newBuilder()
        .setCluster(cluster)
        .setSender(from.bits())
        .setRun(run)
        .setOrigin(origin)
        .setTarget(to.bits())
        .setEpoch(epoch)
        .setAt(at.bits())
        .setWallMillis(clocks.wallMillis())
        .setNanos(clocks.nanos())
        .setAgreedMillis(clocks.agreedMillis())
        .setEchoRun(clocks.echoRun())
        .setEchoNanos(clocks.echoNanos())
        .build();
  }

  static PacketHeader decode(PacketProto.Header wire) throws UndecodableException {
    unless(wire.getRun() > 0, "run");
    return new PacketHeader(
        wire.getCluster(),
        ModelCodec.node(wire.getSender()),
        wire.getRun(),
        wire.getOrigin(),
        new NodeId(wire.getTarget()),
        ModelCodec.epoch(wire.getEpoch()),
        new HybridTimestamp(wire.getAt()),
        new ClockReading(
            wire.getWallMillis(),
            wire.getNanos(),
            wire.getEchoRun(),
            wire.getEchoNanos(),
            wire.getAgreedMillis()));
  }
}
