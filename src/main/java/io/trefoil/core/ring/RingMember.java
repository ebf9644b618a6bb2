package io.trefoil.core.ring;

import io.trefoil.core.model.NodeId;

/// A node as the ring needs it.
///
/// @param id gives the places of its virtual nodes
/// @param zone its failure domain; empty if there is none
/// @param machine the computer that it runs on; empty if it has one of its own
/// @param weight its share relative to others, above 0
public record RingMember(NodeId id, String zone, String machine, int weight) {

  /// A name that two nodes have in common only if they share a machine.
  public String machineOrOwn() {
    return machine.isEmpty() ? " " + id : machine;
  }
}
