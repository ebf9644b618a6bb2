package io.trefoil.client;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Shares busy keys fairly among updates and transaction functions. The threads of one client take
 * turns at a key, in the order of their arrival, and {@link UpdatePace} shares the key between
 * clients. This only saves retries: correctness rests on the conditions that the nodes check.
 */
final class KeyQueues {
  private static final int MAX_PACES = 1024;

  /**
   * The pauses of all threads that wait for a key add up to at most about the timeout divided by
   * this number.
   */
  private static final int RESTS_PER_TIMEOUT = 10;

  /** The longest backoff, as a multiple of the time that the failed attempt took. */
  private static final int BACKOFF_ATTEMPTS = 32;

  /** The paces of the most recently used keys. Only the thread whose turn it is uses a pace. */
  @GuardedBy("this")
  private final Map<String, UpdatePace> paces = new LinkedHashMap<>(16, 0.75f, true);

  private final Map<String, Slot> slots = new ConcurrentHashMap<>();

  private record Slot(ReentrantLock lock, int users) {}

  /** Returns a turn that has no keys yet. */
  Turn turn(Trefoil store, Deadline deadline) {
    return new Turn(store, deadline);
  }

  synchronized UpdatePace pace(String key) {
    if (paces.size() > MAX_PACES) {
      paces.remove(paces.keySet().iterator().next());
    }
    return paces.computeIfAbsent(key, any -> new UpdatePace(System.nanoTime()));
  }

  private Slot join(String key) {
    return slots.merge(
        key,
        new Slot(new ReentrantLock(true), 1),
        (slot, unused) -> new Slot(slot.lock(), slot.users() + 1));
  }

  private void leave(String key) {
    slots.compute(
        key, (same, slot) -> slot.users() == 1 ? null : new Slot(slot.lock(), slot.users() - 1));
  }

  /** The keys at which it is one thread's turn. Closing it lets the next threads in. */
  final class Turn implements AutoCloseable {
    private final Trefoil store;
    private final Deadline deadline;
    private final Set<String> held = new TreeSet<>();

    private Turn(Trefoil store, Deadline deadline) {
      this.store = store;
      this.deadline = deadline;
    }

    /** Adds keys, and returns false at the first one for which the thread would have to wait. */
    boolean tryAdd(Collection<String> keys) {
      return keys.stream()
          .allMatch(key -> held.contains(key) || take(key, 0) && restLeft(key) <= 0);
    }

    /**
     * Adds keys, and waits for them. To avoid deadlocks, it gives up the keys that it has, and
     * takes all in sorted order.
     */
    void add(Collection<String> keys) {
      Set<String> all = new TreeSet<>(held);
      all.addAll(keys);
      close();
      for (String key : all) {
        if (!take(key, deadline.left().toNanos())) {
          throw store.notDone(
              "timeout", "the time was over while earlier updates of the key were under way");
        }
      }
      long rest = held.stream().mapToLong(this::restLeft).max().orElse(0);
      sleep(Math.min(rest, timeShare() / RESTS_PER_TIMEOUT));
    }

    /**
     * Pauses for a random time after a conflict with another client. The pause does not grow with
     * each conflict, because that would favour newcomers. It shrinks as the deadline comes closer.
     */
    void backOff(long attemptNanos) {
      sleep((long) (Math.random() * Math.min(BACKOFF_ATTEMPTS * attemptNanos, timeShare() / 4)));
    }

    @Override
    public void close() {
      for (String key : held) {
        requireNonNull(slots.get(key)).lock().unlock();
        leave(key);
      }
      held.clear();
    }

    private boolean take(String key, long waitNanos) {
      try {
        return join(key).lock().tryLock(waitNanos, TimeUnit.NANOSECONDS) && held.add(key);
      } catch (InterruptedException e) {
        throw store.interrupted();
      } finally {
        if (!held.contains(key)) {
          leave(key);
        }
      }
    }

    /** This thread's part of the remaining time, if all who wait for its keys get the same. */
    private long timeShare() {
      return deadline.left().toNanos()
          / held.stream().mapToInt(key -> requireNonNull(slots.get(key)).users()).max().orElse(1);
    }

    private void sleep(long nanos) {
      try {
        TimeUnit.NANOSECONDS.sleep(nanos);
      } catch (InterruptedException e) {
        throw store.interrupted();
      }
    }

    private long restLeft(String key) {
      return pace(key).restLeft(System.nanoTime());
    }
  }
}
