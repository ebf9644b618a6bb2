package io.trefoil.client.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/** The connections and threads of one client, and the order in which it asks the nodes. */
final class Nodes {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);
  private static final long LOOKUP_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The nodes' default idempotency time. It is assumed if a proxy answers the probes itself, so
   * that the real one never arrives.
   */
  private static final Duration USUAL_IDEMPOTENCY_TIME = Duration.ofMinutes(1);

  /** Longer answers count as this long, so that one long poll does not delay later failovers. */
  private static final long MAX_LATENCY_NANOS = Duration.ofSeconds(2).toNanos();

  /** The configured endpoints, and then the alternate addresses of their names. */
  volatile List<Node> all;

  final RetryBudget budget;
  final RequestObserver observer;
  final Credentials credentials;
  final InstantSource wallClock;

  /** Whether the last request ended without reaching any node. */
  volatile boolean areLost;

  /** How long the nodes know an Idempotency-Key; empty until a probe was answered. */
  volatile Optional<Duration> idempotencyTime = Optional.empty();

  private final HttpClients http;
  private final Threads threads = new Threads();
  private final AtomicInteger nextNode = new AtomicInteger();
  private final AtomicLong latency = new AtomicLong();
  private volatile Node current;

  Nodes(
      List<URI> endpoints,
      Credentials credentials,
      Optional<SSLContext> tls,
      InstantSource wallClock,
      RetryBudget budget,
      RequestObserver observer) {
    this.observer = observer;
    this.budget = budget;
    this.all = endpoints.stream().map(endpoint -> new Node(endpoint, this::probe)).toList();
    this.current = all.get(0);
    this.credentials = credentials;
    this.wallClock = wallClock;
    this.http = new HttpClients(endpoints, tls);
  }

  /**
   * The order of the nodes for one round. It begins with the node that served last, or with
   * round-robin at the next node in the list. Suspect nodes come last. Round-robin also probes
   * them, so that a node that has recovered gets requests again.
   */
  List<Node> order(boolean isRoundRobin) {
    List<Node> known = all;
    int first = isRoundRobin ? nextNode.getAndIncrement() : Math.max(0, known.indexOf(current));
    List<Node> order = new ArrayList<>();
    List<Node> suspects = new ArrayList<>();
    for (int i = 0; i < known.size(); i++) {
      Node node = known.get(Math.floorMod((long) first + i, known.size()));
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
    return threads.submit(() -> then.accept(ask(node, call, body)));
  }

  private Answer ask(Node node, HttpCall call, BodyHandler<byte[]> body) {
    try {
      HttpRequest request = call.to(node, credentials).build();
      HttpResponse<byte[]> response = send(node, request, body);
      if (response.statusCode() == 401 && credentials.haveChangedSince(request)) {
        response = send(node, call.to(node, credentials).build(), body);
      }
      Answer answer = ProblemReader.answer(node.endpoint, call, response);
      return node.isAlternate() ? ProblemReader.ofAlternate(answer) : answer;
    } catch (IOException e) {
      return new Answer.Failed(ProblemReader.of(node.endpoint, call, e));
    } catch (InterruptedException e) {
      return new Answer.Failed(ProblemReader.noAnswer(node.endpoint, call, "was not waited for"));
    } catch (RuntimeException | Error e) {
      return new Answer.Failed(ProblemReader.ofClient(node.endpoint, call, e));
    }
  }

  private <T> HttpResponse<T> send(Node node, HttpRequest request, BodyHandler<T> body)
      throws IOException, InterruptedException {
    if (!node.isAlternate() && System.nanoTime() - node.nextLookupAt >= 0) {
      lookUp(node.configured);
      node.nextLookupAt = System.nanoTime() + LOOKUP_NANOS;
    }
    try {
      return http.of(node).send(request, body);
    } catch (IllegalArgumentException malformedAnswer) {
      throw new IOException(malformedAnswer);
    }
  }

  /**
   * Updates the alternate addresses of an endpoint. Java resolves the name for the request anyway,
   * and caches the result.
   */
  private void lookUp(URI endpoint) {
    try {
      replaceAlternates(endpoint, Endpoint.alternates(endpoint, InetAddress::getAllByName));
    } catch (UnknownHostException e) {
      // The known addresses stay. The request reports the error, unless a proxy resolves the name.
    }
  }

  private synchronized void replaceAlternates(URI endpoint, List<URI> addresses) {
    List<URI> added = new ArrayList<>(addresses);
    List<Node> next = new ArrayList<>();
    for (Node node : all) {
      boolean isReplaced = node.isAlternate() && node.configured.equals(endpoint);
      if (!isReplaced || added.remove(node.endpoint)) {
        next.add(node);
      }
    }
    added.forEach(address -> next.add(new Node(address, endpoint, this::probe)));
    all = List.copyOf(next);
  }

  private CompletableFuture<Node.Sign> probe(Node node) {
    var sign = new CompletableFuture<Node.Sign>();
    threads.submit(
        () -> {
          try {
            sign.complete(isReady(node) ? Node.Sign.READY : Node.Sign.DOWN);
          } catch (IOException | InterruptedException | RuntimeException | Error e) {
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
        HttpCall.of("OPTIONS", "/", new byte[0]).to(node, credentials).timeout(PROBE_TIMEOUT);
    HttpResponse<Void> response = send(node, request.build(), BodyHandlers.discarding());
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

  boolean isClosed() {
    return threads.isClosed();
  }

  void close() {
    threads.close();
    http.close();
  }
}
