package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.WaitLimit;
import io.trefoil.client.Trefoil;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With packaged processes: so many threads add to counters that their calls share requests, while
/// nodes are killed and frozen. No call may fail, and each addition must count once.
class SharedCallsIT {
  private static final int THREADS = 64;
  private static final int COUNTERS = 50;

  @TempDir private Path folder;

  private final List<Queue<Long>> sums =
      Stream.<Queue<Long>>generate(ConcurrentLinkedQueue::new).limit(COUNTERS).toList();
  private final AtomicInteger additions = new AtomicInteger();
  private List<CompletableFuture<Void>> threads = List.of();
  private volatile boolean isStopped;

  @Test
  void eachAdditionCountsOnce() throws IOException {
    try (var cluster =
            RunningCluster.start(
                3,
                folder,
                "trefoil.cluster.partitions=32",
                "trefoil.eviction-delay=1h",
                "trefoil.idempotency-time=" + WaitLimit.MAX_WAIT.toSeconds() + "s");
        Trefoil store =
            Trefoil.builder()
                .endpoints(cluster.endpoints(1, 2, 3).split(","))
                .timeout(WaitLimit.MAX_WAIT)
                .retryTimeout(WaitLimit.MAX_WAIT)
                .build()) {
      threads =
          IntStream.range(0, THREADS)
              .mapToObj(
                  _ -> CompletableFuture.runAsync(() -> add(store), Thread::startVirtualThread))
              .toList();
      awaitProgress();
      for (int node = 1; node <= 2; node++) {
        cluster.kill(node);
        awaitProgress();
        cluster.restart(node);
        new ClusterObserver(cluster::endpoints).awaitReady(node, true);
        awaitProgress();
        cluster.signal(node + 1, "STOP");
        awaitProgress();
        cluster.signal(node + 1, "CONT");
        awaitProgress();
      }
      isStopped = true;
      threads.forEach(CompletableFuture::join);

      for (int i = 0; i < COUNTERS; i++) {
        long stored = store.get("counter/" + i, Long.class).orElseThrow();
        assertEquals(
            LongStream.rangeClosed(1, stored).boxed().toList(),
            sums.get(i).stream().sorted().toList());
      }
    } finally {
      isStopped = true;
    }
  }

  private void add(Trefoil store) {
    while (!isStopped) {
      int counter = ThreadLocalRandom.current().nextInt(COUNTERS);
      sums.get(counter).add(store.add("counter/" + counter, 1));
      additions.incrementAndGet();
    }
  }

  /// Throws if a thread has failed.
  private void awaitProgress() {
    int goal = additions.get() + 3_000;
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(
            () -> {
              threads.forEach(thread -> thread.getNow(null));
              return additions.get() >= goal;
            });
  }
}
