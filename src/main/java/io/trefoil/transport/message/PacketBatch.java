package io.trefoil.transport.message;

import io.trefoil.wire.packet.EncodedMessage;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketEncryptor;
import java.util.ArrayList;
import java.util.List;

/// Messages that share one packet, all for the same node.
///
/// The packet's header has the epoch and the time of the last message. They describe the sender,
/// not the message, and the last message has the sender's latest state.
public final class PacketBatch {

  private final List<EncodedMessage> messages = new ArrayList<>();
  private OutgoingMessage last;
  private int bytes;

  /// A batch that begins with one message.
  public PacketBatch(OutgoingMessage first) {
    add(first);
  }

  /// Appends a message. The caller must have checked that it is for the same node ([#isFor]), and
  /// that the packet has room.
  public void add(OutgoingMessage message) {
    messages.add(message.encoded());
    bytes += message.bytes();
    last = message;
  }

  /// The total size of the encoded messages in bytes, without the packet's header.
  public int bytes() {
    return bytes;
  }

  /// Whether this batch goes to the same node as the message, in the same version.
  public boolean isFor(OutgoingMessage message) {
    return last.to().equals(message.to())
        && last.envelope().version() == message.envelope().version();
  }

  /// Encodes the batch as one packet for a datagram.
  public byte[] datagram(PacketEncryptor packetEncryptor) {
    return PacketCodec.encode(packetEncryptor, last.header(), messages);
  }

  /// Encodes the batch as one packet for a stream, preceded by its length.
  public byte[] streamed(PacketEncryptor packetEncryptor) {
    return PacketCodec.encodeForStream(packetEncryptor, last.header(), messages);
  }
}
