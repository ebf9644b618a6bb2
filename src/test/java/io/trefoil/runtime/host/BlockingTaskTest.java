package io.trefoil.runtime.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.WaitLimit;
import io.trefoil.runtime.CapturedLog;
import io.trefoil.runtime.TestCluster;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BlockingTaskTest {

  @Test
  void aTaskThatFailsIsLoggedOnceAndRunsAgain() {
    Vertx vertx = Vertx.vertx();
    AtomicInteger runs = new AtomicInteger();
    BlockingTask<Object> task =
        new BlockingTask<>(
            vertx,
            () -> {
              runs.incrementAndGet();
              throw new IOException("no answer");
            },
            _ -> {},
            "The disk is unknown");
    try (CapturedLog log = new CapturedLog(BlockingTask.class)) {
      vertx.setPeriodic(1, _ -> task.run());
      await().atMost(WaitLimit.MAX_WAIT).until(() -> runs.get() >= 5);

      assertEquals(List.of("The disk is unknown (0 more since the last such line)"), log.lines);
    } finally {
      TestCluster.wait(vertx.close());
    }
  }
}
