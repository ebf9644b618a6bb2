package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.table.CountedKeys;

/// What a replica holds, as far as a count needs to know without reading it.
///
/// @param keys how many [plain][CountedKeys#isPlain] keys have a value, expired or not
/// @param bytes the size of these keys and their values
/// @param locks how many keys of any kind a transaction has locked
public record KeyTotals(long keys, long bytes, long locks) {

  /// The totals of an empty replica.
  public static final KeyTotals NONE = new KeyTotals(0, 0, 0);

  /// The totals after a register has changed. Most writes change nothing, and get the same object.
  public KeyTotals after(Key key, Register before, Register after) {
    KeyTotals next = plus(key, before, -1).plus(key, after, 1);
    return next.equals(this) ? this : next;
  }

  /// The totals with a register, or without it if `times` is -1.
  public KeyTotals plus(Key key, Register register, int times) {
    if (register.record().isEmpty()) {
      return this;
    }
    Record record = register.record().get();
    long values = record.value().isPresent() && CountedKeys.isPlain(key) ? times : 0;
    return new KeyTotals(
        keys + values,
        bytes + values * (key.bytes() + record.valueBytes()),
        locks + (record.lock().isPresent() ? times : 0));
  }
}
