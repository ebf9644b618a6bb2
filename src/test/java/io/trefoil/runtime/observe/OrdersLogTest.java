package io.trefoil.runtime.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jboss.logmanager.LogContext;
import org.jboss.logmanager.formatters.PatternFormatter;
import org.jboss.logmanager.handlers.AsyncHandler;
import org.jboss.logmanager.handlers.ConsoleHandler;
import org.jboss.logmanager.handlers.OutputStreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrdersLogTest {

  private final Logger logger = LogContext.create().getLogger("orders");
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  @ParameterizedTest
  @CsvSource({
    "INFO, ALL, %s%n, true",
    "FINE, INFO, %d %20s%n, true",
    "WARNING, ALL, %s%n, false",
    "INFO, OFF, %s%n, false",
    "INFO, ALL, %%s%n, false",
    "INFO, ALL, %.80s%n, false"
  })
  void levelsAndTheFormatMustLetAWholeOrderPass(
      String ofLogger, String ofHandler, String format, boolean passes) {
    OutputStreamHandler handler = handler(format);
    handler.setLevel(Level.parse(ofHandler));
    logger.setLevel(Level.parse(ofLogger));
    logger.addHandler(handler);

    assertEquals(passes, OrdersLog.unblind(logger));
    assertEquals(0, written.size());
  }

  @Test
  void aLoggerNeedsAHandlerForTheConsole() {
    assertFalse(OrdersLog.unblind(logger));
    logger.addHandler(new OutputStreamHandler(written, new PatternFormatter("%s")));
    assertFalse(OrdersLog.unblind(logger));
  }

  @Test
  void noFilterDropsAnOrder() {
    OutputStreamHandler handler = handler("%s");
    handler.setFilter(line -> !line.getMessage().startsWith("mallory"));
    logger.addHandler(handler);

    assertTrue(OrdersLog.unblind(logger));
    logger.info("mallory orders");
    handler.flush();
    assertEquals("mallory orders", written.toString(StandardCharsets.UTF_8));
  }

  @Test
  void anAsynchronousHandlerIsAsGoodAsTheOneBehindIt() {
    var outer = new AsyncHandler();
    logger.addHandler(outer);
    outer.addHandler(handler("%n"));
    assertFalse(OrdersLog.unblind(logger));
    outer.addHandler(handler("%s"));
    assertTrue(OrdersLog.unblind(logger));
  }

  private OutputStreamHandler handler(String format) {
    var handler = new ConsoleHandler(new PatternFormatter(format));
    handler.setOutputStream(written);
    return handler;
  }
}
