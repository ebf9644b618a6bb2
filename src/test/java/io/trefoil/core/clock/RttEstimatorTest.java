package io.trefoil.core.clock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.NodeId;
import org.junit.jupiter.api.Test;

class RttEstimatorTest {

  private static final long MILLI = 1_000_000;
  private static final NodeId FAST = new NodeId(1);
  private static final NodeId SLOW = new NodeId(2);

  private final RttEstimator times = new RttEstimator();

  @Test
  void aPeerThatHasNotAnsweredYetGetsTheFirstTimeout() {
    assertEquals(RttEstimator.FIRST_NANOS, times.timeoutNanos(FAST));
  }

  @Test
  void eachPeerHasATimeoutAboveItsOwnAnswers() {
    for (int i = 0; i < 100; i++) {
      times.observe(FAST, MILLI);
      times.observe(SLOW, (i % 2 == 0 ? 60 : 100) * MILLI);
    }
    assertEquals(20 * MILLI, times.timeoutNanos(FAST));
    assertTrue(times.timeoutNanos(SLOW) > 100 * MILLI);
    assertTrue(times.timeoutNanos(SLOW) < 250 * MILLI);
  }

  /// Answers to repeated questions are not observed. Without this, a peer that has become slow
  /// would be asked too early for ever.
  @Test
  void theTimeoutGrowsWhileEveryQuestionHasToBeRepeated() {
    times.observe(FAST, MILLI);
    times.lost(FAST);
    assertEquals(40 * MILLI, times.timeoutNanos(FAST));
    times.lost(FAST);
    assertEquals(80 * MILLI, times.timeoutNanos(FAST));
    times.observe(FAST, MILLI);
    assertEquals(20 * MILLI, times.timeoutNanos(FAST));
  }

  @Test
  void aPeerThatIsFastAgainIsBelievedSoon() {
    times.observe(SLOW, 2_000 * MILLI);
    assertEquals(2_000 * MILLI, times.timeoutNanos(SLOW));
    for (int i = 0; i < 60; i++) {
      times.observe(SLOW, MILLI);
    }
    assertEquals(20 * MILLI, times.timeoutNanos(SLOW));
  }
}
