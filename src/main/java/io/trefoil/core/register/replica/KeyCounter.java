package io.trefoil.core.register.replica;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.ByPartition;

/// Counts the keys with a value on this node, and their bytes. The numbers follow each write, and
/// are set whenever a whole replica is read. After a crash they begin at 0.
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

  /// A register goes from one state to another.
  void change(int partition, Key key, Register before, Register after) {
    int was = bytesOf(key, before);
    int is = bytesOf(key, after);
    add(partition, Integer.signum(is) - Integer.signum(was), is - was);
  }

  /// A whole replica was read.
  public void count(int partition, long keys, long bytes) {
    Amount held = byPartition.of(partition);
    add(partition, keys - held.keys, bytes - held.bytes);
  }

  /// A replica is gone.
  void clear(int partition) {
    count(partition, 0, 0);
  }

  /// How many keys have a value here.
  public long keys() {
    return Math.max(0, total.keys);
  }

  /// About how many bytes these take.
  public long bytes() {
    return Math.max(0, total.bytes);
  }

  /// How many keys of a partition have a value here.
  public long keys(int partition) {
    return Math.max(0, byPartition.of(partition).keys);
  }

  /// About how many bytes these take.
  public long bytes(int partition) {
    return Math.max(0, byPartition.of(partition).bytes);
  }

  private void add(int partition, long keys, long bytes) {
    byPartition.of(partition).add(keys, bytes);
    total.add(keys, bytes);
  }

  /// 0 without a value.
  private static int bytesOf(Key key, Register register) {
    return register.record().flatMap(Record::value).isPresent()
        ? new StoredRegister(key, register).bytes()
        : 0;
  }
}
