package io.trefoil.core.model;

import java.util.List;

/// What a register remembers of its last changes, so that none is applied twice. It is accepted
/// together with the record. Times are milliseconds since 1970.
///
/// @param receipts at most one for each coordinator
/// @param horizonMillis receipts that were needed until this time may have been dropped, and so may
///   versions from before it
/// @param outcomes the newest ones, oldest first. Older ones are in [IdempotencyRow]s
/// @param tableUntilMillis how long the last of these rows is kept; 0 if there are none
public record DedupState(
    List<Receipt> receipts,
    long horizonMillis,
    List<StoredOutcome> outcomes,
    long tableUntilMillis) {

  /// That of a key that was never changed.
  public static final DedupState EMPTY = forgottenUpTo(0);

  /// A reply of at most so many bytes always has room.
  public static final int SHORT_REPLY_BYTES = 64;

  /// A longer reply waits until the receipts hold no more than this with it. So they fit a packet.
  public static final int MAX_REPLY_BYTES = 3 << 19;

  /// About what a result takes beside its reply: on disk and on the wire, and in memory.
  private static final int RESULT_BYTES = 48;

  private static final int RESULT_MEMORY_BYTES = 200;

  /// That of a key whose register may have been removed, with receipts up to this time.
  public static DedupState forgottenUpTo(long horizonMillis) {
    return new DedupState(List.of(), horizonMillis, List.of(), 0);
  }

  /// Whether it has a receipt for the same batch, or for a later one of the same coordinator.
  public boolean covers(Receipt other) {
    for (Receipt receipt : receipts) {
      if (receipt.coordinator().equals(other.coordinator())) {
        return receipt.batch() >= other.batch();
      }
    }
    return false;
  }

  /// The horizon once all receipts are dropped.
  public long receiptsUntilMillis() {
    return receipts.stream().mapToLong(Receipt::untilMillis).reduce(horizonMillis, Math::max);
  }

  /// How long the last outcome is kept, here or in the idempotency table; 0 if there is none.
  public long outcomesUntilMillis() {
    return outcomes.stream()
        .mapToLong(StoredOutcome::untilMillis)
        .reduce(tableUntilMillis, Math::max);
  }

  /// How many results it holds.
  public int size() {
    int size = outcomes.size();
    for (Receipt receipt : receipts) {
      size += receipt.results().size();
    }
    return size;
  }

  /// The size of the replies in its receipts.
  public int replyBytes() {
    int bytes = 0;
    for (Receipt receipt : receipts) {
      bytes += ChangeResult.replyBytes(receipt.results());
    }
    return bytes;
  }

  /// Approximate size in bytes, on disk and on the wire.
  public int bytes() {
    return size() * RESULT_BYTES + replyBytes();
  }

  int memoryBytes() {
    return size() * RESULT_MEMORY_BYTES + replyBytes();
  }
}
