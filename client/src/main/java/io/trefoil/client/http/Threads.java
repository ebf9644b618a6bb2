package io.trefoil.client.http;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that send the requests of one client. A request of a virtual thread gets a virtual
 * thread, so that thousands of callers do not need thousands of platform threads. The client is
 * compiled for Java 17, and finds virtual threads by reflection.
 */
final class Threads implements Executor {
  private static final String NAME = "trefoil-client";

  private static final Optional<Virtual> VIRTUAL = Virtual.find();

  private final ExecutorService platform =
      Executors.newCachedThreadPool(Threads::newPlatformThread);

  /** It keeps no idle threads, and only knows the running ones for {@link #close}. */
  private final ExecutorService virtual =
      new ThreadPoolExecutor(
          0, Integer.MAX_VALUE, 0, TimeUnit.SECONDS, new SynchronousQueue<>(), Threads::newThread);

  private record Virtual(Method isVirtual, ThreadFactory factory) {
    static Optional<Virtual> find() {
      try {
        Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
        Object factory =
            Class.forName("java.lang.Thread$Builder").getMethod("factory").invoke(builder);
        return Optional.of(
            new Virtual(Thread.class.getMethod("isVirtual"), (ThreadFactory) factory));
      } catch (ReflectiveOperationException beforeJava21) {
        return Optional.empty();
      }
    }
  }

  /** An unstarted daemon thread, which is virtual if the calling thread is. */
  static Thread newThread(Runnable work) {
    return isCallerVirtual() ? newLightThread(work) : newPlatformThread(work);
  }

  /** An unstarted daemon thread, which is virtual on Java 21 and later. */
  static Thread newLightThread(Runnable work) {
    if (VIRTUAL.isEmpty()) {
      return newPlatformThread(work);
    }
    Thread thread = VIRTUAL.orElseThrow().factory.newThread(work);
    thread.setName(NAME);
    return thread;
  }

  private static Thread newPlatformThread(Runnable work) {
    Thread thread = new Thread(null, work, NAME, 0, false);
    thread.setDaemon(true);
    return thread;
  }

  private static boolean isCallerVirtual() {
    try {
      return VIRTUAL.isPresent()
          && (boolean) VIRTUAL.get().isVirtual.invoke(Thread.currentThread());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Thread.isVirtual cannot be called", e);
    }
  }

  /**
   * Runs a task. After {@link #close} the task never runs, so whoever waits for its result must
   * also check {@link #isClosed}.
   */
  @Override
  public void execute(Runnable task) {
    try {
      (isCallerVirtual() ? virtual : platform).execute(task);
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
