package io.trefoil.transport;

import io.trefoil.core.model.Address;
import io.trefoil.transport.message.AddressCache;
import io.trefoil.transport.message.TransportCounters;
import io.trefoil.transport.message.TransportCounters.Direction;
import io.trefoil.transport.message.TransportCounters.SocketKind;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.datagram.DatagramSocket;
import java.util.Optional;

/// Sends packets over the datagram socket.
final class DatagramSender {

  private final DatagramSocket socket;
  private final AddressCache addresses;
  private final TransportCounters transportCounters;
  private final Handler<Throwable> onFailure;

  /// A sender over a bound socket.
  DatagramSender(
      DatagramSocket socket, AddressCache addresses, TransportCounters transportCounters) {
    this.socket = socket;
    this.addresses = addresses;
    this.transportCounters = transportCounters;
    this.onFailure = _ -> transportCounters.dropped("send-failed", 1);
  }

  void send(Address destination, byte[] packet) {
    Optional<String> host = addresses.literal(destination.host());
    if (host.isEmpty()) {
      transportCounters.dropped("unresolved", 1);
      return;
    }
    transportCounters.packet(Direction.OUT, SocketKind.DATAGRAM, packet.length);
    socket.send(Buffer.buffer(packet), destination.port(), host.get()).onFailure(onFailure);
  }
}
