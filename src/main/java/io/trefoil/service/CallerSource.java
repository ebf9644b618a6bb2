package io.trefoil.service;

import io.trefoil.core.operation.Source;

/// A [Caller] as the node sees it, for one operation or one group of operations.
final class CallerSource implements Source {

  private final Caller caller;
  private final boolean acceptsLongerTimeout;
  private final long beganNanos = System.nanoTime();
  private final long readNanos;
  private volatile boolean hasLeft;

  /// When an operation last left the node's queue.
  private volatile long admittedNanos = beganNanos;

  /// How long the rate limit has delayed the request.
  long delayMillis;

  CallerSource(Caller caller, boolean acceptsLongerTimeout) {
    this.acceptsLongerTimeout = acceptsLongerTimeout;
    this.caller = caller;
    this.readNanos = caller.origin().readNanos().getAsLong();
  }

  Caller caller() {
    return caller;
  }

  /// The time since the request arrived.
  long micros() {
    return (System.nanoTime() - beganNanos) / 1_000;
  }

  /// How much of that time it has waited for the rate limit and in the node's queue.
  long waitedMillis() {
    return Math.max(delayMillis, (admittedNanos - beganNanos) / 1_000_000);
  }

  /// Nobody waits for the outcome any more.
  void leave() {
    hasLeft = true;
  }

  @Override
  public String client() {
    return caller.client();
  }

  @Override
  public Object connection() {
    return caller.connection();
  }

  @Override
  public long ageNanos() {
    return System.nanoTime() - readNanos;
  }

  @Override
  public boolean acceptsLongerTimeout() {
    return acceptsLongerTimeout;
  }

  @Override
  public boolean hasLeft() {
    return hasLeft;
  }

  @Override
  public void waiting(int change) {
    caller.waitingOperations.addAndGet(change);
    admittedNanos = System.nanoTime();
  }
}
