package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.IdempotencyLog;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.OperationKind;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import java.util.List;
import java.util.Optional;

/// The messages between coordinators and replicas. Table: docs/internals/protocols/registers.md.
public sealed interface RegisterMessage {

  /// A request from a coordinator to a replica, about one key.
  sealed interface Ask extends RegisterMessage {
    /// The round trip that it belongs to.
    RoundId roundId();

    /// The key that it is about.
    KeyLocation location();
  }

  /// An answer to a coordinator.
  sealed interface Answer extends RegisterMessage {
    /// That of the request.
    RoundId roundId();
  }

  /// Asks what the replica has accepted.
  record Read(RoundId roundId, KeyLocation location, OperationKind kind) implements Ask {}

  /// Asks for the promise to accept nothing below this ballot, and for what was accepted so far.
  record Prepare(RoundId roundId, KeyLocation location, Ballot ballot, OperationInfo operationInfo)
      implements Ask {}

  /// Asks to accept a record.
  ///
  /// @param outcomes the new content of the key's log; a blind write has none, and keeps the log
  /// @param acceptMode whether the ballot was prepared
  record Accept(
      RoundId roundId,
      KeyLocation location,
      Ballot ballot,
      Record record,
      List<IdempotencyLog.Entry> outcomes,
      AcceptMode acceptMode,
      OperationKind kind)
      implements Ask {}

  /// Asks the first live voter of a key to run an operation as its coordinator.
  ///
  /// @param run the receiver's run. After a restart it no longer knows which operations it ran, and
  ///   drops this message
  /// @param request the operation; its timeout is the time that is left
  /// @param deadlineMillis shortly before the client's time is over, by the sender's corrected
  ///   clock, in milliseconds since 1970. A message that comes later has no effect
  record Delegate(RoundId roundId, long run, Request request, long deadlineMillis)
      implements RegisterMessage {}

  /// Tells a replica which voters hold these ballots.
  record Settle(Holders holders, List<Settled> settled) implements RegisterMessage {}

  /// Answers [Read].
  ///
  /// @param record what was accepted; always empty for a repair, which only compares ballots
  record Reported(RoundId roundId, Ballot accepted, Optional<Record> record) implements Answer {}

  /// Answers [Prepare].
  ///
  /// @param accepted what it had accepted when it promised
  /// @param log the log that it had accepted by then
  record Promised(
      RoundId roundId,
      Ballot accepted,
      Optional<Record> record,
      IdempotencyLog log,
      OperationHistory history)
      implements Answer {}

  /// Answers [Accept].
  record Accepted(RoundId roundId) implements Answer {}

  /// Answers [Prepare] and [Accept]: the ballot is too low.
  ///
  /// @param highest what a ballot must exceed
  record Outbid(RoundId roundId, Ballot highest) implements Answer {}

  /// Answers [Prepare] and [Accept]: the ballot is too far ahead of this replica's clock.
  ///
  /// @param wallMillis this replica's wall clock
  record TooFarAhead(RoundId roundId, long wallMillis) implements Answer {}

  /// Answers any [Ask]: the partition's epoch is another here.
  ///
  /// @param epoch this replica's epoch for the partition; 0 if it does not vote for it
  record WrongEpoch(RoundId roundId, long epoch) implements Answer {}

  /// Answers [Delegate].
  record Delegated(RoundId roundId, Outcome outcome) implements Answer {}

  /// One key of a [Settle].
  record Settled(Key key, int partition, Ballot ballot) {}

  /// Which voters hold a ballot.
  enum Holders {
    /// All voters: the key is no longer pending.
    ALL,
    /// A quorum, so its record is chosen. Only told of tombstones: listings pass them from then on.
    QUORUM
  }

  /// Whether the ballot of an [Accept] was prepared.
  enum AcceptMode {
    /// It was not: the replica accepts only above everything it has seen.
    BLIND,
    /// It was: a quorum promised it.
    PREPARED
  }
}
