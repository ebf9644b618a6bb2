package io.trefoil.core.model;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Where an outcome is kept once it has left the dedup state of its key.
///
/// A row has the shape of a register without a value, in the partition of that key. So it is
/// stored, compared and copied like one. But it states a fact that was chosen before, so no voter
/// votes on it, and each removes it alone when it has expired.
public final class IdempotencyRow {

  /// The keys of all rows begin with this. Clients cannot write such keys.
  public static final String PREFIX = "trefoil/outcomes/";

  /// By how much the key of a row is longer than that of its owner: the prefix, and a hash.
  static final int MORE_BYTES = PREFIX.length() + 2 * Long.BYTES;

  private IdempotencyRow() {}

  /// Whether a key is reserved for rows.
  public static boolean isRow(Key key) {
    return key.text().startsWith(PREFIX);
  }

  /// Whether a record is that of a row: it was never written, and yet it expires.
  public static boolean isRow(Record record) {
    return record.expiresAtMillis() != 0 && record.version().equals(Version.NONE);
  }

  /// The key of the row for an Idempotency-Key of a key.
  public static Key keyOf(Key owner, long idempotency) {
    return new Key(PREFIX + HexFormat.of().toHexDigits(idempotency) + owner.text());
  }

  /// The bytes that place a key on the ring: its own, or for a row those of its owner.
  public static byte[] placementOf(Key key) {
    byte[] utf8 = key.utf8();
    return isRow(key) && utf8.length > MORE_BYTES
        ? Arrays.copyOfRange(utf8, MORE_BYTES, utf8.length)
        : utf8;
  }

  /// The row of an outcome, the same on every voter. A later use of the same Idempotency-Key has a
  /// higher ballot.
  public static Register of(StoredOutcome outcome) {
    long until = outcome.untilMillis();
    return Register.accepting(
        new Ballot(1, HybridTimestamp.ofMillis(until), NodeId.NONE, 0),
        new Record(Version.NONE, Optional.empty(), until),
        new DedupState(List.of(), 0, List.of(outcome), 0));
  }
}
