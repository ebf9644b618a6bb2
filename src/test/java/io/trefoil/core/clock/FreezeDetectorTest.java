package io.trefoil.core.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.machine.Now;
import org.junit.jupiter.api.Test;

class FreezeDetectorTest {

  private static final long PULSE = FreezeDetector.PULSE.toMillis();

  private final FreezeDetector stalls = new FreezeDetector();
  private long millis;

  private void pulse(long afterMillis, long lateMillis) {
    millis += afterMillis;
    stalls.observe(new Now(millis * 1_000_000, millis));
    stalls.pulsed(lateMillis * 1_000_000);
  }

  @Test
  void requestsOfTheNextSecondMayBeAsOldAsTheStall() {
    pulse(0, 0);
    pulse(12_000, 11_750);
    assertEquals(12_000, stalls.waitedMillis());
    for (int i = 0; i < 3; i++) {
      pulse(PULSE, 0);
      assertEquals(12_000, stalls.waitedMillis());
    }
    pulse(PULSE, 0);
    assertEquals(0, stalls.waitedMillis());
  }

  /// Hundreds of requests had piled up, and it takes the process seconds to answer them.
  @Test
  void oldRequestsArriveUntilTheProcessHasWorkedOffWhatPiledUp() {
    pulse(0, 0);
    pulse(12_000, 11_750);
    for (int i = 0; i < 14; i++) {
      pulse(PULSE, 20);
      assertEquals(12_000, stalls.waitedMillis());
    }
    for (int i = 0; i < 4; i++) {
      pulse(PULSE, 0);
    }
    assertEquals(0, stalls.waitedMillis());
  }

  @Test
  void aBusyProcessIsNotBehindForEver() {
    pulse(0, 0);
    pulse(12_000, 11_750);
    for (int i = 0; i < 48; i++) {
      pulse(PULSE, 20);
    }
    assertEquals(0, stalls.waitedMillis());
  }

  @Test
  void aShortFreezeDoesNotHideTheLongOneJustBeforeIt() {
    pulse(0, 0);
    pulse(17_000, 16_750);
    pulse(400, 150);
    assertEquals(17_000, stalls.waitedMillis());

    for (int i = 0; i < 30; i++) {
      pulse(400, 150);
    }
    assertEquals(400, stalls.waitedMillis());
  }
}
