package io.trefoil.transport.message;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.report.ReportMessage.NodeReport;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.packet.EncodedMessage;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketHeader;

/// A message that is about to be sent.
///
/// @param envelope the message with its header
/// @param encoded the encoded message
public record OutgoingMessage(Envelope envelope, EncodedMessage encoded) {

  private static final int ROOM = WireLimits.DATAGRAM_BYTES - PacketCodec.OVERHEAD_BYTES;

  public static OutgoingMessage of(Envelope envelope) {
    return new OutgoingMessage(envelope, EncodedMessage.of(envelope.message()));
  }

  /// The size of the encoded message in bytes, without the packet's header.
  public int bytes() {
    return encoded.bytes();
  }

  NodeId to() {
    return envelope.to();
  }

  PacketHeader header() {
    return PacketHeader.of(envelope);
  }

  /// Whether it fits into a datagram that already carries this many bytes.
  public boolean fitsBeside(int bytes) {
    return bytes + bytes() <= ROOM;
  }

  /// Whether the message may overtake queued data. That applies to the few messages that keep a
  /// node in the cluster: a late membership message looks like a failure, and a late map message
  /// can cost a lease. It also applies to the messages that tell of a blocked stream: they must not
  /// be dropped from a full queue, or be sent over that stream for lack of a token.
  public boolean isUrgent() {
    return switch (envelope.message()) {
      case Message.OfMembership _, Message.OfMap _ -> true;
      case Message.OfReport(var inner) -> !(inner instanceof NodeReport report) || report.isShort();
      case Message.OfRegister _,
          Message.OfStabilization _,
          Message.OfListing _,
          Message.OfSnapshot _,
          Message.OfBroadcast _,
          Message.OfWatch _ ->
          false;
    };
  }
}
