package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RetryBudgetTest {
  private long now;
  private final RetryBudget budget = new RetryBudget(() -> now);

  @Test
  void futileRetriesAreLimitedToTenASecond() {
    assertEquals(RetryBudget.CAPACITY, takeAll());
    now += Duration.ofSeconds(2).toNanos();
    assertEquals(20, takeAll());
    now += Duration.ofHours(1).toNanos();
    assertEquals(RetryBudget.CAPACITY, takeAll());
  }

  @Test
  void tenSuccessesPayForOneRetryAndASuccessfulRetryForItself() {
    takeAll();
    for (int i = 0; i < 35; i++) {
      budget.succeeded();
    }
    assertEquals(3, takeAll());
    budget.giveBack();
    assertEquals(1, takeAll());
  }

  private int takeAll() {
    int taken = 0;
    while (budget.tryTake()) {
      taken++;
    }
    return taken;
  }
}
