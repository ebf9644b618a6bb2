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

/// The reads that one replica has announced as served. Each is announced once, however often its
/// messages are repeated. The oldest are forgotten.
final class AnnouncedOperations {

  private static final int CAPACITY = 8_192;

  private record ServedRead(NodeId coordinator, long operation) {}

  private final SequencedSet<ServedRead> reads = new LinkedHashSet<>();

  /// Whether this is the first time; from then on it is not.
  boolean first(NodeId coordinator, RoundId roundId) {
    if (reads.size() > CAPACITY) {
      reads.removeFirst();
    }
    return reads.add(new ServedRead(coordinator, roundId.operation()));
  }

  /// Announces the changes of a batch, whichever proposal has brought them here.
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
