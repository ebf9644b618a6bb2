package io.trefoil.service;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each client may begin ten operations per second, and waits for one second at most.
class RateLimitTest {

  private static final long REFUSED = -1;

  private final RateLimit rates = new RateLimit(null, OptionalInt.of(10), "rate", "ten a second");

  /// Later than any client is made.
  private final long start = System.nanoTime() + Duration.ofDays(1).toNanos();

  @Test
  void aClientThatAsksTooFastWaitsAndOthersDoNot() {
    List<Long> waits = Stream.generate(() -> waitMillis("a", 0)).limit(4).toList();
    assertEquals(List.of(0L, 0L, 100L, 200L), waits);
    assertEquals(0, waitMillis("b", 0));
  }

  @Test
  void aLongPauseAllowsNoLargerBurst() {
    waitMillis("a", 0);
    rates.count("a", 2, start + 60_000_000_000L);
    assertEquals(100, waitMillis("a", 60_000));
  }

  @Test
  void aLargeBatchBeginsAndDelaysWhatFollows() {
    rates.count("a", 50, start);
    assertEquals(REFUSED, waitMillis("a", 0));
    assertEquals(900, waitMillis("a", 4_000), "what was refused does not count");
  }

  @Test
  void onlySoManyClientsAreRemembered() {
    for (int client = 0; client <= RateLimit.MAX_CLIENTS; client++) {
      rates.count("client " + client, 50, start);
    }
    assertEquals(REFUSED, waitMillis("client 1", 0));
    assertEquals(0, waitMillis("client 0", 0));
  }

  private long waitMillis(String client, long atMillis) {
    long wait = rates.reserve(client, 1, start + atMillis * 1_000_000);
    return wait > 1_000 ? REFUSED : wait;
  }
}
