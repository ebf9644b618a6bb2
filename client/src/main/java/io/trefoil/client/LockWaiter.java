package io.trefoil.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * One wait for a lock (decision 0067). The waiter keeps a {@link LockPlace}. It watches the place
 * before its own, and the first one watches the lock. So a change wakes one waiter, however many
 * there are.
 *
 * <p>The queue only says who tries next. If it is wrong, {@link LockClaim} still excludes.
 */
final class LockWaiter {

  /** How often a waiter looks ahead. Events of expiry come later than that. */
  private static final Duration BEAT = Duration.ofSeconds(3);

  /** How often the first one looks at the lock. */
  private static final Duration FIRST_BEAT = Duration.ofMillis(500);

  private final Lock lock;
  private final String queue;
  private final LockClaim claim;
  private final Deadline end;
  private final Deadline firstTimeout;
  private final Semaphore wakeUps = new Semaphore(0);
  private volatile boolean isCancelled;
  private boolean isInOutage;
  private Duration rest = Duration.ZERO;

  /** Null until it has a ticket. */
  private LockPlace place;

  /** The key that must go first: a place, or the lock. Null if it is not known. */
  private String ahead;

  private String watched;
  private Watch watch;

  LockWaiter(Lock lock, Deadline end) {
    this.lock = lock;
    this.queue = lock.key + Lock.QUEUE;
    this.claim = new LockClaim(lock);
    this.end = end;
    this.firstTimeout = Deadline.of(lock.store.transport());
  }

  /** Waits until it has the lock, its time is over, or it is cancelled. */
  Optional<HeldLock> await() {
    Optional<HeldLock> held = Optional.empty();
    try {
      for (held = step(); held.isEmpty() && !isOver(); held = isCancelled ? held : step()) {
        Duration beat = lock.key.equals(ahead) ? FIRST_BEAT : BEAT.plus(rest);
        wakeUps.tryAcquire(Math.min(beat.toNanos(), end.left().toNanos()), TimeUnit.NANOSECONDS);
        wakeUps.drainPermits();
      }
      return held;
    } catch (InterruptedException e) {
      throw lock.store.interrupted();
    } finally {
      leave(held.isPresent());
    }
  }

  void cancel() {
    isCancelled = true;
    wakeUps.release();
  }

  /** Removes what would also expire, even if the thread is interrupted. */
  static void tidy(Runnable removal) {
    boolean isInterrupted = Thread.interrupted();
    try {
      removal.run();
    } catch (TrefoilException e) {
      // Others wait until it has expired.
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * The added pause after a request that began at this {@link System#nanoTime}: ten times as long
   * as it took, up to 10 s. So waiters leave a slow store to the holder.
   */
  static Duration restAfter(long begun) {
    return Duration.ofNanos(10 * Math.min(System.nanoTime() - begun, TimeUnit.SECONDS.toNanos(1)));
  }

  private boolean isOver() {
    return isCancelled || end.left().isNegative();
  }

  private Optional<HeldLock> step() {
    long begun = System.nanoTime();
    try {
      Optional<HeldLock> held = isFirst() ? take() : Optional.empty();
      isInOutage = false;
      if (held.isEmpty() && !isOver()) {
        join();
        watchAhead();
      }
      return held;
    } catch (TrefoilException e) {
      if (!e.problem().isPassing() || isOver()) {
        throw e;
      }
      if (!isInOutage) {
        isInOutage = true;
        lock.onOutage.accept(e);
      }
      return Optional.empty();
    } finally {
      rest = restAfter(begun);
    }
  }

  /** A listing costs much more than a read, and a newcomer needs none for a lock that is held. */
  private boolean isFirst() {
    if (place == null && ahead == null && store().get(lock.key).isPresent()) {
      return false;
    }
    if (ahead == null || !ahead.equals(lock.key) && store().get(ahead).isEmpty()) {
      ahead = findAhead();
    }
    return ahead.equals(lock.key);
  }

  private String findAhead() {
    try {
      if (!lock.store.queueListings.tryAcquire(timeLeft().toNanos(), TimeUnit.NANOSECONDS)) {
        throw lock.store.notDone("timeout", "the queue of the lock could not be listed in time");
      }
    } catch (InterruptedException e) {
      throw lock.store.interrupted();
    }
    try {
      return store()
          .list(queue, ListOptions.defaults().after(queue).partial(unavailable -> {}))
          .map(ListedKey::key)
          .takeWhile(other -> place == null || other.compareTo(place.key) < 0)
          .reduce(lock.key, (earlier, later) -> later);
    } finally {
      lock.store.queueListings.release();
    }
  }

  /** A slow answer may have used up much of the lock's time. It is then taken once more. */
  private Optional<HeldLock> take() {
    Optional<Written> taken = claim.take(store());
    while (taken.isPresent() && claim.left().compareTo(lock.ttl.dividedBy(4)) < 0) {
      taken = claim.take(store());
    }
    if (taken.isPresent() && taken.get().fencingToken() == 0) {
      cancel();
      throw lock.store.notDone(
          "not-understood",
          "the answer has no header Trefoil-Fencing-Token; does a proxy remove it?");
    }
    return taken.map(written -> HeldLock.keep(lock, claim, written.fencingToken()));
  }

  private void join() {
    try {
      if (place == null) {
        place = LockPlace.take(lock, store());
        ahead = null;
        wakeUps.release();
      }
    } catch (TrefoilException e) {
      // The lock may have a quorum while these keys have none.
      if (!e.problem().isPassing()) {
        throw e;
      }
    }
  }

  private void watchAhead() {
    if (ahead != null && !ahead.equals(watched)) {
      closeWatch();
      watched = ahead;
      watch = lock.store.watch(ahead, new Bell(), Watch.Option.KEYS_ONLY, Watch.Option.NO_WAIT);
    }
  }

  private void closeWatch() {
    if (watch != null) {
      watch.close();
    }
  }

  private void leave(boolean isHolder) {
    closeWatch();
    if (!isHolder) {
      tidy(() -> claim.release(store()));
    }
    if (place != null) {
      tidy(place::leave);
    }
  }

  private Trefoil store() {
    return lock.store.within(timeLeft());
  }

  /** Requests end soon after the wait, but a short wait does not cut the client's timeout. */
  private Duration timeLeft() {
    Duration left = end.left().plus(BEAT);
    return left.compareTo(firstTimeout.left()) > 0 ? left : firstTimeout.left();
  }

  /** Wakes the waiter before its next beat. */
  private final class Bell implements WatchListener {

    @Override
    public void onChange(Change change) {
      if (change.kind() != Change.Kind.PUT) {
        wakeUps.release();
      }
    }

    @Override
    public void onBegin() {
      wakeUps.release();
    }

    @Override
    public void onError(Throwable cause) {
      wakeUps.release();
    }
  }
}
