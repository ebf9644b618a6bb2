package io.trefoil.core.model.table;

import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;

/// A key's entry in the store's index, which serves listings, counts and the expiry sweep. Each
/// write carries the key's previous entry, so the store can tell without a read whether the index
/// changes. An update that keeps a value's size and expiry does not change it.
///
/// @param listed whether a listing finds the key
/// @param expiresAtMillis when the sweep must look at the key, as in [Expiry#atMillis]; 0 for never
/// @param bytes the approximate size of the register without its key; 0 if it has no record. The
///   store adds these up, to know how much of its disk is taken by replaced values
/// @param size the length of the value in bytes, or [#NO_VALUE]. A lock does not change it
public record Indexed(Listed listed, long expiresAtMillis, int bytes, int size) {

  /// The cluster version from which the index on disk has sizes. An older release would change
  /// values, and leave their sizes as they were.
  public static final int SIZES_VERSION = 15;

  /// The size of a key without a value.
  public static final int NO_VALUE = -1;

  /// The size in a row that was written before [#SIZES_VERSION].
  public static final int UNKNOWN_SIZE = -2;

  /// The key has no record, or is a row of an idempotency table.
  public static final Indexed NOT = new Indexed(Listed.NO, 0, 0, NO_VALUE);

  /// How long the usual removal of a tombstone may take, once nothing needs the tombstone.
  private static final long REMOVAL_MILLIS = 3_000;

  /// Whether a listing finds a key.
  public enum Listed {
    /// It has no record, or is a row of an idempotency table.
    NO,
    /// It is deleted. The index has it until the deletion is known to be chosen, because a listing
    /// must weigh the tombstone against another voter's older value.
    UNTIL_CHOSEN,
    /// It has a value, or a transaction may be giving it one.
    YES
  }

  /// The index entry that belongs to a register.
  public static Indexed of(Register register) {
    if (register.record().isEmpty()) {
      return NOT;
    }
    Record record = register.record().get();
    long expiry = record.expiresAtMillis();
    int bytes = StoredRegister.bytesOf(register);
    int size = record.value().isPresent() ? record.valueBytes() : NO_VALUE;
    if (record.lock().isPresent()) {
      // The sweep thus finds a lock whose transaction and proposer have both died.
      return new Indexed(Listed.YES, record.lock().get().version().millis(), bytes, size);
    }
    if (record.value().isPresent()) {
      return new Indexed(Listed.YES, expiry, bytes, size);
    }
    if (expiry == 0) {
      return new Indexed(Listed.UNTIL_CHOSEN, 0, bytes, size);
    }
    return IdempotencyRow.isRow(record)
        ? new Indexed(Listed.NO, Expiry.REMAINS + expiry, bytes, size)
        : new Indexed(Listed.UNTIL_CHOSEN, Expiry.REMAINS + leftOverMillis(register), bytes, size);
  }

  /// The time from which the tombstone of an expired value counts as left over.
  private static long leftOverMillis(Register register) {
    long needed = Math.max(register.lastMillis(), register.dedupState().outcomesUntilMillis());
    return Math.max(needed, register.accepted().millis()) + REMOVAL_MILLIS;
  }

  /// Whether a write that changes the entry from `before` to this one must add the key to the
  /// listed keys.
  public boolean isAddedAfter(Indexed before) {
    return listed != Listed.NO && before.listed != Listed.YES;
  }

  /// Whether a write that changes the entry from `before` to this one gives a listed key another
  /// size.
  public boolean isResizedAfter(Indexed before) {
    return listed != Listed.NO && size != before.size;
  }

  /// Whether a write that changes the entry from `before` to this one must remove the key from the
  /// listed keys.
  public boolean isRemovedAfter(Indexed before) {
    return listed == Listed.NO && before.listed != Listed.NO;
  }
}
