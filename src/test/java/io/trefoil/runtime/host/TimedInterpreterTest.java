package io.trefoil.runtime.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.operation.Interpreter.Execution;
import io.trefoil.core.operation.Operation.Update;
import io.trefoil.redis.Bytes;
import io.trefoil.redis.program.Program;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each look at a clock takes 20 ms.
class TimedInterpreterTest {

  private static final long LOOK = 20_000_000;

  private long nanos;
  private final TimedInterpreter interpreter =
      new TimedInterpreter(() -> nanos += LOOK, () -> nanos += LOOK);

  @Test
  void aProgramThatIsFarSlowerThanItsEstimateIsStoppedAndWritesNothing() {
    assertInstanceOf(Update.Keep.class, run(5_000, "INCR", "k").update());
    String script = "for i = 1, 1000 do redis.pcall('incr', 'k') end";
    assertInstanceOf(Update.Keep.class, run(1, "EVAL", script, "1", "k").update());
    assertInstanceOf(Update.To.class, run(1, "INCR", "k").update());
  }

  @Test
  void timeCountsAsWorkOnlyWhileTheCreditIsUsedUp() {
    long estimate = run(1, "INCR", "k").work();
    assertTrue(estimate < LOOK);

    run(5_000, "INCR", "k");
    assertTrue(run(1, "INCR", "k").work() > LOOK);

    nanos += 1_000 * LOOK;
    assertEquals(estimate, run(1, "INCR", "k").work());
  }

  private Execution run(int times, String... words) {
    List<Bytes> command = Stream.of(words).map(Bytes::of).toList();
    var program = new Program(Bytes.of("k"), Collections.nCopies(times, command), 2, 0, 100);
    return interpreter.run(program.encode(), Optional.empty(), 1, Long.MAX_VALUE);
  }
}
