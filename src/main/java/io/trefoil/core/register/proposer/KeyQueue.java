package io.trefoil.core.register.proposer;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage.Delayed;
import io.trefoil.core.register.protocol.RegisterMessage.StoreOutcomes;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.quorum.Deadline;
import io.trefoil.core.register.quorum.RoundTrip;
import io.trefoil.core.register.quorum.RoundTrips;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The work on one key at its proposer. One round runs at a time, and takes all batches that wait.
/// So more clients make larger rounds, not more rounds. A repair has a round of its own.
final class KeyQueue {

  /// With more outcomes than this in a dedup state, they move to the idempotency table.
  private static final int MAX_IN_DEDUP_STATE = 16;

  /// A pause grows with each round that is lost in a row, up to so many round trips.
  private static final int MAX_PAUSE = 4;

  /// A coordinator waits for the slow lane as for a value of this size: half a second.
  private static final int SLOW_LANE_BYTES = 512 << 10;

  /// A round that makes all voters hold the same.
  ///
  /// @param restored a register to write again; [Register#EMPTY] for none
  record Repair(Register restored, Deadline deadline) {}

  final Proposer proposer;
  final Key key;
  final int partition;

  /// Outcomes of the dedup state that a quorum has in its idempotency table. The next round drops
  /// them.
  List<StoredOutcome> inIdempotencyTable = List.of();

  /// What the next prepare must exceed.
  Ballot bid = Ballot.ZERO;

  /// How many rounds were lost in a row.
  int losses;

  /// The newest proposal.
  Ballot proposed = Ballot.ZERO;

  private final ProposerContext context;

  /// The last batch of each coordinator. It stays here until it is answered.
  private final Map<NodeId, Submission> batches = new LinkedHashMap<>(4);

  /// The coordinators that have released their replies, and with which number.
  private Map<NodeId, Long> releases = new LinkedHashMap<>();

  private final List<Proposer.Ending> endings = new ArrayList<>(0);
  private Optional<Repair> repair = Optional.empty();
  private Optional<PaxosRound> round = Optional.empty();
  private Outcome.Reason lastFailureReason = new Outcome.Reason.TimedOut();
  private boolean wasRepair;
  private boolean isPaused;
  private boolean isStoringOutcomes;

  /// Whether the last round could begin none of the batches. They wait for a turn, or for news.
  private boolean isStuck;

  private boolean hasTurn;

  KeyQueue(Proposer proposer, Key key, int partition) {
    this.proposer = proposer;
    this.context = proposer.context;
    this.key = key;
    this.partition = partition;
  }

  void add(Submission submission, RegisterTurn turn) {
    Submission before = batches.get(submission.coordinator().id());
    if (before == null || before.batch().number() < submission.batch().number()) {
      batches.put(submission.coordinator().id(), submission);
      proposer.batches.take(submission.bytes() - (before == null ? 0 : before.bytes()));
      isStuck = false;
      next(turn);
    } else {
      int bytes =
          Math.clamp(
              round.map(PaxosRound::valueBytes).orElse(0),
              isStuck || hasTurn ? SLOW_LANE_BYTES : 0,
              Value.MAX_BYTES);
      turn.send(submission.coordinator(), new Delayed(submission.batch().number(), bytes));
    }
  }

  /// To restore a register also writes the key again, so one repair serves for both.
  void add(Repair next, RegisterTurn turn) {
    if (next.restored.record().isPresent()
        || repair.flatMap(known -> known.restored.record()).isEmpty()) {
      repair = Optional.of(next);
      next(turn);
    }
  }

  /// @return false if there is no round to wait for
  boolean await(Proposer.Ending ending) {
    return (round.isPresent() || isPaused) && endings.add(ending);
  }

  void release(NodeId coordinator, long number, RegisterTurn turn) {
    releases.merge(coordinator, number, Math::max);
    isStuck = false;
    next(turn);
  }

  /// Hands the releases to a round. If that is lost, the replies stay until their time is over.
  Map<NodeId, Long> takeReleases() {
    Map<NodeId, Long> taken = releases;
    releases = new LinkedHashMap<>();
    return taken;
  }

  /// The next round may run long programs.
  ///
  /// @return whether a client still waits for that
  boolean giveTurn(RegisterTurn turn) {
    boolean isWanted = !awaited(turn.now()).isEmpty();
    hasTurn = isWanted;
    isStuck = false;
    next(turn);
    return isWanted;
  }

  boolean mayRunLong() {
    return hasTurn || proposer.slowLane.isOpen();
  }

  /// A round has run its programs. Batches that it had no work or no room for wait for a turn.
  ///
  /// @param postponed those batches
  void evaluated(long longWork, List<Submission> postponed, RegisterTurn turn) {
    if (hasTurn || longWork > 0) {
      proposer.slowLane.spent(longWork, turn);
    }
    hasTurn = false;
    if (!postponed.isEmpty()) {
      isStuck = postponed.containsAll(batches.values());
      lastFailureReason = new Outcome.Reason.Overloaded();
      proposer.slowLane.join(this, turn);
    }
  }

  Outcome.Reason failureReason() {
    return round.flatMap(PaxosRound::failureReason).orElse(lastFailureReason);
  }

  private void next(RegisterTurn turn) {
    if (round.isPresent() || isPaused) {
      return;
    }
    repair = repair.filter(waiting -> !context.trips().isOver(waiting.deadline, turn.now()));
    while (repair.isEmpty() && !endings.isEmpty()) {
      endings.removeLast().ended(losses == 0, turn);
    }
    List<Submission> waiting = awaited(turn.now());
    wasRepair = repair.isPresent() && (waiting.isEmpty() || isStuck || !wasRepair);
    if (wasRepair) {
      begin(List.of(), repair, repair.get().deadline, turn);
    } else if (!waiting.isEmpty()) {
      if (!isStuck) {
        begin(waiting, Optional.empty(), lastDeadline(waiting), turn);
      }
    } else if (!(inIdempotencyTable.isEmpty() && releases.isEmpty()) && losses == 0) {
      begin(List.of(), Optional.empty(), Proposer.ownDeadline(turn), turn);
    } else if (!isStoringOutcomes) {
      evaluated(0, List.of(), turn); // It gives back a turn that it has not used.
      proposer.idle(key);
    }
  }

  /// The batches for which a client still waits. The others are dropped.
  private List<Submission> awaited(Now now) {
    List<Submission> awaited = new ArrayList<>(batches.values());
    awaited.removeIf(each -> context.trips().isOver(each.deadline(), now) && remove(each));
    return awaited;
  }

  private static Deadline lastDeadline(List<Submission> submissions) {
    Deadline last = submissions.getFirst().deadline();
    for (Submission each : submissions) {
      last = last.max(each.deadline());
    }
    return last;
  }

  private boolean remove(Submission submission) {
    boolean isRemoved = batches.remove(submission.coordinator().id(), submission);
    proposer.batches.giveBack(isRemoved ? submission.bytes() : 0);
    return isRemoved;
  }

  private void begin(
      List<Submission> submissions, Optional<Repair> work, Deadline deadline, RegisterTurn turn) {
    round = Optional.of(new PaxosRound(this, topic(deadline), submissions, work));
    round.get().begin(turn);
  }

  private RoundTrip.Topic topic(Deadline deadline) {
    return new RoundTrip.Topic(key, partition, deadline, OptionalLong.empty());
  }

  /// The round has answered its batches, or made its repair.
  void won(List<Submission> answered, Optional<Repair> made, RegisterTurn turn) {
    answered.forEach(this::remove);
    repair = repair.equals(made) ? Optional.empty() : repair;
    losses = 0;
    bid = Ballot.ZERO;
    resume(turn);
  }

  /// The round has not. Its work still waits.
  ///
  /// @param yields whether to pause for about a round trip, so that another proposer can finish
  void lost(Outcome.Reason reason, boolean yields, RegisterTurn turn) {
    lastFailureReason = reason;
    losses++;
    if (!yields) {
      resume(turn);
      return;
    }
    RoundTrips trips = context.trips();
    long trip = trips.answerTimes().shortestTimeoutNanos(trips.voters(partition).all());
    long pause = trip / 2 + context.random().nextLong(trip * Math.min(losses, MAX_PAUSE));
    round = Optional.empty();
    isPaused = true;
    turn.wake(new RegisterAlarm.PauseEnded(key), Duration.ofNanos(pause));
  }

  void resume(RegisterTurn turn) {
    round = Optional.empty();
    isPaused = false;
    next(turn);
  }

  /// A dedup state is chosen, so its outcomes are facts. If they are many, a quorum stores them as
  /// rows, while further rounds go on. Only then may they leave the dedup state (!).
  ///
  /// @param dropped the outcomes, already in the idempotency table, that the dedup state was made
  ///   without
  void chosen(DedupState dedupState, List<StoredOutcome> dropped, RegisterTurn turn) {
    inIdempotencyTable = inIdempotencyTable == dropped ? List.of() : inIdempotencyTable;
    List<StoredOutcome> outcomes = dedupState.outcomes();
    if (outcomes.size() <= MAX_IN_DEDUP_STATE
        || isStoringOutcomes
        || !inIdempotencyTable.isEmpty()) {
      return;
    }
    isStoringOutcomes = true;
    List<StoredOutcome> rows =
        outcomes.stream().map(each -> context.retention().renewed(each, turn.now())).toList();
    inIdempotencyTable =
        context.rules().contains(Rule.STORE_OUTCOMES_BEFORE_DROPPING)
            ? inIdempotencyTable
            : outcomes;
    new QuorumCall(
            context.trips(),
            topic(Proposer.ownDeadline(turn)),
            QuorumCall.Audience.LIVE,
            (id, location) -> new StoreOutcomes(id, location, rows),
            (_, later) -> storingEnded(outcomes, later),
            (_, later) -> storingEnded(List.of(), later))
        .ask(turn);
  }

  private void storingEnded(List<StoredOutcome> stored, RegisterTurn turn) {
    isStoringOutcomes = false;
    inIdempotencyTable = stored;
    next(turn);
  }
}
