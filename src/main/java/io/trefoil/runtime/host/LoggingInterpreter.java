package io.trefoil.runtime.host;

import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Interpreter;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/// Logs why programs fail, at most once a minute. The core only tells their clients.
final class LoggingInterpreter implements Interpreter {
  private static final Logger LOG = Logger.getLogger(LoggingInterpreter.class);
  private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();

  private final Interpreter programs =
      new TimedInterpreter(
          System::nanoTime, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime);
  private long loggedNanos = System.nanoTime() - QUIET_NANOS;

  @Override
  public Execution run(byte[] program, Optional<Record> current, long wallMillis, long mostWork) {
    try {
      return programs.run(program, current, wallMillis, mostWork);
    } catch (RuntimeException | Error failure) {
      if (System.nanoTime() - loggedNanos >= QUIET_NANOS) {
        loggedNanos = System.nanoTime();
        LOG.error("Commands of the Redis protocol could not be run, and changed nothing.", failure);
      }
      throw failure;
    }
  }
}
