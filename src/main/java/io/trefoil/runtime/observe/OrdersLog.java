package io.trefoil.runtime.observe;

import java.util.Arrays;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jboss.logmanager.ExtHandler;
import org.jboss.logmanager.ExtLogRecord;
import org.jboss.logmanager.Level;
import org.jboss.logmanager.handlers.ConsoleHandler;

/// The log of orders. Settings can hide it in more ways than could be listed, so the logger itself
/// is examined, as the settings have left it.
public final class OrdersLog {

  /// Its category. It has a [LogQueue] of its own, so that no flood of other lines hides orders.
  public static final String CATEGORY = "io.trefoil.orders";

  /// Longer than an order, so that a format that cuts lines is noticed.
  private static final String TRIAL = "an order ".repeat(500);

  private OrdersLog() {}

  /// Takes the filters off a logger's handlers: what they drop depends on the text, so no trial
  /// could tell. Then says whether the console would get a whole order. Nothing is written.
  public static boolean unblind(Logger logger) {
    var trial = new ExtLogRecord(Level.INFO, TRIAL, OrdersLog.class.getName());
    trial.setLoggerName(logger.getName());
    withInner(logger.getHandlers()).forEach(handler -> handler.setFilter(null));
    return logger.isLoggable(Level.INFO) && writes(logger.getHandlers(), trial);
  }

  private static boolean writes(Handler[] handlers, ExtLogRecord trial) {
    return Arrays.stream(handlers)
        .filter(handler -> handler.isLoggable(trial))
        .anyMatch(
            handler ->
                inner(handler).length > 0
                    ? writes(inner(handler), trial)
                    : handler instanceof ConsoleHandler
                        && handler.getFormatter().format(trial).contains(TRIAL));
  }

  private static Stream<Handler> withInner(Handler[] handlers) {
    return Arrays.stream(handlers)
        .flatMap(handler -> Stream.concat(Stream.of(handler), withInner(inner(handler))));
  }

  /// An asynchronous handler only passes records on to others.
  private static Handler[] inner(Handler handler) {
    return handler instanceof ExtHandler outer ? outer.getHandlers() : new Handler[0];
  }
}
