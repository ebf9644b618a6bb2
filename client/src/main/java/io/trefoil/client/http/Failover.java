package io.trefoil.client.http;

import io.trefoil.client.OutcomeKind;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.HttpCall.Repeat;
import io.trefoil.client.http.WriteDoubt.InDoubt;
import io.trefoil.client.http.WriteDoubt.Unknown;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Sends one request to one node after another, until it has an outcome or its time is over. The
 * outcome of each failure says what is safe, so a caller chooses only the time. An instance serves
 * one request, and runs on the caller's thread. The HTTP exchanges, called <i>attempts</i>, move to
 * other threads if they take long.
 *
 * <h2>When the next node is asked</h2>
 *
 * <p>In a <i>round</i>, each node is asked once. Rounds are separated by growing pauses ({@link
 * RetryPolicy}). The next attempt begins when every earlier one has failed or is <i>stuck</i>: its
 * node does not pass a probe ({@link Node#isSilent}), or it has taken longer than a healthy node
 * would ({@link #isOverdue}). A stuck attempt is not cancelled, and the first answer that settles
 * the request wins. So mistaking a busy node for a frozen one costs only one extra request.
 *
 * <p>Only temporary failures lead to another attempt: no answer, 408, 429 and 5xx. Any other answer
 * ends the request.
 *
 * <h2>When the cluster is overloaded</h2>
 *
 * <p>The next round waits for the longest {@code Retry-After} of this one. A 429 also pauses its
 * node for the client's other requests ({@link #nextNode}). Attempts that add load need a token of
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

  /** An attempt is not stuck before it has taken this many times the usual latency. */
  private static final int USUAL_LATENCIES = 3;

  private final Nodes nodes;
  private final RetryPolicy policy;
  private final Stopwatch stopwatch;
  private final double jitter = RetryPolicy.jitter();

  /** The throttle of the bulk job to which this request belongs. */
  private final Optional<Throttle> throttle;

  private long deadline;

  /** No new round begins after this time. */
  private long lastRoundAt;

  /** The nodes that are still to be asked in this round, the next one first. */
  private final Deque<Node> round;

  /** The attempts whose answer has not been handled yet, oldest first. */
  private final List<Attempt> open = new ArrayList<>();

  private final BlockingQueue<Answered> answered = new LinkedBlockingQueue<>();

  /** For each node, the most informative failure after which it had certainly done nothing. */
  private final Map<Node, RequestProblem> problems = new LinkedHashMap<>();

  private final Set<Node> probed = new HashSet<>();

  /** The nodes of the client when this request last looked. */
  private List<Node> known;

  // Both are set when a request is sent, before anything reads them.
  @SuppressWarnings("NullAway.Init")
  private HttpCall call;

  @SuppressWarnings("NullAway.Init")
  private Attempt last;

  /** The cluster that the last attempt has named. */
  private ClusterBinding.Cluster cluster;

  /** The last round before which the client has looked for its cluster. */
  private int searchedRound = -1;

  private int attempts;
  private int rounds;
  private long pauseEnd = System.nanoTime();
  private Duration requestedPause = Duration.ZERO;

  /**
   * How long the last attempt took that got an HTTP error with the outcome "not done"; 0 if there
   * was none. The next attempt is expected to take as long.
   */
  private long failureNanos;

  private boolean hasReconnected;

  /** The doubt that the ended attempts have left. {@link #mayRepeat} adds the open ones. */
  private WriteDoubt doubt = WriteDoubt.None.INSTANCE;

  private record Answered(Attempt attempt, Answer answer) {}

  Failover(Nodes nodes, List<Node> firstRound, RetryPolicy policy, Optional<Throttle> throttle) {
    this.nodes = nodes;
    this.throttle = throttle;
    this.policy = policy;
    this.stopwatch = new Stopwatch(nodes.wallClock);
    this.round = new ArrayDeque<>(firstRound);
    this.known = nodes.all;
    this.cluster = nodes.binding.current();
    this.deadline = policy.deadline(System.nanoTime());
    this.lastRoundAt = policy.lastRoundAt(System.nanoTime(), nodes.areLost);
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
    long begun = System.nanoTime();
    Answer answer = answerTo(request);
    nodes.observer.onAnswer(
        request.isRead(),
        answer instanceof Answer.Failed failed ? Optional.of(failed.problem()) : Optional.empty(),
        Duration.ofNanos(System.nanoTime() - begun));
    return answer;
  }

  private Answer answerTo(HttpCall request) {
    call = request;
    doubt = doubt.carriedOver();
    Optional<Answer> settled;
    try {
      settled = settle();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      settled = Optional.of(own("interrupted", "interrupted before an answer arrived"));
    } finally {
      abandonOpenAttempts();
    }
    Answer answer = settled.orElseGet(this::giveUp);
    nodes.areLost =
        settled.isEmpty() && problems.values().stream().allMatch(problem -> problem.status() == 0);
    return answer instanceof Answer.Failed failed
        ? new Answer.Failed(withDoubt(failed.problem()))
        : answer;
  }

  /**
   * Turns "not done" into "unknown" if another attempt of the last {@link #send} may have executed
   * the write. Other problems are returned unchanged.
   */
  RequestProblem withDoubt(RequestProblem problem) {
    return doubt.applyTo(problem);
  }

  /**
   * Records what became of the operations in the last, otherwise successful answer to a batch.
   *
   * @param completed how many need no retry
   * @param failures the problems of those that are to be sent again
   */
  void partsAnswered(int completed, List<RequestProblem> failures) {
    if (completed > 0) {
      creditBudget();
    }
    // An answer that waited for keys without a quorum is late however small the load is.
    boolean lacksQuorum =
        failures.stream().anyMatch(problem -> problem.name().equals("quorum-unavailable"));
    throttle.ifPresent(
        job -> job.answered(lacksQuorum ? System.nanoTime() : last.startedAt, completed));
    failures.forEach(problem -> note(last, problem));
  }

  /**
   * Records that none of the remaining operations of a batch may have been executed. The
   * idempotency time then no longer limits their retries.
   */
  void endDoubt() {
    doubt = WriteDoubt.None.INSTANCE;
  }

  /** Makes the node that answered last the next one to be asked, without beginning a new round. */
  void stay() {
    round.addFirst(last.node);
  }

  int attempts() {
    return attempts;
  }

  /**
   * Starts attempts and handles their answers, until one settles the request. Empty if the time is
   * over, or if no attempt is left that could succeed.
   */
  private Optional<Answer> settle() throws InterruptedException {
    while (true) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (nodes.isClosed()) {
        return Optional.of(own("closed", "the client is closed"));
      }
      if (searchedRound < rounds
          && open.isEmpty()
          && left() > 0
          && System.nanoTime() - pauseEnd >= 0) {
        searchedRound = rounds;
        Optional<RequestProblem> problem = nodes.search.await(deadline);
        if (problem.isPresent() && !problem.get().isPassing()) {
          return Optional.of(new Answer.Failed(problem.get()));
        }
        problem.ifPresent(late -> problems.putIfAbsent(nodes.all.get(0), late));
        continue;
      }
      if (answered.isEmpty() && (left() <= 0 || !advance() && !isWorthWaiting())) {
        return Optional.empty();
      }
      long pause = pauseEnd - System.nanoTime();
      Answered next =
          answered.poll(
              Math.min(left(), pause > 0 ? Math.min(pause, Node.TICK) : Node.TICK),
              TimeUnit.NANOSECONDS);
      if (next != null && open.remove(next.attempt) && settles(next.attempt, next.answer)) {
        return Optional.of(next.answer);
      }
    }
  }

  /** Begins another attempt if one is due. Returns false if no further attempt may begin. */
  private boolean advance() throws InterruptedException {
    addNewNodes();
    // A retry that has waited for a connection must not be sent after the idempotency time.
    boolean isTooLate = (doubt instanceof InDoubt || open.size() > 1) && !mayRepeat();
    open.removeIf(each -> (isTooLate || isStuck(each)) && withdraw(each));
    if (!mayRepeat() || round.isEmpty() && System.nanoTime() - lastRoundAt >= 0) {
      return false;
    }
    if (!open.isEmpty() && !open.stream().allMatch(this::isStuck)) {
      return true;
    }
    if (round.isEmpty()) {
      beginRound();
    }
    long pause = pauseEnd - System.nanoTime();
    // Do not retry a write if too little time is left for the answer. If the deadline cut the retry
    // off, a clear "not done" would become "unknown".
    if ((rounds > 0 || failureNanos > 0)
        && !call.isRead()
        && left() < Math.max(0, pause) + failureNanos + Node.TICK) {
      return false;
    }
    Optional<Node> next = pause > 0 ? Optional.empty() : nextNode();
    if (next.isPresent()) {
      tryToStart(next.get());
    }
    return true;
  }

  /**
   * The next node of the round that has not asked for a pause; empty if the request must wait.
   * Waiting for a paused node is better than turning to a suspect one, which may be frozen.
   *
   * <p>A request spends at most half of its time on pauses that other requests were asked for.
   * Otherwise the client's bulk work could keep a lock's renewal from ever being sent.
   */
  private Optional<Node> nextNode() {
    boolean canWait = left() > policy.timeout().toNanos() / 2;
    for (Node node : round) {
      if (!(canWait && node.isPaused(jitter)) && (node == round.getFirst() || !node.isSuspect())) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  /** An attempt may have found further addresses of its host name. They join the current round. */
  private void addNewNodes() {
    List<Node> now = nodes.all;
    if (now != known) {
      now.stream()
          .filter(node -> !known.contains(node) && !round.contains(node))
          .forEach(round::addLast);
      known = now;
    }
  }

  private void tryToStart(Node node) throws InterruptedException {
    boolean needsToken = needsToken();
    if (needsToken && !nodes.budget.tryTake()) {
      return;
    }
    round.remove(node);
    boolean isFit = isFit(node);
    // This is read first, so that mayRepeat notices every move that the attempt would follow.
    ClusterBinding.Cluster now = nodes.binding.current();
    if (isFit && mayRepeat() && left() > 0) {
      cluster = now;
      start(new Attempt(node, new Exchange(nodes, node, call, cluster), needsToken));
    } else if (needsToken) {
      nodes.budget.giveBack();
    }
  }

  /**
   * Whether the next attempt counts against the retry budget: it runs beside an open attempt, or a
   * node has already answered "not done". Leaving a node that cannot be reached adds no load, and
   * is free. So is the retry of a write with an unknown outcome, which must not be delayed until
   * the nodes forget its Idempotency-Key. A bulk job limits its own number of requests.
   */
  private boolean needsToken() {
    return !open.isEmpty()
        || failureNanos > 0 && doubt instanceof WriteDoubt.None && !policy.isBulk();
  }

  private void creditBudget() {
    if (last.hasToken) {
      nodes.budget.giveBack();
    } else {
      nodes.budget.succeeded();
    }
  }

  /** Whether an attempt is open, or has ended with an unknown outcome. */
  private boolean isInDoubt() {
    return doubt instanceof InDoubt || !open.isEmpty();
  }

  /**
   * Whether another attempt is safe. The nodes forget an Idempotency-Key also while this machine is
   * suspended ({@code FailoverTest.aWriteIsNotRepeatedWhenTheNodesHaveForgottenIt}). If their
   * idempotency time is not known yet, {@link #isFit} learns it first, and this check runs again.
   */
  private boolean mayRepeat() {
    if (!isInDoubt() || call.isRead()) {
      return true;
    }
    WriteDoubt all = open.isEmpty() ? doubt : doubt.whileOpen(open.get(0).startedAt);
    return all.mayRepeat(
        call.repeat(),
        hasLeft(cluster),
        System.nanoTime() + stopwatch.missed().toNanos(),
        nodes.idempotencyTime.orElse(RetryPolicy.FOREVER));
  }

  private boolean hasLeft(ClusterBinding.Cluster earlier) {
    return earlier.moves() != nodes.binding.current().moves();
  }

  /**
   * Whether the request should also go to another node. A single node is not probed, because there
   * is no other node to turn to. If all nodes are slow, their probes are late too, and a second
   * attempt would only add load. So an attempt first gets a multiple of the usual latency.
   */
  private boolean isStuck(Attempt attempt) {
    return isOverdue(attempt)
        || nodes.all.size() > 1
            && System.nanoTime() - attempt.startedAt > USUAL_LATENCIES * nodes.usualLatency()
            && attempt.node.isSilent(attempt.startedAt);
  }

  /**
   * Whether a healthy node would have answered by now. Probes cannot detect every failure: this one
   * connection may be broken, or lead through a load balancer to a frozen node. The limit is
   * multiplied by the number of open attempts, because they may be sharing a slow link.
   */
  private boolean isOverdue(Attempt attempt) {
    Duration usual =
        nodes.credentials.has(HttpCall.DEADLINE)
            ? Duration.ofSeconds(HttpCall.MAX_DEADLINE_SECONDS)
            : call.nodeTime();
    return attempt.nanosUnderWay() > usual.plusSeconds(1).toNanos() * open.size();
  }

  /**
   * Plans the next round and the pause before it. A node with an open attempt is left out, unless
   * that attempt is overdue.
   */
  private void beginRound() {
    round.addAll(nodes.order(call.keys(), policy.isBulk()));
    open.stream()
        .filter(attempt -> !isOverdue(attempt))
        .forEach(attempt -> round.remove(attempt.node));
    if (!round.isEmpty()) {
      pauseEnd = System.nanoTime() + RetryPolicy.pause(rounds++, requestedPause).toNanos();
      requestedPause = Duration.ZERO;
    }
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
        call.repeat() == Repeat.WHILE_KNOWN && isInDoubt() && nodes.idempotencyTime.isEmpty();
    if (!needsTime && !needsSignOfLife(node)) {
      return true;
    }
    Optional<Node.Sign> sign = node.awaitProbe(deadline);
    probed.add(node);
    if (sign.isEmpty()) {
      if (System.nanoTime() - lastRoundAt >= 0) {
        round.addLast(node);
      }
      return false;
    }
    if (needsTime) {
      return nodes.idempotencyTime.isPresent();
    }
    if (sign.get() == Node.Sign.NONE) {
      problems.putIfAbsent(node, ProblemReader.late(node.endpoint, HttpCall.get("/")));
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
        || failureNanos > 0
        || call.repeat() == Repeat.NEVER
            && (!round.isEmpty() || System.nanoTime() - lastRoundAt < 0);
  }

  /** Whether to keep waiting for the open attempts when no new one may begin. */
  private boolean isWorthWaiting() {
    return !open.isEmpty()
        && policy.waitsForLastAttempt(System.nanoTime() - open.get(open.size() - 1).startedAt);
  }

  private void start(Attempt attempt) {
    attempts++;
    open.add(attempt);
    nodes.start(
        attempt,
        call,
        deadline,
        open.size() == 1,
        answer -> answered.add(new Answered(attempt, answer)));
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
      // What the address has answered before came from another node.
      problems.remove(attempt.node);
      if (hasLeft(attempt.exchange.cluster)) {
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
    // A connect timeout also occurs when this process was stalled. Nothing was sent, so if this was
    // the last node of the round, try it once more.
    if (round.isEmpty() && !hasReconnected && ProblemReader.isConnectTimeout(problem)) {
      hasReconnected = true;
      stay();
    }
    return !problem.isPassing();
  }

  /**
   * Records a failed attempt: as doubt if its outcome is unknown, and otherwise for the error
   * message.
   */
  private void note(Attempt attempt, RequestProblem problem) {
    if (problem.retryAfter().compareTo(requestedPause) > 0) {
      requestedPause = problem.retryAfter();
    }
    if (problem.outcome() == OutcomeKind.UNKNOWN) {
      doubt = doubt.afterUnknown(attempt.startedAt, problem);
      return;
    }
    problems.merge(
        attempt.node,
        problem,
        (earlier, later) -> Problems.weight(earlier) > Problems.weight(later) ? earlier : later);
    if (problem.status() != 0) {
      failureNanos = System.nanoTime() - attempt.startedAt;
    }
    // Other problems with a Retry-After, such as a missing quorum, may concern only this key.
    if (problem.status() == 429) {
      attempt.node.pause(problem.retryAfter());
    }
    if (Problems.isOverload(problem) && throttle.isPresent()) {
      throttle.get().refused(attempt.startedAt);
      restartTimeouts(System.nanoTime() - throttle.get().sinceProgress().toNanos());
    }
  }

  /** Lets the timeouts count from this time, if that gives the request longer. */
  private void restartTimeouts(long start) {
    if (policy.deadline(start) - deadline > 0) {
      deadline = policy.deadline(start);
      lastRoundAt = policy.lastRoundAt(start, /* areNodesLost= */ false);
    }
  }

  /** Gives up an attempt if it still waits for a connection. That leaves no doubt. */
  private boolean withdraw(Attempt attempt) {
    if (!attempt.withdraw()) {
      return false;
    }
    if (attempt.hasToken) {
      nodes.budget.giveBack();
    }
    URI endpoint = attempt.node.endpoint;
    problems.putIfAbsent(
        attempt.node,
        nodes.lacksQuorum(call)
            ? Problems.notDone(
                "quorum-unavailable", "too few replicas of the key are alive", endpoint)
            : Problems.notDone(
                "timeout", "all connections to " + endpoint + " were in use", endpoint));
    return true;
  }

  private void abandonOpenAttempts() {
    open.removeIf(this::withdraw);
    for (Attempt attempt : open) {
      attempt.exchange.close();
      // Suspect the node, so that the next request begins elsewhere even if the timeout is too
      // short for a probe to fail.
      if (left() <= 0 || isOverdue(attempt)) {
        attempt.node.suspect();
      }
      note(attempt, ProblemReader.late(attempt.node.endpoint, call));
    }
    open.clear();
  }

  private Answer giveUp() {
    if (doubt instanceof Unknown unknown && hasLeft(cluster)) {
      String detail = "it was not repeated, because cluster %s has replaced cluster %s";
      return new Answer.Failed(
          Problems.notDone(
              ClusterBinding.WRONG_CLUSTER,
              detail.formatted(nodes.binding.id(), cluster.id()),
              unknown.problem().endpoint()));
    }
    if (!problems.isEmpty()) {
      return new Answer.Failed(nodes.binding.explained(Problems.mostTelling(problems.values())));
    }
    return doubt instanceof Unknown unknown
        ? new Answer.Failed(unknown.problem())
        : own("timeout", "the time was over before a node could take the request");
  }

  /**
   * A failure that the client itself causes, such as an interrupt. For a write in doubt, its
   * outcome is unknown.
   */
  private Answer own(String name, String detail) {
    boolean isUnknown = !call.isRead() && (doubt instanceof Unknown || !open.isEmpty());
    return new Answer.Failed(
        Problems.noticed(
            name,
            isUnknown ? OutcomeKind.UNKNOWN : OutcomeKind.NONE,
            detail,
            nodes.all.get(0).endpoint));
  }

  private long left() {
    return deadline - System.nanoTime();
  }
}
