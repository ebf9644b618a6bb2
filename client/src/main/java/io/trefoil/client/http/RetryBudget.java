package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.function.LongSupplier;

/**
 * Limits the retries of all requests of one client, so that they cannot multiply the load on a
 * cluster that is already failing. Thread-safe.
 *
 * <p>This is a token bucket, like the retry quota of the AWS SDKs. A retry takes a token, and gives
 * it back if it succeeds. So a failover that works costs nothing, and only futile retries empty the
 * bucket. They are then limited to a tenth of the successful requests, plus ten a second. As in
 * Finagle's {@code RetryBudget}, that fixed rate is for clients with few requests.
 */
final class RetryBudget {
  static final int CAPACITY = 100;
  private static final double TOKENS_PER_SUCCESS = 0.1;
  private static final double NANOS_PER_TOKEN = 1e8;

  private final LongSupplier nanoTime;

  @GuardedBy("this")
  private double tokens = CAPACITY;

  @GuardedBy("this")
  private long refilledAt;

  RetryBudget(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.refilledAt = nanoTime.getAsLong();
  }

  /** Takes the token for one retry. Returns false if there is none. */
  synchronized boolean tryTake() {
    long now = nanoTime.getAsLong();
    add((now - refilledAt) / NANOS_PER_TOKEN);
    refilledAt = now;
    if (tokens < 1) {
      return false;
    }
    tokens--;
    return true;
  }

  /** Returns the token of a retry that has succeeded, or was not sent. */
  synchronized void giveBack() {
    add(1);
  }

  /** Records the success of an attempt that took no token. */
  synchronized void succeeded() {
    add(TOKENS_PER_SUCCESS);
  }

  @GuardedBy("this")
  private void add(double more) {
    tokens = Math.min(CAPACITY, tokens + more);
  }
}
