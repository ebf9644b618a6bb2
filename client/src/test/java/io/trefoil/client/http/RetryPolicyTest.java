package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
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
  void aNodeThatAsksForMoreIsGivenIt() {
    Duration asked = Duration.ofSeconds(3);
    assertEquals(asked, RetryPolicy.pause(0, asked));
  }
}
