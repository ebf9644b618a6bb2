package io.trefoil.client.http;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * How long a request is tried. In one round each node is asked once. After a round there is a pause
 * of {@code 50 ms * 2^round}, at most 1 s, less up to half of it at random.
 *
 * @param timeout the time for everything: connections, repetitions, and the last byte of the answer
 * @param retryTimeout for how long further rounds begin; zero for a single round
 * @param isBulk whether the requests are many parts of one job. They then begin at all nodes in
 *     turn, and after one has reached no node at all, the next ones get a single round
 */
public record RetryPolicy(Duration timeout, Duration retryTimeout, boolean isBulk) {

  /** Longer times count as this one, whose nanoseconds fit into a long. */
  public static final Duration FOREVER = Duration.ofDays(36_500);

  /** Cuts the times to {@link #FOREVER}. */
  public RetryPolicy {
    timeout = timeout.compareTo(FOREVER) > 0 ? FOREVER : timeout;
    retryTimeout = retryTimeout.compareTo(FOREVER) > 0 ? FOREVER : retryTimeout;
  }

  /** The pause after a number of earlier rounds; at least the one that a node has requested. */
  static Duration pause(int round, Duration requested) {
    long half = Math.min(25L << Math.min(round, 5), 500);
    return Duration.ofMillis(
        Math.max(half + ThreadLocalRandom.current().nextLong(half + 1), requested.toMillis()));
  }
}
