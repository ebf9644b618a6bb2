package io.trefoil.core.register.replica;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import java.util.LinkedHashMap;
import java.util.Map;

/// Counts the keys with a value on this node, and their bytes. The numbers are estimates: they
/// follow each write, and are corrected whenever a whole copy is read. They begin at 0 when a node
/// starts.
public final class KeyCounter {

  private static final Amount NOTHING = new Amount(0, 0);

  private final Map<Integer, Amount> byPartition = new LinkedHashMap<>();
  private Amount total = NOTHING;

  private record Amount(long keys, long bytes) {

    Amount plus(Amount other) {
      return new Amount(keys + other.keys, bytes + other.bytes);
    }

    Amount minus(Amount other) {
      return new Amount(keys - other.keys, bytes - other.bytes);
    }
  }

  /// A register goes from one state to another.
  void change(int partition, Key key, Register before, Register after) {
    Amount held = byPartition.getOrDefault(partition, NOTHING);
    replace(partition, held.minus(amount(key, before)).plus(amount(key, after)));
  }

  /// A whole copy was read.
  public void count(int partition, long keys, long bytes) {
    replace(partition, new Amount(keys, bytes));
  }

  /// A copy is gone.
  void clear(int partition) {
    replace(partition, NOTHING);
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
    return Math.max(0, byPartition.getOrDefault(partition, NOTHING).keys);
  }

  /// About how many bytes these take.
  public long bytes(int partition) {
    return Math.max(0, byPartition.getOrDefault(partition, NOTHING).bytes);
  }

  private void replace(int partition, Amount amount) {
    Amount before = byPartition.put(partition, amount);
    total = total.minus(before == null ? NOTHING : before).plus(amount);
  }

  private static Amount amount(Key key, Register register) {
    return register.record().flatMap(Record::value).isPresent()
        ? new Amount(1, new StoredRegister(key, register).bytes())
        : NOTHING;
  }
}
