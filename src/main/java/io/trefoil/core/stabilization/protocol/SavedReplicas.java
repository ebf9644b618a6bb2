package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.register.protocol.KeyTotals;
import java.util.List;

/// What a node saves about its replicas at a clean stop, so that it need not read them all at the
/// next start (docs/internals/stabilization.md). It must be the last write of the run.
///
/// @param run the number of the run that saved it. Only the next run may use it, because that run's
///   writes make it obsolete (`Rule.USE_SAVED_SUMS_ONCE`)
/// @param lastScrubbed the partition after which the scrub continues; -1 to start with the first
/// @param replicas the replicas whose checksums were known
public record SavedReplicas(long run, int lastScrubbed, List<Entry> replicas) {

  /// The saved state of one replica.
  ///
  /// @param epoch the partition's epoch for which the checksums were computed
  /// @param loose the number of registers that are tombstones, or have a promise above their
  ///   record. Unless it is 0, the checksums cannot be used in another epoch
  /// @param keys the number of keys with a value
  /// @param bytes the approximate size of these keys and their values
  /// @param suspects keys in which other voters are likely to differ
  public record Entry(
      int partition,
      long epoch,
      BucketSums sums,
      long loose,
      KeyTotals totals,
      long keys,
      long bytes,
      List<Key> suspects) {}
}
