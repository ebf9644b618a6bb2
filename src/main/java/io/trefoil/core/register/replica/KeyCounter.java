package io.trefoil.core.register.replica;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.ByPartition;

/// Counts the keys that have a value on this node, and their size, for statistics. Every write
/// adjusts the counts, and reading a whole replica corrects them. After a crash they start at 0, so
/// they are too low until stabilization has read each replica.
public final class KeyCounter {

  private final ByPartition<Amount> byPartition = new ByPartition<>(Amount::new);
  private final Amount total = new Amount();

  private static final class Amount {
    long keys;
    long bytes;

    void add(long moreKeys, long moreBytes) {
      keys += moreKeys;
      bytes += moreBytes;
    }
  }

  /// Adjusts the counts for a register that changes from `before` to `after`.
  void change(int partition, Key key, Register before, Register after) {
    int was = StoredRegister.countedBytes(key, before);
    int is = StoredRegister.countedBytes(key, after);
    add(partition, Integer.signum(is) - Integer.signum(was), is - was);
  }

  /// Replaces the counts of a partition with the totals of its whole replica.
  public void count(int partition, long keys, long bytes) {
    Amount held = byPartition.of(partition);
    add(partition, keys - held.keys, bytes - held.bytes);
  }

  /// Resets the counts of a partition whose replica is erased.
  void clear(int partition) {
    count(partition, 0, 0);
  }

  /// The number of keys with a value on this node; never negative.
  public long keys() {
    return Math.max(0, total.keys);
  }

  /// The approximate size in bytes of the keys with a value on this node.
  public long bytes() {
    return Math.max(0, total.bytes);
  }

  /// The number of keys with a value in one partition; never negative.
  public long keys(int partition) {
    return Math.max(0, byPartition.of(partition).keys);
  }

  /// The approximate size in bytes of the keys with a value in one partition.
  public long bytes(int partition) {
    return Math.max(0, byPartition.of(partition).bytes);
  }

  private void add(int partition, long keys, long bytes) {
    byPartition.of(partition).add(keys, bytes);
    total.add(keys, bytes);
  }
}
