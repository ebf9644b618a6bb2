package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.model.Key;
import java.util.List;

/// What a node knew of its replicas when it stopped, so that its next start need not read them
/// (decision 0077). It is the last write of its run.
///
/// @param run the run that it ended. It is true only at the start of the next one (!)
/// @param lastScrubbed the partition behind which the scrub goes on; -1 to begin with the first
/// @param replicas those whose sums were known
public record SavedReplicas(long run, int lastScrubbed, List<Entry> replicas) {

  /// One replica.
  ///
  /// @param epoch that of the voters, for which the sums were made
  /// @param loose how many registers are tombstones, or have a promise above their record
  /// @param keys how many keys have a value
  /// @param bytes about how many bytes these take
  /// @param suspects keys in which the other voters may differ
  public record Entry(
      int partition,
      long epoch,
      BucketSums sums,
      long loose,
      long keys,
      long bytes,
      List<Key> suspects) {}
}
