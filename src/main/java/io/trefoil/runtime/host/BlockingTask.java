package io.trefoil.runtime.host;

import io.trefoil.runtime.observe.LogLimit;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/// Work that is repeated and may block, so that it runs on another thread, and never twice at a
/// time. If it fails all the time, one failure a minute is logged.
///
/// Used on the node's event loop.
final class BlockingTask<T> {

  private static final Logger LOG = Logger.getLogger(BlockingTask.class);

  private final Vertx vertx;
  private final Callable<T> work;
  private final Consumer<T> onResult;
  private final String onFailure;
  private final LogLimit failures = new LogLimit(Duration.ofMinutes(1));
  private boolean isRunning;

  /// A task that has not begun yet.
  ///
  /// @param onResult takes each result, on the event loop
  /// @param onFailure the message for the log
  BlockingTask(Vertx vertx, Callable<T> work, Consumer<T> onResult, String onFailure) {
    this.vertx = vertx;
    this.work = work;
    this.onResult = onResult;
    this.onFailure = onFailure;
  }

  /// Begins, unless the last run is not finished yet.
  void run() {
    if (!isRunning) {
      isRunning = true;
      vertx
          .executeBlocking(work, false)
          .onSuccess(onResult::accept)
          .onFailure(this::log)
          .onComplete(_ -> isRunning = false);
    }
  }

  private void log(Throwable failure) {
    failures
        .next()
        .ifPresent(
            leftOut ->
                LOG.errorf(failure, "%s (%d more since the last such line)", onFailure, leftOut));
  }
}
