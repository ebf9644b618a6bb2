package io.trefoil.storage;

import static org.junit.jupiter.api.Assertions.fail;

import io.trefoil.WaitLimit;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// An event loop that the test runs on its own thread.
public final class ManualEventLoop implements Executor {

  private static final long TIMEOUT_SECONDS = WaitLimit.MAX_WAIT.toSeconds();

  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
  }

  /// Runs all tasks, and those that they add.
  public void runReady() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  /// Runs tasks, and waits for other threads, until the condition holds.
  public void runUntil(BooleanSupplier condition) {
    try {
      while (!condition.getAsBoolean()) {
        Runnable task = tasks.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (task == null) {
          fail("nothing happened for " + TIMEOUT_SECONDS + " s");
        }
        task.run();
      }
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }
}
