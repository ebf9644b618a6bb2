package io.trefoil.core.model;

import java.util.List;
import java.util.Optional;

/// One key as one replica stores it: the state of an acceptor of Paxos.
///
/// @param promised no lower ballot is accepted; at least `accepted`
/// @param accepted the ballot under which `record` was accepted; [Ballot#ZERO] if there is none
/// @param record the last accepted record; empty if there never was one
/// @param log the last accepted log; its ballot is at most `accepted`
public record Register(
    Ballot promised, Ballot accepted, Optional<Record> record, IdempotencyLog log) {

  /// A key that was never written.
  public static final Register EMPTY =
      new Register(Ballot.ZERO, Ballot.ZERO, Optional.empty(), IdempotencyLog.EMPTY);

  /// About how many bytes its value and its log take in memory.
  public int memoryBytes() {
    return record.map(Record::valueBytes).orElse(0) + log.memoryBytes();
  }

  /// The same register after a promise.
  public Register promising(Ballot ballot) {
    return new Register(ballot, accepted, record, log);
  }

  /// The same register as other voters copy it in an epoch. In the copy, a promise of that epoch
  /// only forbids ballots of earlier epochs. Only the replica that made the promise refuses ballots
  /// of that epoch.
  public Register copiedIn(long epoch) {
    Ballot lowest = Ballot.lowestOf(epoch);
    return promised.above(lowest) ? promising(accepted.max(lowest)) : this;
  }

  /// A register that accepted a record and an empty log.
  public static Register accepting(Ballot ballot, Record record) {
    return accepting(ballot, record, new IdempotencyLog(ballot, List.of()));
  }

  /// A register that accepted a record, and this log then or earlier.
  public static Register accepting(Ballot ballot, Record record, IdempotencyLog log) {
    return new Register(ballot, ballot, Optional.of(record), log);
  }
}
