package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.machine.Check;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.ring.RingPosition;
import java.util.Arrays;
import java.util.List;

/// A summary of a partition's replica in 64 numbers. Keys fall into buckets by their hash. Each
/// bucket has the sum of a hash of key and accepted ballot over its registers. The sums do not
/// depend on the order. Two replicas of which one lacks a register differ in that register's
/// bucket, except with a probability of 2^-64.
///
/// Tombstones count like values, because a replica that lacks a tombstone may hold the deleted
/// value (decision 0012). A promise also counts if it is above the record, or if there is no
/// record. It has a different hash than a record under the same ballot: one replica may have
/// accepted what another has only promised.
public final class BucketSums {

  /// The number of buckets: the number of bits of a `long`.
  public static final int BUCKETS = 64;

  /// The bit of the bucket that has the rows of the idempotency table, and nothing else. Rows are
  /// never pending, and each voter removes them at its own time. But they are stored side by side,
  /// so they can be fetched without going through the replica.
  public static final long IDEMPOTENCY_ROWS = 1;

  /// The sums of an empty replica.
  public static final BucketSums EMPTY = new BucketSums(new long[BUCKETS]);

  private final long[] sums;

  private BucketSums(long[] sums) {
    this.sums = sums;
  }

  /// Sums from their numbers, one for each bucket.
  public static BucketSums of(long[] sums) {
    Check.that(sums.length == BUCKETS, "there is one sum for each bucket");
    return new BucketSums(sums.clone());
  }

  /// The bucket of a key, 0 to 63.
  public static int bucket(Key key) {
    return bucket(key, RingPosition.of(key));
  }

  /// Whether a key is in one of some buckets, of which each has one bit.
  public static boolean isIn(long mask, Key key) {
    return (mask >>> bucket(key) & 1) == 1;
  }

  /// These sums with some more registers.
  public BucketSums plus(List<StoredRegister> registers) {
    long[] more = sums.clone();
    for (StoredRegister each : registers) {
      long position = RingPosition.of(each.key());
      more[bucket(each.key(), position)] += hash(position, each.register());
    }
    return new BucketSums(more);
  }

  /// The buckets in which two replicas differ, one bit each.
  public long differing(BucketSums other) {
    long mask = 0;
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      if (sums[bucket] != other.sums[bucket]) {
        mask |= 1L << bucket;
      }
    }
    return mask;
  }

  /// The numbers, one for each bucket.
  public long[] toArray() {
    return sums.clone();
  }

  /// The bucket of the key at this ring position.
  public static int bucket(Key key, long position) {
    return IdempotencyRow.isRow(key) ? 0 : 1 + Math.floorMod(position, BUCKETS - 1);
  }

  /// What a register adds to the sum of its bucket; 0 if it is empty.
  ///
  /// @param position the ring position of its key
  public static long hash(long position, Register register) {
    long hash = 0;
    if (register.record().isPresent()) {
      hash += hash(position, register.accepted());
    }
    if (register.promised().above(register.accepted())) {
      hash += hash(mix(position), register.promised());
    }
    return hash;
  }

  private static long hash(long position, Ballot ballot) {
    long hash = mix(position ^ ballot.epoch());
    hash = mix(hash ^ ballot.at().bits());
    hash = mix(hash ^ ballot.node().bits());
    return mix(mix(hash ^ ballot.draw()) ^ ballot.step());
  }

  /// Spreads every bit over all: the finalizer of splitmix64 (Steele, Lea, Flood, 2014).
  private static long mix(long bits) {
    long mixed = bits + 0x9e3779b97f4a7c15L;
    mixed = (mixed ^ mixed >>> 30) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
    return mixed ^ mixed >>> 31;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BucketSums same && Arrays.equals(sums, same.sums);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(sums);
  }

  @Override
  public String toString() {
    return "sums " + Integer.toHexString(hashCode());
  }
}
