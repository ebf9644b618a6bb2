package io.trefoil.client;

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

  /** Negative when it has passed. */
  Duration left() {
    return Duration.ofNanos(nanos - System.nanoTime());
  }
}
