package io.trefoil.client.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLContext;

/**
 * Sends any request to the nodes of a cluster, and fails over between them. Safe for many threads.
 * An interrupt ends a request with the problem {@code interrupted}, and stays set.
 */
public final class Transport implements AutoCloseable {

  /** How many operations a batch should have at most. */
  public static final int MAX_OPERATIONS = 100;

  /** About how many bytes of values it should have at most. A node takes 8 MiB. */
  public static final int MAX_BYTES = 1 << 19;

  private final Nodes nodes;
  private final RetryPolicy policy;

  /**
   * Connections are opened when they are needed, and reused.
   *
   * @param endpoints at least one, as {@link Endpoint#parse} gives them
   * @param tls for https; empty for the default of the JVM
   * @param wallClock for each {@link Stopwatch}
   */
  public Transport(
      List<URI> endpoints,
      Credentials credentials,
      Optional<SSLContext> tls,
      RetryPolicy policy,
      InstantSource wallClock) {
    this(new Nodes(endpoints, credentials, tls, wallClock), policy);
  }

  private Transport(Nodes nodes, RetryPolicy policy) {
    this.nodes = nodes;
    this.policy = policy;
  }

  /** A thread for the work of a client. It is not started, and does not keep the JVM alive. */
  public static Thread newThread(Runnable work) {
    Thread thread = new Thread(null, work, "trefoil-client", 0, false);
    thread.setDaemon(true);
    return thread;
  }

  /** The same connections with another timeout. If it is not positive, nothing is sent. */
  public Transport withTimeout(Duration timeout) {
    return new Transport(nodes, new RetryPolicy(timeout, policy.retryTimeout(), policy.isBulk()));
  }

  /** The time for one request with all its repetitions. */
  public Duration timeout() {
    return policy.timeout();
  }

  /** One that starts now. */
  public Stopwatch stopwatch() {
    return new Stopwatch(nodes.wallClock);
  }

  /** The nodes, in the order given. */
  public List<URI> endpoints() {
    return nodes.all.stream().map(node -> node.endpoint).toList();
  }

  /**
   * Sends a request until it is done or refused, cannot be repeated safely, or its time is over.
   */
  public Answer send(HttpCall call) {
    return failover().send(call);
  }

  /**
   * Asks one node once.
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
    return new Failover(nodes, List.of(node), new RetryPolicy(timeout(), Duration.ZERO, false))
        .send(call);
  }

  /**
   * Sends operations as one request, and again those that were not done. Those that may have been
   * done are repeated if every write has an {@code idempotencyKey} and no key comes twice.
   *
   * @param operations as the HTTP API takes them
   * @param repeatsUnknown whether to repeat them in any case; safe only if nobody else writes these
   *     keys
   * @return one result for each operation, in the same order
   */
  public List<KeyResult> batch(List<ObjectNode> operations, boolean repeatsUnknown) {
    return new Batch(operations, repeatsUnknown, failover()).run();
  }

  /**
   * Gives an operation of a batch a random {@code idempotencyKey}, if it is a write without one.
   */
  public static ObjectNode named(ObjectNode operation) {
    return Batch.isRead(operation) || operation.hasNonNull("idempotencyKey")
        ? operation
        : operation.put("idempotencyKey", UUID.randomUUID().toString());
  }

  /**
   * Passes server-sent events to a listener on this thread, through any outage.
   *
   * @return why a node refused the request; empty if the listener had enough or the client was
   *     closed
   */
  public Optional<RequestProblem> follow(String path, EventListener listener)
      throws InterruptedException {
    return new EventStream(nodes, path, listener, EventStream.MAX_SILENCE).follow(timeout());
  }

  private Failover failover() {
    return new Failover(nodes, nodes.order(policy.isBulk()), policy);
  }

  /** Whether it was closed. */
  public boolean isClosed() {
    return nodes.isClosed();
  }

  /** Ends all open requests and streams. Later requests get the problem {@code closed}. */
  @Override
  public void close() {
    nodes.close();
  }
}
