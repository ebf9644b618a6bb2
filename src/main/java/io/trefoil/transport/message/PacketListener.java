package io.trefoil.transport.message;

import io.trefoil.core.model.Peer;
import io.trefoil.core.node.Envelope;

/// Receives messages from peers, always on the same event loop.
public interface PacketListener {

  /// A message arrived. Messages for another node are dropped, except those of membership: it
  /// answers them.
  ///
  /// @param from the sender's id, as the packet names it, and the address for answers
  void messageReceived(Peer from, Envelope envelope);

  /// A packet or a message was dropped.
  ///
  /// @param reason a short label for the metric
  void packetRejected(String reason);
}
