package io.trefoil.core.register;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.OnePartition;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;

/// A cluster with one partition, as one host of a test network sees it.
interface SinglePartition extends OnePartition {

  /// The host with this id.
  MachineNetwork<?, ?, ?, ?>.Host host(NodeId node);

  @Override
  default Peer peer(NodeId node) {
    return host(node).peer();
  }
}
