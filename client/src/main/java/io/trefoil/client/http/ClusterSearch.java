package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.trefoil.client.RequestProblem;
import io.trefoil.client.http.ClusterBinding.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a client's cluster before the first request, and later the cluster that replaces it. It
 * keeps the result in the client's {@link ClusterBinding}. Thread-safe.
 */
final class ClusterSearch {
  private static final String REPLACES = "Trefoil-Replaces";
  private static final String DESCENT = "Trefoil-Descent";

  /** How long a new client waits for the other addresses after the first one has answered. */
  private static final long GRACE_MILLIS = 200;

  /**
   * For how long no node may answer before a cluster counts as lost. One probe is not enough,
   * because a load balancer may have passed it to the other cluster.
   */
  private static final long SILENCE_NANOS = Duration.ofSeconds(2).toNanos();

  private final Nodes nodes;
  private final ClusterBinding binding;
  private final Executor threads;
  private final AtomicBoolean isCheckingLoss = new AtomicBoolean();

  /** When a node of the client's cluster last answered, as a {@link System#nanoTime}. */
  private volatile long heardAt = System.nanoTime();

  private volatile boolean wasServed;

  /** Whether the search is over. Without an id, the first one that any answer names is taken. */
  private volatile boolean isOver;

  @GuardedBy("this")
  private CompletableFuture<Optional<RequestProblem>> search =
      CompletableFuture.completedFuture(Optional.empty());

  ClusterSearch(Nodes nodes, ClusterBinding binding, Executor threads) {
    this.nodes = nodes;
    this.binding = binding;
    this.threads = threads;
  }

  /**
   * Learns the cluster's id, unless that was done. If no address answers, requests go without an
   * id, and their errors tell the cause.
   *
   * @param deadline a {@link System#nanoTime}
   * @return a problem if the addresses belong to different clusters, or the time is over
   */
  Optional<RequestProblem> await(long deadline) throws InterruptedException {
    if (isOver || !binding.id().isEmpty()) {
      return Optional.empty();
    }
    CompletableFuture<Optional<RequestProblem>> result = runningSearch();
    while (!nodes.isClosed() && deadline - System.nanoTime() > 0) {
      if (awaitDone(result, Math.min(Node.TICK, deadline - System.nanoTime()))) {
        return result.join();
      }
    }
    return Optional.of(ProblemReader.late(nodes.all.get(0).endpoint, HttpCall.PROBE));
  }

  private synchronized CompletableFuture<Optional<RequestProblem>> runningSearch() {
    if (search.isDone()) {
      search = CompletableFuture.supplyAsync(this::search, threads);
    }
    return search;
  }

  private Optional<RequestProblem> search() {
    Map<Node, HttpReply> replies = probeAll(TimeUnit.MILLISECONDS.toNanos(GRACE_MILLIS));
    List<Node> named = nodes.all.stream().filter(node -> !idOf(replies, node).isEmpty()).toList();
    if (named.stream().map(node -> idOf(replies, node)).distinct().count() > 1) {
      String each =
          named.stream()
              .map(node -> node.endpoint + " is in " + idOf(replies, node))
              .collect(Collectors.joining(", "));
      String advice = ". Stop the nodes that should not run, or leave their addresses out";
      return Optional.of(
          Problems.misdirected(
              "the addresses belong to different clusters: " + each + advice,
              named.get(0).endpoint));
    }
    for (Node node : named) {
      binding.learn(idOf(replies, node), ancestors(Objects.requireNonNull(replies.get(node))));
    }
    // A node that is not ready may have no cluster yet, so the next request searches again.
    isOver = wasServed || replies.values().stream().anyMatch(reply -> reply.status() < 502);
    return Optional.empty();
  }

  private static String idOf(Map<Node, HttpReply> replies, Node node) {
    return header(replies, node, ClusterBinding.HEADER);
  }

  private static String header(Map<Node, HttpReply> replies, Node node, String name) {
    return Optional.ofNullable(replies.get(node)).map(reply -> reply.header(name)).orElse("");
  }

  /**
   * The ids of the clusters from which a node's cluster descends. A backup's name ends with one.
   */
  private static List<String> ancestors(HttpReply reply) {
    return Stream.of((reply.header(REPLACES) + "," + reply.header(DESCENT)).split(","))
        .map(entry -> entry.substring(entry.lastIndexOf('-') + 1).strip())
        .filter(id -> !id.isEmpty())
        .toList();
  }

  /** Learns from an answer, and moves the client if a given address has a successor. */
  void observe(Node node, HttpReply reply) {
    String id = reply.header(ClusterBinding.HEADER);
    Cluster own = binding.current();
    if (!id.isEmpty() && (isOver || id.equals(own.id()))) {
      binding.learn(id, ancestors(reply));
    }
    if (reply.status() != 421 && reply.head().containsHeader(Answer.COORDINATOR)) {
      heardAt = System.nanoTime();
    }
    if (id.isEmpty() || own.id().isEmpty() || node.isLearned()) {
      return;
    }
    List<String> ancestors = ancestors(reply);
    if (!binding.isCandidate(id, ancestors)) {
      return;
    }
    if (ancestors.contains(own.id())) {
      move(own, id, ancestors);
    } else if (!isCheckingLoss.getAndSet(true)) {
      threads.execute(() -> moveIfLost(own, id, ancestors));
    }
  }

  /** Records that a request has succeeded. If probes never do, the search must end all the same. */
  void served() {
    wasServed = true;
  }

  /**
   * Two clusters can replace the same one, when a backup is restored twice. Neither is known to be
   * the newer one, so the client leaves its own only if no node of it answers.
   */
  private void moveIfLost(Cluster own, String id, List<String> ancestors) {
    long begun = System.nanoTime();
    try {
      do {
        probeAll(RetryPolicy.FOREVER.toNanos());
        Thread.sleep(GRACE_MILLIS);
      } while (heardAt - begun < 0 && System.nanoTime() - begun < SILENCE_NANOS);
      if (heardAt - begun < 0) {
        move(own, id, ancestors);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } finally {
      isCheckingLoss.set(false);
    }
  }

  private void move(Cluster own, String id, List<String> ancestors) {
    if (binding.move(own, id)) {
      binding.learn(id, ancestors);
      nodes.forgetCluster();
      System.getLogger(ClusterSearch.class.getName())
          .log(System.Logger.Level.WARNING, "moved from cluster " + own.id() + " to " + id);
    }
  }

  /** Probes all addresses at once, and waits for the rest this long after the first answer. */
  private Map<Node, HttpReply> probeAll(long graceNanos) {
    Map<Node, HttpReply> replies = new ConcurrentHashMap<>();
    var first = new CompletableFuture<Void>();
    CompletableFuture<?> all =
        CompletableFuture.allOf(
            nodes.all.stream()
                .filter(node -> !node.isAlternate())
                .map(node -> probeAddresses(node, replies, first))
                .toArray(CompletableFuture<?>[]::new));
    try {
      awaitDone(CompletableFuture.anyOf(first, all), RetryPolicy.FOREVER.toNanos());
      awaitDone(all, graceNanos);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
    return Map.copyOf(replies);
  }

  /** Looks up a node's name, and probes each of its addresses. */
  private CompletableFuture<Void> probeAddresses(
      Node named, Map<Node, HttpReply> replies, CompletableFuture<Void> first) {
    return CompletableFuture.runAsync(() -> nodes.lookUpIfDue(named), threads)
        .thenCompose(
            lookedUp ->
                CompletableFuture.allOf(
                    nodes.all.stream()
                        .filter(node -> node.configured.equals(named.configured))
                        .map(
                            node ->
                                CompletableFuture.runAsync(
                                    () -> probe(node, replies, first), threads))
                        .toArray(CompletableFuture<?>[]::new)));
  }

  private void probe(Node node, Map<Node, HttpReply> replies, CompletableFuture<Void> first) {
    ask(node, HttpCall.PROBE)
        .ifPresent(
            reply -> {
              replies.put(node, reply);
              first.complete(null);
            });
  }

  private Optional<HttpReply> ask(Node node, HttpCall call) {
    try {
      HttpReply reply =
          new Exchange(nodes, node, call, binding.current()).finish(Nodes.PROBE_MILLIS, null);
      observe(node, reply);
      return Optional.of(reply);
    } catch (IOException | InterruptedException | RuntimeException e) {
      return Optional.empty();
    }
  }

  private static boolean awaitDone(CompletableFuture<?> future, long nanos)
      throws InterruptedException {
    try {
      future.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return future.isDone();
    }
  }
}
