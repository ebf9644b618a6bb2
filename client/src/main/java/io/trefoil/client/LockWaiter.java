package io.trefoil.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One wait for a lock. The waiter keeps a {@link LockPlace} in the lock's queue, and watches the
 * place ahead of its own. Only the first waiter watches the lock. So a release wakes one waiter,
 * however many there are, as in ZooKeeper's lock recipe.
 *
 * <p>The queue only decides who tries next. Even if two waiters both believe that they are first,
 * the conditional write of {@link LockClaim} lets only one of them in.
 */
final class LockWaiter {

  /**
   * How often a waiter reads the place ahead of it. A watch alone would be too slow when that
   * waiter dies, because events of expiry arrive later than this.
   */
  private static final Duration BEAT = Duration.ofSeconds(3);

  /** How often the first waiter reads the lock's key. */
  private static final Duration FIRST_BEAT = Duration.ofMillis(500);

  private final Lock lock;
  private final String queue;
  private final LockClaim claim;
  private final Deadline end;
  private final Deadline firstTimeout;
  private final Semaphore wakeUps = new Semaphore(0);
  private final CountDownLatch cancelled = new CountDownLatch(1);
  private boolean isInOutage;
  private Duration rest = Duration.ZERO;

  /** The {@code Retry-After} with which the last step failed. No event of the watch shortens it. */
  private Duration requestedPause = Duration.ZERO;

  /** Null until the waiter has joined the queue. */
  private @Nullable LockPlace place;

  /**
   * The key that must disappear before this waiter moves up: the place ahead, or the lock itself.
   * Null if it is not known.
   */
  private @Nullable String ahead;

  private @Nullable String watched;
  private @Nullable Watch watch;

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
      for (held = step(); held.isEmpty() && !isOver(); held = isCancelled() ? held : step()) {
        Duration beat = lock.key.equals(ahead) ? FIRST_BEAT : BEAT.plus(rest);
        long pause = Math.min(requestedPause.toNanos(), end.left().toNanos());
        cancelled.await(pause, TimeUnit.NANOSECONDS);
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
    cancelled.countDown();
    wakeUps.release();
  }

  /**
   * Runs a cleanup, even on an interrupted thread. A failure is ignored, because the keys expire
   * anyway.
   */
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
   * The extra pause after a request that began at this {@link System#nanoTime}: ten times the
   * request's duration, and at most 10 s. So when the cluster is slow, waiters back off, and leave
   * its capacity to the holder's renewals.
   */
  static Duration restAfter(long begun) {
    return Duration.ofNanos(10 * Math.min(System.nanoTime() - begun, TimeUnit.SECONDS.toNanos(1)));
  }

  private boolean isCancelled() {
    return cancelled.getCount() == 0;
  }

  private boolean isOver() {
    return isCancelled() || end.left().isNegative();
  }

  private Optional<HeldLock> step() {
    long begun = System.nanoTime();
    requestedPause = Duration.ZERO;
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
      requestedPause = e.problem().retryAfter();
      if (!isInOutage) {
        isInOutage = true;
        lock.onOutage.accept(e);
      }
      return Optional.empty();
    } finally {
      rest = restAfter(begun);
    }
  }

  /**
   * Whether no other waiter is ahead. Listing the queue costs much more than a read, so it is done
   * only if the place ahead is unknown or gone. A new waiter that finds the lock held needs no
   * listing before it joins the queue.
   */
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

  private Optional<HeldLock> take() {
    Optional<Written> taken = claim.take(store());
    while (taken.isPresent() && claim.isAlmostOver()) {
      taken = claim.take(store());
    }
    if (taken.isPresent() && taken.get().fencingToken() == 0) {
      cancel();
      throw lock.store.notDone(
          "not-understood",
          "the answer has no header Trefoil-Fencing-Token; does a proxy remove it?");
    }
    return taken.map(written -> new HeldLock(claim, written.fencingToken()));
  }

  private void join() {
    try {
      if (place == null) {
        place = LockPlace.take(lock, store());
        ahead = null;
        wakeUps.release();
      }
    } catch (TrefoilException e) {
      // Go on without a place. The lock's key may have a quorum while the queue's keys have none.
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

  /**
   * The timeout for the next requests: until shortly after the wait ends, but at least the client's
   * timeout from the start of the wait.
   */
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
