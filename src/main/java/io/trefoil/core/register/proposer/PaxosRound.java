package io.trefoil.core.register.proposer;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.OperationKind;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage.Applied;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.register.quorum.QuorumRead;
import io.trefoil.core.register.quorum.RoundTrip;
import io.trefoil.core.register.quorum.RoundTrips;
import io.trefoil.core.register.quorum.Tally;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/// One attempt to change a key: find its state, apply the batches, and have the result accepted.
///
/// A prepare finds the state, and begins a *term*. The term's later rounds need no prepare, as in
/// Multi-Paxos. They build on what this node's own replica holds, under a ballot with a higher
/// step. No ballot of another term lies between two steps. So if a quorum accepts, nobody else has
/// prepared since, and the state was the newest.
///
/// That needs each step to build on the last one that was sent. So the own replica accepts a step
/// before it is sent (!), and a term ends with the run of its node (!): a crash can lose that
/// accept.
final class PaxosRound {

  private final KeyQueue queue;
  private final ProposerContext context;
  private final RoundTrips trips;
  private final RoundTrip.Topic topic;
  private final List<Submission> submissions;
  private final Optional<KeyQueue.Repair> repair;
  private final List<StoredOutcome> inIdempotencyTable;

  private Optional<RoundTrip> trip = Optional.empty();
  private long heldBytes;
  private int valueBytes;

  /// The state that the round builds on. Its promise is the ballot that the steps follow.
  private Register base = Register.EMPTY;

  private Evaluation evaluation;

  PaxosRound(
      KeyQueue queue,
      RoundTrip.Topic topic,
      List<Submission> submissions,
      Optional<KeyQueue.Repair> repair) {
    this.queue = queue;
    this.context = queue.proposer.context;
    this.trips = context.trips();
    this.topic = topic;
    this.submissions = submissions;
    this.repair = repair;
    this.inIdempotencyTable = queue.inIdempotencyTable;
  }

  Optional<Outcome.Reason> failureReason() {
    return trip.map(RoundTrip::failureReason);
  }

  /// The size of the largest value that it is known to move.
  int valueBytes() {
    return valueBytes;
  }

  void begin(RegisterTurn turn) {
    if (hasOnlyReads()) {
      ask(new SharedRead(), turn);
    } else {
      load(turn);
    }
  }

  private boolean hasOnlyReads() {
    for (Submission each : submissions) {
      if (each.batch().hasChanges()) {
        return false;
      }
    }
    return !submissions.isEmpty();
  }

  private void load(RegisterTurn turn) {
    if (hasMemory(turn)) {
      context.replica().latest(location(), this::loaded, turn);
    }
  }

  /// Ends the round if other rounds hold too many large values.
  private boolean hasMemory(RegisterTurn turn) {
    boolean isUsedUp = queue.proposer.values.isUsedUp();
    if (isUsedUp) {
      queue.lost(new Outcome.Reason.Overloaded(), true, turn);
    }
    return !isUsedUp;
  }

  private void loaded(Register own, RegisterTurn turn) {
    if (!hasMemory(turn)) {
      return;
    }
    base = own;
    boolean continues = !queue.proposer.takeEndOfTerm(topic.key()) && mayContinue(own);
    valueBytes = own.record().map(Record::valueBytes).orElse(0) + own.dedupState().replyBytes();
    // Each promise brings the value.
    heldBytes = (long) own.memoryBytes() * (continues ? 1 : voters().all().size());
    queue.proposer.values.take(heldBytes);
    if (continues) {
      buildOn(own, turn);
    } else {
      prepare(turn);
    }
  }

  /// If no quorum is expected, a prepare fails before anything has an unknown outcome.
  private boolean mayContinue(Register own) {
    Ballot last = own.accepted();
    return repair.isEmpty()
        && last.equals(own.promised())
        && last.epoch() == voters().epoch()
        && last.node().equals(context.self())
        && (context.clock().isOfThisRun(last) || !has(Rule.END_TERMS_AT_RESTART))
        && trips.live().areQuorum(voters());
  }

  private void prepare(RegisterTurn turn) {
    Ballot ballot = context.clock().draw(voters().epoch(), queue.bid, turn.now());
    boolean mayBeAhead = repair.isPresent() || ballot.at().millis() > reachMillis(turn);
    poll(
        (id, location) -> new Prepare(id, location, ballot, mayBeAhead),
        (promises, later) -> buildOn(promises.newestState(ballot), later),
        turn);
  }

  /// The idempotency table is asked after the state is known: whatever has left this dedup state is
  /// there by now.
  private void buildOn(Register state, RegisterTurn turn) {
    context.retention().learn(topic.key(), base.dedupState(), state.dedupState(), turn.now());
    base = state;
    List<Long> wanted = keysToRecall(turn.now());
    if (wanted.isEmpty()) {
      propose(List.of(), turn);
    } else {
      poll(
          (id, location) -> new Recall(id, location, wanted),
          (rows, later) -> propose(rows.recalled(), later),
          turn);
    }
  }

  /// The Idempotency-Keys of this round, if the key has an idempotency table (!).
  private List<Long> keysToRecall(Now now) {
    if (context.retention().isOver(topic.key(), base.dedupState().tableUntilMillis(), now)
        || !has(Rule.ASK_IDEMPOTENCY_TABLE)) {
      return List.of();
    }
    return submissions.stream()
        .flatMap(each -> each.batch().changes().stream())
        .map(Request::idempotency)
        .filter(idempotency -> idempotency != 0)
        .toList();
  }

  private void propose(List<StoredOutcome> recalled, RegisterTurn turn) {
    boolean continues = base.promised().equals(base.accepted());
    if (continues && endsValue(turn.now())) {
      prepare(turn);
      return;
    }
    var calls = new CallRunner(context, voters(), queue.mayRunLong(), turn.now());
    evaluation = new Evaluation(topic.key(), base, voters(), context, calls, turn.now());
    Proposal proposal =
        repair.isPresent()
            ? evaluation.repair(repair.get().restored())
            : apply(recalled, calls, turn);
    if (continues && isInVain(proposal)) {
      queue.proposer.values.giveBack(heldBytes);
      queue.resume(turn);
      return;
    }
    if (continues
        && has(Rule.ACCEPT_OWN_STEP_FIRST)
        && !context.replica().acceptNext(location(), base.accepted(), proposal, turn)) {
      prepare(turn);
      return;
    }
    queue.proposed = proposal.ballot();
    valueBytes = Math.max(valueBytes, proposal.payloadBytes());
    ask(new Acceptance(queue, this, topic, proposal), turn);
  }

  private Proposal apply(List<StoredOutcome> recalled, CallRunner calls, RegisterTurn turn) {
    queue.takeReleases().forEach(evaluation::release);
    Proposal proposal = evaluation.apply(submissions, recalled, inIdempotencyTable);
    queue.evaluated(calls.longWork(), evaluation.postponed(), turn);
    return proposal;
  }

  /// Whether there is nobody to answer, and nothing to store.
  private boolean isInVain(Proposal proposal) {
    return evaluation.postponed().size() == submissions.size()
        && inIdempotencyTable.isEmpty()
        && proposal.dedupState().equals(base.dedupState());
  }

  /// A value is ended only after a prepare: voters refuse that of a clock that is far ahead (!).
  private boolean endsValue(Now now) {
    return has(Rule.PREPARE_BEFORE_EXPIRING)
        && base.record().filter(record -> record.isExpiredAt(trips.wallMillis(now))).isPresent();
  }

  void chosen(Proposal proposal, int acknowledgements, RegisterTurn turn) {
    List<Submission> served = new ArrayList<>(submissions);
    served.removeAll(evaluation.postponed());
    for (Submission each : served) {
      evaluation
          .answer(each, acknowledgements)
          .ifPresent(answer -> turn.send(each.coordinator(), answer));
    }
    queue.proposer.values.giveBack(heldBytes);
    queue.chosen(proposal.dedupState(), repair.isPresent() ? List.of() : inIdempotencyTable, turn);
    queue.won(served, repair, turn);
  }

  /// A ballot from a clock far ahead is ignored while the other live voters are a quorum: they
  /// would refuse to follow. A repair does not ignore it: it needs every voter, and they follow a
  /// repair.
  ///
  /// A first prepare that is refused may only have a slow clock, and is repeated at once.
  void failed(Tally tally, RegisterTurn turn) {
    Ballot bid =
        repair.isPresent() ? tally.highestBid() : tally.bidToBeat(reachMillis(turn), trips.live());
    queue.bid = tally.isTooFarAhead() ? bid : queue.bid.max(bid);
    queue.proposer.values.giveBack(heldBytes);
    queue.proposer.endTerm(topic.key());
    boolean yields = tally.isRefused() && (queue.losses > 0 || evaluation != null);
    queue.lost(failureReason().orElseThrow(), yields, turn);
  }

  /// If this node is not the first voter, that one may be silent. So it asks more than a quorum.
  private void poll(
      BiFunction<RoundId, KeyLocation, Ask> question,
      BiConsumer<Tally, RegisterTurn> granted,
      RegisterTurn turn) {
    boolean isCalm = queue.losses == 0 && voters().all().getFirst().equals(context.self());
    QuorumCall.Audience forClients =
        isCalm ? QuorumCall.Audience.NEAREST : QuorumCall.Audience.LIVE;
    QuorumCall.Audience audience = repair.isPresent() ? QuorumCall.Audience.EVERYONE : forClients;
    ask(new QuorumCall(trips, topic, audience, question, granted, this::failed), turn);
  }

  private void ask(RoundTrip next, RegisterTurn turn) {
    trip = Optional.of(next);
    next.ask(turn);
  }

  /// Every replica follows ballots up to this time, in milliseconds since 1970.
  private long reachMillis(RegisterTurn turn) {
    return trips.wallMillis(turn.now()) + HybridClock.MAX_AHEAD_MILLIS;
  }

  private ReplicaSet voters() {
    return trips.voters(topic.partition());
  }

  private KeyLocation location() {
    return new KeyLocation(topic.key(), topic.partition(), voters().epoch());
  }

  private boolean has(Rule rule) {
    return context.rules().contains(rule);
  }

  /// Between two rounds of their proposer the voters usually agree, so reads need write nothing.
  private final class SharedRead extends QuorumRead {
    SharedRead() {
      super(PaxosRound.this.trips, PaxosRound.this.topic, OperationKind.INSPECT);
    }

    @Override
    protected void found(Optional<Record> record, RegisterTurn turn) {
      for (Submission each : submissions) {
        turn.send(
            each.coordinator(),
            new Applied(
                each.batch().number(),
                tally.highestAccepted(),
                tally.granted().size(),
                List.of(),
                record));
      }
      queue.won(submissions, repair, turn);
    }

    @Override
    protected void undecided(RegisterTurn turn) {
      load(turn);
    }

    @Override
    protected void expired(RegisterTurn turn) {
      failed(tally, turn);
    }
  }
}
