package io.trefoil.service;

import io.trefoil.core.operation.Source;

/// A [Caller] as the node sees it, for one operation or one group of operations.
final class CallerSource implements Source {

  private final Caller caller;
  private final boolean acceptsLongerTimeout;
  private volatile boolean hasLeft;

  CallerSource(Caller caller, boolean acceptsLongerTimeout) {
    this.acceptsLongerTimeout = acceptsLongerTimeout;
    this.caller = caller;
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
  }
}
