package io.trefoil.core.ring;

import io.trefoil.core.model.NodeId;

/// A node as the ring needs it.
///
/// @param id gives the places of its virtual nodes
/// @param zone its failure domain; empty if there is none
/// @param weight its share relative to others, above 0
public record RingMember(NodeId id, String zone, int weight) {}
