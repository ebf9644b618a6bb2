package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.OptionalLong;

/**
 * One sending of a request to one node. It may have to wait for a connection first. Thread-safe.
 */
final class Attempt {
  final long startedAt = System.nanoTime();
  final Node node;
  final Exchange exchange;

  /** Whether it has taken a token of the {@link RetryBudget}. */
  final boolean hasToken;

  @GuardedBy("this")
  private OptionalLong sentAt = OptionalLong.empty();

  @GuardedBy("this")
  private boolean isWithdrawn;

  Attempt(Node node, Exchange exchange, boolean hasToken) {
    this.node = node;
    this.exchange = exchange;
    this.hasToken = hasToken;
  }

  /** Call this before the request is sent. Returns false if it was withdrawn. */
  synchronized boolean begin() {
    if (!isWithdrawn) {
      sentAt = OptionalLong.of(System.nanoTime());
    }
    return !isWithdrawn;
  }

  /** The nanoseconds since the request was sent; 0 while it waits. */
  synchronized long nanosUnderWay() {
    return sentAt.isPresent() ? System.nanoTime() - sentAt.getAsLong() : 0;
  }

  /** Keeps the request from being sent. Returns false if it is too late for that. */
  synchronized boolean withdraw() {
    isWithdrawn = sentAt.isEmpty();
    return isWithdrawn;
  }
}
