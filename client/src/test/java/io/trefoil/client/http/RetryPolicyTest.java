package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {

  @Test
  void pausesDoubleUpToTheLongestLessUpToAHalf() {
    for (int round = 0; round < 40; round++) {
      long full = Math.min(1_000, 50L << Math.min(round, 20));
      for (int i = 0; i < 100; i++) {
        long pause = RetryPolicy.pause(round, Duration.ZERO).toMillis();
        assertTrue(pause >= full / 2 && pause <= full, round + ": " + pause);
      }
    }
  }

  @Test
  void aNodeThatAsksForMoreIsGivenItWithJitter() {
    Duration asked = Duration.ofSeconds(3);
    var pauses =
        Stream.generate(() -> RetryPolicy.pause(0, asked))
            .limit(1_000)
            .mapToLong(Duration::toMillis)
            .summaryStatistics();
    assertTrue(pauses.getMin() >= 3_000 && pauses.getMin() < 3_500, pauses.toString());
    assertTrue(pauses.getMax() > 4_000 && pauses.getMax() <= 4_500, pauses.toString());
  }
}
