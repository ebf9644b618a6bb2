package io.trefoil.transport.stream;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.transport.message.PacketReceiver;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import io.trefoil.wire.codec.WireLimits;
import io.trefoil.wire.packet.DecodedPacket;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.Optional;
import java.util.OptionalLong;

/// A stream that a peer opened. Its first packet must be a hello, with the sender and the address
/// for answers. A stream that begins otherwise, or that cannot be split into packets, is closed.
/// The hello is small, so a sender without the cluster's key can make this node keep little.
public final class IncomingStream {

  /// The size of the largest hello: the header, an address, and what encryption adds.
  static final int HELLO_BYTES = 1 << 10;

  private final PacketReceiver packetReceiver;
  private final NetSocket socket;
  private final FrameReader frames = new FrameReader(this::packet, HELLO_BYTES);
  private Optional<Peer> sender = Optional.empty();
  private long lastPacketNanos = System.nanoTime();
  private boolean rejected;

  /// A new stream.
  ///
  /// @param packetReceiver takes its packets
  public IncomingStream(PacketReceiver packetReceiver, NetSocket socket) {
    this.packetReceiver = packetReceiver;
    this.socket = socket;
  }

  /// Whether the hello has arrived.
  public boolean isOpen() {
    return sender.isPresent();
  }

  /// The node that opened the stream; empty before the hello.
  Optional<NodeId> sender() {
    return sender.map(Peer::id);
  }

  /// When the last whole packet arrived, by [System#nanoTime].
  long lastPacketNanos() {
    return lastPacketNanos;
  }

  /// The memory of the packet that has arrived in part; 0 between two packets.
  long partialBytes() {
    return frames.partialBytes();
  }

  /// When that packet began, by [System#nanoTime].
  long packetSince() {
    return frames.packetSince();
  }

  /// When data of a large packet last arrived, as in [FrameReader#largeNanos].
  OptionalLong largeNanos() {
    return frames.largeNanos();
  }

  /// Reads the next bytes.
  public void read(Buffer bytes) {
    if (!rejected && !frames.read(bytes)) {
      reject("framing");
    }
  }

  private void packet(byte[] bytes) {
    if (rejected) {
      return;
    }
    switch (packetReceiver.decode(SocketKind.STREAM, bytes)) {
      case DecodedPacket.Rejected(String reason) -> reject(reason);
      case DecodedPacket.Packet packet when sender.isPresent() -> continued(packet, sender.get());
      case DecodedPacket.Packet packet -> opened(packet);
    }
  }

  private void opened(DecodedPacket.Packet packet) {
    if (packet.hello().isEmpty()) {
      reject("no-hello");
      return;
    }
    var peer = new Peer(packet.header().from(), packet.hello().get());
    sender = Optional.of(peer);
    frames.allow(WireLimits.ENCRYPTED_PACKET_BYTES);
    packetReceiver.deliver(peer, packet);
  }

  private void continued(DecodedPacket.Packet packet, Peer peer) {
    if (packet.header().from().equals(peer.id())) {
      lastPacketNanos = System.nanoTime();
      packetReceiver.deliver(peer, packet);
    } else {
      reject("other-sender");
    }
  }

  private void reject(String reason) {
    rejected = true;
    packetReceiver.reject(reason, socket.remoteAddress().hostAddress());
    socket.close();
  }
}
