package io.trefoil.runtime.host;

import io.trefoil.core.model.Record;
import io.trefoil.core.operation.Interpreter;
import io.trefoil.redis.program.ProgramInterpreter;
import io.trefoil.runtime.observe.LogLimit;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/// Logs why programs fail, at most once a minute. The core only tells their clients.
final class LoggingInterpreter implements Interpreter {
  private static final Logger LOG = Logger.getLogger(LoggingInterpreter.class);

  private final Interpreter programs = new ProgramInterpreter();
  private final LogLimit failures = new LogLimit(Duration.ofMinutes(1));

  @Override
  public Execution run(byte[] program, Optional<Record> current, long wallMillis, long maxWork) {
    try {
      return programs.run(program, current, wallMillis, maxWork);
    } catch (RuntimeException | Error failure) {
      if (failures.next().isPresent()) {
        LOG.error("Commands of the Redis protocol could not be run, and changed nothing.", failure);
      }
      throw failure;
    }
  }
}
