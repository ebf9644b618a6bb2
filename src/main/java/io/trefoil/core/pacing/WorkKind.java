package io.trefoil.core.pacing;

/// The kinds of background work, the most urgent first.
public enum WorkKind {
  /// Replicas for new voters.
  MISSING(32, "partitions"),
  /// Comparisons of replicas that may differ.
  DIFFERING(8, "partitions"),

  /// The removal of expired values. Nobody counts them, so the backlog is the sweep's delay.
  EXPIRY(4, "seconds"),
  /// Repairs of keys that a voter may have missed. A comparison does the same at less cost.
  PENDING(2, "keys"),
  /// The erasure of surplus replicas.
  ERASURE(2, "partitions"),
  /// The removal of tombstones and promises that were left over.
  ORPHANS(1, "keys"),
  /// The regular check of all replicas.
  SCRUB(1, "partitions");

  /// Kinds that work at the same time divide the share in these proportions.
  final int weight;

  /// In what its backlog is measured.
  public final String unit;

  WorkKind(int weight, String unit) {
    this.weight = weight;
    this.unit = unit;
  }
}
