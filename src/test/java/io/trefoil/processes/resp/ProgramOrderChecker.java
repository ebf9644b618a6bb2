package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.WaitLimit;
import io.trefoil.redis.compare.WireConnection;
import io.trefoil.redis.compare.WireReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/// Checks that the commands of a pipeline take effect in their order, although they have different
/// keys.
///
/// One connection creates the keys 0, 1, 2 and so on. Another node reads some of the newest, from
/// the highest down. If it finds one and then misses a lower one, one of these two writes must have
/// failed.
///
/// The reader also writes the highest number that it has found to one more key, and each pipeline
/// begins by reading that copy. It must never see a number that it writes itself, whatever the
/// outcome of its writes.
public final class ProgramOrderChecker implements AutoCloseable {
  private static final int DEPTH = 100;
  private static final int STEPS_PER_CONNECTION = 5;

  private record Gap(int found, int missed) {}

  private interface Step {
    void take(WireConnection connection) throws IOException;
  }

  private final String prefix;
  private final Set<String> readsFromFuture = ConcurrentHashMap.newKeySet();
  private final AtomicInteger unknownPipelines = new AtomicInteger();
  private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();
  private final Set<Gap> gaps = ConcurrentHashMap.newKeySet();
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicInteger found = new AtomicInteger();
  private final List<Thread> threads;
  private volatile boolean isClosed;

  /// Only the reader uses it.
  private int copied;

  /// Starts the two clients, which connect to different nodes.
  ///
  /// @param prefix of all its keys
  public ProgramOrderChecker(
      String prefix, Callable<WireConnection> writer, Callable<WireConnection> reader) {
    this.prefix = prefix;
    this.threads =
        List.of(
            Thread.ofPlatform().daemon().start(() -> repeat(writer, this::write)),
            Thread.ofPlatform().daemon().start(() -> repeat(reader, this::read)));
  }

  /// Waits for some hundred more writes and reads.
  void awaitProgress() {
    int writes = acknowledged.size() + 5 * DEPTH;
    int reads = found.get() + DEPTH;
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> acknowledged.size() > writes && found.get() > reads);
  }

  /// How many pipelines have got `UNKNOWN`.
  public int unknownPipelines() {
    return unknownPipelines.get();
  }

  /// Checks that no read so far has seen what its own pipeline caused afterwards.
  public void assertNoReadFromFuture() {
    assertEquals(Set.of(), readsFromFuture);
  }

  /// Stops the clients, and checks what they have seen.
  public void assertOrder() throws InterruptedException {
    close();
    for (Thread thread : threads) {
      thread.join();
    }
    assertNoReadFromFuture();
    assertEquals(
        List.of(),
        gaps.stream()
            .filter(gap -> acknowledged.containsAll(List.of(gap.found, gap.missed)))
            .limit(5)
            .toList());
  }

  private void repeat(Callable<WireConnection> connect, Step step) {
    // A connection to a killed node fails, and is opened again.
    Awaitility.await()
        .forever()
        .pollInterval(Duration.ofMillis(5))
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .ignoreExceptions()
        .until(
            () -> {
              if (!isClosed) {
                try (var connection = connect.call()) {
                  // After a group has failed, only a new connection forms groups at once.
                  for (int i = 0; i < STEPS_PER_CONNECTION && !isClosed; i++) {
                    step.take(connection);
                  }
                }
              }
              return isClosed;
            });
  }

  private void write(WireConnection connection) throws IOException {
    int count = depth();
    int first = next.getAndAdd(count);
    List<List<String>> commands = new ArrayList<>(List.of(List.of("GET", prefix + "copy")));
    IntStream.range(first, first + count)
        .forEach(i -> commands.add(List.of(i % 3 == 0 ? "SADD" : "SET", prefix + i, "v")));
    List<WireReply> replies = connection.run(commands);
    String copy = replies.getFirst().text();
    if (copy.matches("\\d+") && Integer.parseInt(copy) >= first) {
      readsFromFuture.add("read " + copy + " before writing " + first);
    }
    IntStream.range(0, count)
        .filter(i -> replies.get(i + 1).type() != '-')
        .forEach(i -> acknowledged.add(first + i));
    if (replies.stream().anyMatch(each -> each.text().startsWith("UNKNOWN"))) {
      unknownPipelines.incrementAndGet();
    }
  }

  /// Most pipelines are just long enough for a group. Such a group spends much of its time in the
  /// commit, where a failure hides the outcome.
  private static int depth() {
    var random = ThreadLocalRandom.current();
    return random.nextInt(4) == 0 ? random.nextInt(1, DEPTH) : random.nextInt(4, 8);
  }

  private void read(WireConnection connection) throws IOException {
    int highest = next.get() - ThreadLocalRandom.current().nextInt(depth());
    int count = ThreadLocalRandom.current().nextInt(2, 9);
    List<WireReply> replies =
        connection.run(
            IntStream.range(0, count)
                .mapToObj(i -> List.of("EXISTS", prefix + (highest - i)))
                .toList());
    for (int i = 0; i + 1 < count; i++) {
      if (replies.get(i).text().equals("1")) {
        found.incrementAndGet();
        if (highest - i > copied) {
          copied = highest - i;
          connection.run(List.of(List.of("SET", prefix + "copy", "" + copied)));
        }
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
