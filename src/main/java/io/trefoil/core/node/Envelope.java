package io.trefoil.core.node;

import io.trefoil.core.clock.ClockReading;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;

/// A message between nodes, together with the header that every packet has.
///
/// @param version the [ClusterVersion] that the receiver must understand; otherwise it drops the
///   packet unread
/// @param cluster the hash of the cluster's name. Packets of another cluster are rejected
/// @param from the sender
/// @param run the number of the sender's current run, which rises with each start
/// @param origin the [fingerprint][io.trefoil.core.model.Address#fingerprint] of the address that
///   the sender advertises; 0 if it is not known. It tells a node from its clone. The source of a
///   datagram cannot do that, because a router may have changed it
/// @param to the receiver; [NodeId#NONE] for whichever node is at the address
/// @param epoch the epoch of the sender's map, by which the receiver notices a newer map; 0 without
///   a map
/// @param at the sender's hybrid time
/// @param clocks the readings from which the receiver estimates the sender's clock
/// @param message the content
public record Envelope(
    int version,
    long cluster,
    NodeId from,
    long run,
    int origin,
    NodeId to,
    long epoch,
    HybridTimestamp at,
    ClockReading clocks,
    Message message) {

  /// An envelope of the oldest version, without an origin.
  public Envelope(
      long cluster,
      NodeId from,
      long run,
      NodeId to,
      long epoch,
      HybridTimestamp at,
      ClockReading clocks,
      Message message) {
    this(ClusterVersion.OLDEST, cluster, from, run, 0, to, epoch, at, clocks, message);
  }
}
