package io.trefoil.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Implements {@link Trefoil#update(String,Function)}: read, compute, and compare-and-set, until the
 * write succeeds.
 *
 * <p>The threads of one client update a key one at a time, in the order of their arrival, so they
 * never make each other retry. {@link UpdatePace} shares the key between clients.
 */
final class Updates {
  private static final int MAX_PACES = 1024;

  /**
   * The pauses of all threads that wait for a key add up to at most about the timeout divided by
   * this number.
   */
  private static final int RESTS_PER_TIMEOUT = 10;

  /**
   * The paces of the most recently updated keys. A pace is used only by the thread that holds its
   * key's slot.
   */
  private final Map<String, UpdatePace> paces = new LinkedHashMap<>(16, 0.75f, true);

  private final Map<String, Slot> slots = new ConcurrentHashMap<>();

  private record Slot(ReentrantLock lock, int users) {}

  Entry run(
      Trefoil store, String key, Function<Optional<Entry>, Value> function, WriteOptions options) {
    if (!Set.of("ttl").containsAll(options.fields.keySet())) {
      throw new IllegalArgumentException(
          "an update sets its own condition and Idempotency-Key; it takes only ttl and timeout");
    }
    Deadline deadline = Deadline.of(store.transport());
    ReentrantLock lock =
        slots
            .merge(
                key,
                new Slot(new ReentrantLock(true), 1),
                (slot, unused) -> new Slot(slot.lock(), slot.users() + 1))
            .lock();
    try {
      if (!lock.tryLock(deadline.left().toNanos(), TimeUnit.NANOSECONDS)) {
        throw store.notDone(
            "timeout", "the time was over while earlier updates of the key were under way");
      }
      try {
        UpdatePace pace = pace(key);
        long longest = deadline.left().toNanos() / RESTS_PER_TIMEOUT / slots.get(key).users();
        TimeUnit.NANOSECONDS.sleep(Math.min(pace.restLeft(System.nanoTime()), longest));
        return repeat(() -> store.until(deadline), key, function, options, pace);
      } finally {
        lock.unlock();
      }
    } catch (InterruptedException e) {
      throw store.interrupted();
    } finally {
      slots.compute(
          key, (same, slot) -> slot.users() == 1 ? null : new Slot(lock, slot.users() - 1));
    }
  }

  private synchronized UpdatePace pace(String key) {
    if (paces.size() > MAX_PACES) {
      paces.remove(paces.keySet().iterator().next());
    }
    return paces.computeIfAbsent(key, any -> new UpdatePace(System.nanoTime()));
  }

  private static Entry repeat(
      Supplier<Trefoil> store,
      String key,
      Function<Optional<Entry>, Value> function,
      WriteOptions options,
      UpdatePace pace) {
    long begun = System.nanoTime();
    for (int attempts = 1; ; attempts++) {
      Optional<Entry> found = store.get().get(key);
      pace.found(found.map(Entry::version).orElse(""));
      Value value =
          Objects.requireNonNull(function.apply(found), "the function of an update returned null");
      WriteOptions condition =
          found.map(entry -> options.ifVersion(entry.version())).orElseGet(options::ifAbsent);
      try {
        Written written = store.get().put(key, value, condition.untimed());
        pace.won(written.version(), begun, System.nanoTime());
        return new Entry(key, value, written.version(), Optional.empty());
      } catch (RefusedException e) {
        // Give up if too little time is left for another attempt. A write that the timeout cuts off
        // would have an unknown outcome.
        long usual = (System.nanoTime() - begun) / attempts;
        if (store.get().transport().timeout().toNanos() < 2 * usual) {
          throw store
              .get()
              .notDone("contended", "other clients changed the key first, " + attempts + " times");
        }
      }
    }
  }
}
