package io.trefoil.transport;

import io.trefoil.core.model.Address;
import io.trefoil.transport.message.OutgoingMessage;
import io.trefoil.transport.message.PacketBatch;
import io.trefoil.transport.stream.OutgoingStream;
import io.trefoil.wire.packet.PacketEncryptor;
import java.util.ArrayList;
import java.util.List;

/// Sends messages to one destination. Messages sent in one iteration of the event loop are
/// collected and leave together at its end, in as few datagrams as possible. Messages larger than a
/// datagram use the stream, and so do those for which the [TokenBucket] has no token.
final class PeerChannel {

  private final Address destination;
  private final DatagramSender datagramSender;
  private final OutgoingStream stream;
  private final PacketEncryptor packetEncryptor;
  private final TokenBucket pacer = new TokenBucket(System.nanoTime());
  private final List<OutgoingMessage> collected = new ArrayList<>();
  private boolean used;

  /// A channel over the node's sockets.
  ///
  /// @param packetEncryptor encrypts the datagrams
  PeerChannel(
      Address destination,
      DatagramSender datagramSender,
      OutgoingStream stream,
      PacketEncryptor packetEncryptor) {
    this.destination = destination;
    this.datagramSender = datagramSender;
    this.stream = stream;
    this.packetEncryptor = packetEncryptor;
  }

  /// Adds a message to the current iteration.
  ///
  /// @return whether it is the first message of the iteration
  boolean collect(OutgoingMessage message) {
    used = true;
    collected.add(message);
    return collected.size() == 1;
  }

  /// Sends the messages of the iteration.
  void flush() {
    long nowNanos = System.nanoTime();
    PacketBatch batch = null;
    for (OutgoingMessage message : collected) {
      if (batch != null && batch.isFor(message) && message.fitsBeside(batch.bytes())) {
        batch.add(message);
      } else if (goesByDatagram(message, nowNanos)) {
        send(batch);
        batch = new PacketBatch(message);
      } else {
        stream.send(message);
      }
    }
    send(batch);
    collected.clear();
    stream.flush();
  }

  private boolean goesByDatagram(OutgoingMessage message, long nowNanos) {
    return message.fitsBeside(0) && (message.isUrgent() || pacer.take(nowNanos));
  }

  private void send(PacketBatch batch) {
    if (batch != null) {
      datagramSender.send(destination, batch.datagram(packetEncryptor));
    }
  }

  /// Whether nothing was sent since the last call, and the stream is closed.
  boolean isIdle() {
    boolean idle = !used && stream.isIdle();
    used = false;
    return idle;
  }

  void resetStream() {
    stream.reset();
  }

  void close() {
    stream.close();
  }
}
