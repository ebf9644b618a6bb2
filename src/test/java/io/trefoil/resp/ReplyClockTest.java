package io.trefoil.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReplyClockTest {

  private static final long SECOND = 1_000_000_000;

  @Test
  void aCommandCountsAsReadWhenItsPipelineBeganButAtMostASecondBeforeItArrived() {
    var clock = new ReplyClock(Duration.ofSeconds(2));
    long arrived = System.nanoTime();
    clock.pipelineBegins();
    clock.turnOf(arrived);
    long began = clock.readNanos();
    assertTrue(began - arrived >= 0);

    clock.turnOf(began + SECOND / 2);
    assertEquals(began, clock.readNanos());
    clock.turnOf(began + 5 * SECOND);
    assertEquals(began + 4 * SECOND, clock.readNanos());
  }
}
