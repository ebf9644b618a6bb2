package io.trefoil.client.http;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;

/**
 * The threads that send the requests of one client. A request of a virtual thread gets a virtual
 * thread, so that thousands of callers do not need thousands of platform threads.
 */
final class Threads implements Executor {
  private static final String NAME = "trefoil-client";

  private final ExecutorService platform =
      Executors.newCachedThreadPool(Threads::newPlatformThread);

  private final ExecutorService virtual =
      Executors.newThreadPerTaskExecutor(Threads::newLightThread);

  /** An unstarted daemon thread, which is virtual if the calling thread is. */
  static Thread newThread(Runnable work) {
    return Thread.currentThread().isVirtual() ? newLightThread(work) : newPlatformThread(work);
  }

  /** An unstarted virtual thread. */
  static Thread newLightThread(Runnable work) {
    return Thread.ofVirtual().name(NAME).unstarted(work);
  }

  private static Thread newPlatformThread(Runnable work) {
    return Thread.ofPlatform()
        .name(NAME)
        .daemon()
        .inheritInheritableThreadLocals(false)
        .unstarted(work);
  }

  /**
   * Runs a task. After {@link #close} the task never runs, so whoever waits for its result must
   * also check {@link #isClosed}.
   */
  @Override
  public void execute(Runnable task) {
    try {
      (Thread.currentThread().isVirtual() ? virtual : platform).execute(task);
    } catch (RejectedExecutionException closed) {
      // Whoever waits for the task notices that the client is closed.
    }
  }

  boolean isClosed() {
    return platform.isShutdown();
  }

  /** Interrupts the running tasks. */
  void close() {
    platform.shutdownNow();
    virtual.shutdownNow();
  }
}
