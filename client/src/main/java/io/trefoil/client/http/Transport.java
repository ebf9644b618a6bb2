package io.trefoil.client.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.client.RequestObserver;
import io.trefoil.client.RequestProblem;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import javax.net.ssl.SSLContext;

/**
 * Sends any HTTP request to the nodes of a cluster, and fails over between them. Thread-safe.
 *
 * <p>The methods block. They return a failure as a value with a {@link RequestProblem}, and do not
 * throw it. An interrupt ends a request with the problem {@code interrupted}, and the thread's
 * interrupt flag stays set.
 */
public final class Transport implements AutoCloseable {

  /** The recommended maximum number of operations in one {@link #batch}. */
  public static final int MAX_OPERATIONS = 100;

  /**
   * The recommended maximum size of the values in one {@link #batch}, in bytes. By default a node
   * accepts 8 MiB.
   */
  public static final int MAX_BYTES = 1 << 19;

  final Nodes nodes;
  private final RetryPolicy policy;

  /**
   * Creates a transport. Connections are opened when they are needed, and reused.
   *
   * @param endpoints at least one, as {@link Endpoint#parse} gives them
   * @param tls for https; empty for the default of the JVM
   * @param wallClock reveals that the machine was suspended ({@link Stopwatch}); normally {@link
   *     InstantSource#system}
   * @param isRouting whether to learn the ring and further nodes ({@link Discovery})
   * @param binding keeps the cluster to which the requests go
   */
  public Transport(
      List<URI> endpoints,
      Credentials credentials,
      Optional<SSLContext> tls,
      RetryPolicy policy,
      InstantSource wallClock,
      RequestObserver observer,
      boolean isRouting,
      ClusterBinding binding) {
    this(
        new Nodes(
            endpoints,
            credentials,
            tls,
            wallClock,
            new RetryBudget(System::nanoTime),
            observer,
            isRouting,
            binding),
        policy);
  }

  private Transport(Nodes nodes, RetryPolicy policy) {
    this.nodes = nodes;
    this.policy = policy;
  }

  /**
   * A thread for the work of a client. It is not started, and does not keep the JVM alive. It is
   * virtual if the calling thread is.
   */
  public static Thread newThread(Runnable work) {
    return Threads.newThread(work);
  }

  /** Like {@link #newThread}, for work that mostly waits. It is always virtual. */
  public static Thread newLightThread(Runnable work) {
    return Threads.newLightThread(work);
  }

  /**
   * Returns a transport with another timeout that shares this one's connections. With a timeout
   * that is not positive, requests fail without being sent.
   */
  public Transport withTimeout(Duration timeout) {
    return new Transport(nodes, new RetryPolicy(timeout, policy.retryTimeout(), policy.isBulk()));
  }

  /**
   * Returns a transport that retries for as long as this one, but waits this much longer for an
   * answer that is under way. It shares this one's connections.
   */
  public Transport withLongerAttempts(Duration more) {
    Duration retries = Collections.min(List.of(timeout(), policy.retryTimeout()));
    return new Transport(nodes, new RetryPolicy(timeout().plus(more), retries, policy.isBulk()));
  }

  /** The time for one request with all its repetitions. */
  public Duration timeout() {
    return policy.timeout();
  }

  /** Returns a stopwatch that starts now. */
  public Stopwatch stopwatch() {
    return new Stopwatch(nodes.wallClock);
  }

  /** How often the client has moved to a cluster that replaced its own. */
  public int moves() {
    return nodes.binding.current().moves();
  }

  /** The nodes, in the order given. */
  public List<URI> endpoints() {
    return nodes.all.stream().filter(Node::isConfigured).map(node -> node.endpoint).toList();
  }

  /**
   * Sends a request until it is done or refused, cannot be repeated safely, or its time is over. A
   * write that {@link HttpCall#on names its keys} gets an Idempotency-Key if it has none.
   */
  public Answer send(HttpCall call) {
    List<Node> order = call.reorder(nodes.order(call.keys(), policy.isBulk()));
    var failover = new Failover(nodes, order, policy, Optional.empty());
    nodes.openCalls.incrementAndGet();
    try {
      return call.repeat() == HttpCall.Repeat.NEVER && !call.keys().isEmpty()
          ? inSession(call.keys(), name -> failover.send(call.with(HttpCall.IDEMPOTENCY_KEY, name)))
          : failover.send(call);
    } finally {
      nodes.openCalls.decrementAndGet();
    }
  }

  /**
   * Runs a request with all its retries, and passes it an Idempotency-Key that is good for one
   * write of each of these keys.
   */
  public <T> T inSession(List<String> keys, Function<String, T> request) {
    return nodes.sessions.run(keys, request);
  }

  /**
   * Sends a request to one particular node, without failover.
   *
   * @throws IllegalArgumentException if it is none of the {@link #endpoints}
   */
  public Answer send(URI endpoint, HttpCall call) {
    Node node =
        nodes.all.stream()
            .filter(each -> each.endpoint.equals(endpoint))
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException(endpoint + " is no endpoint of this client"));
    return new Failover(
            nodes,
            List.of(node),
            new RetryPolicy(timeout(), Duration.ZERO, false),
            Optional.empty())
        .send(call);
  }

  /**
   * Sends operations as one request, and retries those that failed for a temporary reason.
   * Operations with an unknown outcome are retried only if every write has an {@code
   * idempotencyKey} and no key occurs twice.
   *
   * @param operations JSON objects as {@code POST /v1/kv:batch} takes them (docs/reference/http.md)
   * @param repeatsUnknown whether to retry unknown outcomes in any case. That is safe only if
   *     nobody else writes these keys
   * @return one result for each operation, in the same order
   */
  public List<KeyResult> batch(List<ObjectNode> operations, boolean repeatsUnknown) {
    return new Batch(operations, repeatsUnknown, failover(List.of(), Optional.empty())).run();
  }

  /**
   * Like {@link #batch(List, boolean)}, for one batch of a bulk job. Every answer is reported to
   * the job's throttle. Operations that are refused for overload are retried for as long as the job
   * makes progress: their timeouts count from the last operation that the job has completed.
   */
  public List<KeyResult> batch(
      List<ObjectNode> operations, boolean repeatsUnknown, Throttle throttle) {
    Failover failover = failover(Batch.keysOf(operations), Optional.of(throttle));
    return new Batch(operations, repeatsUnknown, failover).run();
  }

  /**
   * The name of the node that orders the writes of a key; empty text if that is not known. A batch
   * whose keys all have the same one is sent there, which saves the cluster a hop for each key.
   */
  public String proposerOf(String key) {
    return nodes.proposerOf(key);
  }

  /**
   * Adds a random {@code idempotencyKey} to an operation of a batch, if it is a write without one.
   * Changes and returns its argument.
   */
  public static ObjectNode named(ObjectNode operation) {
    return Batch.isRead(operation) || operation.hasNonNull("idempotencyKey")
        ? operation
        : operation.put("idempotencyKey", UUID.randomUUID().toString());
  }

  /**
   * Follows a stream of server-sent events, and passes them to a listener on this thread. It
   * reconnects through any outage, and blocks until the stream ends for good.
   *
   * @param path the percent-encoded path with its query, such as {@code /v1/watch?prefix=a}
   * @return the problem if a node refused the request; empty if the listener ended the stream or
   *     the client was closed
   * @throws InterruptedException if the thread is interrupted
   */
  public Optional<RequestProblem> follow(String path, EventListener listener)
      throws InterruptedException {
    return new EventStream(nodes, path, listener, EventStream.MAX_SILENCE).follow(timeout());
  }

  private Failover failover(List<String> keys, Optional<Throttle> throttle) {
    return new Failover(nodes, nodes.order(keys, policy.isBulk()), policy, throttle);
  }

  /** Whether this transport, or one that shares its connections, was closed. */
  public boolean isClosed() {
    return nodes.isClosed();
  }

  /** Ends all open requests and streams. Later requests get the problem {@code closed}. */
  @Override
  public void close() {
    nodes.close();
  }
}
