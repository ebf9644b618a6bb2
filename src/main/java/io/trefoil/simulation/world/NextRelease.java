package io.trefoil.simulation.world;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.trefoil.core.node.Envelope;
import io.trefoil.wire.packet.ClusterKeys;
import io.trefoil.wire.packet.DecodedPacket;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketOpener;
import io.trefoil.wire.proto.PacketProto;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Simulates a rolling upgrade: what a node of this release decodes from a packet of the next
/// release. The next release sends everything that this one does, and in addition an unknown field
/// in every part of a packet and one message of an unknown kind. The packet goes through the real
/// wire format.
final class NextRelease {

  private static final int FRAME_BYTES = 4;

  /// A field number that no part of a packet uses.
  private static final int UNKNOWN_FIELD = 1_999;

  private final UnknownFieldSet unknownFields =
      UnknownFieldSet.newBuilder()
          .addField(
              UNKNOWN_FIELD,
              UnknownFieldSet.Field.newBuilder()
                  .addVarint(7)
                  .addLengthDelimited(ByteString.copyFromUtf8("of the next release"))
                  .build())
          .build();

  private final PacketOpener packetOpener = new PacketOpener(() -> ClusterKeys.NONE);

  /// The envelope as this release decodes it; empty if the packet cannot be used, which must not
  /// happen.
  Optional<Envelope> received(Envelope said) {
    byte[] bytes = extended(PacketCodec.encode(said));
    boolean understood =
        PacketCodec.decode(bytes, said.cluster(), packetOpener)
                instanceof DecodedPacket.Packet(_, _, List<Envelope> envelopes, int skipped)
            && envelopes.equals(List.of(said))
            && skipped == 1;
    return understood ? Optional.of(said) : Optional.empty();
  }

  private byte[] extended(byte[] packet) {
    var bytes = new ByteArrayOutputStream();
    bytes.write(packet, 0, FRAME_BYTES);
    ByteString body = ByteString.copyFrom(packet, FRAME_BYTES, packet.length - FRAME_BYTES);
    // An empty message, which gets nothing but the unknown field.
    var unheardOf =
        PacketProto.Packet.newBuilder().addMessages(PacketProto.Message.getDefaultInstance());
    ByteString whole = body.concat(unheardOf.build().toByteString());
    bytes.writeBytes(extended(PacketProto.Packet.getDescriptor(), whole).toByteArray());
    return bytes.toByteArray();
  }

  /// Adds the unknown field to a message and to all messages in it.
  private ByteString extended(Descriptor type, ByteString message) {
    UnknownFieldSet.Builder next = UnknownFieldSet.newBuilder(unknownFields);
    fieldsOf(message)
        .forEach(
            (number, field) -> {
              FieldDescriptor known = type.findFieldByNumber(number);
              boolean isMessage = known.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
              next.addField(number, isMessage ? extended(known.getMessageType(), field) : field);
            });
    return next.build().toByteString();
  }

  private UnknownFieldSet.Field extended(Descriptor type, UnknownFieldSet.Field messages) {
    var next = UnknownFieldSet.Field.newBuilder();
    for (ByteString message : messages.getLengthDelimitedList()) {
      next.addLengthDelimited(extended(type, message));
    }
    return next.build();
  }

  private static Map<Integer, UnknownFieldSet.Field> fieldsOf(ByteString message) {
    try {
      // Protobuf reads a concatenated ByteString with Unsafe, which fails in the native executable.
      return UnknownFieldSet.parseFrom(message.toByteArray()).asMap();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a packet just written cannot be read", e);
    }
  }
}
