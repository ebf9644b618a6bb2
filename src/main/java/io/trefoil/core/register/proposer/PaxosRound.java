package io.trefoil.core.register.proposer;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.Proposal;
import io.trefoil.core.register.protocol.RegisterMessage.Ask;
import io.trefoil.core.register.protocol.RegisterMessage.Prepare;
import io.trefoil.core.register.protocol.RegisterMessage.Recall;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RoundId;
import io.trefoil.core.register.quorum.RoundTrip;
import io.trefoil.core.register.quorum.Tally;
import io.trefoil.core.register.replica.Retention;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/// One attempt to change a key, by CASPaxos (Rystsov, 2018):
/// 1. **Prepare.** A quorum of voters promises to accept nothing below a new ballot. The state with
///    the highest accepted ballot among their promises is the key's current state.
/// 2. **Evaluate.** The [ChangeFunction] computes the next state from the current one.
/// 3. **Accept.** When a quorum has accepted the next state, it is chosen.
///
/// A prepare begins a [Term]. As in Multi-Paxos, the later rounds of a term normally skip the
/// prepare (see [#maySkipPrepare] and [#propose] for the exceptions). They take the current state
/// from this node's own replica, and raise only the step of the ballot. No ballot of another term
/// lies between two steps, so the promises of the term cover all its steps. The prepare of a rival
/// shares a voter with the quorum of a step. That voter either promised first and refuses the step,
/// or accepted first and reports the step to the rival.
///
/// The *first write* of a term saves the round trip of the prepare, if any two voters are a quorum.
/// Only the own replica is asked to promise. The round evaluates its state, and asks the other
/// voters to accept the result unless they have accepted a higher ballot. Such a voter promises and
/// accepts in one step. Together with this node it is a quorum that has promised and reported no
/// later state, so it accepts only what an ordinary prepare would have allowed.
///
/// A round makes one attempt, and reports one [Result]. Its [KeyQueue] decides when to try again.
final class PaxosRound {

  /// Computes the next state of a key. A round may call it twice, if it finds out that it has to
  /// prepare after all. Only the last evaluation is proposed.
  @FunctionalInterface
  interface ChangeFunction {

    /// @param state the current state. Its promise is the ballot whose steps the writes take
    /// @param recalled what the idempotency table holds for the Idempotency-Keys of the round
    Evaluation evaluate(Register state, List<StoredOutcome> recalled, RegisterTurn turn);
  }

  /// How a round ended.
  sealed interface Result {

    /// A quorum has accepted the evaluation's proposal. Only now may clients learn its results.
    ///
    /// @param acceptance still asks the voters that were slower than the quorum
    record Chosen(Evaluation evaluation, Acceptance acceptance) implements Result {}

    /// A voter refused the ballot, and no quorum granted it. The proposal may still be chosen
    /// later, if another round finds it at one of the voters that did accept it.
    ///
    /// @param wasEvaluated false if the round ended before it had the current state
    record Outbid(Outcome.Reason reason, boolean wasEvaluated) implements Result {}

    /// No quorum answered before the deadline, or the voters changed. The proposal may still be
    /// chosen later, too.
    record Unanswered(Outcome.Reason reason) implements Result {}

    /// Every batch has to wait for a later round, so nothing was proposed.
    record Postponed() implements Result {}
  }

  private final ProposerContext context;
  private final Term term;
  private final RoundWork work;
  private final ChangeFunction change;
  private final BiConsumer<Result, RegisterTurn> ended;

  /// The newest state of the key that this round has seen.
  private Register state = Register.EMPTY;

  /// Whether only the own replica has promised, so that [#state] is an assumption.
  private boolean isFirstWrite;

  private boolean wasEvaluated;
  private Optional<Proposal> proposal = Optional.empty();

  /// The question that is under way.
  private RoundTrip trip;

  /// @param ended takes the result, once
  PaxosRound(
      ProposerContext context,
      Term term,
      RoundWork work,
      ChangeFunction change,
      BiConsumer<Result, RegisterTurn> ended) {
    this.context = context;
    this.term = term;
    this.work = work;
    this.change = change;
    this.ended = ended;
  }

  /// Starts the round.
  ///
  /// @param own what this node's replica holds for the key
  void begin(Register own, RegisterTurn turn) {
    state = own;
    boolean skipsPrepare = maySkipPrepare(own);
    boolean triesFirstWrite = !skipsPrepare && mayTryFirstWrite(own);
    term.roundBegins();
    if (skipsPrepare) {
      recall(own, turn);
    } else {
      prepare(triesFirstWrite ? QuorumCall.Audience.SELF : work.audience(), turn);
    }
  }

  /// Whether the round would build on this state of the node's own replica. A repair always
  /// prepares, because it has to get above every promise that any voter has made. So does a
  /// restore, whose write the own replica must not [accept first][Acceptance.Mode#OWN_LAST].
  boolean maySkipPrepare(Register own) {
    return !work.isRepair() && !work.hasRestore() && term.continuesFrom(own, voters());
  }

  /// Phase 1: asks a quorum to promise a new ballot, and to report what it has accepted.
  ///
  /// Voters refuse a ballot whose time is far ahead of their clocks, unless the prepare says that
  /// this is intended. It is when we have to beat such a ballot of another node.
  private void prepare(QuorumCall.Audience audience, RegisterTurn turn) {
    Ballot ballot = context.clock().draw(voters().epoch(), term.ballotToBeat(), turn.now());
    boolean mayBeAhead = work.isRepair() || ballot.at().millis() > reachMillis(turn);
    callQuorum(
        audience,
        (id, location) -> new Prepare(id, location, ballot, mayBeAhead),
        (promises, later) -> {
          isFirstWrite = !promises.isQuorum();
          Check.that(
              !isFirstWrite || Quorum.isMetByAnyTwo(promises.voters()),
              "only a first write goes on without a quorum of promises");
          if (isFirstWrite && !promises.highestAccepted().equals(state.accepted())) {
            prepare(work.audience(), later); // The choice of a first write was for another state.
          } else {
            recall(promises.newestState(ballot), later);
          }
        },
        turn);
  }

  /// Whether to try a first write. After a failed round the audience is larger, so a state that
  /// only the other voters have costs one wasted round.
  ///
  /// Without a live quorum we prepare, for the same reason as in [Term#continuesFrom].
  private boolean mayTryFirstWrite(Register own) {
    return work.audience() == QuorumCall.Audience.NEAREST
        && (own.equals(Register.EMPTY) || seemsCurrent(own))
        && !work.hasOnlyReads()
        && Quorum.isMetByAnyTwo(voters())
        && context.trips().live().areQuorum(voters());
  }

  /// Whether nothing suggests that the other voters are ahead of a record. They may be if a rival
  /// is at work, or while this node catches up after its start. A lock may have been released
  /// without this node, and batches would wait for it in vain. A restore [always
  /// prepares][#maySkipPrepare].
  private boolean seemsCurrent(Register own) {
    return own.promised().equals(own.accepted())
        && own.record().flatMap(Record::lock).isEmpty()
        && !work.hasRestore()
        && !term.isKnownToBeOver()
        && !context.trips().live().isDeprioritized(context.self());
  }

  /// Looks up the round's Idempotency-Keys in the key's idempotency table, if it has one. Otherwise
  /// a retry whose outcome has moved there would be applied again ([Rule#ASK_IDEMPOTENCY_TABLE]).
  ///
  /// The lookup must come after the current state is known. An outcome leaves the state only when a
  /// quorum has it in the table, so whatever this state lacks is in the table by now.
  private void recall(Register current, RegisterTurn turn) {
    Retention retention = context.retention();
    retention.learn(work.key(), state.dedupState(), current.dedupState(), turn.now());
    state = current;
    boolean hasTable =
        !retention.isOver(work.key(), state.dedupState().tableUntilMillis(), turn.now());
    List<Long> wanted =
        hasTable && has(Rule.ASK_IDEMPOTENCY_TABLE)
            ? work.idempotencyKeysBeyond(state.dedupState())
            : List.of();
    if (wanted.isEmpty()) {
      propose(List.of(), turn);
    } else {
      callQuorum(
          work.audience(),
          (id, location) -> new Recall(id, location, wanted),
          (rows, later) -> propose(rows.recalled(), later),
          turn);
    }
  }

  /// Computes the next state, and proposes it. A round that has prepared always proposes, even an
  /// unchanged state, because the term can continue only from an accepted ballot.
  private void propose(List<StoredOutcome> recalled, RegisterTurn turn) {
    boolean skippedPrepare = state.promised().equals(state.accepted());
    if (skippedPrepare && mustPrepareToExpire(turn.now())) {
      prepare(work.audience(), turn);
      return;
    }
    Evaluation evaluation = change.evaluate(state, recalled, turn);
    wasEvaluated = !isFirstWrite;
    if (skippedPrepare && evaluation.hasNoEffect()) {
      ended.accept(new Result.Postponed(), turn);
    } else if (skippedPrepare && !acceptAtOwnReplica(evaluation.proposal(), turn)) {
      prepare(work.audience(), turn);
    } else {
      accept(evaluation, turn);
    }
  }

  /// The value has expired by our clock, which may be wrong. Voters check the time of a prepare,
  /// but not that of a later step. So we prepare: if our clock is far ahead, the voters refuse, and
  /// the value is not deleted early ([Rule#PREPARE_BEFORE_EXPIRING]).
  private boolean mustPrepareToExpire(Now now) {
    long wallMillis = context.clock().wallMillis(now);
    return has(Rule.PREPARE_BEFORE_EXPIRING)
        && state.record().filter(record -> record.mustExpireAt(wallMillis)).isPresent();
  }

  /// The next step of the term will build on what our own replica holds. If that replica missed
  /// this step while the other voters chose it, the next step would undo an acknowledged change. So
  /// the own replica accepts a step before it is sent ([Rule#ACCEPT_OWN_STEP_FIRST]).
  ///
  /// @return false if the replica cannot accept it, usually because another proposer has prepared
  private boolean acceptAtOwnReplica(Proposal next, RegisterTurn turn) {
    var location = new KeyLocation(work.key(), work.topic().partition(), voters().epoch());
    return !has(Rule.ACCEPT_OWN_STEP_FIRST)
        || context.replica().acceptNext(location, state.accepted(), next, turn);
  }

  /// Phase 2: asks the voters to accept the next state.
  private void accept(Evaluation evaluation, RegisterTurn turn) {
    Proposal next = evaluation.proposal();
    Check.that(proposal.isEmpty(), "a round proposes once");
    Check.that(
        next.ballot().sharesTermWith(state.promised()), "a proposal is in the promised term");
    Check.that(next.ballot().node().equals(context.self()), "a node proposes only its own ballots");
    proposal = Optional.of(next);
    term.proposed(next.ballot());
    var listener =
        new Acceptance.Listener(
            new EarlyAnswers(context, work, evaluation),
            (acceptance, later) -> ended.accept(new Result.Chosen(evaluation, acceptance), later),
            this::failed);
    Acceptance.Mode mode = modeFor(next.record());
    ask(new Acceptance(context, work.topic(), term, state.accepted(), next, mode, listener), turn);
  }

  /// A transaction's lock or decision lasts for milliseconds, and its release goes to all voters.
  /// So unless the round also has a new value, the voters beyond a quorum are left out.
  private Acceptance.Mode modeFor(Record next) {
    if (isFirstWrite) {
      return Acceptance.Mode.FIRST_WRITE;
    }
    if (work.hasRestore() && voters().contains(context.self()) && voters().all().size() > 1) {
      return Acceptance.Mode.OWN_LAST;
    }
    boolean onlyLocks =
        next.lock().isPresent()
            && state.record().filter(before -> before.version().equals(next.version())).isPresent();
    return onlyLocks && work.audience() == QuorumCall.Audience.NEAREST
        ? Acceptance.Mode.THRIFTY
        : Acceptance.Mode.ORDINARY;
  }

  /// No quorum granted a question. Ends the term, and notes which ballot the next one has to beat.
  ///
  /// A voter may have promised a ballot from a clock that is far ahead. We ignore such a ballot
  /// while the other live voters are a quorum, so that one wrong clock does not drag all ballots of
  /// the key into the future. A repair cannot ignore it, because a repair needs every voter.
  private void failed(Tally tally, RegisterTurn turn) {
    Ballot rival =
        work.isRepair()
            ? tally.highestBid()
            : tally.bidToBeat(reachMillis(turn), context.trips().live());
    term.outbidBy(rival, tally.isTooFarAhead());
    ended.accept(
        tally.isRefused()
            ? new Result.Outbid(failureReason(), wasEvaluated)
            : new Result.Unanswered(failureReason()),
        turn);
  }

  /// Why the round has not been chosen so far, for a client whose time is over.
  Outcome.Reason failureReason() {
    return trip.failureReason();
  }

  /// What the voters were asked to accept; empty before phase 2.
  Optional<Proposal> proposal() {
    return proposal;
  }

  private void callQuorum(
      QuorumCall.Audience audience,
      BiFunction<RoundId, KeyLocation, Ask> question,
      BiConsumer<Tally, RegisterTurn> granted,
      RegisterTurn turn) {
    ask(
        new QuorumCall(context.trips(), work.topic(), audience, question, granted, this::failed),
        turn);
  }

  private void ask(RoundTrip next, RegisterTurn turn) {
    trip = next;
    next.ask(turn);
  }

  /// The latest ballot time that voters with a correct clock grant, in milliseconds since 1970.
  private long reachMillis(RegisterTurn turn) {
    return context.clock().wallMillis(turn.now()) + HybridClock.MAX_AHEAD_MILLIS;
  }

  private ReplicaSet voters() {
    return context.trips().voters(work.topic().partition());
  }

  private boolean has(Rule rule) {
    return context.rules().contains(rule);
  }
}
