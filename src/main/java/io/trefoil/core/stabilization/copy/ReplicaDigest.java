package io.trefoil.core.stabilization.copy;

import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.ring.RingPosition;
import io.trefoil.core.stabilization.protocol.BucketSums;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Finds the sums that a replica had at one moment, without some of its keys, while writes go on.
/// If the replica's sums are kept, only these keys are read. Otherwise all of it is.
///
/// A scan shows every write that began before that moment, so the result is durable. It may or may
/// not show a later write. So a key that is written before the scan has passed it is taken with the
/// state that this write replaces, and is skipped when the scan comes to it.
public final class ReplicaDigest {

  final int partition;
  private final long epoch;
  private final boolean isWhole;

  /// Sums, keys with a value, and their bytes after all writes so far, if all of the replica is
  /// read.
  final long[] latest = new long[BucketSums.BUCKETS];

  long keys;
  long bytes;
  long loose;

  private final long[] sums;
  private final SortedSet<Key> without;
  private final Set<Key> written = new LinkedHashSet<>();
  private Optional<Key> passed = Optional.empty();

  ReplicaDigest(int partition, long epoch, Optional<BucketSums> kept, List<Key> without) {
    this.partition = partition;
    this.epoch = epoch;
    this.isWhole = kept.isEmpty();
    this.sums = kept.orElse(BucketSums.EMPTY).toArray();
    this.without = new TreeSet<>(without);
  }

  /// Whether all of the replica is read.
  public boolean isWhole() {
    return isWhole;
  }

  /// What is still to be read.
  public Selection.InPartition rest() {
    return isWhole
        ? new Selection.OfPartition(partition, passed)
        : Selection.OfKeys.behind(partition, without, passed);
  }

  /// The result, once the last part is read.
  public BucketSums sums() {
    return BucketSums.of(sums);
  }

  void read(List<StoredRegister> registers) {
    for (StoredRegister stored : registers) {
      if (!written.contains(stored.key())) {
        take(stored.key(), stored.register());
      }
    }
    passed = PartitionScanner.lastKey(registers);
  }

  void writeBegan(Key key, Register before, Register after) {
    if (passed.filter(last -> key.compareTo(last) <= 0).isEmpty() && written.add(key)) {
      take(key, before);
    }
    addToLatest(key, before, -1);
    addToLatest(key, after, 1);
  }

  private void take(Key key, Register register) {
    int times = (isWhole ? 1 : 0) - (without.contains(key) ? 1 : 0);
    sums[BucketSums.bucket(key)] += times * addToLatest(key, register, 1);
  }

  /// 1 if a change of the voters matters to a register, else 0. The hash of a promise above the
  /// record depends on the epoch. A tombstone becomes an orphan, which only a reading finds.
  static int loose(Key key, Register register) {
    boolean isDeleted = register.record().filter(record -> record.value().isEmpty()).isPresent();
    return register.promised().above(register.accepted()) || isDeleted && !IdempotencyRow.isRow(key)
        ? 1
        : 0;
  }

  /// @return the hash of the register
  private long addToLatest(Key key, Register register, int times) {
    long position = RingPosition.of(key);
    long hash = BucketSums.hash(position, register.copiedIn(epoch));
    latest[BucketSums.bucket(key, position)] += times * hash;
    loose += times * loose(key, register);
    if (register.record().filter(record -> record.value().isPresent()).isPresent()) {
      keys += times;
      bytes += times * new StoredRegister(key, register).bytes();
    }
    return hash;
  }
}
