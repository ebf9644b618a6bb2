package io.trefoil.core.stabilization.client;

import io.trefoil.core.model.Key;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Narrows down, over the comparisons of one session, where the local replica differs from the
/// source's.
///
/// Fetching a whole bucket makes the source scan its whole replica. Usually only a few keys differ,
/// and one of the two nodes knows them as *suspects*. So the session fetches the suspects by name
/// and compares again. It fetches whole buckets only if that does not help.
///
/// A key that is written all the time may never be equal at the moment of a comparison. The same
/// holds for a key in which the source is behind. So keys that the session has already fetched may
/// be left out of the next checksums.
///
/// ## Why wrong suspects do no harm
///
/// A bucket is finished once its checksums were equal in one comparison. Only keys that this
/// session has fetched are ever left out. So every key of a finished bucket was either fetched or
/// found equal, whatever the suspects were
/// (`CleanRestartTest.anOverflowEndsAlthoughOneKeyIsNeverEqual` shows the case of a busy key).
final class Difference {

  /// The limit on comparisons in one session, because ongoing writes can bring new suspects
  /// forever.
  private static final int MAX_COMPARISONS = 16;

  /// The keys in unfinished buckets that this session has fetched, or is about to fetch.
  private final Set<Key> fetched = new LinkedHashSet<>();

  private long mask = -1;
  private int comparisons;

  /// How many comparisons have neither finished a bucket nor brought a new suspect.
  private int fruitless;

  private boolean provesEqual = true;

  /// The mask of the buckets that have not been equal in any comparison yet.
  long mask() {
    return mask;
  }

  /// Records the result of a comparison.
  ///
  /// @param differing the mask of the buckets whose checksums differed
  /// @param suspects the suspects of both nodes
  /// @return the suspects that the caller must fetch before it compares again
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

  /// Whether to give up on suspects and fetch the remaining buckets whole. That is so if only the
  /// rows of the idempotency tables differ, which are never suspects; if the suspects do not
  /// explain the difference; or if there are too many of them.
  boolean needsBuckets() {
    return mask == BucketSums.IDEMPOTENCY_ROWS
        || fruitless > 1
        || comparisons == MAX_COMPARISONS
        || fetched.size() > StabilizationMessage.MAX_KEYS;
  }

  /// Chooses the keys that the next comparison leaves out. At first these are only the fetched keys
  /// that are being written. After a fruitless comparison they are all fetched keys, because the
  /// source may be the one that is behind.
  ///
  /// @param isBusy whether a key has become pending here since the session began
  List<Key> leaveOut(Predicate<Key> isBusy) {
    List<Key> without = fetched.stream().filter(key -> fruitless > 0 || isBusy.test(key)).toList();
    provesEqual &= without.stream().allMatch(isBusy);
    return without;
  }

  /// Whether equal checksums also prove that the source has what this node had when the session
  /// began, so that pending keys may be cleared.
  ///
  /// Equal checksums say nothing about a key that was left out. That is harmless if the key has
  /// become pending again, because it then stays pending. Any other key that was left out may be
  /// missing on the source.
  boolean provesEqual() {
    return provesEqual;
  }
}
