package io.trefoil.core.stabilization.copy;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ByPartition;
import io.trefoil.core.register.protocol.LocalCopies;
import io.trefoil.core.ring.Token;
import io.trefoil.core.stabilization.protocol.BucketSums;
import java.util.Optional;

/// The sums of this node's copies. They are read from disk once, and then follow every write, so
/// that a comparison need not read the copy again (decision 0044). They are forgotten when the
/// voters change, and at each scrub.
public final class KeptSums implements LocalCopies.WriteListener {

  private static final long[] UNKNOWN = {};

  private final ByPartition<Copy> copies = new ByPartition<>(Copy::new);

  /// What is known of one partition. The sums include the writes that are not durable yet.
  private static final class Copy {
    long[] sums = UNKNOWN;

    /// That of the voters. It decides which promises count.
    long epoch;

    long begunWrites;
    long durableWrites;
  }

  /// The sums of a copy. Empty if they are not known, or while a write of that copy is not durable:
  /// other nodes must not rely on what a crash can undo (!).
  public Optional<BucketSums> find(int partition) {
    Copy copy = of(partition);
    return copy.sums != UNKNOWN && copy.durableWrites == copy.begunWrites
        ? Optional.of(BucketSums.of(copy.sums))
        : Optional.empty();
  }

  /// How many writes of a copy have begun in this run.
  public long writes(int partition) {
    return of(partition).begunWrites;
  }

  /// Keeps sums that were read from disk, unless the copy was written meanwhile. The disk may or
  /// may not have shown such a write.
  ///
  /// @param writes the result of [#writes] when the reading began
  public void keep(int partition, long epoch, long writes, BucketSums sums) {
    Copy copy = of(partition);
    if (copy.begunWrites == writes) {
      copy.sums = sums.toArray();
      copy.epoch = epoch;
    }
  }

  /// Forgets the sums of a copy, so that its next comparison reads the disk.
  public void forget(int partition) {
    of(partition).sums = UNKNOWN;
  }

  @Override
  public void writeBegan(int partition, Key key, Register before, Register after) {
    Copy copy = of(partition);
    copy.begunWrites++;
    if (copy.sums != UNKNOWN) {
      long token = Token.of(key);
      copy.sums[BucketSums.bucket(token)] +=
          BucketSums.hash(token, after.copiedIn(copy.epoch))
              - BucketSums.hash(token, before.copiedIn(copy.epoch));
    }
  }

  @Override
  public void writeEnded(int partition) {
    of(partition).durableWrites++;
  }

  private Copy of(int partition) {
    return copies.of(partition);
  }
}
