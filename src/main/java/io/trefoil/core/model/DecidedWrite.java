package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// What happens to a key when a transaction releases its lock.
///
/// @param record the key's new record; empty if the key stays as it is
/// @param outcomes the idempotency records that the key must keep
public record DecidedWrite(LockId lock, Optional<Record> record, List<StoredOutcome> outcomes) {
  /// The approximate size of two versions and an expiry, in bytes.
  private static final int FRAME_BYTES = 100;

  /// A release that changes nothing.
  public static DecidedWrite nothing(LockId lock) {
    return new DecidedWrite(lock, Optional.empty(), List.of());
  }

  /// Whether anything is stored.
  public boolean hasEffect() {
    return record.isPresent() || !outcomes.isEmpty();
  }

  /// The approximate size of these writes on disk and on the wire, in bytes.
  public static int bytesOf(List<DecidedWrite> writes) {
    int bytes = 0;
    for (DecidedWrite each : writes) {
      bytes += FRAME_BYTES + each.lock.key().bytes() + StoredOutcome.replyBytes(each.outcomes);
      bytes += each.record.map(Record::valueBytes).orElse(0);
    }
    return bytes;
  }
}
