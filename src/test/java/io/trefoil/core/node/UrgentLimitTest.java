package io.trefoil.core.node;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrgentLimitTest {

  @ParameterizedTest
  @CsvSource({"90, 1, 30", "90, 22, 66", "90, 600, 90", "0, 26, 0"})
  void aProcessThatWasSlowToStartMayWarmUpForLonger(int limit, int startup, int expected) {
    assertEquals(ofSeconds(expected), SlowStart.urgentLimit(ofSeconds(limit), ofSeconds(startup)));
  }
}
