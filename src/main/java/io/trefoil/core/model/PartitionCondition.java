package io.trefoil.core.model;

/// The state of a partition's replicas, from best to worst. Messages and the API use the ordinals,
/// so the order of the constants must not change.
public enum PartitionCondition {
  /// The replicas are on the intended nodes, and are complete and equal.
  FULLY_REPLICATED,
  /// There are enough replicas, but not all have been compared yet, or not all are on the intended
  /// nodes.
  UNVERIFIED,
  /// A quorum is available, but there are fewer complete replicas than the replication factor.
  UNDER_REPLICATED,
  /// Too few voters answer for a quorum.
  UNAVAILABLE
}
