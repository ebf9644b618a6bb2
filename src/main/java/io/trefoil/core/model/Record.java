package io.trefoil.core.model;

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
public record Record(
    Version version, Optional<Value> value, long expiresAtMillis, Optional<Version> base) {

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
}
