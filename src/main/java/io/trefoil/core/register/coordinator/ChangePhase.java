package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.OperationKind;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.coordinator.PromiseEvaluator.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterMessage.Accept;
import io.trefoil.core.register.protocol.RegisterMessage.AcceptMode;
import io.trefoil.core.register.protocol.RegisterMessage.Delegate;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.util.List;
import java.util.Optional;

/// A phase of a [PreparedChange]. Without contention a change is [Preparing], then [Proposing].
sealed interface ChangePhase extends Phase {

  /// Waits until the operations before it on the same key have ended at this coordinator.
  record Queued() implements ChangePhase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      throw new IllegalStateException("a queued operation asks nothing");
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      // It goes on when it is the first of its queue.
    }

    @Override
    public void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
      // It has asked no voter.
    }

    @Override
    public boolean isQueued() {
      return true;
    }

    @Override
    public Outcome.Reason obstacle(OpenOperation operation) {
      return new Outcome.Reason.Contended();
    }
  }

  /// Paxos, first round trip. A repair wants the promises of all voters that answer.
  record Preparing() implements ChangePhase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return new Prepare(
          operation.roundId(), operation.location(), operation.ballot, operation.info());
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      Tally tally = operation.tally;
      if (operation.isRepair() && tally.highestBid().above(operation.ballot)) {
        parts.change().contend(operation, turn);
      } else if (tally.isQuorum()) {
        boolean isChosen = tally.isChosen(tally.highestAccepted());
        if (isChosen || late || parts.live().haveAnswered(tally)) {
          parts.change().evaluate(operation, turn);
        }
      } else if (tally.isLost() || late && tally.isRefused()) {
        parts.change().contend(operation, turn);
      }
    }

    @Override
    public void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
      parts.change().prepare(operation, turn);
    }
  }

  /// Paxos, second round trip. In a late round, one refusal is reason enough not to wait.
  record Proposing(Proposal proposal, Purpose purpose) implements ChangePhase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      OperationKind kind =
          switch (purpose) {
            case Purpose.Own() -> operation.kind();
            case Purpose.Repair(), Purpose.Confirming _ -> OperationKind.REPAIR;
          };
      return new Accept(
          operation.roundId(),
          operation.location(),
          operation.ballot,
          proposal.record(),
          proposal.outcomes(),
          AcceptMode.PREPARED,
          kind);
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      if (operation.tally.isQuorum()) {
        switch (purpose) {
          case Purpose.Own() -> parts.operations().acknowledge(operation, turn);
          case Purpose.Repair() -> parts.change().prepare(operation, turn);
          case Purpose.Confirming(Outcome outcome) ->
              parts.operations().finishLingering(operation, outcome, turn);
        }
      } else if (operation.tally.isLost() || late && operation.tally.isRefused()) {
        parts.change().contend(operation, turn);
      }
    }

    @Override
    public void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
      parts.change().prepare(operation, turn);
    }

    @Override
    public int valueBytes() {
      return proposal.record().valueBytes();
    }

    @Override
    public boolean proposesTombstone() {
      return proposal.record().value().isEmpty();
    }
  }

  /// A short random pause after a higher ballot won.
  record BackingOff() implements ChangePhase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      throw new IllegalStateException("an operation that backs off asks nothing");
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      if (late) {
        parts.change().prepare(operation, turn);
      }
    }

    @Override
    public void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
      // Its next round asks the new voters.
    }

    @Override
    public Outcome.Reason obstacle(OpenOperation operation) {
      return new Outcome.Reason.Contended();
    }
  }

  /// Another coordinator runs the operation: the first live voter of the key. Only a read is taken
  /// back when that voter dies.
  ///
  /// @param run the run of that voter
  /// @param endMillis the deadline for that voter, by this node's corrected clock
  record Delegating(NodeId to, long run, long endMillis) implements ChangePhase {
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
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      if (late && operation.isRead() && !parts.live().contains(to)) {
        parts.change().enter(operation, turn);
      }
    }

    @Override
    public void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
      // The other coordinator continues with the new voters.
    }

    @Override
    public Outcome.Reason obstacle(OpenOperation operation) {
      return new Outcome.Reason.NoQuorum(List.of(to));
    }

    @Override
    public Optional<NodeId> delegate() {
      return Optional.of(to);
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
}
