package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * What the client knows about the health of one endpoint. Thread-safe.
 *
 * <p>A late answer may come from a frozen node or from a busy one, and only the frozen one should
 * be left. So when a node has been quiet for {@link #QUIET}, the client sends it a <i>probe</i>:
 * {@code OPTIONS /}, which even a busy node answers at once. The node is <i>silent</i> if the probe
 * takes another {@link #QUIET}, or shows that the node is not ready. All requests and watches of a
 * client share one probe per node.
 */
final class Node {

  /**
   * How long a node may be quiet before it is probed, and how long the probe may take, in
   * nanoseconds. The client leaves a frozen node after twice this time.
   */
  static final long QUIET = TimeUnit.MILLISECONDS.toNanos(400);

  /** How often a waiting request or watch checks its node, in nanoseconds. */
  static final long TICK = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long UNMEASURED = TimeUnit.HOURS.toNanos(1);

  /** A few milliseconds of a round trip are noise. */
  private static final long NOISE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** What a probe has found. */
  enum Sign {
    READY,
    /** The node says that it is not ready, or the connection has failed. */
    DOWN,
    /** The node has accepted the connection, but has not answered the probe. */
    NONE
  }

  /** Where requests go. */
  final URI endpoint;

  /** The endpoint at one IP address of its host, once that was looked up. */
  volatile URI address;

  /** The endpoint as the application gave it. */
  final URI configured;

  /**
   * For an address that {@link Discovery} has learned, the id of its cluster. Otherwise empty text.
   */
  final String cluster;

  /** Limits the requests that are open at this node, each of which needs a connection. */
  final BoundedExecutor requests;

  /**
   * Present if the client reaches this node directly. A proxy might hold back a response until its
   * last outcome, and its rules and its log would see no keys.
   */
  volatile Optional<Sharing> sharing = Optional.empty();

  /** The name of the member that answered the last probe; empty text before the first answer. */
  volatile String name = "";

  /**
   * Whether its last answer to a probe was that it is not ready. It may serve requests all the
   * same.
   */
  volatile boolean isUnready;

  /**
   * The shortest of the {@link #probeNanos}. The others may have waited for a handshake or a busy
   * processor.
   */
  private volatile long roundTripNanos = UNMEASURED;

  @GuardedBy("this")
  private final Deque<Long> probeNanos = new ArrayDeque<>(Collections.nCopies(3, UNMEASURED));

  /** From which {@link System#nanoTime} on a request looks up the addresses of the name again. */
  volatile long nextLookupAt = System.nanoTime();

  private final Function<Node, CompletableFuture<Sign>> prober;

  @GuardedBy("this")
  private CompletableFuture<Sign> probe = CompletableFuture.completedFuture(Sign.READY);

  @GuardedBy("this")
  private long probedAt = System.nanoTime() - QUIET;

  private volatile long heardAt = probedAt;
  private volatile long timedOutAt = probedAt;
  private volatile boolean isSuspect;

  @GuardedBy("this")
  private long pausedAt = probedAt;

  @GuardedBy("this")
  private long pauseNanos;

  Node(URI endpoint, Function<Node, CompletableFuture<Sign>> prober) {
    this(endpoint, endpoint, "", new BoundedExecutor(() -> 1, Runnable::run), prober);
  }

  Node(
      URI endpoint,
      URI configured,
      String cluster,
      BoundedExecutor requests,
      Function<Node, CompletableFuture<Sign>> prober) {
    this.cluster = cluster;
    this.requests = requests;
    this.configured = configured;
    this.endpoint = endpoint;
    this.address = endpoint;
    this.prober = prober;
  }

  /** Whether this is a further address of the host name of a configured endpoint. */
  boolean isAlternate() {
    return !endpoint.equals(configured);
  }

  /** Lets the calls to this node share requests, unless they do already. */
  synchronized void share(Nodes nodes, Sharing.Rules rules) {
    sharing = sharing.or(() -> Optional.of(new Sharing(nodes, this, rules)));
  }

  /** Whether routed requests come here only if all other nodes fail them. */
  boolean isAvoided() {
    return isSuspect || isUnready;
  }

  /** Whether these headers may be sent here. Any header of the application could be a secret. */
  boolean mayGet(List<String> credentials) {
    return !isLearned()
        || Endpoint.hasTls(endpoint)
        || IntStream.range(0, credentials.size() / 2)
            .allMatch(i -> credentials.get(2 * i).toLowerCase(Locale.ROOT).startsWith("trefoil-"));
  }

  boolean isLearned() {
    return !cluster.isEmpty();
  }

  /** Whether the application has given exactly this endpoint. */
  boolean isConfigured() {
    return !isAlternate() && !isLearned();
  }

  /** Records how long a successful probe has taken. */
  synchronized void measured(long nanos) {
    probeNanos.removeFirst();
    probeNanos.addLast(nanos);
    roundTripNanos = Collections.min(probeNanos);
  }

  long roundTripNanos() {
    return roundTripNanos;
  }

  /**
   * Whether the node is much slower to reach than the nearest one, by the rule that nodes apply to
   * each other.
   */
  boolean isFar(long nearestNanos) {
    return roundTripNanos / 3 - NOISE_NANOS > nearestNanos;
  }

  /** Records that the node has just answered a request or a probe. */
  void heard() {
    heardAt = System.nanoTime();
    isSuspect = false;
  }

  /** Marks the node as suspect: it comes last in each round until it is {@link #heard} again. */
  void suspect() {
    isSuspect = true;
  }

  boolean isSuspect() {
    return isSuspect;
  }

  /** Records that the node is overloaded, and has asked this client for a pause. */
  synchronized void pause(Duration time) {
    long now = System.nanoTime();
    if (time.toNanos() > pauseNanos - (now - pausedAt)) {
      pausedAt = now;
      pauseNanos = time.toNanos();
    }
  }

  /**
   * Whether the pause that the node has asked for still lasts.
   *
   * @param jitter by which the caller stretches the pause; see {@link RetryPolicy#jitter}
   */
  synchronized boolean isPaused(double jitter) {
    return System.nanoTime() - pausedAt < pauseNanos * jitter;
  }

  /**
   * Whether a request that has waited since this {@link System#nanoTime} should turn to another
   * node. This starts a probe if one is due, but does not wait for it.
   */
  synchronized boolean isSilent(long since) {
    long now = System.nanoTime();
    if (now - since < QUIET || now - heardAt < QUIET) {
      return false;
    }
    if (probe().getNow(now - probedAt < QUIET ? Sign.READY : Sign.NONE) != Sign.READY) {
      suspect();
    }
    return isSuspect;
  }

  /** Whether the node has answered within the last {@link #QUIET}, and is not suspect. */
  boolean isLively() {
    return !isSuspect && System.nanoTime() - heardAt < QUIET;
  }

  /**
   * Waits for the result of a probe. If there is none after {@link #QUIET} or at the deadline, the
   * node becomes suspect, and the result is empty.
   */
  Optional<Sign> awaitProbe(long deadline) throws InterruptedException {
    try {
      return Optional.of(
          probe().get(Math.min(QUIET, deadline - System.nanoTime()), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException e) {
      suspect();
      return Optional.empty();
    }
  }

  /**
   * The probe that is under way or recent, else a new one. A probe that has timed out is recent for
   * {@link #QUIET} after its end, so that a request which waits for it in steps sees the result.
   */
  synchronized CompletableFuture<Sign> probe() {
    long now = System.nanoTime();
    if (probe.isDone() && now - probedAt >= QUIET && now - timedOutAt >= QUIET) {
      probedAt = now;
      probe = prober.apply(this).thenApply(this::noteTimeout);
    }
    return probe;
  }

  private Sign noteTimeout(Sign sign) {
    if (sign == Sign.NONE) {
      timedOutAt = System.nanoTime();
    }
    return sign;
  }
}
