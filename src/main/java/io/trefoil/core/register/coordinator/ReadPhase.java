package io.trefoil.core.register.coordinator;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.OperationKind;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A phase that asks voters what they hold, in one round trip. It changes nothing, so new voters
/// are simply asked again.
sealed interface ReadPhase extends Phase {

  /// How often a question to every voter is repeated. After that the answers so far must do.
  int INSPECTION_REPEATS = 3;

  /// Why the voters are asked, for their logs.
  OperationKind kind();

  @Override
  default RegisterMessage question(OpenOperation operation, Now now) {
    return new RegisterMessage.Read(operation.roundId(), operation.location(), kind());
  }

  @Override
  default void votersChanged(OpenOperation operation, Parts parts, RegisterTurn turn) {
    parts.operations().ask(operation, this, turn);
  }

  /// A linearizable read. If a quorum reports the same accepted ballot, its record is chosen, and
  /// nothing later was acknowledged before the read began. Otherwise the read becomes a
  /// [PreparedChange] with the identity function, which completes any unfinished write.
  ///
  /// Only the nearest quorum is asked at first. The other voters are asked if these differ, refuse
  /// or are late (decision 0047).
  record Reading() implements ReadPhase {
    @Override
    public OperationKind kind() {
      return OperationKind.READ;
    }

    @Override
    public List<NodeId> recipients(Tally tally, LiveVoters live) {
      return live.nearestQuorumOf(tally.voters());
    }

    /// The other voters get half of the time at least.
    @Override
    public Duration firstWait(Duration usual, Duration left) {
      Duration half = Duration.ofNanos(left.toNanos() / 2);
      return usual.compareTo(half) < 0 ? usual : half;
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      Tally tally = operation.tally;
      boolean isChosen = tally.isChosen(tally.highestAccepted());
      long wallMillis = parts.operations().wallMillis(turn.now());
      if (isChosen && tally.newestRecord().filter(r -> r.isExpiredAt(wallMillis)).isEmpty()) {
        finishWithNewest(operation, parts.operations(), turn);
      } else if (tally.isQuorum() && (isChosen || late || parts.live().haveAnswered(tally))) {
        parts.change().enter(operation, turn);
      } else if (tally.isQuorum()) {
        parts.operations().askOthers(operation, turn);
      }
    }
  }

  /// A read that any one voter may answer.
  record ReadingOne() implements ReadPhase {
    @Override
    public OperationKind kind() {
      return OperationKind.READ;
    }

    @Override
    public List<NodeId> recipients(Tally tally, LiveVoters live) {
      return live.nearestOf(tally.voters());
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      if (!operation.tally.granted().isEmpty()) {
        finishWithNewest(operation, parts.operations(), turn);
      }
    }
  }

  /// An inspection: the client wants to see what each voter holds.
  record Inspecting() implements ReadPhase {
    @Override
    public OperationKind kind() {
      return OperationKind.INSPECT;
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      if (operation.tally.isUnanimous() || operation.repeats >= INSPECTION_REPEATS) {
        parts.operations().finish(operation, new Outcome.Inspected(operation.tally.states()), turn);
      }
    }

    @Override
    public Optional<Outcome> expired(OpenOperation operation) {
      return Optional.of(new Outcome.Inspected(operation.tally.states()));
    }
  }

  /// The first step of a repair. If all voters hold the same, they are told so; if not, the newest
  /// record is written to all. If a voter does not answer, a later repair tries again.
  record Checking() implements ReadPhase {
    @Override
    public OperationKind kind() {
      return OperationKind.REPAIR;
    }

    @Override
    public void advance(OpenOperation operation, boolean late, Parts parts, RegisterTurn turn) {
      if (operation.tally.isAgreed()) {
        parts.operations().agreed(operation, turn);
      } else if (operation.tally.isUnanimous()) {
        parts.change().enter(operation, turn);
      } else if (operation.repeats >= INSPECTION_REPEATS) {
        parts.operations().close(operation, turn);
      }
    }
  }

  private static void finishWithNewest(
      OpenOperation operation, OpenOperations operations, RegisterTurn turn) {
    var visible =
        operation.tally.newestRecord().filter(r -> r.visibleAt(operations.wallMillis(turn.now())));
    operations.finish(operation, new Outcome.Found(visible), turn);
  }
}
