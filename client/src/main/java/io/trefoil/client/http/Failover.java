package io.trefoil.client.http;

import io.trefoil.client.http.HttpCall.Repeat;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * One request on its way through the nodes, on the thread of its caller (decision 0066).
 *
 * <p>The next node is asked when the last one has failed, is {@linkplain Node silent}, or is
 * overdue. No attempt is cancelled before the end: the first answer that settles the request wins.
 * So taking a busy node for a frozen one costs one more request, and nothing else.
 *
 * <p>A write is in doubt while an attempt is open, and for ever after one whose outcome is unknown.
 * It is then repeated only as its {@link Repeat} allows, and cannot end as "not done".
 */
final class Failover {

  private final Nodes nodes;
  private final RetryPolicy policy;
  private final Stopwatch stopwatch;
  private final long deadline;
  private final long lastRoundAt;
  private final Deque<Node> round;
  private final List<Attempt> open = new ArrayList<>();
  private final BlockingQueue<Attempt> answered = new LinkedBlockingQueue<>();
  private final Map<Node, RequestProblem> problems = new LinkedHashMap<>();
  private final Set<Node> probed = new HashSet<>();

  private HttpCall call;
  private Attempt last;
  private int attempts;
  private int rounds;
  private long pauseEnd = System.nanoTime();
  private Duration requestedPause = Duration.ZERO;
  private long failureNanos;
  private boolean hasReconnected;
  private OptionalLong inDoubtSince = OptionalLong.empty();
  private Optional<RequestProblem> doubt = Optional.empty();

  private static final class Attempt {
    final long startedAt = System.nanoTime();
    final Node node;
    Future<?> task;
    Answer answer;

    Attempt(Node node) {
      this.node = node;
    }
  }

  Failover(Nodes nodes, List<Node> firstRound, RetryPolicy policy) {
    this.nodes = nodes;
    this.policy = policy;
    this.stopwatch = new Stopwatch(nodes.wallClock);
    this.round = new ArrayDeque<>(firstRound);
    this.deadline = System.nanoTime() + policy.timeout().toNanos();
    this.lastRoundAt =
        System.nanoTime()
            + (policy.isBulk() && nodes.areLost ? 0 : policy.retryTimeout().toNanos());
  }

  /**
   * Sends a request until it is settled or the time is over. A batch calls it again with what is
   * left of it.
   */
  Answer send(HttpCall request) {
    call = request;
    doubt = Optional.empty();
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

  /** What a problem of a write means after the other attempts of the last {@link #send}. */
  RequestProblem withDoubt(RequestProblem problem) {
    return doubt.map(problem::after).orElse(problem);
  }

  /** The last answer was a success as a whole, but a part of it had this problem. */
  void partFailed(RequestProblem problem) {
    note(last, problem);
  }

  /** The node that answered last is asked again at once. */
  void stay() {
    round.addFirst(last.node);
  }

  int attempts() {
    return attempts;
  }

  private Optional<Answer> settle() throws InterruptedException {
    while (true) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (nodes.isClosed()) {
        return Optional.of(own("closed", "the client is closed"));
      }
      if (answered.isEmpty() && (left() <= 0 || !advance() && !isWorthWaiting())) {
        return Optional.empty();
      }
      long pause = pauseEnd - System.nanoTime();
      Attempt attempt =
          answered.poll(
              Math.min(left(), pause > 0 ? Math.min(pause, Node.TICK) : Node.TICK),
              TimeUnit.NANOSECONDS);
      if (attempt != null && open.remove(attempt) && settles(attempt)) {
        return Optional.of(attempt.answer);
      }
    }
  }

  /** Begins another attempt if one is due. False if none may begin. */
  private boolean advance() throws InterruptedException {
    if (!mayRepeat() || round.isEmpty() && System.nanoTime() - lastRoundAt >= 0) {
      return false;
    }
    if (!open.stream().allMatch(this::isStuck)) {
      return true;
    }
    if (round.isEmpty()) {
      beginRound();
    }
    long pause = pauseEnd - System.nanoTime();
    // A write that the deadline cuts off would turn "not done" into "unknown".
    if ((rounds > 0 || failureNanos > 0)
        && !call.isRead()
        && left() < Math.max(0, pause) + failureNanos + Node.TICK) {
      return false;
    }
    if (pause <= 0 && !round.isEmpty()) {
      Node node = round.removeFirst();
      if (isFit(node) && mayRepeat() && left() > 0) {
        start(node);
      }
    }
    return true;
  }

  private boolean mayRepeat() {
    OptionalLong since = open.isEmpty() ? inDoubtSince : earlierDoubt(open.get(0));
    return since.isEmpty()
        || switch (call.repeat()) {
          case READ, ALWAYS -> true;
          case NEVER -> false;
          case WHILE_KNOWN ->
              System.nanoTime() - since.getAsLong() + stopwatch.missed().toNanos()
                  < nodes.idempotencyTime.orElse(RetryPolicy.FOREVER).toNanos();
        };
  }

  private OptionalLong earlierDoubt(Attempt attempt) {
    return inDoubtSince.isPresent() && inDoubtSince.getAsLong() - attempt.startedAt < 0
        ? inDoubtSince
        : OptionalLong.of(attempt.startedAt);
  }

  private boolean isStuck(Attempt attempt) {
    return isOverdue(attempt) || nodes.all.size() > 1 && attempt.node.isSilent(attempt.startedAt);
  }

  /**
   * A healthy node would have answered by now. The connection may be lost, or lead through a load
   * balancer to a frozen node. The time grows with the open attempts, which may share a slow line.
   */
  private boolean isOverdue(Attempt attempt) {
    Duration usual =
        nodes.credentials.has(HttpCall.DEADLINE)
            ? Duration.ofSeconds(HttpCall.MAX_DEADLINE_SECONDS)
            : call.nodeTime();
    return System.nanoTime() - attempt.startedAt > usual.plusSeconds(1).toNanos() * open.size();
  }

  private void beginRound() {
    round.addAll(nodes.order(policy.isBulk()));
    open.stream()
        .filter(attempt -> !isOverdue(attempt))
        .forEach(attempt -> round.remove(attempt.node));
    if (!round.isEmpty()) {
      pauseEnd = System.nanoTime() + RetryPolicy.pause(rounds++, requestedPause).toNanos();
      requestedPause = Duration.ZERO;
    }
  }

  /**
   * Whether an attempt may begin at a node now. If not, the node may get a later place in the
   * round.
   */
  private boolean isFit(Node node) throws InterruptedException {
    boolean isInDoubt = inDoubtSince.isPresent() || !open.isEmpty();
    // A write in doubt is repeated only when a node has told for how long that is safe.
    boolean needsTime =
        call.repeat() == Repeat.WHILE_KNOWN && isInDoubt && nodes.idempotencyTime.isEmpty();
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
    // A node that is down or not ready is asked all the same: its problem names the cause.
    return true;
  }

  /**
   * A write to a frozen node is in doubt for good, and a second request to a slow cluster makes it
   * slower. So a node is probed first, unless it is the only hope.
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

  /**
   * The retry timeout of a bulk is for repetitions. What cannot be repeated gets the rest of the
   * timeout.
   */
  private boolean isWorthWaiting() {
    long rest = policy.timeout().minus(policy.retryTimeout()).toNanos();
    return !open.isEmpty()
        && (!policy.isBulk()
            || rest <= 0
            || System.nanoTime() - open.get(open.size() - 1).startedAt < rest);
  }

  private void start(Node node) {
    Attempt attempt = new Attempt(node);
    attempts++;
    open.add(attempt);
    attempt.task =
        nodes.start(
            node,
            call,
            BodyHandlers.ofByteArray(),
            answer -> {
              attempt.answer = answer;
              answered.add(attempt);
            });
  }

  private boolean settles(Attempt attempt) {
    last = attempt;
    if (!(attempt.answer instanceof Answer.Failed failed)
        || failed.problem().outcome() == OutcomeKind.REFUSED) {
      nodes.stayWith(attempt.node);
      return true;
    }
    RequestProblem problem = failed.problem();
    note(attempt, problem);
    if (problem.document().isMissingNode()) {
      attempt.node.suspect();
    }
    // The time for a connection also ends if this process stalls. Nothing was sent then.
    if (round.isEmpty() && !hasReconnected && ProblemReader.isConnectTimeout(problem)) {
      hasReconnected = true;
      stay();
    }
    return !problem.isPassing();
  }

  private void note(Attempt attempt, RequestProblem problem) {
    if (problem.outcome() == OutcomeKind.UNKNOWN) {
      inDoubtSince = earlierDoubt(attempt);
      doubt = Optional.of(problem);
      return;
    }
    problems.merge(
        attempt.node,
        problem,
        (earlier, later) -> earlier.weight() > later.weight() ? earlier : later);
    if (problem.status() != 0) {
      requestedPause = problem.retryAfter();
      failureNanos = System.nanoTime() - attempt.startedAt;
    }
  }

  private void abandonOpenAttempts() {
    for (Attempt attempt : open) {
      attempt.task.cancel(true);
      // With timeouts too short for a probe, the next request still begins elsewhere.
      if (left() <= 0 || isOverdue(attempt)) {
        attempt.node.suspect();
      }
      note(attempt, ProblemReader.late(attempt.node.endpoint, call));
    }
    open.clear();
  }

  private Answer giveUp() {
    return problems.isEmpty()
        ? doubt
            .<Answer>map(Answer.Failed::new)
            .orElseGet(
                () -> own("timeout", "the time was over before a node could take the request"))
        : new Answer.Failed(RequestProblem.mostTelling(problems.values()));
  }

  /** An end that no node has caused. */
  private Answer own(String name, String detail) {
    RequestProblem problem = RequestProblem.notDone(name, detail, nodes.all.get(0).endpoint);
    boolean isInDoubt = !call.isRead() && (doubt.isPresent() || !open.isEmpty());
    return new Answer.Failed(isInDoubt ? problem.with(OutcomeKind.UNKNOWN, detail) : problem);
  }

  private long left() {
    return deadline - System.nanoTime();
  }
}
