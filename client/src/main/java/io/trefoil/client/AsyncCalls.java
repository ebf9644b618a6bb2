package io.trefoil.client;

import io.trefoil.client.http.Transport;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs blocking calls in the background. HTTP/1.1 takes a connection for each, so only {@link
 * #MAX_CONCURRENT} run and the others wait.
 */
final class AsyncCalls {
  static final int MAX_CONCURRENT = 64;
  private static final int IDLE_SECONDS = 2;

  // Idle threads end by themselves, so nothing has to be shut down, and every future is completed.
  private final ThreadPoolExecutor workers =
      new ThreadPoolExecutor(
          MAX_CONCURRENT,
          MAX_CONCURRENT,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Transport::newThread);
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Transport::newThread);

  /** What the application attaches to a future runs here, where it may block. */
  private final ExecutorService callbacks =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Transport::newThread);

  AsyncCalls() {
    workers.allowCoreThreadTimeOut(true);
    timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    timer.setRemoveOnCancelPolicy(true);
  }

  /** Queues a call. When it starts, it gets a client whose timeout is what the wait has left. */
  <T> CompletableFuture<T> start(Trefoil store, Function<Trefoil, T> call) {
    Deadline deadline = Deadline.of(store.transport());
    CompletableFuture<T> result = new CompletableFuture<>();
    AtomicBoolean isWaiting = new AtomicBoolean(true);
    Future<?> late =
        timer.schedule(
            () -> {
              if (isWaiting.getAndSet(false)) {
                fail(
                    result,
                    store.notDone(
                        "timeout",
                        "the time was over while "
                            + MAX_CONCURRENT
                            + " earlier calls were under way"));
              }
            },
            deadline.left().toNanos(),
            TimeUnit.NANOSECONDS);
    Future<?> task =
        workers.submit(
            () -> {
              if (isWaiting.getAndSet(false)) {
                run(() -> call.apply(store.until(deadline)), result);
              }
            });
    result.whenComplete(
        (value, thrown) -> {
          late.cancel(false);
          task.cancel(thrown != null);
        });
    return result;
  }

  private <T> void run(Supplier<T> call, CompletableFuture<T> result) {
    try {
      T value = call.get();
      callbacks.execute(
          () -> {
            if (!result.complete(value)) {
              discard(value);
            }
          });
    } catch (RuntimeException | Error e) {
      fail(result, e);
    }
  }

  private static void discard(Object unwanted) {
    if (unwanted instanceof Watch watch) {
      watch.close();
    } else if (unwanted instanceof LiveMap<?> map) {
      map.close();
    }
  }

  private void fail(CompletableFuture<?> result, Throwable cause) {
    callbacks.execute(() -> result.completeExceptionally(cause));
  }
}
