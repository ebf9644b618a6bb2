package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// What a write leaves in a register: a value, or a tombstone for a deleted key.
///
/// @param version identifies the write
/// @param value empty for a tombstone
/// @param expiresAtMillis the cluster time from which the key counts as absent, in milliseconds
///   since 1970; 0 for never
/// @param base present only if the record was written while its partition was waiting for an absent
///   voter. It is the version that the key had when the wait began, from which the returning voter
///   can tell whether the writer knew its value (see [OtherVersion])
/// @param lock present while a transaction holds the key. The value is then the one from before the
///   transaction, even if the transaction has already committed
public record Record(
    Version version,
    Optional<Value> value,
    long expiresAtMillis,
    Optional<Version> base,
    Optional<KeyLock> lock) {
  /// A record without a lock.
  public Record(
      Version version, Optional<Value> value, long expiresAtMillis, Optional<Version> base) {
    this(version, value, expiresAtMillis, base, Optional.empty());
  }

  /// A record without a base.
  public Record(Version version, Optional<Value> value, long expiresAtMillis) {
    this(version, value, expiresAtMillis, Optional.empty());
  }

  /// A record that never expires.
  public static Record of(Version version, Value value) {
    return new Record(version, Optional.of(value), 0);
  }

  /// The record of a deleted key.
  public static Record tombstone(Version version) {
    return new Record(version, Optional.empty(), 0);
  }

  /// The tombstone that replaces this record once its value has expired. It keeps the version and
  /// the time of the expiry.
  public Record expired() {
    return new Record(version, Optional.empty(), expiresAtMillis, base);
  }

  /// Whether this is the tombstone of an expired value; see [#expired].
  public boolean isExpiryTombstone() {
    return value.isEmpty() && expiresAtMillis != 0 && !IdempotencyRow.isRow(this);
  }

  /// Whether the record has a value that has expired. False for a tombstone.
  ///
  /// @param wallMillis the cluster time, in milliseconds since 1970
  public boolean isExpiredAt(long wallMillis) {
    return value.isPresent() && !visibleAt(wallMillis);
  }

  /// The size of the value in bytes; 0 for a tombstone.
  public int valueBytes() {
    return value.isPresent() ? value.get().bytes().length : 0;
  }

  /// Whether the record has a value that has not expired.
  ///
  /// @param wallMillis the cluster time, in milliseconds since 1970
  public boolean visibleAt(long wallMillis) {
    return value.isPresent() && (expiresAtMillis == 0 || wallMillis < expiresAtMillis);
  }

  /// The same record with another lock, or without one.
  public Record withLock(Optional<KeyLock> other) {
    return lock.isEmpty() && other.isEmpty()
        ? this
        : new Record(version, value, expiresAtMillis, base, other);
  }

  /// The writes of the transaction whose primary lock has this version. Empty if the key does not
  /// have that lock, or if the transaction has not committed.
  public List<DecidedWrite> decisionOf(Version primary) {
    return lock.filter(held -> held.version().equals(primary))
        .map(KeyLock::decision)
        .orElse(List.of());
  }

  /// The size of the value and of the writes in the lock, in bytes.
  public int payloadBytes() {
    return valueBytes() + (lock.isPresent() ? lock.get().bytes() : 0);
  }

  /// Whether the value must be replaced with a tombstone now. A locked value does not expire.
  ///
  /// @param wallMillis the cluster time, in milliseconds since 1970
  public boolean mustExpireAt(long wallMillis) {
    return lock.isEmpty() && isExpiredAt(wallMillis);
  }

  /// A small version of this record: a value keeps only its media type, and a lock loses its
  /// writes.
  public Record withoutContent() {
    return new Record(
        version,
        value.map(full -> new Value(new byte[0], full.contentType())),
        expiresAtMillis,
        base,
        lock.map(KeyLock::withoutContent));
  }

  /// Whether a write in place of this record leads to free space, so that full disks allow it: it
  /// deletes the value, makes it smaller, or lets it expire sooner.
  ///
  /// @param nextExpiry milliseconds since 1970; 0 for never
  public boolean isFreedBy(Optional<Value> next, long nextExpiry) {
    boolean isSooner = nextExpiry != 0 && (expiresAtMillis == 0 || nextExpiry < expiresAtMillis);
    return next.isEmpty()
        || next.get().bytes().length < valueBytes()
        || isSooner && next.equals(value);
  }
}
