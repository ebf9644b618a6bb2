package io.trefoil.client.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/** The connections and threads of one client, and the order in which it asks the nodes. */
final class Nodes {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /**
   * The connect timeout with TLS. It includes the handshake, which is slow on a busy machine.
   * Giving up early would only start another handshake.
   */
  private static final Duration TLS_CONNECT_TIMEOUT = Duration.ofSeconds(6);

  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final long CLOSING_MILLIS = 500;

  /**
   * The nodes' default idempotency time. It is assumed if a proxy answers the probes itself, so
   * that the real one never arrives.
   */
  private static final Duration USUAL_IDEMPOTENCY_TIME = Duration.ofMinutes(1);

  /** Longer answers count as this long, so that one long poll does not delay later failovers. */
  private static final long MAX_LATENCY_NANOS = Duration.ofSeconds(2).toNanos();

  final List<Node> all;
  final RetryBudget budget;
  final Credentials credentials;
  final InstantSource wallClock;

  /** Whether the last request ended without reaching any node. */
  volatile boolean areLost;

  /** How long the nodes know an Idempotency-Key; empty until a probe was answered. */
  volatile Optional<Duration> idempotencyTime = Optional.empty();

  private final HttpClient http;
  private final ExecutorService threads = Executors.newCachedThreadPool(Transport::newThread);
  private final AtomicInteger nextNode = new AtomicInteger();
  private final AtomicLong latency = new AtomicLong();
  private volatile Node current;

  Nodes(
      List<URI> endpoints,
      Credentials credentials,
      Optional<SSLContext> tls,
      InstantSource wallClock,
      RetryBudget budget) {
    this.budget = budget;
    this.all = endpoints.stream().map(endpoint -> new Node(endpoint, this::probe)).toList();
    this.current = all.get(0);
    this.credentials = credentials;
    this.wallClock = wallClock;
    var builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    if (endpoints.stream().allMatch(endpoint -> endpoint.getScheme().equals("http"))) {
      builder.sslContext(unusedTls()).sslParameters(new SSLParameters());
    } else {
      builder.connectTimeout(TLS_CONNECT_TIMEOUT);
      tls.ifPresent(builder::sslContext);
    }
    this.http = builder.build();
  }

  /**
   * An empty TLS context for a client that uses only http. Java's default context loads all trusted
   * certificates, which takes longer than a request.
   */
  private static SSLContext unusedTls() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[0], new TrustManager[0], null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has TLS", e);
    }
  }

  /**
   * The order of the nodes for one round. It begins with the node that served last, or with
   * round-robin at the next node in the list. Suspect nodes come last. Round-robin also probes
   * them, so that a node that has recovered gets requests again.
   */
  List<Node> order(boolean isRoundRobin) {
    int first = isRoundRobin ? nextNode.getAndIncrement() : all.indexOf(current);
    List<Node> order = new ArrayList<>();
    List<Node> suspects = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Node node = all.get(Math.floorMod((long) first + i, all.size()));
      (node.isSuspect() ? suspects : order).add(node);
    }
    if (isRoundRobin && !order.isEmpty()) {
      suspects.forEach(Node::probe);
    }
    order.addAll(suspects);
    return order;
  }

  /** Records that a node has served a request in this many nanoseconds. */
  void stayWith(Node node, long nanos) {
    node.heard();
    current = node;
    latency.updateAndGet(mean -> mean + (Math.min(nanos, MAX_LATENCY_NANOS) - mean) / 4);
  }

  /** The moving average of the time in which the nodes have served requests, in nanoseconds. */
  long usualLatency() {
    return latency.get();
  }

  /**
   * Sends a request once. Cancelling the returned task closes its connection.
   *
   * <p>It takes a thread of this client. {@link HttpClient#sendAsync} would depend on the JVM's
   * common pool, which the application may have filled.
   */
  Future<?> start(Node node, HttpCall call, BodyHandler<byte[]> body, Consumer<Answer> then) {
    return submit(() -> then.accept(ask(node.endpoint, call, body)));
  }

  private Answer ask(URI endpoint, HttpCall call, BodyHandler<byte[]> body) {
    try {
      HttpRequest request = call.to(endpoint, credentials).build();
      HttpResponse<byte[]> response = http.send(request, body);
      if (response.statusCode() == 401 && credentials.haveChangedSince(request)) {
        response = http.send(call.to(endpoint, credentials).build(), body);
      }
      return ProblemReader.answer(endpoint, call, response);
    } catch (IOException e) {
      return new Answer.Failed(ProblemReader.of(endpoint, call, e));
    } catch (InterruptedException e) {
      return new Answer.Failed(ProblemReader.noAnswer(endpoint, call, "was not waited for"));
    } catch (RuntimeException e) {
      return new Answer.Failed(ProblemReader.noAnswer(endpoint, call, "could not be asked: " + e));
    }
  }

  private CompletableFuture<Node.Sign> probe(Node node) {
    var sign = new CompletableFuture<Node.Sign>();
    submit(
        () -> {
          try {
            sign.complete(isReady(node) ? Node.Sign.READY : Node.Sign.DOWN);
          } catch (IOException | InterruptedException | RuntimeException e) {
            node.suspect();
            boolean isMute =
                e instanceof HttpTimeoutException && !(e instanceof HttpConnectTimeoutException);
            sign.complete(isMute ? Node.Sign.NONE : Node.Sign.DOWN);
          }
        });
    return sign;
  }

  private boolean isReady(Node node) throws IOException, InterruptedException {
    var request =
        HttpCall.of("OPTIONS", "/", new byte[0])
            .to(node.endpoint, credentials)
            .timeout(PROBE_TIMEOUT);
    HttpResponse<Void> response = http.send(request.build(), BodyHandlers.discarding());
    response
        .headers()
        .firstValue("Trefoil-Idempotency-Time")
        .filter(time -> time.matches("[0-9]{1,10}ms"))
        .ifPresent(
            time ->
                idempotencyTime =
                    Optional.of(Duration.ofMillis(Long.parseLong(time.replace("ms", "")))));
    if (response.statusCode() >= 502) {
      node.suspect();
      return false;
    }
    idempotencyTime = idempotencyTime.or(() -> Optional.of(USUAL_IDEMPOTENCY_TIME));
    node.heard();
    return true;
  }

  /**
   * Runs a task on a thread of this client. After {@link #close} the task never runs, so whoever
   * waits for its result must also check {@link #isClosed}.
   */
  private Future<?> submit(Runnable task) {
    try {
      return threads.submit(task);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  boolean isClosed() {
    return threads.isShutdown();
  }

  /**
   * Stops the threads, and waits briefly for the connections to close. Before Java 21 an HttpClient
   * cannot be closed; it ends when it is garbage collected.
   */
  void close() {
    threads.shutdownNow();
    Object client = http;
    if (client instanceof AutoCloseable closeable) {
      Thread closing =
          Transport.newThread(
              new FutureTask<>(
                  () -> {
                    closeable.close();
                    return null;
                  }));
      closing.start();
      try {
        closing.join(CLOSING_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
