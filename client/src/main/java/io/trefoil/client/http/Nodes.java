package io.trefoil.client.http;

import io.trefoil.client.RequestObserver;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The connections and threads of one client, and the order in which it asks the nodes. */
final class Nodes {
  static final int PROBE_MILLIS = 3_000;

  /** A header that only the answers of nodes have. */
  static final String EPOCH = "Trefoil-Epoch";

  private static final long LOOKUP_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * The nodes' default idempotency time. It is assumed if a proxy answers the probes itself, so
   * that the real one never arrives.
   */
  private static final Duration USUAL_IDEMPOTENCY_TIME = Duration.ofMinutes(1);

  /** Longer answers count as this long, so that one long poll does not delay later failovers. */
  private static final long MAX_LATENCY_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * The connections for requests, which the nodes share evenly. Most systems let a process open
   * 1,024 files.
   */
  private static final int CONNECTIONS = 256;

  private static final int CONNECTIONS_WITHOUT_QUORUM = 32;

  /** So many bytes fit into the buffer of a socket, so sending them does not block. */
  private static final int SMALL_BODY_BYTES = 8 << 10;

  /**
   * The configured endpoints, and then the alternate addresses of their names and the learned ones.
   */
  volatile List<Node> all;

  final RetryBudget budget;
  final ConnectionPool pool = new ConnectionPool(CONNECTIONS + CONNECTIONS_WITHOUT_QUORUM);
  final Optional<SSLContext> tls;
  final Sessions sessions;
  final RequestObserver observer;
  final Credentials credentials;
  final InstantSource wallClock;
  final ClusterBinding binding;
  final ClusterSearch search;
  final boolean isRouting;

  /** Whether the last request ended without reaching any node. */
  volatile boolean areLost;

  /** How long the nodes know an Idempotency-Key; empty until a probe was answered. */
  volatile Optional<Duration> idempotencyTime = Optional.empty();

  /** How many requests of the application have not ended. */
  final AtomicInteger openCalls = new AtomicInteger();

  final Threads threads = new Threads();
  private final Discovery discovery = new Discovery(this, threads);

  /**
   * A request for a key without a quorum keeps its connection for seconds, so such requests get
   * only a few.
   */
  private final BoundedExecutor withoutQuorum =
      new BoundedExecutor(() -> CONNECTIONS_WITHOUT_QUORUM, threads);

  private final AtomicInteger nextNode = new AtomicInteger();
  private final AtomicLong latency = new AtomicLong();
  private volatile Node current;

  Nodes(
      List<URI> endpoints,
      Credentials credentials,
      Optional<SSLContext> tls,
      InstantSource wallClock,
      RetryBudget budget,
      RequestObserver observer,
      boolean isRouting,
      ClusterBinding binding) {
    this.binding = binding;
    this.search = new ClusterSearch(this, binding, threads);
    this.isRouting = isRouting;
    this.observer = observer;
    this.budget = budget;
    this.all = endpoints.stream().map(endpoint -> newNode(endpoint, endpoint, "")).toList();
    this.current = all.get(0);
    this.credentials = credentials;
    this.wallClock = wallClock;
    this.sessions = new Sessions(wallClock, System::nanoTime, threads);
    this.tls = tls;
  }

  Node newNode(URI endpoint, URI configured, String cluster) {
    return new Node(
        endpoint,
        configured,
        cluster,
        new BoundedExecutor(this::connectionsOfEach, threads),
        this::probe);
  }

  /** How many requests may be open at one node. */
  int connectionsOfEach() {
    return 1 + CONNECTIONS / all.size();
  }

  synchronized void add(Node node) {
    if (all.stream().noneMatch(each -> each.endpoint.equals(node.endpoint))) {
      all = Stream.concat(all.stream(), Stream.of(node)).toList();
    }
  }

  synchronized void removeIf(Predicate<Node> which) {
    all = all.stream().filter(which.negate()).toList();
  }

  /** Drops what the client has learned about the cluster that it has just left. */
  void forgetCluster() {
    removeIf(Node::isLearned);
    pool.clear();
    idempotencyTime = Optional.empty();
    discovery.restart();
  }

  /**
   * The order of the nodes for one round of a request on these keys: the proposer of the first key,
   * and then the others in turn. Far nodes come after them, and suspect nodes last.
   */
  List<Node> order(List<String> keys, boolean isBulk) {
    Routes routes = discovery.routes();
    if (!routes.areKnown()) {
      return order(isBulk);
    }
    String proposer = keys.isEmpty() ? "" : routes.proposerOf(keys.get(0));
    List<Node> near = new ArrayList<>();
    List<Node> others = new ArrayList<>();
    List<Node> known = all;
    long nearest = Long.MAX_VALUE;
    for (Node node : known) {
      nearest = node.isAvoided() ? nearest : Math.min(nearest, node.roundTripNanos());
    }
    for (Node node : known) {
      if (node.isAvoided()) {
        others.add(node);
      } else if (node.isFar(nearest)) {
        others.add(0, node);
      } else {
        near.add(node);
      }
    }
    Collections.rotate(near, nextNode.getAndIncrement());
    for (int i = 0; i < near.size(); i++) {
      if (near.get(i).name.equals(proposer)) {
        Collections.swap(near, 0, i);
        break;
      }
    }
    near.addAll(others);
    return near;
  }

  /** The name of a key's proposer; empty text if that is not known. */
  String proposerOf(String key) {
    Routes routes = discovery.routes();
    return routes.areKnown() ? routes.proposerOf(key) : "";
  }

  /** Whether the routes say that one of the request's keys has no quorum. */
  boolean lacksQuorum(HttpCall call) {
    return discovery.routes().lacksQuorum(call.keys());
  }

  /**
   * The order of the nodes for a watch, or without routes. It begins with the node that served
   * last, or with round-robin at the next node in the list. Suspect nodes come last. Round-robin
   * also probes them, so that a node that has recovered gets requests again.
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
    // With routes, this keeps the watches of a client together at one node.
    if (!discovery.routes().areKnown() || current.isSuspect()) {
      current = node;
    }
    latency.updateAndGet(mean -> mean + (Math.min(nanos, MAX_LATENCY_NANOS) - mean) / 4);
  }

  /** The moving average of the time in which the nodes have served requests, in nanoseconds. */
  long usualLatency() {
    return latency.get();
  }

  /**
   * Sends a request once, as soon as a connection is free.
   *
   * @param mayWait whether the calling thread may wait briefly for the answer itself. Passing a
   *     request to another thread and back costs as much as all the rest of it
   */
  void start(Attempt attempt, boolean mayWait) {
    Node node = attempt.node;
    HttpCall call = attempt.call;
    long nanos = attempt.deadline - attempt.startedAt;
    int millis = (int) TimeUnit.NANOSECONDS.toMillis(Math.min(nanos, Node.TICK));
    if (mayWait
        && millis > 0
        && call.body().length <= SMALL_BODY_BYTES
        && !lacksQuorum(call)
        && node.requests.tryEnter()) {
      if (attempt.begin(attempt.exchange::close) && attempt.exchange.tryQuickly(millis)) {
        node.requests.leave();
        finish(attempt);
      } else {
        node.requests.continueWith(
            () -> {
              lookUpIfDue(node);
              finish(attempt);
            });
      }
      return;
    }
    node.requests.execute(
        () -> {
          if (lacksQuorum(call)) {
            // If the deadline cut it off, a clear "not done" would become "unknown".
            long needed = Math.min(2 * call.nodeTime().toNanos(), nanos / 2);
            withoutQuorum.execute(
                () -> {
                  if (attempt.deadline - System.nanoTime() > needed) {
                    send(attempt);
                  }
                });
          } else {
            send(attempt);
          }
        });
  }

  private void send(Attempt attempt) {
    lookUpIfDue(attempt.node);
    if (attempt.begin(attempt.exchange::close)) {
      finish(attempt);
    }
  }

  private void finish(Attempt attempt) {
    attempt.end(ask(attempt.node, attempt.call, attempt.exchange, null));
  }

  /** Opens a stream, which does not count against the limit on connections. */
  void open(
      Node node, HttpCall call, Exchange exchange, Exchange.Lines lines, Consumer<Answer> then) {
    threads.execute(
        () -> {
          lookUpIfDue(node);
          then.accept(ask(node, call, exchange, lines));
        });
  }

  /** Sends a short request for the client's own needs, on this thread. */
  HttpReply inquire(Node node, HttpCall call) throws IOException, InterruptedException {
    lookUpIfDue(node);
    HttpReply reply = new Exchange(this, node, call, binding.current()).finish(PROBE_MILLIS, null);
    node.name = reply.header(Answer.COORDINATOR);
    return noted(node, reply);
  }

  /** Sends a request on this thread, or does what is left of that. */
  Answer ask(Node node, HttpCall call, Exchange exchange, Exchange.@Nullable Lines lines) {
    try {
      HttpReply reply = noted(node, exchange.finish(0, lines));
      if (reply.status() == 421 && !exchange.cluster.id().isEmpty()) {
        return new Answer.Failed(
            ProblemReader.ofStranger(node.endpoint, reply, exchange.cluster.id()));
      }
      if (reply.isSuccess()) {
        search.served();
      }
      Answer answer = ProblemReader.answer(node.endpoint, call, reply);
      return node.isLearned() ? ProblemReader.ofLearned(call, answer) : answer;
    } catch (IOException e) {
      return new Answer.Failed(ProblemReader.of(node.endpoint, call, e));
    } catch (InterruptedException e) {
      return new Answer.Failed(ProblemReader.noAnswer(node.endpoint, call, "was not waited for"));
    } catch (RuntimeException | Error e) {
      return new Answer.Failed(ProblemReader.ofClient(node.endpoint, call, e));
    }
  }

  /** Only the answer of a node starts the discovery, and keeps it going. */
  private HttpReply noted(Node node, HttpReply reply) {
    search.observe(node, reply);
    if ((isRouting || binding.mayMove) && reply.head().containsHeader(EPOCH)) {
      discovery.refreshIfDue();
    }
    return reply;
  }

  /**
   * Updates the addresses of a configured name, which Java caches. The node keeps its own for as
   * long as the name has it.
   */
  void lookUpIfDue(Node node) {
    if (!node.isConfigured() || System.nanoTime() - node.nextLookupAt < 0) {
      return;
    }
    try {
      List<URI> addresses = Endpoint.nodesOf(node.configured);
      URI own = addresses.contains(node.address) ? node.address : addresses.get(0);
      node.address = own;
      replaceAlternates(
          node.configured, addresses.stream().filter(each -> !each.equals(own)).toList());
    } catch (UnknownHostException e) {
      // The known addresses stay. The request reports the error, unless a proxy resolves the name.
    }
    node.nextLookupAt = System.nanoTime() + LOOKUP_NANOS;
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
    added.forEach(address -> next.add(newNode(address, endpoint, "")));
    all = List.copyOf(next);
  }

  private CompletableFuture<Node.Sign> probe(Node node) {
    var sign = new CompletableFuture<Node.Sign>();
    threads.execute(
        () -> {
          try {
            sign.complete(isReady(node) ? Node.Sign.READY : Node.Sign.DOWN);
          } catch (IOException | InterruptedException | RuntimeException | Error e) {
            node.suspect();
            boolean isMute = e instanceof SocketTimeoutException;
            sign.complete(isMute ? Node.Sign.NONE : Node.Sign.DOWN);
          }
        });
    return sign;
  }

  private boolean isReady(Node node) throws IOException, InterruptedException {
    long begun = System.nanoTime();
    HttpReply response = inquire(node, HttpCall.PROBE);
    if (response.status() == 421 || node.isLearned() && !response.isSuccess()) {
      node.isUnready = true;
      node.suspect();
      return false;
    }
    Optional.of(response.header("Trefoil-Idempotency-Time"))
        .filter(time -> time.matches("[0-9]{1,10}ms"))
        .ifPresent(
            time ->
                idempotencyTime =
                    Optional.of(Duration.ofMillis(Long.parseLong(time.replace("ms", "")))));
    node.isUnready = response.status() >= 502;
    if (node.isUnready) {
      node.suspect();
      return false;
    }
    idempotencyTime = idempotencyTime.or(() -> Optional.of(USUAL_IDEMPOTENCY_TIME));
    node.measured(System.nanoTime() - begun);
    node.heard();
    return true;
  }

  boolean isClosed() {
    return threads.isClosed();
  }

  void close() {
    threads.close();
    pool.close();
  }
}
