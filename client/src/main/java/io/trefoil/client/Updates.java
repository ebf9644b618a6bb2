package io.trefoil.client;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Read, compute, compare and set, until it holds.
 *
 * <p>The threads of one client take turns at a key, in the order of their arrival, so they never
 * spoil each other's attempts. One that loses against another client pauses at random, for less
 * after each loss: pauses that grow would starve the one that has waited longest.
 */
final class Updates {
  private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(50);

  private final Map<String, Turn> turns = new ConcurrentHashMap<>();

  private record Turn(ReentrantLock lock, int users) {}

  Entry run(
      Trefoil store, String key, Function<Optional<Entry>, Value> function, WriteOptions options) {
    if (!Set.of("ttl").containsAll(options.fields.keySet())) {
      throw new IllegalArgumentException(
          "an update sets its own condition and Idempotency-Key; it takes only ttl and timeout");
    }
    Deadline deadline = Deadline.of(store.transport());
    ReentrantLock lock =
        turns
            .merge(
                key,
                new Turn(new ReentrantLock(true), 1),
                (turn, unused) -> new Turn(turn.lock(), turn.users() + 1))
            .lock();
    try {
      if (!lock.tryLock(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
        throw store.notDone(
            "timeout", "the time was over while earlier updates of the key were under way");
      }
      try {
        return repeat(() -> store.until(deadline), key, function, options);
      } finally {
        lock.unlock();
      }
    } catch (InterruptedException e) {
      throw store.interrupted();
    } finally {
      turns.compute(
          key, (same, turn) -> turn.users() == 1 ? null : new Turn(lock, turn.users() - 1));
    }
  }

  private static Entry repeat(
      Supplier<Trefoil> store,
      String key,
      Function<Optional<Entry>, Value> function,
      WriteOptions options)
      throws InterruptedException {
    for (int losses = 1; ; losses++) {
      long begun = System.nanoTime();
      Optional<Entry> found = store.get().get(key);
      Value value =
          Objects.requireNonNull(function.apply(found), "the function of an update returned null");
      WriteOptions condition =
          found.map(entry -> options.ifVersion(entry.version())).orElseGet(options::ifAbsent);
      try {
        Written written = store.get().put(key, value, condition.untimed());
        return new Entry(key, value, written.version(), Optional.empty());
      } catch (RefusedException e) {
        long took = System.nanoTime() - begun;
        long pause = Math.min(took, LONGEST_PAUSE);
        if (store.get().transport().timeout().toNanos() < 3 * pause) {
          throw store
              .get()
              .notDone("contended", "other clients changed the key first, " + losses + " times");
        }
        TimeUnit.NANOSECONDS.sleep(ThreadLocalRandom.current().nextLong(pause / losses + 1));
      }
    }
  }
}
