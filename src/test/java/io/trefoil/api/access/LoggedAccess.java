package io.trefoil.api.access;

import io.trefoil.runtime.observe.AuditLog;
import io.trefoil.service.AccessLog;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.jboss.logmanager.ExtHandler;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.formatters.PatternFormatter;

/// What the node of this process logs about access until this is closed.
final class LoggedAccess implements AutoCloseable {

  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final PatternFormatter text = new PatternFormatter("%s");
  private final List<Logger> loggers =
      List.of(Logger.getLogger(AccessLog.class.getName()), Logger.getLogger(AuditLog.CATEGORY));

  private final ExtHandler handler =
      new ExtHandler() {
        @Override
        protected void doPublish(ExtLogRecord line) {
          lines.add(text.format(line));
        }
      };

  LoggedAccess() {
    loggers.forEach(logger -> logger.addHandler(handler));
  }

  /// Whether a line matches a regular expression.
  boolean has(String expression) {
    return lines.stream().anyMatch(line -> line.matches(expression));
  }

  @Override
  public void close() {
    loggers.forEach(logger -> logger.removeHandler(handler));
  }
}
