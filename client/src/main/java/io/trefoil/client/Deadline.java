package io.trefoil.client;

import io.trefoil.client.http.RetryPolicy;
import io.trefoil.client.http.Transport;
import java.time.Duration;

/**
 * The end of a call that takes several steps.
 *
 * @param nanos a {@link System#nanoTime}
 */
record Deadline(long nanos) {
  static Deadline of(Transport http) {
    return new Deadline(System.nanoTime() + http.timeout().toNanos());
  }

  /** This long from now, and at most a hundred years. */
  static Deadline after(Duration time) {
    Duration cut = time.compareTo(RetryPolicy.FOREVER) > 0 ? RetryPolicy.FOREVER : time;
    return new Deadline(System.nanoTime() + cut.toNanos());
  }

  /**
   * Whether there is time for two more attempts like those since {@code begun}, a {@link
   * System#nanoTime}. A write that the deadline cuts off would have an unknown outcome.
   */
  boolean allowsRetry(long begun, int attempts) {
    return left().toNanos() >= 2 * (System.nanoTime() - begun) / attempts;
  }

  /** Negative when it has passed. */
  Duration left() {
    return Duration.ofNanos(nanos - System.nanoTime());
  }
}
