package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.register.replica.RegisterCache.Entry;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;

/// Produces the voter's entries for the operation log ([Event.ReplicaServed]). A read can reach a
/// voter several times because of retries, so the most recent reads are remembered, and each is
/// logged once.
final class AnnouncedOperations {

  private static final int CAPACITY = 8_192;

  private record ServedRead(NodeId coordinator, long operation) {}

  private final SequencedSet<ServedRead> reads = new LinkedHashSet<>();

  /// Remembers a read, and returns true if it was not remembered before.
  boolean first(NodeId coordinator, RoundId roundId) {
    if (reads.size() > CAPACITY) {
      reads.removeFirst();
    }
    return reads.add(new ServedRead(coordinator, roundId.operation()));
  }

  /// Emits one event for each change in a receipt that is new to this voter. The events come from
  /// the receipt because the voter may first learn of a batch through a later proposal.
  ///
  /// @param record the record of that proposal
  /// @param sinceNanos when the proposal arrived, on the monotonic clock
  static void announceChanges(
      Entry entry, Receipt receipt, Record record, long sinceNanos, RegisterTurn turn) {
    Optional<Record> written = Optional.of(record).filter(r -> !r.version().equals(Version.NONE));
    long nanos = turn.nanos() - sinceNanos;
    for (int i = 0; i < receipt.kinds().size(); i++) {
      boolean isDone = receipt.results().get(i).isSuccess();
      turn.announce(
          new Event.ReplicaServed(
              receipt.kinds().get(i), entry.key, entry.partition, isDone, written, nanos));
    }
  }
}
