package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One sending of a request to one node. It may have to wait for a connection first. Thread-safe.
 */
final class Attempt {
  final long startedAt = System.nanoTime();
  final Node node;

  /** Whether it has taken a token of the {@link RetryBudget}. */
  final boolean hasToken;

  @GuardedBy("this")
  private OptionalLong sentAt = OptionalLong.empty();

  @GuardedBy("this")
  private @Nullable Thread sender;

  @GuardedBy("this")
  private boolean isWithdrawn;

  Attempt(Node node, boolean hasToken) {
    this.node = node;
    this.hasToken = hasToken;
  }

  /** Runs the exchange on this thread, unless the attempt was withdrawn. */
  void send(Runnable exchange) {
    synchronized (this) {
      if (isWithdrawn) {
        return;
      }
      sentAt = OptionalLong.of(System.nanoTime());
      sender = Thread.currentThread();
    }
    exchange.run();
    synchronized (this) {
      sender = null;
    }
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

  /** Withdraws the request, or closes its connection. */
  synchronized void cancel() {
    if (!withdraw() && sender != null) {
      sender.interrupt();
    }
  }
}
