package io.trefoil.core.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Now;
import org.junit.jupiter.api.Test;

class FreezeDetectorTest {

  private static final long PULSE = FreezeDetector.PULSE.toMillis();

  private final FreezeDetector freezes = new FreezeDetector();
  private long millis;

  FreezeDetectorTest() {
    input(0);
  }

  private Now input(long afterMillis) {
    millis += afterMillis;
    var now = new Now(millis * 1_000_000, millis);
    freezes.observe(now);
    return now;
  }

  private void work(long forMillis) {
    for (long done = 0; done < forMillis; done += PULSE) {
      input(PULSE);
    }
  }

  private long waited(long ageMillis) {
    return freezes.waitedMillis(ageMillis * 1_000_000);
  }

  /// Hundreds of requests had piled up, and it takes a slow process long to read them.
  @Test
  void requestsAreAsOldAsTheFreezeUntilTheHostHasCaughtUp() {
    Now thaw = input(12_000);
    assertEquals(12_000, waited(0));
    work(30_000);
    assertEquals(12_000, waited(0));

    freezes.caughtUp(thaw);
    assertEquals(0, waited(0));
  }

  @Test
  void aRequestThatWasReadEarlierStaysOld() {
    freezes.caughtUp(input(12_000));
    work(5_000);
    assertEquals(12_000, waited(5_001));
    assertEquals(0, waited(4_999));
  }

  @Test
  void aFreezeIsForgotten() {
    freezes.caughtUp(input(12_000));
    work(FreezeDetector.MEMORY.toMillis() + PULSE);
    assertEquals(0, waited(60_000));
  }

  @Test
  void aShortFreezeDoesNotHideTheLongOneJustBeforeIt() {
    Now first = input(17_000);
    input(400);
    assertEquals(17_000, waited(0));

    freezes.caughtUp(first);
    assertEquals(400, waited(0));
    assertEquals(17_000, waited(1));
  }
}
