package io.trefoil.core.model;

import java.util.Optional;

/// One key as one replica stores it: the state of an acceptor of Paxos.
///
/// @param promised no lower ballot is accepted; at least `accepted`
/// @param accepted the ballot under which `record` was accepted; [Ballot#ZERO] if there is none
/// @param record the last accepted record; empty if there never was one
/// @param dedupState accepted with that record
public record Register(
    Ballot promised, Ballot accepted, Optional<Record> record, DedupState dedupState) {

  /// A key that was never written.
  public static final Register EMPTY =
      new Register(Ballot.ZERO, Ballot.ZERO, Optional.empty(), DedupState.EMPTY);

  /// About how many bytes its value and its dedup state take in memory.
  public int memoryBytes() {
    return record.map(Record::valueBytes).orElse(0) + dedupState.memoryBytes();
  }

  /// The horizon that must stay if this register is removed: beyond its receipts and its version.
  /// Milliseconds since 1970.
  public long lastMillis() {
    long written = record.map(held -> held.version().millis() + 1).orElse(0L);
    return Math.max(dedupState.receiptsUntilMillis(), written);
  }

  /// The same register after a promise.
  public Register promising(Ballot ballot) {
    return new Register(ballot, accepted, record, dedupState);
  }

  /// The same register as other voters copy it in an epoch. In the copy, a promise of that epoch
  /// only forbids ballots of earlier epochs. Only the replica that made the promise refuses ballots
  /// of that epoch.
  public Register copiedIn(long epoch) {
    Ballot lowest = Ballot.lowestOf(epoch);
    return promised.above(lowest) ? promising(accepted.max(lowest)) : this;
  }

  /// A register that accepted a record and an empty dedup state.
  public static Register accepting(Ballot ballot, Record record) {
    return accepting(ballot, record, DedupState.EMPTY);
  }

  /// A register that accepted a record and a dedup state.
  public static Register accepting(Ballot ballot, Record record, DedupState dedupState) {
    return new Register(ballot, ballot, Optional.of(record), dedupState);
  }
}
