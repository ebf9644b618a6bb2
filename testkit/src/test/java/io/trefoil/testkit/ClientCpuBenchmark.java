package io.trefoil.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.client.Trefoil;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Prints this process's CPU time for a request, as Java warms up. It runs only when it is named.
 */
class ClientCpuBenchmark {
  private static final int THREADS = 16;
  private static final int REQUESTS = 16_000;
  private static final int ROUNDS = Integer.getInteger("trefoil.rounds", 8);

  @RegisterExtension TrefoilCluster cluster = TrefoilCluster.of(1);

  @Test
  void sixteenThreadsAdd() throws Exception {
    Trefoil store = cluster.client();
    Callable<Long> add = () -> store.add("sum", 1);
    ExecutorService pool = Executors.newFixedThreadPool(THREADS);
    for (int round = 1; round <= ROUNDS; round++) {
      long before = cpuMicros();
      pool.invokeAll(Collections.nCopies(REQUESTS, add));
      System.out.printf(
          "Measured, round %d: %d microseconds of CPU for a request%n",
          round, (cpuMicros() - before) / REQUESTS);
    }
    pool.shutdown();
    assertEquals(Integer.toString(ROUNDS * REQUESTS), store.get("sum").orElseThrow().text());
  }

  private static long cpuMicros() {
    return TimeUnit.MICROSECONDS.convert(
        ProcessHandle.current().info().totalCpuDuration().orElseThrow());
  }
}
