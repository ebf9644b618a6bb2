package io.trefoil.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UpdatePaceTest {
  private final UpdatePace pace = new UpdatePace(0);
  private long now;

  @Test
  void aClientWithoutRivalsOnlyLeavesAGapEachSecond() {
    assertEquals(List.of(UpdatePace.GAP, UpdatePace.GAP), restsOf(2_500));
  }

  @Test
  void aClientRestsUntilItsRivalsAreGone() {
    restsOf(1);
    pace.found("of another client");
    assertEquals(UpdatePace.CALM, restsOf(100).size());
  }

  private List<Long> restsOf(int updates) {
    return Stream.generate(this::update).limit(updates).filter(rest -> rest > 0).toList();
  }

  private long update() {
    long begun = now + pace.restLeft(now);
    now = begun + 1_000_000;
    pace.found("mine");
    pace.won("mine", begun, now);
    return pace.restLeft(now);
  }
}
