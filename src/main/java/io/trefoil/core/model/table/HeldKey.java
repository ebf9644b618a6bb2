package io.trefoil.core.model.table;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Version;
import java.util.Optional;

/// What a voter holds of a key, without the value.
///
/// @param accepted the ballot that it accepted last
/// @param version the version of the record
/// @param isDeleted whether the record is a tombstone
/// @param expiresAtMillis when the value expires, in milliseconds since 1970; 0 for never
/// @param summary of the value; only listings have it
public record HeldKey(
    Key key,
    Ballot accepted,
    Version version,
    boolean isDeleted,
    long expiresAtMillis,
    Optional<ValueSummary> summary) {

  /// Without a summary.
  public HeldKey(
      Key key, Ballot accepted, Version version, boolean isDeleted, long expiresAtMillis) {
    this(key, accepted, version, isDeleted, expiresAtMillis, Optional.empty());
  }

  /// With a summary, from a register that has a record and was read without its content.
  public static HeldKey summarizing(StoredRegister stored) {
    HeldKey held = of(stored);
    Optional<ValueSummary> summary =
        stored
            .register()
            .record()
            .flatMap(Record::value)
            .map(value -> new ValueSummary(stored.omittedBytes(), value.contentType()));
    return new HeldKey(
        held.key, held.accepted, held.version, held.isDeleted, held.expiresAtMillis, summary);
  }

  /// Leaves out the value of a register that has a record.
  public static HeldKey of(StoredRegister stored) {
    Register register = stored.register();
    Record record = register.record().orElseThrow();
    return new HeldKey(
        stored.key(),
        register.accepted(),
        record.version(),
        record.value().isEmpty(),
        record.expiresAtMillis());
  }

  /// The same value when it has expired and is forgotten: deleted, but with the time of its expiry.
  public HeldKey expired() {
    return new HeldKey(key, accepted, version, true, expiresAtMillis);
  }

  /// Whether a client sees a value at that time.
  ///
  /// @param wallMillis milliseconds since 1970
  public boolean isVisibleAt(long wallMillis) {
    return !isDeleted && (expiresAtMillis == 0 || wallMillis < expiresAtMillis);
  }
}
