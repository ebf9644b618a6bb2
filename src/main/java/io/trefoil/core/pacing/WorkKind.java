package io.trefoil.core.pacing;

import java.time.Duration;

/// The kinds of background work, the most urgent first.
public enum WorkKind {
  /// Copying partitions to nodes that have newly become their voters.
  MISSING(32, "partitions"),
  /// Comparisons of replicas that may differ. After a short outage there is little to do, and the
  /// next step of a rolling restart waits for it, so this kind has a burst.
  DIFFERING(8, "partitions", Duration.ofSeconds(10)),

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

  /// How long this kind may work without pauses after a long rest.
  final long burstNanos;

  WorkKind(int weight, String unit) {
    this(weight, unit, Duration.ZERO);
  }

  WorkKind(int weight, String unit, Duration burst) {
    this.burstNanos = burst.toNanos();
    this.weight = weight;
    this.unit = unit;
  }
}
