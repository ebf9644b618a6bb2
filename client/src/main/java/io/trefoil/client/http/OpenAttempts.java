package io.trefoil.client.http;

import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.WriteDoubt.InDoubt;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The attempts of a request whose answer has not been handled yet. Answers arrive on any thread;
 * everything else happens on the caller's.
 *
 * <p>An attempt is <i>stuck</i> if its node does not pass a probe ({@link Node#isSilent}), or if it
 * has taken longer than a healthy node would ({@link #isOverdue}). A stuck attempt is not
 * cancelled, and its answer may still settle the request. So mistaking a busy node for a frozen one
 * costs only one extra request.
 *
 * <p>All points in time are values of {@link System#nanoTime}, which this class does not read.
 */
final class OpenAttempts {

  /** An attempt is not stuck before it has taken this many times the usual latency. */
  private static final int USUAL_LATENCIES = 3;

  private final Nodes nodes;
  private final Failures failures;

  /** The oldest comes first. */
  private final List<Attempt> open = new ArrayList<>();

  private final BlockingQueue<Answered> answered = new LinkedBlockingQueue<>();
  private int started;

  record Answered(Attempt attempt, Answer answer) {}

  OpenAttempts(Nodes nodes, Failures failures) {
    this.nodes = nodes;
    this.failures = failures;
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /** How many attempts have been started, open or not. */
  int started() {
    return started;
  }

  /**
   * Starts an attempt. Only the first one of a request may share an HTTP request with others.
   *
   * @param hasToken whether it has taken a token of the {@link RetryBudget}
   */
  void start(
      Node node, HttpCall call, ClusterBinding.Cluster cluster, boolean hasToken, long deadline) {
    Attempt attempt =
        new Attempt(
            nodes,
            node,
            call,
            cluster,
            hasToken,
            deadline,
            (ended, answer) -> answered.add(new Answered(ended, answer)));
    open.add(attempt);
    Optional<Sharing> sharing = node.sharing;
    // A media type that the application gives to all requests would not reach the values of a
    // batch.
    if (++started == 1
        && call.isShareable()
        && sharing.isPresent()
        && !nodes.credentials.has("Content-Type")) {
      sharing.get().start(attempt);
    } else {
      nodes.start(attempt, open.size() == 1);
    }
  }

  boolean hasAnswer() {
    return !answered.isEmpty();
  }

  /**
   * Waits for the answer to an attempt, which is then no longer open. Empty if the time is over, or
   * the answer is to an attempt that was given up.
   */
  Optional<Answered> awaitAnswer(long nanos) throws InterruptedException {
    Answered next = answered.poll(nanos, TimeUnit.NANOSECONDS);
    return next != null && open.remove(next.attempt) ? Optional.of(next) : Optional.empty();
  }

  /** The doubt of the ended attempts and of the open ones. */
  WriteDoubt doubt() {
    return open.isEmpty() ? failures.doubt() : failures.doubt().whileOpen(open.get(0).startedAt);
  }

  /** Whether an open attempt repeats one that may have been executed. */
  boolean hasRetryInDoubt() {
    return failures.doubt() instanceof InDoubt || open.size() > 1;
  }

  /** For how long the newest attempt has been open. There must be one. */
  long newestNanos(long now) {
    return now - open.get(open.size() - 1).startedAt;
  }

  /** Whether none is open, or all are stuck. */
  boolean areAllStuck(long now) {
    return open.isEmpty() || open.stream().allMatch(attempt -> isStuck(attempt, now));
  }

  /** The nodes from which an answer can still be expected. */
  List<Node> busyNodes() {
    return open.stream().filter(each -> !isOverdue(each)).map(each -> each.node).toList();
  }

  /** Gives up the attempts that have not been sent yet. That leaves no doubt. */
  void withdrawUnsent() {
    open.removeIf(this::withdraw);
  }

  /** The same for those of them that are stuck. */
  void withdrawStuck(long now) {
    open.removeIf(attempt -> isStuck(attempt, now) && withdraw(attempt));
  }

  /** Gives up all attempts. Those that were sent leave a write in doubt. */
  void abandon(boolean isTimeOver, long now) {
    withdrawUnsent();
    for (Attempt attempt : open) {
      attempt.abandon();
      // Suspect the node, so that the next request begins elsewhere even if the timeout is too
      // short for a probe to fail.
      if (isTimeOver || isOverdue(attempt)) {
        attempt.node.suspect();
      }
      failures.add(attempt, ProblemReader.late(attempt.node.endpoint, attempt.call), now);
    }
    open.clear();
  }

  /**
   * A single node is not probed, because there is no other node to turn to. If all nodes are slow,
   * their probes are late too, and a second attempt would only add load. So an attempt first gets a
   * multiple of the usual latency.
   */
  private boolean isStuck(Attempt attempt, long now) {
    return isOverdue(attempt)
        || nodes.all.size() > 1
            && now - attempt.startedAt > USUAL_LATENCIES * nodes.usualLatency()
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
            : attempt.call.nodeTime();
    return attempt.nanosUnderWay() > usual.plusSeconds(1).toNanos() * open.size();
  }

  private boolean withdraw(Attempt attempt) {
    if (!attempt.withdraw()) {
      return false;
    }
    if (attempt.hasToken) {
      nodes.budget.giveBack();
    }
    failures.skipped(attempt.node, whyUnsent(attempt));
    return true;
  }

  private RequestProblem whyUnsent(Attempt attempt) {
    URI endpoint = attempt.node.endpoint;
    return nodes.lacksQuorum(attempt.call)
        ? Problems.notDone("quorum-unavailable", "too few replicas of the key are alive", endpoint)
        : Problems.notDone("timeout", "all connections to " + endpoint + " were in use", endpoint);
  }
}
