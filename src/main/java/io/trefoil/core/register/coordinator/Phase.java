package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.ring.Quorum;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The stage that an operation has reached. Most phases are one round trip. A phase knows its
/// question, which nodes are asked, and how it ends: by answers, by a change of voters, or at the
/// deadline.
///
/// A read is a [ReadPhase], and a put without a condition is usually a [BlindWrite]. Other writes
/// go through the [ChangePhase]s. [AwaitingAll] and [Lingering] follow a write that a quorum
/// accepted.
sealed interface Phase
    permits ReadPhase, BlindWrite, ChangePhase, Phase.AwaitingAll, Phase.Lingering {

  /// The parts of the coordinator with which a phase ends its operation, or begins the next phase.
  record Parts(OpenOperations operations, PreparedChange change, LiveVoters live) {}

  /// What is asked.
  RegisterMessage question(OpenOperation operation, Now now);

  /// Looks at the answers so far, and goes on if they are enough.
  ///
  /// @param late whether the round has lasted long enough to go on without the missing answers
  void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn);

  /// Continues with the new voters of the partition, so that the client does not notice the change.
  /// A record that was sent is resolved among them: they know it if it was chosen.
  void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn);

  /// The nodes that are asked first: the live voters, or all voters if the live ones are no quorum.
  default List<NodeId> recipients(Tally tally, LiveVoters live) {
    return live.quorumOf(tally.voters());
  }

  /// How long the first answers are waited for.
  ///
  /// @param usual by the timeouts of the recipients
  /// @param left the time until the deadline
  default Duration firstWait(Duration usual, Duration left) {
    return usual;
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

  /// The other coordinator that runs the operation, if there is one.
  default Optional<NodeId> delegate() {
    return Optional.empty();
  }

  /// Whether this phase proposes a tombstone.
  default boolean proposesTombstone() {
    return false;
  }

  /// Whether it waits for the operations before it on the same key.
  default boolean isQueued() {
    return false;
  }

  /// Whether the client has its answer already.
  default boolean isClientAnswered() {
    return false;
  }

  /// A quorum accepted, but the client wants every voter to, if there is time.
  record AwaitingAll(Phase sent) implements Phase {
    @Override
    public RegisterMessage question(OpenOperation operation, Now now) {
      return sent.question(operation, now);
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      if (operation.tally.isUnanimous()) {
        operation.phase = sent;
        parts.operations().finishLingering(operation, operation.done(), turn);
      }
    }

    @Override
    public void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
      parts.operations().finish(operation, operation.done(), turn);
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
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      parts.operations().spread(operation, turn);
    }

    @Override
    public void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
      parts.operations().close(operation, turn);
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
    public boolean proposesTombstone() {
      return sent.proposesTombstone();
    }

    @Override
    public boolean isClientAnswered() {
      return true;
    }
  }
}
