package io.trefoil.core.stabilization.copy;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.ByPartition;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.ring.RingPosition;
import io.trefoil.core.stabilization.protocol.BucketSums;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The sums of this node's replicas. They are read from disk once, and then follow every write, so
/// that a comparison need not read the replica again (decision 0044). They are forgotten at each
/// scrub. A clean stop saves them (decision 0077).
public final class KeptSums implements LocalReplicas.WriteListener {

  private static final long[] UNKNOWN = {};

  private final ByPartition<ReplicaSums> replicas = new ByPartition<>(ReplicaSums::new);

  /// What is known of one partition. The sums include the writes that are not durable yet.
  private static final class ReplicaSums {
    long[] sums = UNKNOWN;

    /// That of the voters. It decides which promises count.
    long epoch;

    /// How many registers are [loose][ReplicaDigest#loose(Key, Register)], if the sums are known.
    long loose;

    long begunWrites;
    long durableWrites;

    /// Those that are being read.
    final List<ReplicaDigest> digests = new ArrayList<>(0);
  }

  /// The sums of a replica. Empty if they are not known, or while a write of that replica is not
  /// durable: other nodes must not rely on what a crash can undo (!).
  public Optional<BucketSums> find(int partition) {
    ReplicaSums replica = of(partition);
    return replica.durableWrites == replica.begunWrites ? latest(partition) : Optional.empty();
  }

  /// The sums that a replica has once all its writes are durable; empty if they are not known.
  Optional<BucketSums> latest(int partition) {
    return Optional.of(of(partition).sums).filter(sums -> sums != UNKNOWN).map(BucketSums::of);
  }

  /// How many writes of a replica have begun in this run.
  public long writes(int partition) {
    return of(partition).begunWrites;
  }

  long loose(int partition) {
    return of(partition).loose;
  }

  /// Keeps the sums that a replica had when this run began, unless it was written since.
  void startWith(int partition, long epoch, BucketSums sums, long loose) {
    ReplicaSums replica = of(partition);
    if (replica.begunWrites == 0) {
      replica.sums = sums.toArray();
      replica.loose = loose;
      replica.epoch = epoch;
    }
  }

  /// Follows a change of the voters. A replica with loose registers must be read again (!).
  void enter(int partition, long epoch) {
    ReplicaSums replica = of(partition);
    if (replica.epoch != epoch) {
      replica.epoch = epoch;
      replica.digests.clear();
      replica.sums = replica.loose == 0 ? replica.sums : UNKNOWN;
    }
  }

  /// Begins to find the sums that a replica has now, without some keys.
  ReplicaDigest begin(int partition, List<Key> without) {
    var digest = new ReplicaDigest(partition, of(partition).epoch, latest(partition), without);
    of(partition).digests.add(digest);
    return digest;
  }

  /// The last part for a digest was read.
  ///
  /// @return whether it has read the whole replica, whose sums are kept from now on
  boolean end(ReplicaDigest digest) {
    ReplicaSums replica = of(digest.partition);
    boolean isKept = replica.digests.remove(digest) && digest.isWhole();
    if (isKept) {
      replica.sums = digest.latest;
      replica.loose = digest.loose;
    }
    return isKept;
  }

  /// Forgets the sums of a replica, so that its next comparison reads the disk.
  public void forget(int partition) {
    of(partition).sums = UNKNOWN;
  }

  @Override
  public void writeBegan(int partition, Key key, Register before, Register after) {
    ReplicaSums replica = of(partition);
    replica.begunWrites++;
    for (ReplicaDigest digest : replica.digests) {
      digest.writeBegan(key, before, after);
    }
    if (replica.sums != UNKNOWN) {
      long position = RingPosition.of(key);
      replica.loose += ReplicaDigest.loose(key, after) - ReplicaDigest.loose(key, before);
      replica.sums[BucketSums.bucket(key, position)] +=
          BucketSums.hash(position, after.copiedIn(replica.epoch))
              - BucketSums.hash(position, before.copiedIn(replica.epoch));
    }
  }

  @Override
  public void writeEnded(int partition) {
    of(partition).durableWrites++;
  }

  @Override
  public void erased(int partition) {
    ReplicaSums replica = of(partition);
    replica.digests.clear();
    replica.sums = BucketSums.EMPTY.toArray();
    replica.loose = 0;
  }

  private ReplicaSums of(int partition) {
    return replicas.of(partition);
  }
}
