package io.trefoil.cli.serve;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WarmUpCriterionTest {
  private final WarmUpCriterion criterion = new WarmUpCriterion();

  @Test
  void aNodeThatAnswersNothingIsNotWarm() {
    assertFalse(criterion.endRound(0));
  }

  @Test
  void distanceDoesNotCount() {
    answer("read", 50, 60);
    answer("transaction", 50, 300);
    assertTrue(criterion.endRound(0));
  }

  @Test
  void lateAnswersKeepANodeColdUntilTheyAreForgotten() {
    answer("read", 50, 1);
    answer("read", 30, 300);
    assertFalse(criterion.endRound(0));
    answer("read", 200, 1);
    assertTrue(criterion.endRound(0));
  }

  @Test
  void aShortRestOfBusyCompilersDoesNotCount() {
    answer("read", 100, 1);
    assertFalse(criterion.endRound(600));
    answer("read", 100, 1);
    assertFalse(criterion.endRound(0));
    answer("read", 100, 1);
    assertTrue(criterion.endRound(0));
  }

  private void answer(String kind, int times, long millis) {
    IntStream.range(0, times).forEach(_ -> criterion.answered(kind, millis * 1_000_000));
  }
}
