package io.trefoil.wire.packet;

import static io.trefoil.wire.codec.UndecodableException.unless;

import io.trefoil.core.model.Address;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.node.Envelope;
import io.trefoil.wire.codec.EncodedFields;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.ProtoReader;
import io.trefoil.wire.codec.ProtoWriter;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.PacketProto;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Encodes and decodes packets; `packet.proto` describes their layout.
///
/// [#decode] accepts any bytes and throws no exception for them. One invalid message rejects the
/// whole packet, because its sender is faulty. A message that only a newer version knows is skipped
/// alone, so that a cluster can be upgraded node by node.
public final class PacketCodec {

  /// The reason for rejecting a packet whose [ClusterVersion] is too new for this build.
  public static final String NEWER_VERSION = "newer-version";

  /// The reason for rejecting a packet of a node that is too old: its version is older than this
  /// build can use, or it has [refused][#refusalOf] a packet of this node.
  public static final String OLDER_VERSION = "older-version";

  /// How many bytes of a packet are not messages, at most. This always includes the bytes for
  /// encryption, so that encryption does not change which messages share a packet.
  public static final int OVERHEAD_BYTES = 119 + WireLimits.ENCRYPTION_BYTES;

  /// The size of the length before each packet on a stream.
  public static final int LENGTH_BYTES = 4;

  /// The size of the part that begins every packet, encrypted or not.
  static final int FRAME_BYTES = 4;

  private static final byte MAGIC_1 = 'T';
  private static final byte MAGIC_2 = 'F';

  private PacketCodec() {}

  /// Whether a packet was rejected for its version.
  public static boolean isVersionMismatch(String reason) {
    return reason.equals(NEWER_VERSION) || reason.equals(OLDER_VERSION);
  }

  /// The answer to a datagram of another version: only the beginning of a packet, so that its
  /// sender learns of the difference, too. Empty if the datagram is such an answer itself.
  public static Optional<byte[]> refusalOf(int datagramBytes) {
    return datagramBytes > FRAME_BYTES
        ? Optional.of(
            new byte[] {MAGIC_1, MAGIC_2, ClusterVersion.NEWEST, EncryptionHeader.UNENCRYPTED})
        : Optional.empty();
  }

  /// Encodes a packet with one message.
  public static byte[] encode(Envelope envelope) {
    var messages = List.of(EncodedMessage.of(envelope.message()));
    return encode(PacketEncryptor.NONE, PacketHeader.of(envelope), messages);
  }

  /// Encodes a packet for a datagram.
  ///
  /// @param packetEncryptor encrypts the packet
  public static byte[] encode(
      PacketEncryptor packetEncryptor, PacketHeader header, List<EncodedMessage> messages) {
    return write(0, packetEncryptor, header.version(), header::encode, messages);
  }

  /// Encodes a packet for a stream, with its length first.
  public static byte[] encodeForStream(
      PacketEncryptor packetEncryptor, PacketHeader header, List<EncodedMessage> messages) {
    return withLength(
        write(LENGTH_BYTES, packetEncryptor, header.version(), header::encode, messages));
  }

  /// Encodes the first packet of a stream, with its length first.
  ///
  /// @param address the address for answers to the sender
  public static byte[] encodeHello(
      PacketEncryptor packetEncryptor, PacketHeader header, Address address) {
    var hello = PacketProto.Hello.newBuilder().setAddress(ModelCodec.encode(address)).build();
    Consumer<ProtoWriter> head =
        out -> {
          header.encode(out);
          int message = out.begin(PacketProto.Packet.HELLO_FIELD_NUMBER);
          out.generated(hello);
          out.end(message);
        };
    return withLength(write(LENGTH_BYTES, packetEncryptor, header.version(), head, List.of()));
  }

  /// @param head writes the fields before the messages
  private static byte[] write(
      int offset,
      PacketEncryptor packetEncryptor,
      int version,
      Consumer<ProtoWriter> head,
      List<EncodedMessage> messages) {
    EncodedFields fields = ProtoWriter.encode(head);
    int size = fields.bytes();
    for (EncodedMessage message : messages) {
      size += message.bytes();
    }
    byte kind = packetEncryptor.takeKey();
    boolean isEncrypted = kind != EncryptionHeader.UNENCRYPTED;
    int frame = isEncrypted ? EncryptionHeader.HEAD_BYTES : FRAME_BYTES;
    int tail = isEncrypted ? EncryptionHeader.TAG_BYTES : 0;
    var bytes = new byte[offset + frame + size + tail];
    bytes[offset] = MAGIC_1;
    bytes[offset + 1] = MAGIC_2;
    bytes[offset + 2] = (byte) version;
    bytes[offset + 3] = kind;
    int next = fields.writeTo(bytes, offset + frame);
    for (EncodedMessage message : messages) {
      next = message.writeTo(bytes, next);
    }
    if (isEncrypted) {
      packetEncryptor.encrypt(bytes, offset);
    }
    return bytes;
  }

  private static byte[] withLength(byte[] bytes) {
    return ByteBuffer.wrap(bytes).putInt(0, bytes.length - LENGTH_BYTES).array();
  }

  /// Decodes a packet.
  ///
  /// @param bytes one packet without its length
  /// @param cluster a hash of this cluster's name
  /// @param packetOpener decrypts the packet
  public static DecodedPacket decode(byte[] bytes, long cluster, PacketOpener packetOpener) {
    try {
      int version = checkFrame(bytes);
      PacketOpener.Opened opened = packetOpener.open(bytes);
      unless(opened.size() <= WireLimits.MAP_PACKET_BYTES, "too-large");
      return ProtoReader.decode(
          opened.bytes(), opened.from(), in -> decode(in, version, cluster, opened));
    } catch (UndecodableException e) {
      return new DecodedPacket.Rejected(e.getMessage());
    }
  }

  /// @return the packet's version
  private static int checkFrame(byte[] bytes) throws UndecodableException {
    unless(bytes.length >= FRAME_BYTES, "short");
    unless(bytes[0] == MAGIC_1 && bytes[1] == MAGIC_2, "magic");
    int version = Byte.toUnsignedInt(bytes[2]);
    unless(version <= ClusterVersion.NEWEST, NEWER_VERSION);
    unless(version >= ClusterVersion.OLDEST_RECEIVED && bytes.length > FRAME_BYTES, OLDER_VERSION);
    unless(bytes.length <= WireLimits.ENCRYPTED_PACKET_BYTES, "too-large");
    return version;
  }

  private static DecodedPacket decode(
      ProtoReader in, int version, long cluster, PacketOpener.Opened opened)
      throws UndecodableException {
    PacketHeader header =
        PacketHeader.decode(in.message(PacketProto.Packet.HEADER_FIELD_NUMBER), version, cluster);
    unless(opened.isOf(header), ProtoReader.MALFORMED);
    Optional<Address> hello =
        in.optional(
            PacketProto.Packet.HELLO_FIELD_NUMBER,
            each -> ModelCodec.decode(each.generated(PacketProto.Hello.parser()).getAddress()));
    var envelopes = new ArrayList<Envelope>();
    int skipped = 0;
    while (in.has(PacketProto.Packet.MESSAGES_FIELD_NUMBER)) {
      try {
        ProtoReader message = in.message(PacketProto.Packet.MESSAGES_FIELD_NUMBER);
        envelopes.add(header.envelope(EncodedMessage.decode(message, opened.size())));
      } catch (UndecodableException e) {
        if (!e.isNewer()) {
          throw e;
        }
        in.abandonMessage();
        skipped++;
      }
    }
    return new DecodedPacket.Packet(header, hello, envelopes, skipped);
  }
}
