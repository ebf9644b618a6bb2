package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// What a change did to its key. It is stored with the key, so that it can be told again.
public sealed interface ChangeResult {

  /// Whether the change was neither refused nor invalid.
  default boolean isSuccess() {
    return this instanceof Written || this instanceof Kept;
  }

  /// The size of its reply; 0 if it has none.
  default int replyBytes() {
    return switch (this) {
      case Written(_, var reply) -> reply.isPresent() ? reply.get().bytes().length : 0;
      case Kept(var reply) -> reply.bytes().length;
      case Refused _, Invalid _ -> 0;
    };
  }

  /// The size of all their replies.
  static int replyBytes(List<ChangeResult> results) {
    int bytes = 0;
    for (ChangeResult result : results) {
      bytes += result.replyBytes();
    }
    return bytes;
  }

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
    PROGRAM_FAILED,
    /// The program writes a value, and too few voters have space.
    DISK_FULL,
    /// The program depends on the time, and its proposer cannot tell it.
    TIME_UNKNOWN;

    /// Whether it lies in the cluster, not in the key. The change counts as not done then.
    public boolean isTransient() {
      return this == DISK_FULL || this == TIME_UNKNOWN;
    }
  }
}
