package io.trefoil.cli.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WorkersTest {

  private final Workers workers = new Workers(1);

  @Test
  void anErrorIsThrownAtTheEnd() throws InterruptedException {
    StackOverflowError error = new StackOverflowError();
    workers.submit(
        () -> {
          throw error;
        });
    var thrown = assertThrows(IllegalStateException.class, workers::finish);
    assertSame(error, thrown.getCause());
  }

  @Test
  void afterAFailureNothingMoreIsDone() throws InterruptedException {
    AtomicInteger done = new AtomicInteger();
    workers.submit(done::incrementAndGet);
    workers.submit(
        () -> {
          throw new IOException("disk full");
        });
    workers.submit(done::incrementAndGet);
    assertTrue(workers.haveFailed());
    assertThrows(IOException.class, workers::finish);
    assertEquals(1, done.get());
  }
}
