package io.trefoil.resp.server;

import io.netty.channel.EventLoop;
import io.vertx.core.impl.ContextInternal;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/// Runs all that changes one connection's state on its event loop. After each change it calls
/// [Machine#round] until a round causes no further change. A change during a round is made at once,
/// but its round comes afterwards, so rounds never nest.
final class Steps {

  /// What the changes are made to.
  interface Machine {

    /// Does the work that changes have made possible.
    void round();

    /// Runs after a round that has caused no change.
    void rest();

    /// Runs after the last round, also if more is left for later.
    void settle();

    /// After so many rounds, other connections of the event loop get to run.
    int maxRounds();

    /// A change or a round has thrown.
    void broken(RuntimeException defect);
  }

  private final EventLoop loop;
  private final ContextInternal context;
  private final Machine machine;

  /// Whether a change or a round is running.
  private boolean isMoving;

  /// Whether a change has had no round yet.
  private boolean hasWork;

  /// Whether the rounds pause, so that other connections can run.
  private boolean isYielding;

  Steps(EventLoop loop, ContextInternal context, Machine machine) {
    this.loop = loop;
    this.context = context;
    this.machine = machine;
  }

  /// Makes a change; at once, if this is the connection's thread.
  void now(Runnable change) {
    if (!loop.inEventLoop()) {
      later(change);
      return;
    }
    hasWork = true;
    if (isMoving) {
      change.run();
      return;
    }
    isMoving = true;
    ContextInternal outer = context.beginDispatch();
    try {
      change.run();
      move();
    } catch (RuntimeException defect) {
      machine.broken(defect);
    } finally {
      context.endDispatch(outer);
      isMoving = false;
    }
  }

  /// Makes a change after the current task of the event loop.
  void later(Runnable change) {
    loop.execute(() -> now(change));
  }

  ScheduledFuture<?> after(long millis, Runnable change) {
    return loop.schedule(() -> now(change), millis, TimeUnit.MILLISECONDS);
  }

  private void move() {
    for (int round = 0; hasWork && !isYielding; round++) {
      hasWork = false;
      machine.round();
      if (!hasWork) {
        machine.rest();
      } else if (round >= machine.maxRounds()) {
        isYielding = true;
        var _ = after(0, () -> isYielding = false);
      }
    }
    machine.settle();
  }
}
