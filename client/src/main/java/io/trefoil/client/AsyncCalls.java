package io.trefoil.client;

import io.trefoil.client.http.BoundedExecutor;
import io.trefoil.client.http.Transport;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking calls in the background, each on a thread of its own. Beyond a limit, calls wait
 * without one.
 */
final class AsyncCalls {
  private static final int IDLE_SECONDS = 2;

  /**
   * Runs the calls, and what the application attaches to their futures, which may block. Idle
   * threads end by themselves, so nothing has to be shut down, and every future is completed.
   */
  private final Executor threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Transport::newLightThread);

  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, Transport::newThread);
  private final int limit;
  private final BoundedExecutor workers;

  AsyncCalls(int limit) {
    this.limit = limit;
    this.workers = new BoundedExecutor(() -> limit, threads);
    timer.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    timer.setRemoveOnCancelPolicy(true);
  }

  /** Queues a call. When it starts, it gets a client whose timeout is what the wait has left. */
  <T extends @Nullable Object> CompletableFuture<T> start(
      Trefoil store, Function<Trefoil, T> call) {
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
                        "the time was over while " + limit + " earlier calls were under way"));
              }
            },
            deadline.left().toNanos(),
            TimeUnit.NANOSECONDS);
    FutureTask<Boolean> task =
        new FutureTask<>(
            () -> {
              if (isWaiting.getAndSet(false)) {
                run(() -> call.apply(store.until(deadline)), result);
              }
            },
            true);
    workers.execute(task);
    result.whenComplete(
        (value, thrown) -> {
          late.cancel(false);
          task.cancel(thrown != null);
        });
    return result;
  }

  private <T extends @Nullable Object> void run(Supplier<T> call, CompletableFuture<T> result) {
    try {
      T value = call.get();
      threads.execute(
          () -> {
            if (!result.complete(value)) {
              discard(value);
            }
          });
    } catch (RuntimeException | Error e) {
      fail(result, e);
    }
  }

  private static void discard(@Nullable Object unwanted) {
    if (unwanted instanceof Watch watch) {
      watch.close();
    } else if (unwanted instanceof LiveMap<?> map) {
      map.close();
    } else if (unwanted instanceof Lease lease) {
      lease.close();
    }
  }

  private void fail(CompletableFuture<?> result, Throwable cause) {
    threads.execute(() -> result.completeExceptionally(cause));
  }
}
