package io.trefoil.core.model.table;

import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;

/// What a store's index says of a key. A write carries what it said before, so that an update of a
/// value costs no write to the index, and no read.
///
/// @param listed whether a listing finds the key
/// @param expiresAtMillis when the value expires, in milliseconds since 1970; 0 for never
public record Indexed(Listed listed, long expiresAtMillis) {

  /// The key is not in the index.
  public static final Indexed NOT = new Indexed(Listed.NO, 0);

  private static final Indexed DELETED = new Indexed(Listed.UNTIL_CHOSEN, 0);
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

  /// What the index says of a key with this register.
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

  /// Whether the key must be added to the listed keys, if the index said something else before.
  public boolean isAddedAfter(Indexed before) {
    return listed != Listed.NO && before.listed != Listed.YES;
  }

  /// Whether the key must be removed from the listed keys, if the index said something else before.
  public boolean isRemovedAfter(Indexed before) {
    return listed == Listed.NO && before.listed != Listed.NO;
  }
}
