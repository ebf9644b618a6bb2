package io.trefoil.core.stabilization.copy;

import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.register.protocol.KeyTotals;
import io.trefoil.core.ring.RingPosition;
import io.trefoil.core.stabilization.protocol.BucketSums;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Computes the checksums that a replica had at one moment, the creation of the digest, while
/// writes continue. Some keys can be left out of the checksums.
///
/// If the replica's checksums are not known, the whole replica is scanned. If they are known, only
/// the keys to leave out are read, and their hashes are subtracted.
///
/// A scan takes many turns. It shows every write that began before the digest, and it may or may
/// not show a later write. So when a key is first written before the scan has reached it, the
/// digest counts the state that this write replaces, and later skips what the scan returns for the
/// key (`KeptSumsTest.aDigestIsOfItsBeginningWhateverIsWrittenMeanwhile`).
///
/// The result may be sent to other nodes, because a scan returns only after all earlier writes are
/// durable. This is why even a digest with nothing to read performs one scan.
public final class ReplicaDigest {

  final int partition;
  private final long epoch;
  private final boolean isWhole;

  /// The checksums of all keys including the writes since the digest began. This field and the
  /// totals below are meaningful only after a scan of the whole replica. [KeptSums] continues from
  /// them.
  final long[] latest = new long[BucketSums.BUCKETS];

  /// The number of keys with a value.
  long keys;

  /// The size of the keys with a value.
  long bytes;

  /// The number of [loose][#loose(Key, Register)] registers.
  long loose;

  KeyTotals totals = KeyTotals.NONE;

  /// The result so far: the checksums at the digest's beginning, without the keys that are left
  /// out.
  private final long[] sums;

  private final SortedSet<Key> without;

  /// The keys that were written before the scan reached them, and have been counted already.
  private final Set<Key> written = new LinkedHashSet<>();

  /// The last key that the scan has returned.
  private Optional<Key> passed = Optional.empty();

  /// @param kept the replica's checksums at this moment; empty if the whole replica must be read
  /// @param without the keys to leave out of the result
  ReplicaDigest(int partition, long epoch, Optional<BucketSums> kept, List<Key> without) {
    this.partition = partition;
    this.epoch = epoch;
    this.isWhole = kept.isEmpty();
    this.sums = kept.orElse(BucketSums.EMPTY).toArray();
    this.without = new TreeSet<>(without);
  }

  /// Whether this digest reads the whole replica.
  public boolean isWhole() {
    return isWhole;
  }

  /// The registers that still have to be read.
  public Selection.InPartition rest() {
    return isWhole
        ? new Selection.OfPartition(partition, passed)
        : Selection.OfKeys.behind(partition, without, passed);
  }

  /// The result. It is valid only after the last part has been read.
  public BucketSums sums() {
    return BucketSums.of(sums);
  }

  void read(List<StoredRegister> registers) {
    for (StoredRegister stored : registers) {
      if (!written.contains(stored.key())) {
        countInitialState(stored.key(), stored.register());
      }
    }
    passed = PartitionScanner.lastKey(registers);
  }

  void writeBegan(Key key, Register before, Register after) {
    if (passed.filter(last -> key.compareTo(last) <= 0).isEmpty() && written.add(key)) {
      countInitialState(key, before);
    }
    addToLatest(key, before, -1);
    addToLatest(key, after, 1);
  }

  /// Accounts for the state that a key had when the digest began. A whole scan starts from zero and
  /// adds each key that is not left out. Otherwise the digest starts from the known checksums and
  /// subtracts each key that is left out.
  private void countInitialState(Key key, Register register) {
    int times = (isWhole ? 1 : 0) - (without.contains(key) ? 1 : 0);
    sums[BucketSums.bucket(key)] += times * addToLatest(key, register, 1);
  }

  /// Returns 1 if a register is *loose*, and otherwise 0. A replica with a loose register must be
  /// read again when its epoch changes. There are two kinds:
  /// - A register with a promise above its record. Its hash depends on the epoch
  ///   ([Register#copiedIn]), so the known checksums become wrong.
  /// - A tombstone. It cannot be removed in a later epoch until the orphan sweeper has rewritten
  ///   it, and the sweeper sees only what is read.
  static int loose(Key key, Register register) {
    boolean isDeleted = register.record().filter(record -> record.value().isEmpty()).isPresent();
    return register.promised().above(register.accepted()) || isDeleted && !IdempotencyRow.isRow(key)
        ? 1
        : 0;
  }

  /// Adds a register to the current checksums and totals, or subtracts it if `times` is -1.
  ///
  /// @return the hash of the register
  private long addToLatest(Key key, Register register, int times) {
    long position = RingPosition.of(key);
    long hash = register.copiedIn(epoch).hashAt(position);
    latest[BucketSums.bucket(key, position)] += times * hash;
    loose += (long) times * loose(key, register);
    totals = totals.plus(key, register, times);
    long counted = StoredRegister.countedBytes(key, register);
    keys += (long) times * Long.signum(counted);
    bytes += times * counted;
    return hash;
  }
}
