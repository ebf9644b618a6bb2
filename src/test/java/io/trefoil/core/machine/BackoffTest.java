package io.trefoil.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private final Backoff backoff = new Backoff(100, 500);

  @Test
  void theWaitDoublesUpToItsLimit() {
    assertEquals(
        List.of(100L, 200L, 400L, 500L), Stream.of(0, 1, 2, 3).map(backoff::afterRepeats).toList());
  }

  @Test
  void manyRepeatsDoNotOverflow() {
    IntStream.range(3, 200).forEach(repeats -> assertEquals(500, backoff.afterRepeats(repeats)));
  }

  @Test
  void aRequestWaitsAsLongAgainAsItHasBeenUnanswered() {
    assertEquals(
        List.of(100L, 300L, 500L), Stream.of(0L, 300L, 900L).map(backoff::afterNanos).toList());
  }
}
