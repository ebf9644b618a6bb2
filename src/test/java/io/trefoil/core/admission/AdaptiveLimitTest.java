package io.trefoil.core.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdaptiveLimitTest {

  private static final long MILLI = 1_000_000;

  private final AdaptiveLimit limit = new AdaptiveLimit(Duration.ofMillis(500), 4, 4, 1_000);

  /// The server finishes all the work of a round together, as a group commit does.
  @ParameterizedTest
  @CsvSource({"10, 9", "100, 54", "1000, 504", "5000, 1000"})
  void itSettlesAtWhatTheServerDoesInTheTargetTime(int perSecond, int expected) {
    for (int round = 0; round < 50; round++) {
      round(limit.get() * 1_000L * MILLI / perSecond);
    }

    assertEquals(expected, limit.get(), 0.05 * expected + 1);
  }

  @Test
  void aLongPauseOnlyHalvesIt() {
    for (int round = 0; round < 50; round++) {
      round(MILLI);
    }

    round(60_000 * MILLI);

    assertEquals(500, limit.get());
  }

  @Test
  void quickWorkOnAnIdleServerDoesNotRaiseIt() {
    for (int work = 0; work < 100; work++) {
      limit.observe(1, MILLI, false);
    }

    assertEquals(4, limit.get());
  }

  @Test
  void workKeepsFlowingWhereEvenOneRoundTripIsSlowerThanTheTarget() {
    for (int round = 0; round < 100; round++) {
      round(600 * MILLI);
    }

    assertTrue(limit.get() >= 18, "the limit is " + limit.get());
  }

  private void round(long nanos) {
    for (int left = limit.get(); left > 0; left--) {
      limit.observe(1, nanos, true);
    }
  }
}
