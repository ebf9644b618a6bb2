package io.trefoil.runtime.observe;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jboss.logmanager.ExtLogRecord;

/// Writes the records of a logger on a thread of its own, so that no client waits for a log that is
/// not read: standard output may be a pipe whose reader has stopped. Records that find no room are
/// counted, and the log says how many are missing as soon as it is read again.
public final class LogQueue extends Handler {

  static final int CAPACITY = 16_384;

  /// How long the last records may take.
  private static final Duration FLUSH = Duration.ofSeconds(1);

  /// Ends the thread. Compared by identity.
  private static final LogRecord END = new LogRecord(Level.OFF, "end");

  private final BlockingQueue<LogRecord> waiting = new ArrayBlockingQueue<>(CAPACITY);
  private final AtomicLong missing = new AtomicLong();
  private final Logger logger;
  private final Handler target;
  private final Thread writer;

  private LogQueue(Logger logger, Handler target) {
    this.logger = logger;
    this.target = target;
    this.writer = Thread.ofPlatform().daemon().name("trefoil-log").start(this::write);
  }

  /// Puts a queue before each handler of a logger.
  ///
  /// @return the queues; [#close] puts the handler back
  public static List<LogQueue> before(Logger logger) {
    List<LogQueue> queues = new ArrayList<>();
    for (Handler target : logger.getHandlers()) {
      LogQueue queue = new LogQueue(logger, target);
      logger.removeHandler(target);
      logger.addHandler(queue);
      queues.add(queue);
    }
    return queues;
  }

  /// Adds a record, or counts it as missing. Never blocks.
  @Override
  public void publish(LogRecord logged) {
    if (logged instanceof ExtLogRecord lazy) {
      lazy.disableCallerCalculation();
      lazy.copyMdc();
    }
    if (!waiting.offer(logged)) {
      missing.incrementAndGet();
    }
  }

  private void write() {
    try {
      for (LogRecord next = waiting.take(); next != END; next = waiting.take()) {
        target.publish(next);
        long lost = missing.getAndSet(0);
        if (lost > 0) {
          String message = lost + " lines are missing here: the log was not read fast enough";
          LogRecord gap = new LogRecord(Level.WARNING, message);
          gap.setLoggerName(LogQueue.class.getName());
          target.publish(gap);
        }
      }
      logger.removeHandler(this);
      logger.addHandler(target);
      waiting.stream().filter(late -> late != END).forEach(target::publish);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void flush() {
    // The thread writes what waits.
  }

  /// Waits a moment until the last records are written, and the handler is put back. While the log
  /// is not read, the queue stays: this process must be able to end.
  @Override
  public void close() {
    close(FLUSH);
  }

  /// The same with another limit for the wait.
  void close(Duration most) {
    try {
      if (waiting.offer(END, most.toMillis(), TimeUnit.MILLISECONDS)) {
        writer.join(most);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
