package io.trefoil.runtime.view;

import io.trefoil.runtime.view.ClusterView.PartitionCounts;

/// The state of the cluster's partitions, as one node knows it.
///
/// @param epoch the cluster map's version; 0 while none is known
/// @param stable whether every partition is fully replicated, no node has a surplus replica, and
///   none is starting
/// @param partitions how many partitions are in which state
public record Stability(long epoch, boolean stable, PartitionCounts partitions) {

  /// Before a map is known.
  public static final Stability UNKNOWN = new Stability(0, false, PartitionCounts.NONE);
}
