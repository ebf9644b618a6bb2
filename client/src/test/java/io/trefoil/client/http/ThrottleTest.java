package io.trefoil.client.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.client.StandIn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ThrottleTest {
  private long now;
  private final Throttle throttle = new Throttle(8, 100, () -> now);

  @Test
  void quickAnswersDoubleTheBatchesUpToTheirLargestSize() throws InterruptedException {
    assertEquals(List.of(8, 16, 32, 64, 100, 100), sizesOfRoundTrips(6, 10));
  }

  @Test
  void answersThatAreNeitherQuickNorSlowAddLittle() throws InterruptedException {
    assertEquals(List.of(8, 10, 12, 14), sizesOfRoundTrips(4, 3_000));
  }

  @Test
  void slowAnswersHalveTheBatchesDownToOneOperation() throws InterruptedException {
    assertEquals(List.of(8, 4, 2, 1, 1), sizesOfRoundTrips(5, 5_000));
    assertEquals(List.of(1, 2, 4), sizesOfRoundTrips(3, 10));
  }

  @Test
  void refusalsOfOneRoundTripHalveOnceAndEndTheSlowStart() throws InterruptedException {
    long sentAt = now;
    throttle.acquire(32);
    pass(10);
    throttle.refused(sentAt);
    throttle.refused(sentAt);
    throttle.release(32);
    assertEquals(List.of(4, 6, 8), sizesOfRoundTrips(3, 10));
  }

  @Test
  void aDecreaseStartsFromWhatIsInFlight() throws InterruptedException {
    sizesOfRoundTrips(6, 10);
    throttle.acquire(16);
    throttle.refused(now);
    assertEquals(2, throttle.batchSize());
  }

  @Test
  void aBatchWaitsForRoomUnlessNothingIsInFlight() throws Exception {
    throttle.acquire(100);
    var next =
        new FutureTask<>(
            () -> {
              throttle.acquire(1);
              return true;
            });
    Thread thread = Transport.newThread(next);
    thread.start();
    StandIn.await(() -> thread.getState() == Thread.State.WAITING || next.isDone());
    assertFalse(next.isDone());
    throttle.release(100);
    assertTrue(next.get());
  }

  @Test
  void overloadIsShownForAWhileAndOnlyCompletedOperationsAreProgress() {
    assertFalse(throttle.isOverloaded());
    throttle.refused(now);
    pass(4_000);
    throttle.answered(now, 0);
    assertTrue(throttle.isOverloaded());
    assertEquals(Duration.ofSeconds(4), throttle.sinceProgress());
    pass(2_000);
    throttle.answered(now, 1);
    assertFalse(throttle.isOverloaded());
    assertEquals(Duration.ZERO, throttle.sinceProgress());
  }

  /** Sends four batches at a time, and returns their size in each round trip. */
  private List<Integer> sizesOfRoundTrips(int count, long millis) throws InterruptedException {
    List<Integer> sizes = new ArrayList<>();
    while (sizes.size() < count) {
      sizes.add(throttle.batchSize());
      int operations = 4 * throttle.batchSize();
      long sentAt = now;
      throttle.acquire(operations);
      pass(millis);
      throttle.answered(sentAt, operations);
      throttle.release(operations);
    }
    return sizes;
  }

  private void pass(long millis) {
    now += Duration.ofMillis(millis).toNanos();
  }
}
