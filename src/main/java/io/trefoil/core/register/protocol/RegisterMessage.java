package io.trefoil.core.register.protocol;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.InitialValue;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Lane;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.TransactionId;
import io.trefoil.core.operation.Request;
import java.util.List;
import java.util.Optional;

/// The messages of the register protocol (docs/internals/registers.md).
///
/// A coordinator sends changes to a proposer with [Submit]. Coordinators and proposers send an
/// [Ask] to the voters of a key, which reply with an [Answer]. Any message may be lost, duplicated
/// or delayed. The sender repeats a request until it has an answer or its deadline has passed.
public sealed interface RegisterMessage {

  /// A request to one voter about one key. A voter sends no answer if it has no lease or its disk
  /// is too far behind.
  sealed interface Ask extends RegisterMessage {
    /// Identifies the round trip. The answer repeats it.
    RoundId roundId();

    /// The key, with its partition and the partition's epoch at the sender.
    KeyLocation location();
  }

  /// A voter's answer to an [Ask].
  sealed interface Answer extends RegisterMessage {
    /// The round id of the request that this message answers.
    RoundId roundId();
  }

  /// Asks what the voter has accepted. Answered by [Reported].
  ///
  /// @param kind the purpose of the read. Only a `READ` appears in the voter's operation log. A
  ///   `REPAIR` gets no record, and waits for the key's unfinished writes
  /// @param isForBallot whether the accepted ballot is enough, because another voter sends the
  ///   record
  /// @param asksIfChosen whether the voter should say if it knows that its record was chosen
  record Read(
      RoundId roundId,
      KeyLocation location,
      OperationKind kind,
      boolean isForBallot,
      boolean asksIfChosen)
      implements Ask {

    /// A read whose sender compares the answers of several voters.
    public Read(RoundId roundId, KeyLocation location, OperationKind kind, boolean isForBallot) {
      this(roundId, location, kind, isForBallot, false);
    }
  }

  /// Phase 1 of Paxos: asks the voter to promise that it will accept no lower ballot, and to report
  /// what it has accepted so far. Answered by [Promised].
  ///
  /// @param mayBeAhead whether the voter must not refuse the ballot as [TooFarAhead]. The proposer
  ///   sets this for repairs, and when it has to outbid a ballot from a clock that was ahead
  record Prepare(RoundId roundId, KeyLocation location, Ballot ballot, boolean mayBeAhead)
      implements Ask {}

  /// Phase 2 of Paxos: asks the voter to accept a proposal. Answered by [Accepted].
  ///
  /// @param ifAtMost for a first write, for which only the sender has promised: the ballot that the
  ///   sender has accepted. The voter accepts only if its own promise would have reported no more
  record Accept(RoundId roundId, KeyLocation location, Proposal proposal, Optional<Ballot> ifAtMost)
      implements Ask {

    /// A proposal for which a quorum has promised.
    public Accept(RoundId roundId, KeyLocation location, Proposal proposal) {
      this(roundId, location, proposal, Optional.empty());
    }
  }

  /// Asks the voter to store idempotency records as rows of the key's idempotency table. Answered
  /// by [Accepted].
  ///
  /// @param outcomes at least one, all from a dedup state that has been chosen
  record StoreOutcomes(RoundId roundId, KeyLocation location, List<StoredOutcome> outcomes)
      implements Ask {}

  /// Asks for rows of the key's idempotency table. Answered by [Recalled].
  ///
  /// @param idempotencies the hashes of the Idempotency-Keys to look up; at least one
  record Recall(RoundId roundId, KeyLocation location, List<Long> idempotencies) implements Ask {}

  /// Asks a proposer to apply a batch of operations on one key. Answered by [Applied] or
  /// [Declined]. Points in time are cluster time, in milliseconds since 1970.
  ///
  /// @param number identifies the batch. The numbers of one coordinator rise, also across restarts
  /// @param sentMillis when this message was sent. `timeoutMillis` and the timeouts of the changes
  ///   count from this time
  /// @param timeoutMillis how much longer the batch's last client waits for an answer
  /// @param untilMillis until when the register must keep the batch's receipt; 0 for a batch of
  ///   only reads, which needs no receipt
  /// @param changes in the order in which to apply them. When a batch is sent again, the list ends
  ///   before the first change that has timed out, and may be empty
  /// @param hasReads whether the batch includes reads, so that the answer must contain the record
  record Submit(
      Key key,
      long number,
      long sentMillis,
      long timeoutMillis,
      long untilMillis,
      List<Request> changes,
      boolean hasReads,
      Lane lane)
      implements RegisterMessage {
    /// An ordinary batch.
    public Submit(
        Key key,
        long number,
        long sentMillis,
        long timeoutMillis,
        long untilMillis,
        List<Request> changes,
        boolean hasReads) {
      this(key, number, sentMillis, timeoutMillis, untilMillis, changes, hasReads, Lane.ORDINARY);
    }

    /// An empty batch, which is not answered. It tells the proposer that the coordinator has
    /// received the replies in its last receipt, so that they can be removed from the register.
    public static Submit release(Key key, long number, long sentMillis) {
      return new Submit(
          key, number, sentMillis, Request.DEFAULT_TIMEOUT_MILLIS, 0, List.of(), false);
    }

    /// Whether all changes belong to the batch's lane. Only a damaged or forged batch has others,
    /// which could pass a lock.
    public boolean isInItsLane() {
      for (Request change : changes) {
        if (change.operation().lane() != lane) {
          return false;
        }
      }
      return true;
    }

    /// Whether this batch was made by [#release].
    public boolean isRelease() {
      return !hasChanges() && !hasReads;
    }

    /// Whether the batch was created with changes, even if this repetition no longer lists any.
    public boolean hasChanges() {
      return untilMillis != 0;
    }
  }

  /// Answers [Submit] once a state that includes the batch has been chosen.
  ///
  /// @param batch the number of the batch
  /// @param ballot the ballot of the chosen state
  /// @param acknowledgements how many voters were known to have accepted that ballot
  /// @param results one for each change that was applied, in the order of the batch. If the list is
  ///   shorter than the batch, the remaining changes were not applied, and never will be under this
  ///   batch number
  /// @param found the result of the batch's reads: the record, or empty if the key has no value.
  ///   For the steps of a transaction it is the stored record, with its lock
  /// @param recalled the stored outcomes that a lock has asked for
  record Applied(
      long batch,
      Ballot ballot,
      int acknowledgements,
      List<ChangeResult> results,
      Optional<Record> found,
      List<StoredOutcome> recalled)
      implements RegisterMessage {
    /// The answer to an ordinary batch.
    public Applied(
        long batch,
        Ballot ballot,
        int acknowledgements,
        List<ChangeResult> results,
        Optional<Record> found) {
      this(batch, ballot, acknowledgements, results, found, List.of());
    }
  }

  /// Tells a coordinator that the sender's replica has accepted a state that includes its batch.
  /// Where any two voters are a quorum, the votes of the proposer and of the coordinator itself
  /// show that the state is chosen, one round trip before [Applied] can arrive.
  ///
  /// @param answer what the proposer will answer then. The coordinator's own vote has only the
  ///   batch and the ballot
  record Vote(Applied answer) implements RegisterMessage {

    /// The cluster version from which it is sent.
    public static final int VERSION = 15;
  }

  /// Answers [Submit] when the proposer does not apply the batch.
  ///
  /// @param batch the number of the batch
  /// @param horizonMillis 0 if only this proposer declines, for example for lack of memory, and
  ///   another one may apply the batch. Otherwise the key's horizon, in milliseconds since 1970:
  ///   the batch's `untilMillis` is not after it, so no proposer will apply the batch from now on
  /// @param unappliedMillis the length of the period before this answer in which this proposer has
  ///   certainly not applied the batch; 0 if it cannot tell
  record Declined(long batch, long horizonMillis, long unappliedMillis)
      implements RegisterMessage {}

  /// Answers a repeated [Submit] for the time being: the proposer is working on the batch, so the
  /// coordinator should not turn to another proposer.
  ///
  /// @param waitMillis how much longer than usual the batch is expected to take, because its value
  ///   is large or its program waits for the slow lane
  /// @param isPostponed whether the batch waits for the slow lane, or for a lock
  record Delayed(long batch, int waitMillis, boolean isPostponed) implements RegisterMessage {}

  /// Asks the coordinator of a transaction whether it is still running. Answered by [Heartbeat].
  ///
  /// @param mustYield whether an older transaction waits for one of its locks. Such a message gets
  ///   no answer
  record Inquire(TransactionId transaction, boolean mustYield) implements RegisterMessage {}

  /// Answers [Inquire].
  ///
  /// @param stalledMillis for how long the transaction has not advanced, without a good reason
  record Heartbeat(TransactionId transaction, boolean isRunning, long stalledMillis)
      implements RegisterMessage {}

  /// Tells a voter how widely the listed ballots have been accepted. It is neither answered nor
  /// repeated. If it is lost, the keys stay pending until they are repaired.
  record Settle(Holders holders, List<Settled> settled) implements RegisterMessage {}

  /// Answers [Read] with the voter's durable state.
  ///
  /// @param accepted [Ballot#ZERO] if the voter has no record for the key
  /// @param record the accepted record, which may be a tombstone. Empty if there is none, and also
  ///   for a repair or a read that asked only for the ballot
  /// @param isChosen whether the voter knows that the record was chosen. Always false unless the
  ///   read asked for that
  /// @param removals a number that changes whenever the voter removes a tombstone of the partition,
  ///   or restarts. It is 0 unless a transaction reads a key without a record
  record Reported(
      RoundId roundId, Ballot accepted, Optional<Record> record, boolean isChosen, long removals)
      implements Answer {

    /// An answer that does not say whether the record was chosen.
    public Reported(RoundId roundId, Ballot accepted, Optional<Record> record) {
      this(roundId, accepted, record, false, 0);
    }
  }

  /// Answers [Prepare] once the promise is durable. It contains the state that the voter had
  /// accepted when it made the promise.
  ///
  /// @param accepted [Ballot#ZERO] if the voter has no record for the key
  /// @param dedupState the accepted dedup state. Without a record, it has only the horizon that
  ///   follows from the voter's floor
  record Promised(RoundId roundId, Ballot accepted, Optional<Record> record, DedupState dedupState)
      implements Answer {}

  /// Answers [Accept] and [StoreOutcomes] once the data is durable.
  record Accepted(RoundId roundId) implements Answer {}

  /// Refuses a [Prepare] or an [Accept] because its ballot is too low, or a first write because the
  /// voter is ahead of the proposer.
  ///
  /// @param highest the voter's promise or floor, which the next ballot must exceed
  record Outbid(RoundId roundId, Ballot highest) implements Answer {}

  /// Refuses a [Prepare] or an [Accept] because the time of its ballot is too far ahead of the
  /// voter's clock.
  ///
  /// @param wallMillis the voter's time, in milliseconds since 1970
  record TooFarAhead(RoundId roundId, long wallMillis) implements Answer {}

  /// Refuses any [Ask] because the voter is in another epoch of the partition than the sender.
  ///
  /// @param epoch the voter's epoch of the partition; 0 if the node does not vote for the partition
  ///   or its replica is damaged
  record WrongEpoch(RoundId roundId, long epoch) implements Answer {}

  /// Answers [Recall] with those of the requested rows that the voter has.
  record Recalled(RoundId roundId, List<StoredOutcome> outcomes) implements Answer {}

  /// Asks a voter to store its part of a page of a restore. Answered by [Ingested].
  ///
  /// @param number identifies the question. The answer repeats it
  /// @param restore identifies the restore
  /// @param epoch of the sender's map
  /// @param ballot an [initial][Ballot#initial] one, under which the values are accepted
  /// @param values none if the sender only asks whether the voter has the same map
  record Ingest(long number, long restore, long epoch, Ballot ballot, List<InitialValue> values)
      implements RegisterMessage {}

  /// Answers [Ingest] once the values are durable, or refuses it.
  ///
  /// @param checksum the [InitialValue#checksum] of what was stored
  /// @param isAlone whether the voter has stored nothing but pages of this restore
  record Ingested(long number, boolean isStored, int checksum, boolean isAlone)
      implements RegisterMessage {}

  /// One key of a [Settle], with the ballot that the voters have accepted for it.
  record Settled(Key key, int partition, Ballot ballot) {}

  /// Which voters are known to have accepted the ballots of a [Settle].
  enum Holders {
    /// All voters. The key is no longer pending, and a tombstone may be removed.
    ALL,
    /// A quorum, so the record is chosen. The key stays pending. But reads of one replica may
    /// return its value, and listings can skip its tombstone.
    QUORUM
  }
}
