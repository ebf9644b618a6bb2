package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// How the last operations on a key ended that had an Idempotency-Key. It is stored with the key's
/// record, and repeated operations are answered from it.
///
/// A log is accepted under a ballot, like a record. A change replaces both at once. A blind write
/// replaces only the record, because it has not read the log. So the log can have a lower ballot
/// than the record (decision 0026).
///
/// @param ballot the ballot under which it was accepted; [Ballot#ZERO] if none ever was
/// @param entries the operations, oldest first
public record IdempotencyLog(Ballot ballot, List<Entry> entries) {

  /// The log of a key that was never changed.
  public static final IdempotencyLog EMPTY = new IdempotencyLog(Ballot.ZERO, List.of());

  /// How many operations a log holds at most. More are answered "not done" until old ones expire.
  public static final int CAPACITY = 4_000;

  /// Approximate size of an entry in bytes, on disk and on the wire.
  static final int ENTRY_BYTES = 48;

  private static final int MEMORY_BYTES = 150;

  /// A finished operation.
  ///
  /// @param idempotency 64-bit hash of its Idempotency-Key; never 0
  /// @param version the version drawn for its record
  /// @param refusal why nothing was written; empty if the operation was done
  public record Entry(long idempotency, Version version, Optional<Refusal> refusal) {}

  /// The condition of an operation did not hold.
  ///
  /// @param current the version of the value that the key had; empty if it had none
  public record Refusal(Optional<Version> current) {}

  /// The operation with this Idempotency-Key, if it has ended.
  public Optional<Entry> find(long idempotency) {
    for (Entry entry : entries) {
      if (entry.idempotency == idempotency) {
        return Optional.of(entry);
      }
    }
    return Optional.empty();
  }

  /// About how many bytes it takes in memory.
  int memoryBytes() {
    return entries.size() * MEMORY_BYTES;
  }

  /// Approximate size in bytes, on disk and on the wire.
  public int bytes() {
    return entries.size() * ENTRY_BYTES;
  }
}
