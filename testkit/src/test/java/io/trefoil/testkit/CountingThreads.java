package io.trefoil.testkit;

import io.trefoil.client.Entry;
import io.trefoil.client.Trefoil;
import io.trefoil.client.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/**
 * Sixteen threads. In each round, one counts once with {@code add} and once with {@code update}.
 */
final class CountingThreads implements AutoCloseable {
  private static final int THREADS = 16;

  /** All threads add to one key. For each key that is updated, threads of two clients compete. */
  private static final int KEYS = 4;

  private final Trefoil store;
  private final ExecutorService pool = Executors.newFixedThreadPool(THREADS);
  private final List<Future<?>> threads = new ArrayList<>();
  private final AtomicLongArray rounds = new AtomicLongArray(THREADS);
  private final AtomicLong longestAddMillis = new AtomicLong();
  private final AtomicLong longestUpdateMillis = new AtomicLong();
  private volatile boolean isFinished;

  CountingThreads(Trefoil store, Trefoil other) {
    this.store = store;
    IntStream.range(0, THREADS)
        .forEach(
            thread ->
                threads.add(
                    pool.submit(() -> count(thread, thread < THREADS / 2 ? store : other))));
  }

  /** Waits until every thread has done a whole new round. Throws what a thread has thrown. */
  void awaitProgress() throws Exception {
    long[] before = IntStream.range(0, THREADS).mapToLong(rounds::get).toArray();
    for (int thread = 0; thread < THREADS; thread++) {
      while (rounds.get(thread) < before[thread] + 2) {
        if (threads.get(thread).isDone()) {
          threads.get(thread).get();
        }
        Thread.sleep(50);
      }
    }
  }

  /** Waits for progress, and prints the longest calls since the last report. */
  void report(String phase) throws Exception {
    awaitProgress();
    System.out.printf(
        "Measured, %s: longest add %d ms, longest update %d ms; %d rounds so far%n",
        phase, longestAddMillis.getAndSet(0), longestUpdateMillis.getAndSet(0), allRounds());
  }

  /** Ends the threads, and returns the number of their rounds. Throws what one has thrown. */
  long finish() throws Exception {
    isFinished = true;
    for (Future<?> thread : threads) {
      thread.get();
    }
    return allRounds();
  }

  long added() {
    return number(store.get("added"));
  }

  long updated() {
    return IntStream.range(0, KEYS).mapToLong(key -> number(store.get("updated/" + key))).sum();
  }

  @Override
  public void close() {
    isFinished = true;
    pool.shutdownNow();
  }

  private void count(int thread, Trefoil client) {
    String key = "updated/" + thread % KEYS;
    while (!isFinished) {
      timed(longestAddMillis, () -> client.add("added", 1));
      timed(
          longestUpdateMillis,
          () -> client.update(key, old -> Value.of(Long.toString(number(old) + 1))));
      rounds.incrementAndGet(thread);
    }
  }

  private long allRounds() {
    return IntStream.range(0, THREADS).mapToLong(rounds::get).sum();
  }

  private static long number(Optional<Entry> entry) {
    return entry.map(Entry::text).map(Long::parseLong).orElse(0L);
  }

  private static void timed(AtomicLong longestMillis, Runnable call) {
    long start = System.nanoTime();
    call.run();
    longestMillis.accumulateAndGet(
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start), Math::max);
  }
}
