package io.trefoil.wire.packet;

import static io.trefoil.wire.codec.UndecodableException.unless;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.trefoil.core.model.Address;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Node;
import io.trefoil.wire.codec.ModelCodec;
import io.trefoil.wire.codec.UndecodableException;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.proto.PacketProto;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Encodes and decodes packets; `packet.proto` describes their layout.
///
/// [#decode] accepts any bytes and throws no exception for them. One invalid message rejects the
/// whole packet, because its sender is faulty. A message that only a newer version knows is skipped
/// alone, so that a cluster can be upgraded node by node.
public final class PacketCodec {

  /// The protocol version that is written and read.
  public static final int VERSION = Node.WIRE_VERSION;

  /// The reason for which a packet of another version is rejected.
  public static final String OTHER_VERSION = "version";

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

  /// The answer to a datagram of another version: only the beginning of a packet, so that its
  /// sender learns of the difference, too. Empty if the datagram is such an answer itself.
  public static Optional<byte[]> refusalOf(int datagramBytes) {
    return datagramBytes > FRAME_BYTES
        ? Optional.of(new byte[] {MAGIC_1, MAGIC_2, VERSION, EncryptionHeader.UNENCRYPTED})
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
    return write(0, packetEncryptor, body(header, messages));
  }

  /// Encodes a packet for a stream, with its length first.
  public static byte[] encodeForStream(
      PacketEncryptor packetEncryptor, PacketHeader header, List<EncodedMessage> messages) {
    return withLength(write(LENGTH_BYTES, packetEncryptor, body(header, messages)));
  }

  /// Encodes the first packet of a stream, with its length first.
  ///
  /// @param address the address for answers to the sender
  public static byte[] encodeHello(
      PacketEncryptor packetEncryptor, PacketHeader header, Address address) {
    var hello = PacketProto.Hello.newBuilder().setAddress(ModelCodec.encode(address)).build();
    var body = new Body(header.encode(), Optional.of(hello), List.of());
    return withLength(write(LENGTH_BYTES, packetEncryptor, body));
  }

  private static Body body(PacketHeader header, List<EncodedMessage> messages) {
    return new Body(header.encode(), Optional.empty(), messages);
  }

  /// The part of a packet that can be encrypted.
  private record Body(
      PacketProto.Header header, Optional<PacketProto.Hello> hello, List<EncodedMessage> messages) {

    int size() {
      int size =
          CodedOutputStream.computeMessageSize(PacketProto.Packet.HEADER_FIELD_NUMBER, header);
      if (hello.isPresent()) {
        size +=
            CodedOutputStream.computeMessageSize(
                PacketProto.Packet.HELLO_FIELD_NUMBER, hello.get());
      }
      for (EncodedMessage message : messages) {
        size += message.bytes();
      }
      return size;
    }

    void write(byte[] bytes, int offset, int size) {
      try {
        var out = CodedOutputStream.newInstance(bytes, offset, size);
        out.writeMessage(PacketProto.Packet.HEADER_FIELD_NUMBER, header);
        if (hello.isPresent()) {
          out.writeMessage(PacketProto.Packet.HELLO_FIELD_NUMBER, hello.get());
        }
        for (EncodedMessage message : messages) {
          out.writeMessage(PacketProto.Packet.MESSAGES_FIELD_NUMBER, message.wire());
        }
        out.checkNoSpaceLeft();
      } catch (IOException e) {
        throw new UncheckedIOException("the array has the exact size", e);
      }
    }
  }

  private static byte[] write(int offset, PacketEncryptor packetEncryptor, Body body) {
    int size = body.size();
    byte kind = packetEncryptor.takeKey();
    boolean isEncrypted = kind != EncryptionHeader.UNENCRYPTED;
    int head = isEncrypted ? EncryptionHeader.HEAD_BYTES : FRAME_BYTES;
    int tail = isEncrypted ? EncryptionHeader.TAG_BYTES : 0;
    var bytes = new byte[offset + head + size + tail];
    bytes[offset] = MAGIC_1;
    bytes[offset + 1] = MAGIC_2;
    bytes[offset + 2] = VERSION;
    bytes[offset + 3] = kind;
    body.write(bytes, offset + head, size);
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
  /// @param bytes one packet without its length; must not change afterwards
  /// @param cluster a hash of this cluster's name
  /// @param packetOpener decrypts the packet
  public static DecodedPacket decode(byte[] bytes, long cluster, PacketOpener packetOpener) {
    try {
      checkFrame(bytes);
      PacketOpener.Opened opened = packetOpener.open(bytes);
      unless(opened.size() <= WireLimits.MAP_PACKET_BYTES, "too-large");
      PacketProto.Packet packet = parse(opened);
      unless(packet.getHeader().getCluster() == cluster, "foreign-cluster");
      PacketHeader header = PacketHeader.decode(packet.getHeader());
      unless(opened.isOf(header), "malformed");
      return decode(packet, header, opened.size());
    } catch (UndecodableException e) {
      return new DecodedPacket.Rejected(e.getMessage());
    } catch (InvalidProtocolBufferException _) {
      return new DecodedPacket.Rejected("malformed");
    } catch (IOException e) {
      throw new UncheckedIOException("an array is read without I/O", e);
    }
  }

  private static void checkFrame(byte[] bytes) throws UndecodableException {
    unless(bytes.length >= FRAME_BYTES, "short");
    unless(bytes[0] == MAGIC_1 && bytes[1] == MAGIC_2, "magic");
    unless(bytes[2] == VERSION, OTHER_VERSION);
    unless(bytes.length <= WireLimits.ENCRYPTED_PACKET_BYTES, "too-large");
  }

  private static PacketProto.Packet parse(PacketOpener.Opened opened) throws IOException {
    byte[] bytes = opened.bytes();
    CodedInputStream body =
        UnsafeByteOperations.unsafeWrap(bytes, opened.from(), bytes.length - opened.from())
            .newCodedInput();
    body.enableAliasing(true);
    return PacketProto.Packet.parseFrom(body);
  }

  private static DecodedPacket decode(PacketProto.Packet packet, PacketHeader header, int size)
      throws UndecodableException {
    var envelopes = new ArrayList<Envelope>(packet.getMessagesCount());
    int skipped = 0;
    for (PacketProto.Message wire : packet.getMessagesList()) {
      unless(size <= WireLimits.PACKET_BYTES || wire.hasMap(), "too-large");
      try {
        envelopes.add(header.envelope(EncodedMessage.decode(wire)));
      } catch (UndecodableException e) {
        if (!e.isNewer()) {
          throw e;
        }
        skipped++;
      }
    }
    Optional<Address> hello =
        packet.hasHello()
            ? Optional.of(ModelCodec.decode(packet.getHello().getAddress()))
            : Optional.empty();
    return new DecodedPacket.Packet(header, hello, envelopes, skipped);
  }
}
