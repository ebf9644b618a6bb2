package io.trefoil.core.register.proposer;

import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs one round for a [KeyQueue], holds the round's memory, and reports how it ended.
///
/// Batches that only read try a [SharedRead] first. All other work loads the key from the local
/// replica, and runs a [PaxosRound].
final class RoundAttempt implements KeyQueue.State {

  private final ProposerContext context;
  private final KeyQueue.Shared shared;
  private final KeyQueue queue;
  private final RoundWork work;
  final Optional<KeyQueue.Repair> repair;
  final long beganNanos;

  private Optional<SharedRead> read = Optional.empty();
  private Optional<PaxosRound> round = Optional.empty();
  private Optional<Evaluation> lastEvaluation = Optional.empty();
  private long heldBytes;
  private int storedBytes;
  private boolean isLoading;

  /// Whether the lane has allowed this round long programs. A round that has to prepare after all
  /// evaluates again, and must not have used up its slot for a result that it threw away.
  private boolean mayRunLong;

  RoundAttempt(
      ProposerContext context,
      KeyQueue.Shared shared,
      KeyQueue queue,
      RoundWork work,
      Optional<KeyQueue.Repair> repair,
      long beganNanos) {
    this.context = context;
    this.shared = shared;
    this.queue = queue;
    this.work = work;
    this.repair = repair;
    this.beganNanos = beganNanos;
  }

  /// The size of the largest value that the round is known to send or receive, in bytes.
  int valueBytes() {
    int proposedBytes = round.flatMap(PaxosRound::proposal).map(Proposal::payloadBytes).orElse(0);
    return Math.max(storedBytes, proposedBytes);
  }

  /// Whether the round waits for the disk of this node.
  boolean isLoading() {
    return isLoading;
  }

  /// Why the round has no result yet; empty if it has not asked any voter.
  Optional<Outcome.Reason> failureReason() {
    return round.map(PaxosRound::failureReason).or(() -> read.map(SharedRead::failureReason));
  }

  void begin(RegisterTurn turn) {
    if (work.hasOnlyReads()) {
      read = Optional.of(new SharedRead(context.trips(), work, this::readEnded));
      read.get().ask(turn);
    } else {
      load(turn);
    }
  }

  private void readEnded(SharedRead.Result result, RegisterTurn turn) {
    switch (result) {
      case ANSWERED -> queue.succeeded(this, work.batches(), turn);
      case UNDECIDED -> load(turn);
      case UNANSWERED -> {
        queue.term.end();
        queue.failed(failureReason().orElseThrow(), false, turn);
      }
    }
  }

  /// Loads the key from the own replica. Memory is checked before and after, because many keys may
  /// be waiting for the disk at the same time.
  private void load(RegisterTurn turn) {
    if (shared.valueMemory().isUsedUp()) {
      queue.failed(new Outcome.Reason.Overloaded(), true, turn);
      return;
    }
    int partition = work.topic().partition();
    var location = new KeyLocation(work.topic().key(), partition, voters().epoch());
    isLoading = true;
    context.replica().latest(location, this::loaded, turn);
  }

  private void loaded(Register own, RegisterTurn turn) {
    isLoading = false;
    if (shared.valueMemory().isUsedUp()) {
      queue.failed(new Outcome.Reason.Overloaded(), true, turn);
      return;
    }
    var paxos = new PaxosRound(context, queue.term, work, this::evaluate, this::ended);
    round = Optional.of(paxos);
    storedBytes = own.payloadBytes() + own.dedupState().replyBytes();
    // In a prepare, every voter sends the state with its promise.
    int states = paxos.maySkipPrepare(own) ? 1 : voters().all().size();
    heldBytes = (long) own.memoryBytes() * states;
    shared.valueMemory().take(heldBytes);
    paxos.begin(own, turn);
  }

  /// The round's change function, with as much time for programs as the slow lane allows now.
  private Evaluation evaluate(Register current, List<StoredOutcome> recalled, RegisterTurn turn) {
    mayRunLong |= queue.lane.mayRunLong();
    var calls = new CallRunner(context, voters(), mayRunLong, turn);
    var evaluation = new Evaluation(context, work, current, calls, turn.now());
    if (work.isRepair()) {
      evaluation.repair();
    } else {
      queue.applyBatches(evaluation, recalled, calls, turn);
    }
    lastEvaluation = Optional.of(evaluation);
    return evaluation;
  }

  private void ended(PaxosRound.Result result, RegisterTurn turn) {
    Check.that(queue.isRunning(this), "a round reports one result");
    shared.valueMemory().giveBack(heldBytes);
    switch (result) {
      case PaxosRound.Result.Chosen(var evaluation, var acceptance) ->
          chosen(evaluation, acceptance, turn);
      // If only the first prepare was refused, there may be no competitor: our clock may just be
      // behind that of the previous proposer. Then we retry at once, with a higher ballot.
      case PaxosRound.Result.Outbid(var reason, boolean wasEvaluated) -> {
        lastEvaluation.ifPresent(lost -> queue.handOver(this, served(lost), turn));
        queue.failed(reason, wasEvaluated || queue.isRetrying(), turn);
      }
      case PaxosRound.Result.Unanswered(var reason) -> queue.failed(reason, false, turn);
      case PaxosRound.Result.Postponed() -> queue.postponed(turn);
    }
  }

  private void chosen(Evaluation evaluation, Acceptance acceptance, RegisterTurn turn) {
    Proposal proposal = evaluation.proposal();
    Allowance memory = shared.lingeringMemory();
    int bytes = Submission.BYTES + proposal.record().payloadBytes() + proposal.dedupState().bytes();
    memory.take(bytes);
    acceptance.lingerWhile(() -> !memory.isUsedUp(), () -> memory.giveBack(bytes));

    List<Submission> served = served(evaluation);
    for (Submission each : served) {
      evaluation
          .answer(each, acceptance.acknowledgements())
          .ifPresent(answer -> turn.send(each.coordinator(), answer));
    }
    queue.offloader.chosen(work, proposal.dedupState(), turn);
    queue.succeeded(this, served, turn);
  }

  private List<Submission> served(Evaluation evaluation) {
    List<Submission> served = new ArrayList<>(work.batches());
    served.removeAll(evaluation.postponed());
    return served;
  }

  private ReplicaSet voters() {
    return context.trips().voters(work.topic().partition());
  }
}
