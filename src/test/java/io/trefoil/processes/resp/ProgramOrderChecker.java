package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.WaitLimit;
import io.trefoil.redis.compare.WireConnection;
import io.trefoil.redis.compare.WireReply;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/// Checks that the writes of a pipeline take effect in their order, although they have different
/// keys.
///
/// One connection creates the keys 0, 1, 2 and so on. Another node reads some of the newest, from
/// the highest down. If it finds one and then misses a lower one, one of these two writes must have
/// failed.
final class ProgramOrderChecker implements AutoCloseable {
  private static final int DEPTH = 100;

  private record Gap(int found, int missed) {}

  private interface Step {
    void take(WireConnection connection) throws IOException;
  }

  private final RespCluster cluster;
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<Gap> gaps = ConcurrentHashMap.newKeySet();
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicInteger found = new AtomicInteger();
  private final List<Thread> threads;
  private volatile boolean isClosed;

  ProgramOrderChecker(RespCluster cluster, int writingNode, int readingNode) {
    this.cluster = cluster;
    this.threads =
        List.of(
            Thread.ofPlatform().daemon().start(() -> repeat(writingNode, this::write)),
            Thread.ofPlatform().daemon().start(() -> repeat(readingNode, this::read)));
  }

  /// Waits for some hundred more writes and reads.
  void awaitProgress() {
    int writes = acknowledged.size() + 5 * DEPTH;
    int reads = found.get() + DEPTH;
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> acknowledged.size() > writes && found.get() > reads);
  }

  void assertOrder() throws InterruptedException {
    close();
    for (Thread thread : threads) {
      thread.join();
    }
    assertEquals(
        List.of(),
        gaps.stream()
            .filter(gap -> acknowledged.containsAll(List.of(gap.found, gap.missed)))
            .limit(5)
            .toList());
  }

  private void repeat(int node, Step step) {
    // A connection to a killed node fails, and is opened again.
    Awaitility.await()
        .forever()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .ignoreExceptions()
        .until(
            () -> {
              if (!isClosed) {
                try (var connection =
                    new WireConnection(cluster.nodes().respPort(node), 2, RespCluster.OPERATOR)) {
                  while (!isClosed) {
                    step.take(connection);
                  }
                }
              }
              return true;
            });
  }

  private void write(WireConnection connection) throws IOException {
    int count = ThreadLocalRandom.current().nextInt(1, DEPTH);
    int first = next.getAndAdd(count);
    List<WireReply> replies =
        connection.run(
            IntStream.range(first, first + count)
                .mapToObj(i -> List.of(i % 3 == 0 ? "SADD" : "SET", "order/" + i, "v"))
                .toList());
    IntStream.range(0, count)
        .filter(i -> replies.get(i).type() != '-')
        .forEach(i -> acknowledged.add(first + i));
  }

  private void read(WireConnection connection) throws IOException {
    int highest = next.get() - ThreadLocalRandom.current().nextInt(DEPTH);
    int count = ThreadLocalRandom.current().nextInt(2, 9);
    List<WireReply> replies =
        connection.run(
            IntStream.range(0, count)
                .mapToObj(i -> List.of("EXISTS", "order/" + (highest - i)))
                .toList());
    for (int i = 0; i + 1 < count; i++) {
      if (replies.get(i).text().equals("1")) {
        found.incrementAndGet();
        if (replies.get(i + 1).text().equals("0")) {
          gaps.add(new Gap(highest - i, highest - i - 1));
        }
      }
    }
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
