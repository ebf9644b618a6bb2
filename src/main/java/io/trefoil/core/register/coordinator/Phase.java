package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Record;
import io.trefoil.core.operation.OperationKind;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.coordinator.PromiseEvaluator.Proposal;
import io.trefoil.core.register.protocol.Quorum;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.AcceptMode;
import io.trefoil.core.register.protocol.RegisterMessage.Delegate;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Read;
import java.util.List;
import java.util.Optional;

/// The stage that an operation has reached. Each phase but [Queued] and [BackingOff] is one round
/// trip: it knows its question, which nodes are asked, and what the client is told if the time runs
/// out.
sealed interface Phase {

  /// What is asked.
  RegisterMessage question(OpenOperation operation, Now now);

  /// The nodes that are asked first: the live voters, or all voters if the live ones are no quorum.
  default List<NodeId> recipients(Tally tally, LiveVoters live) {
    return live.quorumOf(tally.voters());
  }

  /// The nodes that are asked again after a while: the voters that have not answered.
  default List<NodeId> unanswered(Tally tally) {
    return tally.missing();
  }

  /// The size of the value that this phase proposes, in bytes.
  default int valueBytes() {
    return 0;
  }

  /// The outcome at the deadline; empty if the client was answered before.
  default Optional<Outcome> expired(OpenOperation operation) {
    return Optional.of(operation.unfinished());
  }

  /// Why the operation did not end. Voters are missing only if they had time to answer: an
  /// operation may wait for others on the same key, and ask only when its own time is nearly over.
  default Outcome.Reason obstacle(OpenOperation operation) {
    Tally tally = operation.tally;
    boolean hadTime = operation.round == 1 || operation.repeats > 0;
    return hadTime && !Quorum.isPossibleWithout(tally.voters(), tally.missing())
        ? new Outcome.Reason.NoQuorum(tally.missing())
        : new Outcome.Reason.Contended();
  }

  /// Whether another coordinator runs the operation.
  default boolean isDelegated() {
    return false;
  }

  /// Whether the client has its answer already.
  default boolean isClientAnswered() {
    return false;
  }

  /// A linearizable read: all voters are asked what they hold.
  record Reading() implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return read(operation, OperationKind.READ);
    }
  }

  /// A read that any one voter may answer.
  record ReadingOne() implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return read(operation, OperationKind.READ);
    }

    @Override
    public List<NodeId> recipients(Tally tally, LiveVoters live) {
      return live.nearestOf(tally.voters());
    }
  }

  /// An inspection: the client wants to see what each voter holds.
  record Inspecting() implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return read(operation, OperationKind.INSPECT);
    }

    @Override
    public Optional<Outcome> expired(OpenOperation operation) {
      return Optional.of(new Outcome.Inspected(operation.tally.states()));
    }
  }

  /// The first step of a repair: do all voters hold the same?
  record Checking() implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return read(operation, OperationKind.REPAIR);
    }
  }

  /// A blind write: an accept without a prepare.
  record Writing(Record record) implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return accept(operation, new Proposal(record, List.of()), AcceptMode.BLIND, operation.kind());
    }

    @Override
    public int valueBytes() {
      return record.valueBytes();
    }
  }

  /// Waits until the operations before it on the same key have ended at this coordinator.
  record Queued() implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      throw new IllegalStateException("a queued operation asks nothing");
    }

    @Override
    public Outcome.Reason obstacle(OpenOperation operation) {
      return new Outcome.Reason.Contended();
    }
  }

  /// Paxos, first round trip.
  record Preparing() implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return new Prepare(
          operation.roundId(), operation.location(), operation.ballot, operation.info());
    }
  }

  /// Paxos, second round trip.
  record Proposing(Proposal proposal, Purpose purpose) implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      OperationKind kind =
          switch (purpose) {
            case Purpose.Own() -> operation.kind();
            case Purpose.Repair(), Purpose.Confirming _ -> OperationKind.REPAIR;
          };
      return accept(operation, proposal, AcceptMode.PREPARED, kind);
    }

    @Override
    public int valueBytes() {
      return proposal.record().valueBytes();
    }
  }

  /// A short random pause after a higher ballot won.
  record BackingOff() implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      throw new IllegalStateException("an operation that backs off asks nothing");
    }

    @Override
    public Outcome.Reason obstacle(OpenOperation operation) {
      return new Outcome.Reason.Contended();
    }
  }

  /// Another coordinator runs the operation: the first live voter of the key.
  ///
  /// @param run the run of that voter
  /// @param endMillis the operation's deadline, by this node's corrected clock
  record Delegating(NodeId to, long run, long endMillis) implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return new Delegate(operation.roundId(), run, operation.rest(now), endMillis);
    }

    @Override
    public List<NodeId> recipients(Tally tally, LiveVoters live) {
      return List.of(to);
    }

    @Override
    public List<NodeId> unanswered(Tally tally) {
      return List.of(to);
    }

    @Override
    public Outcome.Reason obstacle(OpenOperation operation) {
      return new Outcome.Reason.NoQuorum(List.of(to));
    }

    @Override
    public boolean isDelegated() {
      return true;
    }
  }

  /// A quorum accepted, but the client wants every voter to, if there is time.
  record AwaitingAll(Phase sent) implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return sent.question(operation, now);
    }

    @Override
    public int valueBytes() {
      return sent.valueBytes();
    }

    @Override
    public Optional<Outcome> expired(OpenOperation operation) {
      return Optional.of(operation.done());
    }
  }

  /// The client was answered; the accept is still repeated to the voters that have not answered.
  record Lingering(Phase sent) implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return sent.question(operation, now);
    }

    @Override
    public int valueBytes() {
      return sent.valueBytes();
    }

    @Override
    public Optional<Outcome> expired(OpenOperation operation) {
      return Optional.empty();
    }

    @Override
    public boolean isClientAnswered() {
      return true;
    }
  }

  /// Why a record is proposed.
  sealed interface Purpose {
    /// It is the operation's own record.
    record Own() implements Purpose {}

    /// It completes an earlier write that may not be chosen yet; then this operation starts over.
    record Repair() implements Purpose {}

    /// It makes the record chosen on which this operation's outcome rests.
    record Confirming(Outcome outcome) implements Purpose {}
  }

  private static Read read(OpenOperation operation, OperationKind kind) {
    return new Read(operation.roundId(), operation.location(), kind);
  }

  private static Accept accept(
      OpenOperation operation, Proposal proposal, AcceptMode acceptMode, OperationKind kind) {
    return new Accept(
        operation.roundId(),
        operation.location(),
        operation.ballot,
        proposal.record(),
        proposal.outcomes(),
        acceptMode,
        kind);
  }
}
