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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// Sends a message through the real wire format, as between nodes of different releases.
///
/// Every packet gets what a later release might add: an unknown field in each part, and one message
/// of an unknown kind. A node of an earlier release also loses the [#NEWER_FIELDS] that it does not
/// know, as it would when it decodes the packet.
public final class VirtualWire {

  /// The fields that have been added since the oldest version.
  public static final Map<String, NewerField> NEWER_FIELDS = newerFields();

  static final String UNDERSTOOD = "what a node says is understood";
  static final String ALLOWED = "a packet has only fields that its version allows";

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
  private final BiConsumer<String, String> violated;

  /// @param violated takes a broken rule, and a description
  VirtualWire(BiConsumer<String, String> violated) {
    this.violated = violated;
  }

  /// A field that older releases do not know.
  ///
  /// @param since a release knows the field if it understands this version
  /// @param isOptional whether older nodes may ignore it. If not, only a packet of that version or
  ///   a later one may have it
  public record NewerField(int since, boolean isOptional) {}

  private static Map<String, NewerField> newerFields() {
    Map<String, NewerField> fields = new TreeMap<>();
    String optional =
        "NodeReport.set_aside SavedReplica.totals SavedTotals.keys SavedTotals.bytes SavedTotals.locks";
    List.of(optional.split(" ", -1)).forEach(name -> fields.put(name, new NewerField(15, true)));
    String needed =
        """
        RegisterMessage.vote Lane.LANE_BAR KeyLock.stage
        Stage.primary Stage.until_millis Stage.others Stage.write Stage.outcomes Stage.is_pinned
        Change.offer Offer.owner Offer.guessed Offer.has_value Offer.stage
        Change.pin Pin.owner Pin.until_millis
        ListingMessage.count ListingMessage.counting Summaries.expired
        Count.epoch Count.has_plain Count.lower Count.upper Count.wall_millis
        SnapshotMessage.checksums PartChecksums.part PartChecksums.partitions PartChecksums.hashes
        PartsLocated.are_equal""";
    List.of(needed.split("\\s", -1)).forEach(name -> fields.put(name, new NewerField(15, false)));
    return Collections.unmodifiableMap(fields);
  }

  /// The envelope as a node of this release decodes it; empty if that node drops it.
  Optional<Envelope> received(Envelope said, Host.Release receiver) {
    if (said.version() > receiver.understands) {
      return Optional.empty();
    }
    var edit = new PacketEdit(receiver.understands);
    byte[] bytes = edit.packet(PacketCodec.encode(said));
    DecodedPacket read = PacketCodec.decode(bytes, said.cluster(), packetOpener);
    if (edit.dropped.stream().anyMatch(field -> !NEWER_FIELDS.get(field).isOptional())) {
      violated.accept(ALLOWED, edit.dropped + " in " + said);
    }
    if (read instanceof DecodedPacket.Packet(_, _, List<Envelope> envelopes, int skipped)) {
      if (!edit.dropped.isEmpty()) {
        return envelopes.stream().findFirst();
      }
      if (envelopes.equals(List.of(said)) && skipped == 1) {
        return Optional.of(said);
      }
    }
    violated.accept(UNDERSTOOD, said.toString());
    return Optional.empty();
  }

  /// The changes to one packet.
  private final class PacketEdit {

    private final int understands;
    private final List<String> dropped = new ArrayList<>();

    PacketEdit(int understands) {
      this.understands = understands;
    }

    byte[] packet(byte[] packet) {
      var bytes = new ByteArrayOutputStream();
      bytes.write(packet, 0, FRAME_BYTES);
      ByteString body = ByteString.copyFrom(packet, FRAME_BYTES, packet.length - FRAME_BYTES);
      // An empty message, which gets nothing but the unknown field.
      var unheardOf =
          PacketProto.Packet.newBuilder().addMessages(PacketProto.Message.getDefaultInstance());
      ByteString whole = body.concat(unheardOf.build().toByteString());
      bytes.writeBytes(message(PacketProto.Packet.getDescriptor(), whole).toByteArray());
      return bytes.toByteArray();
    }

    /// Changes a message, and all messages in it.
    private ByteString message(Descriptor type, ByteString message) {
      UnknownFieldSet.Builder next = UnknownFieldSet.newBuilder(unknownFields);
      fieldsOf(message)
          .forEach(
              (number, field) -> {
                FieldDescriptor known = type.findFieldByNumber(number);
                String name = type.getName() + "." + known.getName();
                if (NEWER_FIELDS.containsKey(name)
                    && NEWER_FIELDS.get(name).since() > understands) {
                  dropped.add(name);
                } else if (known.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                  next.addField(number, messages(known.getMessageType(), field));
                } else {
                  next.addField(number, field);
                }
              });
      return next.build().toByteString();
    }

    private UnknownFieldSet.Field messages(Descriptor type, UnknownFieldSet.Field messages) {
      var next = UnknownFieldSet.Field.newBuilder();
      for (ByteString each : messages.getLengthDelimitedList()) {
        next.addLengthDelimited(message(type, each));
      }
      return next.build();
    }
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
