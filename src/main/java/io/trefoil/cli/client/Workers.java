package io.trefoil.cli.client;

import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/// Runs tasks on threads of their own, a fixed number at the same time. After a failure no more
/// tasks are run. The first failure is thrown at the end, whatever it is: a task that failed must
/// not count as done.
public final class Workers {

  private final int count;
  private final Semaphore free;
  private final AtomicReference<Throwable> failure = new AtomicReference<>();

  /// Workers without a task.
  ///
  /// @param count how many tasks run at the same time, at least 1
  public Workers(int count) {
    this.count = count;
    this.free = new Semaphore(count);
  }

  /// One part of the work.
  @FunctionalInterface
  public interface Task {

    /// Does it.
    void run() throws IOException, InterruptedException;
  }

  /// Waits until a worker is free, and gives it a task.
  public void submit(Task task) throws InterruptedException {
    submit(task, () -> {});
  }

  /// The same with a cleanup, which also runs if the task fails or is left out after a failure.
  void submit(Task task, Runnable cleanup) throws InterruptedException {
    free.acquire();
    Thread.startVirtualThread(() -> run(task, cleanup));
  }

  private void run(Task task, Runnable cleanup) {
    try {
      if (!haveFailed()) {
        task.run();
      }
    } catch (Throwable thrown) {
      failure.compareAndSet(null, thrown);
    } finally {
      cleanup.run();
      free.release();
    }
  }

  /// Whether a task has failed.
  public boolean haveFailed() {
    return failure.get() != null;
  }

  /// Waits until all tasks have ended. No task can be submitted afterwards.
  ///
  /// @throws IOException if that was the first failure of a task; other exceptions are thrown alike
  public void finish() throws IOException, InterruptedException {
    free.acquire(count);
    switch (failure.get()) {
      case null -> {
        // All went well.
      }
      case IOException e -> throw e;
      case InterruptedException e -> throw e;
      case RuntimeException e -> throw e;
      case Throwable e -> throw new IllegalStateException(e);
    }
  }
}
