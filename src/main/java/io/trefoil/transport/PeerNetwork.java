package io.trefoil.transport;

import io.trefoil.core.model.Address;
import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Envelope;
import io.trefoil.transport.message.PacketListener;
import io.trefoil.transport.message.TransportSettings;
import io.trefoil.transport.message.TransportStats;
import io.vertx.core.Context;
import io.vertx.core.Future;

/// A node's connection to its peers. Its sockets are served by the node's event loop ([Transport]),
/// or by one of their own ([TransportLoop]). In both cases it is used on the node's loop, and calls
/// back there.
public sealed interface PeerNetwork permits Transport, TransportLoop {

  /// The most event loops of a node: its own, and one for the sockets.
  int MOST_LOOPS = 2;

  /// Binds the sockets. No message is delivered before [#start].
  ///
  /// @param node the event loop that hosts the node
  /// @param loops 1 or [#MOST_LOOPS]
  /// @return fails as [Transport#open] does
  static Future<? extends PeerNetwork> open(Context node, TransportSettings settings, int loops) {
    return loops == 1 ? Transport.open(node, settings) : TransportLoop.open(node, settings);
  }

  /// The address at which peers reach this node: [TransportSettings#advertise], with the actual
  /// port.
  Address address();

  /// Starts delivery. Packets that arrived before are dropped.
  ///
  /// @param packetListener must not throw
  void start(PacketListener packetListener);

  /// Sends a message, which may be lost. A message to this node itself is delivered later, without
  /// the network.
  void send(Peer to, Envelope envelope);

  /// Runs a task on the node's loop, after all messages that were read so far. It is late if the
  /// loop of the sockets is behind.
  void afterReading(Runnable task);

  /// What was sent and received so far. Can be called on any thread.
  TransportStats stats();

  /// Closes the sockets and all streams.
  Future<Void> close();
}
