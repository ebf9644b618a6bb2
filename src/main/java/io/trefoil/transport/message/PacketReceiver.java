package io.trefoil.transport.message;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Message;
import io.trefoil.transport.message.TransportCounters.Direction;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import io.trefoil.wire.packet.DecodedPacket;
import io.trefoil.wire.packet.PacketCodec;
import io.trefoil.wire.packet.PacketOpener;
import java.util.Optional;

/// Handles every packet that arrives, by datagram or stream: decodes, checks and counts it, and
/// delivers its messages to the node.
public final class PacketReceiver {

  private final long cluster;
  private final NodeId self;
  private final TransportCounters transportCounters;
  private final PacketOpener packetOpener;
  private final PeerMismatchLog mismatchLog;
  private Optional<PacketListener> packetListener = Optional.empty();

  /// A receiver that drops all packets until [#deliverTo] is called.
  public PacketReceiver(
      TransportSettings settings,
      TransportCounters transportCounters,
      PeerMismatchLog mismatchLog) {
    this.cluster = settings.cluster();
    this.self = settings.self();
    this.transportCounters = transportCounters;
    this.packetOpener = new PacketOpener(settings.keys());
    this.mismatchLog = mismatchLog;
  }

  /// Sets the listener that gets the messages.
  public void deliverTo(PacketListener target) {
    packetListener = Optional.of(target);
  }

  /// Decodes a packet and counts it.
  public DecodedPacket decode(SocketKind socketKind, byte[] bytes) {
    transportCounters.packet(Direction.IN, socketKind, bytes.length);
    return PacketCodec.decode(bytes, cluster, packetOpener);
  }

  /// Delivers the messages of a packet.
  ///
  /// @param from its sender, with the address for answers
  public void deliver(Peer from, DecodedPacket.Packet packet) {
    for (int i = 0; i < packet.skipped(); i++) {
      reject("unknown");
    }
    for (Envelope envelope : packet.envelopes()) {
      transportCounters.message(Direction.IN, envelope.message());
      deliver(from, envelope);
    }
  }

  /// Delivers a message, if it is for this node.
  public void deliver(Peer from, Envelope envelope) {
    if (!isForHere(envelope)) {
      reject("wrong-target");
    } else if (packetListener.isPresent()) {
      packetListener.get().messageReceived(from, envelope);
    }
  }

  /// Membership also gets messages for other nodes: it answers which node is at this address.
  private boolean isForHere(Envelope envelope) {
    return envelope.to().equals(self)
        || envelope.to().equals(NodeId.NONE)
        || envelope.message() instanceof Message.OfMembership;
  }

  /// Counts a dropped packet.
  ///
  /// @param host the host that it came from
  public void reject(String reason, String host) {
    if (PacketOpener.isKeyMismatch(reason) || PacketCodec.isVersionMismatch(reason)) {
      mismatchLog.add(reason, host, System.nanoTime());
    }
    reject(reason);
  }

  /// Counts a dropped packet or message.
  public void reject(String reason) {
    packetListener.ifPresent(target -> target.packetRejected(reason));
  }
}
