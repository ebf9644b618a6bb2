package io.trefoil.lua;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadlineMeterTest {

  private static final long LIMIT = Sandbox.MAX_PROCESSOR_TIME.toNanos();

  private long processorNanos = 7 * LIMIT;
  private long elapsedNanos = -3 * LIMIT;
  private final List<Long> charged = new ArrayList<>();
  private final DeadlineMeter meter =
      new DeadlineMeter(charged::add, () -> processorNanos, () -> elapsedNanos);

  @Test
  void aScriptThatHasUsedItsProcessorTimeIsChargedAllItsSteps() {
    run(LIMIT - 1);
    run(1);
    assertEquals(List.of(5L, Long.MAX_VALUE), charged);
  }

  @Test
  void aPauseOfTheProcessNeitherUsesNorExtendsTheTime() {
    run(LIMIT / 2);
    elapsedNanos += 100 * LIMIT;
    run(LIMIT / 2 - 1);
    run(1);
    assertEquals(List.of(5L, 5L, Long.MAX_VALUE), charged);
  }

  @Test
  void timeInJavaFunctionsDoesNotCount() {
    meter.excluding(
        () -> {
          processorNanos += 10 * LIMIT;
          return elapsedNanos += 10 * LIMIT;
        });
    run(LIMIT - 1);
    run(1);
    assertEquals(List.of(5L, Long.MAX_VALUE), charged);
  }

  /// The script computes for this long, and then reports five steps.
  private void run(long nanos) {
    processorNanos += nanos;
    elapsedNanos += nanos;
    meter.charge(5);
  }
}
