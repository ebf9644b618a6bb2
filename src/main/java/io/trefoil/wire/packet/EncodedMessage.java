package io.trefoil.wire.packet;

import com.google.protobuf.CodedOutputStream;
import io.trefoil.core.node.Message;
import io.trefoil.core.node.Message.OfListing;
import io.trefoil.core.node.Message.OfMap;
import io.trefoil.core.node.Message.OfMembership;
import io.trefoil.core.node.Message.OfRegister;
import io.trefoil.core.node.Message.OfReport;
import io.trefoil.core.node.Message.OfStabilization;
import io.trefoil.core.node.Message.OfWatch;
import io.trefoil.wire.codec.ListingCodec;
import io.trefoil.wire.codec.MembershipCodec;
import io.trefoil.wire.codec.NodeReportCodec;
import io.trefoil.wire.codec.RegisterCodec;
import io.trefoil.wire.codec.StabilizationCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.WatchCodec;
import io.trefoil.wire.codec.map.MapCodec;
import io.trefoil.wire.proto.PacketProto;

/// An encoded message. Its size is known before the packet is written, and its value is not copied
/// until then.
public final class EncodedMessage {

  private final PacketProto.Message wire;
  private final int bytes;

  private EncodedMessage(PacketProto.Message wire) {
    this.wire = wire;
    this.bytes =
        CodedOutputStream.computeMessageSize(PacketProto.Packet.MESSAGES_FIELD_NUMBER, wire);
  }

  /// Encodes a message.
  public static EncodedMessage of(Message message) {
    var wire = PacketProto.Message.newBuilder();
    switch (message) {
      case OfRegister(var register) -> wire.setRegister(RegisterCodec.encode(register));
      case OfMembership(var membership) -> wire.setMembership(MembershipCodec.encode(membership));
      case OfMap(var map) -> wire.setMap(MapCodec.encode(map));
      case OfStabilization(var stabilization) ->
          wire.setStabilization(StabilizationCodec.encode(stabilization));
      case OfListing(var listing) -> wire.setListing(ListingCodec.encode(listing));
      case OfWatch(var watch) -> wire.setWatch(WatchCodec.encode(watch));
      case OfReport(var report) -> wire.setReport(NodeReportCodec.encode(report));
    }
    return new EncodedMessage(wire.build());
  }

  /// How much it adds to a packet, in bytes.
  public int bytes() {
    return bytes;
  }

  PacketProto.Message wire() {
    return wire;
  }

  static Message decode(PacketProto.Message wire) throws UndecodableException {
    return switch (wire.getProtocolCase()) {
      case REGISTER -> new OfRegister(RegisterCodec.decode(wire.getRegister()));
      case MEMBERSHIP -> new OfMembership(MembershipCodec.decode(wire.getMembership()));
      case MAP -> new OfMap(MapCodec.decode(wire.getMap()));
      case STABILIZATION -> new OfStabilization(StabilizationCodec.decode(wire.getStabilization()));
      case LISTING -> new OfListing(ListingCodec.decode(wire.getListing()));
      case WATCH -> new OfWatch(WatchCodec.decode(wire.getWatch()));
      case REPORT -> new OfReport(NodeReportCodec.decode(wire.getReport()));
      case PROTOCOL_NOT_SET -> throw UndecodableException.newer();
    };
  }
}
