package io.trefoil.core.model.report;

import io.trefoil.core.model.NodeId;

/// A live member to which the network does not carry a node's packets
/// (docs/internals/transport.md).
///
/// @param protocol what does not get through
public record BlockedPeer(NodeId peer, IpProtocol protocol) {

  /// The maximum number in one report, so that a report without lists fits into a datagram.
  public static final int MAX_REPORTED = 100;

  /// The two ways in which packets travel between nodes.
  public enum IpProtocol {
    /// The member answers datagrams, but large packets do not reach it over a stream.
    TCP,
    /// The member answers no datagram. Whether streams reach it is unknown.
    UDP
  }
}
