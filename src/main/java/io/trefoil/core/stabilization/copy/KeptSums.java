package io.trefoil.core.stabilization.copy;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ByPartition;
import io.trefoil.core.register.protocol.LocalCopies;
import io.trefoil.core.ring.Token;
import io.trefoil.core.stabilization.protocol.BucketSums;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The sums of this node's copies. They are read from disk once, and then follow every write, so
/// that a comparison need not read the copy again (decision 0044). They are forgotten at each
/// scrub. A clean stop saves them (decision 0077).
public final class KeptSums implements LocalCopies.WriteListener {

  private static final long[] UNKNOWN = {};

  private final ByPartition<Copy> copies = new ByPartition<>(Copy::new);

  /// What is known of one partition. The sums include the writes that are not durable yet.
  private static final class Copy {
    long[] sums = UNKNOWN;

    /// That of the voters. It decides which promises count.
    long epoch;

    /// How many registers are [loose][CopyDigest#loose(Key, Register)], if the sums are known.
    long loose;

    long begunWrites;
    long durableWrites;

    /// Those that are being read.
    final List<CopyDigest> digests = new ArrayList<>(0);
  }

  /// The sums of a copy. Empty if they are not known, or while a write of that copy is not durable:
  /// other nodes must not rely on what a crash can undo (!).
  public Optional<BucketSums> find(int partition) {
    Copy copy = of(partition);
    return copy.durableWrites == copy.begunWrites ? latest(partition) : Optional.empty();
  }

  /// The sums that a copy has once all its writes are durable; empty if they are not known.
  Optional<BucketSums> latest(int partition) {
    return Optional.of(of(partition).sums).filter(sums -> sums != UNKNOWN).map(BucketSums::of);
  }

  /// How many writes of a copy have begun in this run.
  public long writes(int partition) {
    return of(partition).begunWrites;
  }

  long loose(int partition) {
    return of(partition).loose;
  }

  /// Keeps the sums that a copy had when this run began, unless it was written since.
  void startWith(int partition, long epoch, BucketSums sums, long loose) {
    Copy copy = of(partition);
    if (copy.begunWrites == 0) {
      copy.sums = sums.toArray();
      copy.loose = loose;
      copy.epoch = epoch;
    }
  }

  /// Follows a change of the voters. A copy with loose registers must be read again (!).
  void enter(int partition, long epoch) {
    Copy copy = of(partition);
    if (copy.epoch != epoch) {
      copy.epoch = epoch;
      copy.digests.clear();
      copy.sums = copy.loose == 0 ? copy.sums : UNKNOWN;
    }
  }

  /// Begins to find the sums that a copy has now, without some keys.
  CopyDigest begin(int partition, List<Key> without) {
    var digest = new CopyDigest(partition, of(partition).epoch, latest(partition), without);
    of(partition).digests.add(digest);
    return digest;
  }

  /// The last part for a digest was read.
  ///
  /// @return whether it has read the whole copy, whose sums are kept from now on
  boolean end(CopyDigest digest) {
    Copy copy = of(digest.partition);
    boolean isKept = copy.digests.remove(digest) && digest.isWhole();
    if (isKept) {
      copy.sums = digest.latest;
      copy.loose = digest.loose;
    }
    return isKept;
  }

  /// Forgets the sums of a copy, so that its next comparison reads the disk.
  public void forget(int partition) {
    of(partition).sums = UNKNOWN;
  }

  @Override
  public void writeBegan(int partition, Key key, Register before, Register after) {
    Copy copy = of(partition);
    copy.begunWrites++;
    for (CopyDigest digest : copy.digests) {
      digest.writeBegan(key, before, after);
    }
    if (copy.sums != UNKNOWN) {
      long token = Token.of(key);
      copy.loose += CopyDigest.loose(key, after) - CopyDigest.loose(key, before);
      copy.sums[BucketSums.bucket(key, token)] +=
          BucketSums.hash(token, after.copiedIn(copy.epoch))
              - BucketSums.hash(token, before.copiedIn(copy.epoch));
    }
  }

  @Override
  public void writeEnded(int partition) {
    of(partition).durableWrites++;
  }

  @Override
  public void erased(int partition) {
    Copy copy = of(partition);
    copy.digests.clear();
    copy.sums = BucketSums.EMPTY.toArray();
    copy.loose = 0;
  }

  private Copy of(int partition) {
    return copies.of(partition);
  }
}
