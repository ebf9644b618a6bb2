package io.trefoil.core.model.table;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.KeyLock;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Version;
import java.util.Optional;

/// What a voter holds for a key. Listings and watches work with these.
///
/// @param accepted the ballot that the voter accepted last
/// @param version the version of the record
/// @param isDeleted whether the record is a tombstone
/// @param expiresAtMillis when the value expires, in milliseconds since 1970; 0 for never
/// @param summary describes the value; present only in listings
/// @param lock the version of the record's [KeyLock]; not in listings
public record HeldKey(
    Key key,
    Ballot accepted,
    Version version,
    boolean isDeleted,
    long expiresAtMillis,
    Optional<ValueSummary> summary,
    Optional<Version> lock) {

  /// A held key without a summary or a lock.
  public HeldKey(
      Key key, Ballot accepted, Version version, boolean isDeleted, long expiresAtMillis) {
    this(key, accepted, version, isDeleted, expiresAtMillis, Optional.empty(), Optional.empty());
  }

  /// Describes a register, including a summary of its value. A locked key may have been written by
  /// a transaction that has already committed. So it gets no summary and does not count as deleted,
  /// which makes a listing read it.
  ///
  /// @param stored must have a record, and come from [KeyScope#summarize]
  public static HeldKey summarizing(StoredRegister stored) {
    HeldKey held = of(stored);
    if (held.lock.isPresent()) {
      return new HeldKey(held.key, held.accepted, held.version, false, 0);
    }
    Optional<ValueSummary> summary =
        stored
            .register()
            .record()
            .flatMap(Record::value)
            .map(value -> new ValueSummary(value.bytes().length + stored.omittedBytes(), value));
    return new HeldKey(
        held.key,
        held.accepted,
        held.version,
        held.isDeleted,
        held.expiresAtMillis,
        summary,
        held.lock);
  }

  /// Describes a register, without a summary.
  ///
  /// @param stored must have a record
  public static HeldKey of(StoredRegister stored) {
    Register register = stored.register();
    Record record = register.record().orElseThrow();
    return new HeldKey(
        stored.key(),
        register.accepted(),
        record.version(),
        record.value().isEmpty(),
        record.expiresAtMillis(),
        Optional.empty(),
        record.lock().map(KeyLock::version));
  }

  /// Whether a client sees a value at that time.
  ///
  /// @param wallMillis milliseconds since 1970
  public boolean isVisibleAt(long wallMillis) {
    return !isDeleted && (expiresAtMillis == 0 || wallMillis < expiresAtMillis);
  }
}
