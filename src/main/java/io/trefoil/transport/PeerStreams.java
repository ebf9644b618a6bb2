package io.trefoil.transport;

import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import java.time.Duration;
import java.util.Optional;

/// The streams of a node, for checking whether they work. Used on the transport's event loop.
public interface PeerStreams {

  /// How long ago data of a packet that is larger than a TCP segment last arrived from a node. The
  /// packet need not be complete. Empty if none of that node's open streams has carried one.
  Optional<Duration> sinceLargePacket(NodeId sender);

  /// Gives up the connection to a destination, if there is one. What was written to it may be lost.
  /// The next message opens a new connection.
  void resetStream(Address destination);
}
