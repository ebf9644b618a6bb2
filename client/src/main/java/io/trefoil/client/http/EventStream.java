package io.trefoil.client.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.RequestProblem;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Follows a stream of server-sent events, and moves to another node when the stream breaks. It runs
 * on the caller's thread. Each new connection sends the last event's {@code id} as {@code
 * Last-Event-ID}, so that the node can resume from there.
 *
 * <p>The listener is told of an <i>outage</i> when all nodes have failed since the last event, or
 * when the current node keeps the stream open but fails its probes. The stream goes on trying
 * during an outage. Before it asks the nodes again, it waits for their longest {@code Retry-After}.
 *
 * <p>When the client moves to another cluster, the stream begins again there, without an id.
 */
final class EventStream {

  /** After this time without a line the connection counts as broken. Nodes send one every 10 s. */
  static final Duration MAX_SILENCE = Duration.ofSeconds(25);

  private final Nodes nodes;
  private final HttpCall call;
  private final EventListener listener;
  private final Duration longestSilence;
  private final Map<Node, RequestProblem> problems = new LinkedHashMap<>();
  private ClusterBinding.Cluster cluster;
  private String lastId = "";
  private boolean hasBegun;
  private boolean isInOutage;
  private boolean isEnough;
  private int failedRounds;

  EventStream(Nodes nodes, String path, EventListener listener, Duration longestSilence) {
    this.nodes = nodes;
    this.cluster = nodes.binding.current();
    this.call = HttpCall.get(path);
    this.listener = listener;
    this.longestSilence = longestSilence;
  }

  Optional<RequestProblem> follow(Duration timeout) throws InterruptedException {
    while (true) {
      Optional<RequestProblem> mismatch =
          nodes
              .search
              .await(System.nanoTime() + timeout.toNanos())
              .filter(problem -> !problem.isPassing());
      if (mismatch.isPresent()) {
        return mismatch;
      }
      joinCluster();
      Duration requestedPause = Duration.ZERO;
      for (Node node : nodes.order(false)) {
        Subscription connection = new Subscription(node);
        RequestProblem problem = connection.read(timeout);
        if (isEnough || nodes.isClosed()) {
          return Optional.empty();
        }
        if (isInOtherCluster()) {
          failedRounds = 0;
          break;
        }
        if (isFinal(problem) && !Problems.isUnauthenticated(problem)) {
          return Optional.of(problem);
        }
        if (problem.retryAfter().compareTo(requestedPause) > 0) {
          requestedPause = problem.retryAfter();
        }
        if (!connection.hasServed) {
          problems.put(node, problem);
        }
        if (problems.keySet().containsAll(nodes.all)) {
          RequestProblem cause = nodes.binding.explained(Problems.mostTelling(problems.values()));
          if (cause.name().equals(ClusterBinding.WRONG_CLUSTER) && !cause.isPassing()) {
            return Optional.of(cause);
          }
          if (isRejected()) {
            return Optional.of(cause);
          }
          beginOutage(cause);
        }
      }
      Thread.sleep(RetryPolicy.pause(failedRounds++, requestedPause).toMillis());
    }
  }

  /**
   * Whether the credentials are wrong, now that all nodes have failed. While tokens are being
   * replaced, some nodes reject what others accept. So a stream that has worked also waits for the
   * nodes that do not answer.
   */
  private boolean isRejected() {
    return hasBegun
        ? problems.entrySet().stream()
            .allMatch(
                each -> each.getKey().isLearned() || Problems.isUnauthenticated(each.getValue()))
        : Problems.areCredentialsRejected(problems.values());
  }

  private boolean isInOtherCluster() {
    return !cluster.equals(nodes.binding.current());
  }

  /** A position in the events of one cluster means nothing in another one. */
  private void joinCluster() {
    ClusterBinding.Cluster now = nodes.binding.current();
    if (now.moves() != cluster.moves()) {
      lastId = "";
      problems.clear();
    }
    cluster = now;
  }

  private void beginOutage(RequestProblem cause) {
    if (!isInOutage) {
      isInOutage = true;
      listener.onOutage(cause);
    }
  }

  private void endOutage() {
    if (isInOutage) {
      isInOutage = false;
      listener.onRecovery();
    }
  }

  /**
   * Whether a problem ends the stream for good. While its nodes are away, a proxy may answer with
   * any status, such as 404. So once the stream has worked, an answer without a problem document is
   * final only if it is 403.
   */
  private boolean isFinal(RequestProblem problem) {
    boolean isOfProxy = hasBegun && problem.document().isMissingNode();
    return isOfProxy ? problem.status() == 403 : !problem.isPassing();
  }

  /**
   * The stream from one node. A further line is requested only when one has been handled, so a slow
   * listener slows down its connection instead of filling memory.
   */
  private final class Subscription {
    private static final int LINES_AHEAD = 32;
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Node node;

    /** The received lines as strings, followed by an {@link Answer} when the request has ended. */
    private final BlockingQueue<Object> arrived = new LinkedBlockingQueue<>();

    private final Semaphore room = new Semaphore(LINES_AHEAD);
    private final Map<String, String> fields = new HashMap<>();
    private boolean hasServed;
    private long checkedAt = System.nanoTime();
    private Optional<CompletableFuture<Node.Sign>> check = Optional.empty();
    private int failedChecks;

    Subscription(Node node) {
      this.node = node;
    }

    /** Reads to the end, and says what ended it. */
    RequestProblem read(Duration timeout) throws InterruptedException {
      HttpCall request = lastId.isEmpty() ? call : call.with("Last-Event-ID", lastId);
      var exchange = new Exchange(nodes, node, request, cluster);
      nodes.open(
          node,
          request,
          exchange,
          line -> {
            room.acquire();
            arrived.add(line);
          },
          arrived::add);
      try {
        return readLines(timeout.compareTo(longestSilence) < 0 ? timeout : longestSilence);
      } finally {
        exchange.close();
        // Lets the reader pass the lines in its buffer, and notice the end.
        room.release(Integer.MAX_VALUE - LINES_AHEAD);
      }
    }

    private RequestProblem readLines(Duration firstSilence) throws InterruptedException {
      long heardAt = System.nanoTime();
      while (!isEnough && !nodes.isClosed()) {
        check();
        Object next = arrived.poll(Node.TICK, TimeUnit.NANOSECONDS);
        if (isInOtherCluster()) {
          break;
        } else if (next instanceof String line) {
          Optional<RequestProblem> end = take(line);
          if (end.isPresent()) {
            return end.get();
          }
          room.release();
          heardAt = System.nanoTime();
        } else if (next != null) {
          return next instanceof Answer.Failed failed
              ? failed.problem()
              : ProblemReader.noAnswer(node.endpoint, call, "ended the stream");
        } else if (System.nanoTime() - heardAt
                > (hasServed ? longestSilence : firstSilence).toNanos()
            || isAnotherBetter(heardAt)) {
          break;
        }
      }
      return ProblemReader.late(node.endpoint, call);
    }

    /**
     * Probes the node every two seconds. A node without a quorum keeps its streams open, so the
     * stream alone would not reveal that no changes can arrive. Two failed probes in a row begin an
     * outage.
     */
    private void check() {
      if (check.isEmpty() && hasServed && System.nanoTime() - checkedAt > CHECK_NANOS) {
        check = Optional.of(node.probe());
      }
      if (check.isEmpty() || !check.get().isDone()) {
        return;
      }
      Node.Sign sign = check.get().join();
      check = Optional.empty();
      checkedAt = System.nanoTime();
      failedChecks = sign == Node.Sign.READY ? 0 : failedChecks + 1;
      if (failedChecks == 0) {
        endOutage();
      } else if (failedChecks == 2) {
        beginOutage(
            sign == Node.Sign.NONE
                ? ProblemReader.late(node.endpoint, call)
                : Problems.notDone("not-ready", node.endpoint + " is not ready", node.endpoint));
      }
    }

    /**
     * Whether this node is silent and another one is ready. If all nodes seem silent, this process
     * may be the slow one, and a change of node would not help.
     */
    private boolean isAnotherBetter(long heardAt) {
      return nodes.all.size() > 1
          && node.isSilent(heardAt)
          && nodes.all.stream()
              .anyMatch(
                  other ->
                      other != node && other.probe().getNow(Node.Sign.NONE) == Node.Sign.READY);
    }

    /**
     * Handles one line, and returns a problem if it ends the stream. An event and its id count only
     * when the empty line after them has arrived. Otherwise a broken connection could make the next
     * node resume after an event that was never delivered.
     */
    private Optional<RequestProblem> take(String line) {
      if (!line.isEmpty()) {
        String[] parts = line.split(":", 2);
        fields.put(parts[0], parts.length == 2 ? parts[1].strip() : "");
        return Optional.empty();
      }
      String name = fields.getOrDefault("event", "");
      JsonNode data = Json.parse(fields.getOrDefault("data", "").getBytes(StandardCharsets.UTF_8));
      if (name.equals("end")) {
        RequestProblem end = ProblemReader.ofPart(node.endpoint, true, data);
        // A 401 on a stream that has worked means that its token has expired or was replaced.
        // Reconnect instead of failing, because the client may have a new token by now.
        return Optional.of(
            hasServed && end.status() == 401 ? ProblemReader.late(node.endpoint, call) : end);
      }
      if (fields.containsKey("data") && !data.isObject()) {
        return Optional.of(ProblemReader.foreign(node.endpoint, call, 200));
      }
      served();
      isEnough = data instanceof ObjectNode event && !listener.onEvent(name, event);
      lastId = fields.getOrDefault("id", lastId);
      fields.clear();
      return Optional.empty();
    }

    private void served() {
      hasServed = true;
      hasBegun = true;
      failedRounds = 0;
      problems.clear();
      if (failedChecks == 0) {
        endOutage();
      }
    }
  }
}
