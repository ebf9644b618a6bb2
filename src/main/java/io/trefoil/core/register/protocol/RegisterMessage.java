package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Request;
import java.util.List;
import java.util.Optional;

/// The messages between coordinators, proposers and replicas. Table:
/// docs/internals/protocols/registers.md.
public sealed interface RegisterMessage {

  /// A request to a replica, about one key.
  sealed interface Ask extends RegisterMessage {
    /// The round trip that it belongs to.
    RoundId roundId();

    /// The key that it is about.
    KeyLocation location();
  }

  /// The answer of a replica.
  sealed interface Answer extends RegisterMessage {
    /// That of the request.
    RoundId roundId();
  }

  /// Asks what the replica has accepted.
  ///
  /// @param isForBallot whether the ballot is enough, because another voter sends the record
  record Read(RoundId roundId, KeyLocation location, OperationKind kind, boolean isForBallot)
      implements Ask {}

  /// Asks for the promise to accept nothing below this ballot, and for what was accepted so far.
  ///
  /// @param mayBeAhead whether the ballot is allowed even if it is far ahead of the replica's clock
  record Prepare(RoundId roundId, KeyLocation location, Ballot ballot, boolean mayBeAhead)
      implements Ask {}

  /// Asks to accept a proposal.
  record Accept(RoundId roundId, KeyLocation location, Proposal proposal) implements Ask {}

  /// Asks to store chosen outcomes of a key as rows; at least one.
  record StoreOutcomes(RoundId roundId, KeyLocation location, List<StoredOutcome> outcomes)
      implements Ask {}

  /// Asks for the rows of a key with these hashes of Idempotency-Keys; at least one.
  record Recall(RoundId roundId, KeyLocation location, List<Long> idempotencies) implements Ask {}

  /// Asks a proposer to apply a batch. Points in time are the cluster's, in milliseconds since
  /// 1970.
  ///
  /// @param number rises with each batch of the sender, also from one run to the next
  /// @param sentMillis when this message was sent. All timeouts count from then
  /// @param timeoutMillis how long the last of its clients waits
  /// @param untilMillis how long its receipt is needed; 0 for a batch of reads, which has none
  /// @param changes in their order. A repeated batch may have only the first ones
  /// @param hasReads whether the answer must have the record
  record Submit(
      Key key,
      long number,
      long sentMillis,
      long timeoutMillis,
      long untilMillis,
      List<Request> changes,
      boolean hasReads)
      implements RegisterMessage {

    /// An empty batch. It says that the replies in the sender's receipt have arrived, and gets no
    /// answer.
    public static Submit release(Key key, long number, long sentMillis) {
      return new Submit(
          key, number, sentMillis, Request.DEFAULT_TIMEOUT_MILLIS, 0, List.of(), false);
    }

    /// Whether it is a [#release].
    public boolean isRelease() {
      return !hasChanges() && !hasReads;
    }

    /// Whether the batch has changes, be it only in an earlier message.
    public boolean hasChanges() {
      return untilMillis != 0;
    }
  }

  /// Answers [Submit].
  ///
  /// @param ballot a chosen ballot that includes the batch
  /// @param acknowledgements how many voters had accepted that
  /// @param results those of the first changes. The others were not applied, and never will be
  /// @param found for the batch's reads: the record, if the key has a value
  record Applied(
      long batch,
      Ballot ballot,
      int acknowledgements,
      List<ChangeResult> results,
      Optional<Record> found)
      implements RegisterMessage {}

  /// Answers [Submit]: this proposer does not apply the batch.
  ///
  /// @param horizonMillis the key's horizon, if the batch is not beyond it; 0 if another proposer
  ///   may apply it
  /// @param unappliedMillis for so long before this answer, this proposer has certainly applied no
  ///   copy of the batch
  record Declined(long batch, long horizonMillis, long unappliedMillis)
      implements RegisterMessage {}

  /// Answers a repeated [Submit] for now: the proposer works on it.
  ///
  /// @param valueBytes it takes about as long as a value of this size needs to travel
  record Delayed(long batch, int valueBytes) implements RegisterMessage {}

  /// Tells a replica which voters hold these ballots.
  record Settle(Holders holders, List<Settled> settled) implements RegisterMessage {}

  /// Answers [Read].
  ///
  /// @param record what was accepted; always empty for a repair, or if the ballot was enough
  record Reported(RoundId roundId, Ballot accepted, Optional<Record> record) implements Answer {}

  /// Answers [Prepare].
  ///
  /// @param accepted what it had accepted when it promised
  record Promised(RoundId roundId, Ballot accepted, Optional<Record> record, DedupState dedupState)
      implements Answer {}

  /// Answers [Accept] and [StoreOutcomes]: it is on disk.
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

  /// Answers [Recall] with the rows that the replica has.
  record Recalled(RoundId roundId, List<StoredOutcome> outcomes) implements Answer {}

  /// One key of a [Settle].
  record Settled(Key key, int partition, Ballot ballot) {}

  /// Which voters hold a ballot.
  enum Holders {
    /// All voters: the key is no longer pending.
    ALL,
    /// A quorum, so its record is chosen. Only told of tombstones: listings pass them from then on.
    QUORUM
  }
}
