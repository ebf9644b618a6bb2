package io.trefoil.core.model.table;

import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;

/// A key's entry in the store's index, which serves listings and the expiry sweep. Each write
/// carries the key's previous entry, so the store can tell without a read whether the index
/// changes. An ordinary update of a value does not change it.
///
/// @param listed whether a listing finds the key
/// @param expiresAtMillis when the value expires, in milliseconds since 1970; 0 for never
public record Indexed(Listed listed, long expiresAtMillis) {

  /// The key has no record, or is a row of an idempotency table.
  public static final Indexed NOT = new Indexed(Listed.NO, 0);

  /// The key has a tombstone. It stays in the index until the deletion is known to be chosen,
  /// because a listing must weigh the tombstone against another voter's older value.
  private static final Indexed DELETED = new Indexed(Listed.UNTIL_CHOSEN, 0);

  /// The key has a value.
  private static final Indexed FOR_EVER = new Indexed(Listed.YES, 0);

  /// Whether a listing finds a key.
  public enum Listed {
    /// It has no record, or is a row of an idempotency table.
    NO,
    /// It is deleted. The index has it until the deletion is known to be chosen.
    UNTIL_CHOSEN,
    /// It has a value.
    YES
  }

  /// The index entry that belongs to a register.
  public static Indexed of(Register register) {
    return register.record().map(Indexed::of).orElse(NOT);
  }

  private static Indexed of(Record record) {
    if (record.value().isEmpty()) {
      return IdempotencyRow.isRow(record)
          ? new Indexed(Listed.NO, record.expiresAtMillis())
          : DELETED;
    }
    return record.expiresAtMillis() == 0
        ? FOR_EVER
        : new Indexed(Listed.YES, record.expiresAtMillis());
  }

  /// Whether a write that changes the entry from `before` to this one must add the key to the
  /// listed keys.
  public boolean isAddedAfter(Indexed before) {
    return listed != Listed.NO && before.listed != Listed.YES;
  }

  /// Whether a write that changes the entry from `before` to this one must remove the key from the
  /// listed keys.
  public boolean isRemovedAfter(Indexed before) {
    return listed == Listed.NO && before.listed != Listed.NO;
  }
}
