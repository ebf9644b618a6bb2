package io.trefoil.core.pacing;

/// The kinds of background work, the most urgent first.
public enum WorkKind {
  /// Copying partitions to nodes that have newly become their voters.
  MISSING(32, "partitions"),
  /// Comparisons of replicas that may differ.
  DIFFERING(8, "partitions"),

  /// Removing expired values. Their number is unknown, so the backlog is how far the sweep is
  /// behind.
  EXPIRY(4, "seconds"),
  /// Repairing single keys that a voter may have missed. The weight is low, because a comparison
  /// fixes the same keys at less cost.
  PENDING(2, "keys"),
  /// The erasure of surplus replicas.
  ERASURE(2, "partitions"),
  /// The removal of tombstones and promises that were left over.
  ORPHANS(1, "keys"),
  /// The regular check of all replicas.
  SCRUB(1, "partitions");

  /// Kinds that work at the same time divide the share in these proportions.
  final int weight;

  /// The unit of this kind's backlog.
  public final String unit;

  WorkKind(int weight, String unit) {
    this.weight = weight;
    this.unit = unit;
  }
}
