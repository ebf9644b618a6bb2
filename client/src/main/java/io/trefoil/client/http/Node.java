package io.trefoil.client.http;

import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * What the client knows about one endpoint.
 *
 * <p>A late answer does not tell a frozen node from one that works hard. So when a node has been
 * quiet for {@link #QUIET}, it is asked something that costs it nothing. It is silent if that takes
 * as long again, or if it says that it is not ready. All requests and watches share one such probe.
 */
final class Node {

  /** In nanoseconds. Half of the time in which a frozen node is left. */
  static final long QUIET = TimeUnit.MILLISECONDS.toNanos(400);

  /** How often those who wait look at their node, in nanoseconds. */
  static final long TICK = TimeUnit.MILLISECONDS.toNanos(100);

  /** What a probe has found. */
  enum Sign {
    READY,
    /** It says that it is not ready, or takes no connection. */
    DOWN,
    /** It has taken the probe, and not answered. */
    NONE
  }

  final URI endpoint;
  private final Function<Node, CompletableFuture<Sign>> prober;
  private CompletableFuture<Sign> probe = CompletableFuture.completedFuture(Sign.READY);
  private long probedAt = System.nanoTime() - QUIET;
  private volatile long heardAt = probedAt;
  private volatile boolean isSuspect;

  Node(URI endpoint, Function<Node, CompletableFuture<Sign>> prober) {
    this.endpoint = endpoint;
    this.prober = prober;
  }

  /** It has just served something. */
  void heard() {
    heardAt = System.nanoTime();
    isSuspect = false;
  }

  /** It is asked last until it is heard again. */
  void suspect() {
    isSuspect = true;
  }

  boolean isSuspect() {
    return isSuspect;
  }

  /**
   * Whether one who has waited since this {@link System#nanoTime} should turn to another node. It
   * does not block.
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

  /** Whether it has served something a moment ago. */
  boolean isLively() {
    return !isSuspect && System.nanoTime() - heardAt < QUIET;
  }

  /** What a probe finds; empty if that is still open after {@link #QUIET}, or at the deadline. */
  Optional<Sign> awaitProbe(long deadline) throws InterruptedException {
    try {
      return Optional.of(
          probe().get(Math.min(QUIET, deadline - System.nanoTime()), TimeUnit.NANOSECONDS));
    } catch (ExecutionException | TimeoutException e) {
      suspect();
      return Optional.empty();
    }
  }

  /** The probe that is under way or recent, else a new one. */
  synchronized CompletableFuture<Sign> probe() {
    if (probe.isDone() && System.nanoTime() - probedAt >= QUIET) {
      probedAt = System.nanoTime();
      probe = prober.apply(this);
    }
    return probe;
  }
}
