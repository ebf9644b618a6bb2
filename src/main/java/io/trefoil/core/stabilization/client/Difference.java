package io.trefoil.core.stabilization.client;

import io.trefoil.core.model.Key;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// What may still differ between a replica and its source, as the comparisons of one session narrow
/// it down. Fetching a bucket makes the source go through its whole replica. So the keys that
/// either side suspects are fetched first, and the sums are compared again.
///
/// A bucket is done when its sums were equal once. Only keys that were fetched in this session are
/// left out of the sums (!). So each key of that bucket was fetched or found equal, whether the
/// suspects were right or not.
final class Difference {

  /// Writes may bring new suspects for ever.
  private static final int MAX_COMPARISONS = 16;

  private final Set<Key> fetched = new LinkedHashSet<>();
  private long mask = -1;
  private int comparisons;

  /// How many comparisons have brought neither an equal bucket nor a new suspect.
  private int fruitless;

  private boolean provesEqual = true;

  /// The buckets that were never equal, one bit each.
  long mask() {
    return mask;
  }

  /// Takes the result of a comparison.
  ///
  /// @return the keys that must be fetched before the next one
  List<Key> narrow(long differing, Collection<Key> suspects) {
    long before = mask;
    mask &= differing;
    fetched.removeIf(key -> !BucketSums.isIn(mask, key));
    List<Key> wanted =
        suspects.stream()
            .filter(key -> BucketSums.isIn(mask, key) && !fetched.contains(key))
            .toList();
    fetched.addAll(wanted);
    comparisons++;
    fruitless += mask == before && wanted.isEmpty() ? 1 : 0;
    return wanted;
  }

  /// Whether the suspects do not explain it, so that whole buckets must be fetched.
  boolean needsBuckets() {
    return mask == BucketSums.IDEMPOTENCY_ROWS
        || fruitless > 1
        || comparisons == MAX_COMPARISONS
        || fetched.size() > StabilizationMessage.MAX_KEYS;
  }

  /// Chooses the keys that the next comparison leaves out. At first these are the busy ones, which
  /// may never be equal. If that does not help, the source may be behind, and all are left out.
  ///
  /// @param isBusy whether a key has become pending here since the session began
  List<Key> leaveOut(Predicate<Key> isBusy) {
    List<Key> without = fetched.stream().filter(key -> fruitless > 0 || isBusy.test(key)).toList();
    provesEqual &= without.stream().allMatch(isBusy);
    return without;
  }

  /// Whether equal sums also show that the source has all that was here when the session began,
  /// except for keys that stay pending.
  boolean provesEqual() {
    return provesEqual;
  }
}
