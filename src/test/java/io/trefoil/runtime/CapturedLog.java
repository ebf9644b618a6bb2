package io.trefoil.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/// What a class logs until this is closed.
public final class CapturedLog extends Handler implements AutoCloseable {

  /// The lines, without time and level.
  public final List<String> lines = new CopyOnWriteArrayList<>();

  /// The exceptions that were logged with them.
  public final List<Throwable> causes = new CopyOnWriteArrayList<>();

  private final Logger logger;

  /// Begins with the next line.
  public CapturedLog(Class<?> source) {
    logger = Logger.getLogger(source.getName());
    logger.addHandler(this);
  }

  @Override
  public void publish(LogRecord logged) {
    if (logged.getThrown() != null) {
      causes.add(logged.getThrown());
    }
    lines.add(new SimpleFormatter().formatMessage(logged));
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
  }
}
