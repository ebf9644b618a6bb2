package io.trefoil.client.http;

import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.HttpCall.Repeat;
import io.trefoil.client.http.OpenAttempts.Answered;
import io.trefoil.client.http.WriteDoubt.InDoubt;
import io.trefoil.client.http.WriteDoubt.Unknown;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a request is sent to another node, until it has an outcome or its time is over. An
 * instance serves one request, and runs on the caller's thread. {@link Rounds} has the order of the
 * nodes and the times, {@link OpenAttempts} the HTTP exchanges that are under way, and {@link
 * Failures} what the others have shown.
 *
 * <p>The next attempt begins when every earlier one has failed or is stuck. Only temporary failures
 * lead to another attempt: no answer, 408, 429 and 5xx. Any other answer ends the request, except a
 * 401: while tokens are being replaced, another node may accept this one. So each node is asked
 * once, and the request ends if none has accepted it.
 *
 * <h2>When the cluster is overloaded</h2>
 *
 * <p>A 429 pauses its node for all requests of the client. Attempts that add load need a token of
 * the client's {@link RetryBudget} ({@link #needsToken}). A request that meets a pause or an empty
 * budget waits, and fails only when its time is over.
 *
 * <h2>When a write is sent again</h2>
 *
 * <p>{@link WriteDoubt} decides whether a write that a node may have executed is sent again, and
 * whether its outcome is unknown. Every attempt must pass it ({@link #mayRepeat}).
 *
 * <p>An unknown outcome is the hardest one for an application, so the client avoids causing it. It
 * probes a doubtful node before it sends a write that cannot be retried, and does not begin a retry
 * that the deadline would cut off.
 *
 * <p>All points in time in this class are values of {@link System#nanoTime}.
 */
final class Failover {

  private enum State {
    /** A round begins, and the client must first know its cluster. */
    SEARCHING,
    /** The next node may be asked. */
    DUE,
    /** An attempt is under way, or a pause. */
    WAITING,
    /** The time is over, or no attempt is left that could succeed. */
    OVER
  }

  private final Nodes nodes;
  private final RetryPolicy policy;
  private final Stopwatch stopwatch;

  /** The throttle of the bulk job to which this request belongs. */
  private final Optional<Throttle> throttle;

  private final Rounds rounds;
  private final Failures failures;
  private final OpenAttempts open;
  private final Set<Node> probed = new HashSet<>();

  // Both are set when a request is sent, before anything reads them.
  @SuppressWarnings("NullAway.Init")
  private HttpCall call;

  /** The attempt that was answered last. */
  @SuppressWarnings("NullAway.Init")
  private Attempt last;

  /** The cluster that the last attempt has named. */
  private ClusterBinding.Cluster cluster;

  /** The last round before which the client has looked for its cluster. */
  private int searchedRound = -1;

  Failover(Nodes nodes, List<Node> firstRound, RetryPolicy policy, Optional<Throttle> throttle) {
    this.nodes = nodes;
    this.throttle = throttle;
    this.policy = policy;
    this.stopwatch = new Stopwatch(nodes.wallClock);
    this.rounds = new Rounds(nodes, firstRound, policy, now());
    this.failures = new Failures(nodes);
    this.open = new OpenAttempts(nodes, failures);
    this.cluster = nodes.binding.current();
  }

  /** Sends a request until it is settled or the time is over. */
  Answer send(HttpCall request) {
    Answer answer = sendParts(request);
    if (!(answer instanceof Answer.Failed failed)
        || failed.problem().outcome() == OutcomeKind.REFUSED) {
      creditBudget();
    }
    return answer;
  }

  /**
   * Like {@link #send}, for a request whose parts can fail although its answer is a success. A
   * {@link Batch} reports them to {@link #partsAnswered}, and calls this again with its remaining
   * operations; the calls share the deadline and the rounds.
   */
  Answer sendParts(HttpCall request) {
    long begun = now();
    Answer answer = answerTo(request);
    nodes.observer.onAnswer(
        request.isRead(),
        answer instanceof Answer.Failed failed ? Optional.of(failed.problem()) : Optional.empty(),
        Duration.ofNanos(now() - begun));
    return answer;
  }

  /**
   * Turns "not done" into "unknown" if another attempt of the last {@link #send} may have executed
   * the write. Other problems are returned unchanged.
   */
  RequestProblem withDoubt(RequestProblem problem) {
    return failures.doubt().applyTo(problem);
  }

  /**
   * Records what became of the operations in the last, otherwise successful answer to a batch.
   *
   * @param completed how many need no retry
   * @param problems those of the operations that are to be sent again
   */
  void partsAnswered(int completed, List<RequestProblem> problems) {
    if (completed > 0) {
      creditBudget();
    }
    // An answer that waited for keys without a quorum is late however small the load is.
    boolean lacksQuorum =
        problems.stream().anyMatch(problem -> problem.name().equals("quorum-unavailable"));
    throttle.ifPresent(job -> job.answered(lacksQuorum ? now() : last.startedAt, completed));
    problems.forEach(problem -> note(last, problem));
  }

  /**
   * Records that none of the remaining operations of a batch may have been executed. The
   * idempotency time then no longer limits their retries.
   */
  void endDoubt() {
    failures.endDoubt();
  }

  /** Makes the node that answered last the next one to be asked, without beginning a new round. */
  void stay() {
    rounds.askNext(last.node);
  }

  int attempts() {
    return open.started();
  }

  private Answer answerTo(HttpCall request) {
    call = request;
    failures.carryOver();
    Optional<Answer> settled;
    try {
      settled = settle();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      settled = Optional.of(own("interrupted", "interrupted before an answer arrived"));
    } finally {
      long now = now();
      open.abandon(rounds.left(now) <= 0, now);
    }
    nodes.areLost = settled.isEmpty() && failures.hasNoNodeAnswered();
    Answer answer = settled.orElseGet(() -> new Answer.Failed(failures.summary(cluster)));
    return answer instanceof Answer.Failed failed
        ? new Answer.Failed(withDoubt(failed.problem()))
        : answer;
  }

  /** Starts attempts and handles their answers, until one settles the request or none can. */
  private Optional<Answer> settle() throws InterruptedException {
    Optional<Answer> settled = Optional.empty();
    while (settled.isEmpty()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (nodes.isClosed()) {
        return Optional.of(own("closed", "the client is closed"));
      }
      switch (advance(now())) {
        case SEARCHING -> settled = search();
        case DUE -> {
          tryNextNode();
          settled = awaitAnswer();
        }
        case WAITING -> settled = awaitAnswer();
        case OVER -> {
          return Optional.empty();
        }
      }
    }
    return settled;
  }

  /** Brings the attempts and the rounds up to date, and returns what is to be done now. */
  private State advance(long now) {
    if (searchedRound < rounds.number()
        && open.isEmpty()
        && rounds.left(now) > 0
        && rounds.pause(now) == 0) {
      return State.SEARCHING;
    }
    if (open.hasAnswer()) {
      return State.WAITING;
    }
    if (rounds.left(now) <= 0) {
      return State.OVER;
    }
    rounds.addNewNodes();
    if (open.hasRetryInDoubt() && !mayRepeat(now)) {
      // A retry that has waited for a connection must not be sent after the idempotency time.
      open.withdrawUnsent();
    } else {
      open.withdrawStuck(now);
    }
    if (rounds.isRoundOver() && failures.areCredentialsRejected() && open.areAllStuck(now)) {
      return State.OVER;
    }
    if (!mayRepeat(now) || !rounds.hasMore(now)) {
      return withoutFurtherAttempt(now);
    }
    if (!open.areAllStuck(now)) {
      return State.WAITING;
    }
    if (rounds.isRoundOver()) {
      rounds.begin(call.keys(), open.busyNodes(), now);
    }
    if (wouldBeCutOff(now)) {
      return withoutFurtherAttempt(now);
    }
    return rounds.pause(now) > 0 ? State.WAITING : State.DUE;
  }

  private State withoutFurtherAttempt(long now) {
    return !open.isEmpty() && policy.waitsForLastAttempt(open.newestNanos(now))
        ? State.WAITING
        : State.OVER;
  }

  /**
   * Whether too little time is left for the answer to the retry of a write. If the deadline cut the
   * retry off, a clear "not done" would become "unknown".
   */
  private boolean wouldBeCutOff(long now) {
    return (rounds.number() > 0 || failures.hasNotDone())
        && !call.isRead()
        && rounds.left(now) < rounds.pause(now) + failures.notDoneNanos() + Node.TICK;
  }

  /** Returns the answer if there is no cluster that the request could go to. */
  private Optional<Answer> search() throws InterruptedException {
    searchedRound = rounds.number();
    Optional<RequestProblem> problem = nodes.search.await(rounds.deadline());
    problem
        .filter(RequestProblem::isPassing)
        .ifPresent(late -> failures.skipped(nodes.all.get(0), late));
    return problem.filter(each -> !each.isPassing()).map(Answer.Failed::new);
  }

  private void tryNextNode() throws InterruptedException {
    Optional<Node> next = rounds.next(now());
    boolean needsToken = needsToken();
    if (next.isEmpty() || needsToken && !nodes.budget.tryTake()) {
      return;
    }
    rounds.asked(next.get());
    boolean isFit = isFit(next.get());
    // This is read first, so that mayRepeat notices every move that the attempt would follow.
    ClusterBinding.Cluster current = nodes.binding.current();
    long now = now();
    if (isFit && mayRepeat(now) && rounds.left(now) > 0) {
      cluster = current;
      open.start(next.get(), call, cluster, needsToken, rounds.deadline());
    } else if (needsToken) {
      nodes.budget.giveBack();
    }
  }

  /** Waits for a tick at most, and returns an answer if it settles the request. */
  private Optional<Answer> awaitAnswer() throws InterruptedException {
    long now = now();
    long tick = rounds.pause(now) > 0 ? Math.min(rounds.pause(now), Node.TICK) : Node.TICK;
    return open.awaitAnswer(Math.min(rounds.left(now), tick))
        .filter(next -> settles(next.attempt(), next.answer()))
        .map(Answered::answer);
  }

  /**
   * Whether the next attempt counts against the retry budget: it runs beside an open attempt, or a
   * node has already answered "not done". Leaving a node that cannot be reached adds no load, and
   * is free. So is the retry of a write with an unknown outcome, which must not be delayed until
   * the nodes forget its Idempotency-Key. A bulk job limits its own number of requests.
   */
  private boolean needsToken() {
    return !open.isEmpty()
        || failures.hasNotDone() && failures.doubt() instanceof WriteDoubt.None && !policy.isBulk();
  }

  private void creditBudget() {
    if (last.hasToken) {
      nodes.budget.giveBack();
    } else {
      nodes.budget.succeeded();
    }
  }

  /**
   * Whether another attempt is safe. The nodes forget an Idempotency-Key also while this machine is
   * suspended ({@code FailoverTest.aWriteIsNotRepeatedWhenTheNodesHaveForgottenIt}). If their
   * idempotency time is not known yet, {@link #isFit} learns it first, and this check runs again.
   */
  private boolean mayRepeat(long now) {
    return call.isRead()
        || !(open.doubt() instanceof InDoubt doubt)
        || doubt.mayRepeat(
            call.repeat(),
            nodes.binding.hasLeft(cluster),
            now + stopwatch.missed().toNanos(),
            nodes.idempotencyTime.orElse(RetryPolicy.FOREVER));
  }

  /**
   * Whether an attempt may begin at this node now. If a probe is needed, this blocks for up to
   * {@link Node#QUIET}. A node whose probe is still open then is skipped. If no further round will
   * follow, it goes to the end of this round, so that a node that is only far away still gets its
   * chance.
   */
  private boolean isFit(Node node) throws InterruptedException {
    // A write in doubt may be retried only within the nodes' idempotency time, which the client
    // learns from the answer to a probe.
    boolean needsTime =
        call.repeat() == Repeat.WHILE_KNOWN
            && open.doubt() instanceof InDoubt
            && nodes.idempotencyTime.isEmpty();
    if (!needsTime && !needsSignOfLife(node)) {
      return true;
    }
    Optional<Node.Sign> sign = node.awaitProbe(rounds.deadline());
    probed.add(node);
    if (sign.isEmpty()) {
      if (rounds.isLastRound(now())) {
        rounds.askLast(node);
      }
      return false;
    }
    if (needsTime) {
      return nodes.idempotencyTime.isPresent();
    }
    if (sign.get() == Node.Sign.NONE) {
      failures.skipped(node, ProblemReader.late(node.endpoint, HttpCall.get("/")));
      return false;
    }
    // Ask a node even if it is down or not ready. It fails quickly, and its error tells the caller
    // the cause.
    return true;
  }

  /**
   * Whether a node must show that it is alive before it gets the request. That is not needed for
   * the only node, for one that has just answered, or for one that was probed and is not suspect.
   * For other nodes it is needed in three cases:
   *
   * <ul>
   *   <li>Another attempt is open. If the whole cluster is slow, a second request would only add
   *       load.
   *   <li>A node has already answered "not done". An attempt at a frozen node would turn that into
   *       "unknown" ({@code FailoverTest.aFrozenNodeDoesNotTurnNotDoneIntoUnknown}).
   *   <li>The request cannot be retried, and there are other nodes or rounds to try. Once sent to a
   *       frozen node, it could go nowhere else ({@code
   *       FailoverTest.whatCannotBeRepeatedAvoidsAFrozenNode}).
   * </ul>
   */
  private boolean needsSignOfLife(Node node) {
    if (nodes.all.size() == 1 || node.isLively() || probed.contains(node) && !node.isSuspect()) {
      return false;
    }
    return !open.isEmpty()
        || failures.hasNotDone()
        || failures.areCredentialsRejected()
        || call.repeat() == Repeat.NEVER && rounds.hasMore(now());
  }

  /**
   * Handles the answer to an attempt, and returns whether it ends the request: it is a success, a
   * refusal, or a failure that a retry cannot fix.
   */
  private boolean settles(Attempt attempt, Answer answer) {
    last = attempt;
    if (!(answer instanceof Answer.Failed failed)
        || failed.problem().outcome() == OutcomeKind.REFUSED) {
      nodes.stayWith(attempt.node, attempt.nanosUnderWay());
      return true;
    }
    RequestProblem problem = failed.problem();
    if (problem.name().equals(ClusterBinding.WRONG_CLUSTER)) {
      failures.forget(attempt.node);
      if (nodes.binding.hasLeft(attempt.exchange.cluster)) {
        stay();
        return false;
      }
    }
    note(attempt, problem);
    if (problem.document().isMissingNode()
        ? !problem.isOfClient()
        : problem.name().equals("not-ready")) {
      attempt.node.suspect();
    }
    if (ProblemReader.isConnectTimeout(problem)) {
      rounds.connectTimedOut(attempt.node);
    }
    return !problem.isPassing() && !Problems.isUnauthenticated(problem);
  }

  /** Records a failed attempt, and slows down if the cause is overload. */
  private void note(Attempt attempt, RequestProblem problem) {
    long now = now();
    rounds.heed(problem);
    failures.add(attempt, problem, now);
    if (problem.outcome() == OutcomeKind.UNKNOWN) {
      return;
    }
    // Other problems with a Retry-After, such as a missing quorum, may concern only this key.
    if (problem.status() == 429) {
      attempt.node.pause(problem.retryAfter());
    }
    if (Problems.isOverload(problem) && throttle.isPresent()) {
      throttle.get().refused(attempt.startedAt);
      rounds.restartTimeouts(now - throttle.get().sinceProgress().toNanos());
    }
  }

  /**
   * A failure that the client itself causes, such as an interrupt. For a write in doubt, its
   * outcome is unknown.
   */
  private Answer own(String name, String detail) {
    open.withdrawUnsent();
    boolean isUnknown = !call.isRead() && (failures.doubt() instanceof Unknown || !open.isEmpty());
    return new Answer.Failed(
        Problems.noticed(
            name,
            isUnknown ? OutcomeKind.UNKNOWN : OutcomeKind.NONE,
            detail,
            nodes.all.get(0).endpoint));
  }

  private static long now() {
    return System.nanoTime();
  }
}
