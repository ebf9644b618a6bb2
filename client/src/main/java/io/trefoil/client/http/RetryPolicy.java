package io.trefoil.client.http;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * How long a request is retried. In one round, each node is asked once. The pause after the first
 * round is 50 ms, and it doubles with each round up to 1 s. Each pause is shortened at random by up
 * to half. If a node's {@code Retry-After} asks for more, the pause is that time plus up to half.
 *
 * @param timeout the time for everything: connections, repetitions, and the last byte of the answer
 * @param retryTimeout for how long after the start new rounds may begin; zero for a single round
 * @param isBulk whether the requests are parts of one large job. They are then spread over the
 *     nodes even without routes. After a request has reached no node at all, later ones get a
 *     single round, until a node answers again
 */
public record RetryPolicy(Duration timeout, Duration retryTimeout, boolean isBulk) {

  /**
   * A hundred years, which stands for no limit. Longer times are cut to it, so that their
   * nanoseconds fit into a long.
   */
  public static final Duration FOREVER = Duration.ofDays(36_500);

  /** Cuts the times to {@link #FOREVER}. */
  public RetryPolicy {
    timeout = timeout.compareTo(FOREVER) > 0 ? FOREVER : timeout;
    retryTimeout = retryTimeout.compareTo(FOREVER) > 0 ? FOREVER : retryTimeout;
  }

  /** When a request ends whose timeouts count from {@code start}, a {@link System#nanoTime}. */
  long deadline(long start) {
    return start + timeout.toNanos();
  }

  /**
   * The time after which such a request begins no new round. A bulk request gets only one round if
   * the previous request reached no node, so that a large job fails quickly when the cluster is
   * down.
   */
  long lastRoundAt(long start, boolean areNodesLost) {
    return start + (isBulk && areNodesLost ? 0 : retryTimeout.toNanos());
  }

  /**
   * Whether to keep waiting for an attempt of this age when no new one may begin. Normally it gets
   * until the deadline. The timeout of a bulk request may include a long retry timeout, which is
   * meant for outages and not for a single attempt. So there the attempt gets only the difference
   * between the two timeouts.
   */
  boolean waitsForLastAttempt(long ageNanos) {
    long rest = timeout.minus(retryTimeout).toNanos();
    return !isBulk || rest <= 0 || ageNanos < rest;
  }

  /** The pause after a number of earlier rounds; at least the one that a node has requested. */
  static Duration pause(int round, Duration requested) {
    long half = Math.min(25L << Math.min(round, 5), 500);
    return Duration.ofMillis(
        Math.max(
            half + ThreadLocalRandom.current().nextLong(half + 1),
            (long) (requested.toMillis() * jitter())));
  }

  /**
   * A random factor from 1 to 1.5 for a pause that a node has requested. Without it, the callers
   * that were refused together would return together.
   */
  static double jitter() {
    return ThreadLocalRandom.current().nextDouble(1, 1.5);
  }
}
