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

  public void add(OutgoingMessage message) {
    messages.add(message.encoded());
    bytes += message.bytes();
    last = message;
  }

  public int bytes() {
    return bytes;
  }

  public boolean isFor(OutgoingMessage message) {
    return last.to().equals(message.to());
  }

  public byte[] datagram(PacketEncryptor packetEncryptor) {
    return PacketCodec.encode(packetEncryptor, last.header(), messages);
  }

  public byte[] streamed(PacketEncryptor packetEncryptor) {
    return PacketCodec.encodeForStream(packetEncryptor, last.header(), messages);
  }
}
