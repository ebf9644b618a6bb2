package io.trefoil.core.model;

/// The state of a partition's replicas, from best to worst. Messages and the API use the positions.
public enum PartitionCondition {
  /// Its replicas are in their place, complete and equal.
  FULLY_REPLICATED,
  /// It has enough replicas, but they are not all compared yet, or not all in their place.
  UNVERIFIED,
  /// It has a quorum, but fewer complete replicas than wanted.
  UNDER_REPLICATED,
  /// No quorum of its voters answers.
  UNAVAILABLE
}
