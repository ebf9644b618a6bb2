package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a limited number of tasks at once. The others wait in their order, without a thread.
 * Thread-safe.
 */
public final class BoundedExecutor implements Executor {
  private final IntSupplier limit;
  private final Executor threads;

  @GuardedBy("this")
  private final Queue<Runnable> waiting = new ArrayDeque<>();

  @GuardedBy("this")
  private int running;

  /** Creates an executor. Its limit may change, and must be above 0. */
  public BoundedExecutor(IntSupplier limit, Executor threads) {
    this.limit = limit;
    this.threads = threads;
  }

  /** Runs or queues a task, which must not throw. */
  @Override
  public void execute(Runnable task) {
    synchronized (this) {
      if (!tryEnter()) {
        waiting.add(task);
        return;
      }
    }
    continueWith(task);
  }

  /**
   * Takes a place for work on the calling thread, which must end with {@link #leave} or {@link
   * #continueWith}.
   */
  synchronized boolean tryEnter() {
    boolean isFree = running < limit.getAsInt();
    running += isFree ? 1 : 0;
    return isFree;
  }

  void leave() {
    Runnable task = next();
    if (task != null) {
      continueWith(task);
    }
  }

  /** Passes the caller's place on to a task. */
  void continueWith(Runnable task) {
    try {
      threads.execute(() -> work(task));
    } catch (OutOfMemoryError noThread) {
      synchronized (this) {
        running--;
      }
      throw noThread;
    }
  }

  private void work(Runnable first) {
    for (Runnable task = first; task != null; task = next()) {
      task.run();
      // The interrupt of a cancelled task is not meant for the next one.
      Thread.interrupted();
    }
  }

  private synchronized @Nullable Runnable next() {
    Runnable task = running > limit.getAsInt() ? null : waiting.poll();
    running -= task == null ? 1 : 0;
    return task;
  }
}
