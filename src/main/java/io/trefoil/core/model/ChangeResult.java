package io.trefoil.core.model;

import java.util.Optional;

/// What a change did to its key. It is stored with the key, so that it can be told again.
public sealed interface ChangeResult {

  /// The key has a new record.
  ///
  /// @param reply what the change tells its client, such as a sum
  record Written(Version version, Optional<Value> reply) implements ChangeResult {}

  /// A program ran, and wrote nothing.
  record Kept(Value reply) implements ChangeResult {}

  /// The condition did not hold.
  ///
  /// @param current the version of the value that the key had; empty if it had none
  record Refused(Optional<Version> current) implements ChangeResult {}

  /// The change cannot be applied.
  record Invalid(Cause cause) implements ChangeResult {}

  /// Why a change cannot be applied.
  enum Cause {
    /// The key's value is not a whole number of 64 bits.
    NOT_A_NUMBER,
    /// The sum has more than 64 bits.
    OVERFLOW,
    /// The new value would be over the size limit.
    TOO_LARGE,
    /// The Idempotency-Key was used for another change of the key.
    IDEMPOTENCY_KEY_REUSED,
    /// The key belongs to the store itself.
    RESERVED_KEY,
    /// The program is over the size limit.
    PROGRAM_TOO_LARGE,
    /// The program's reply is over the size limit.
    REPLY_TOO_LARGE,
    /// The program is malformed, or its interpreter has a defect.
    PROGRAM_FAILED
  }
}
