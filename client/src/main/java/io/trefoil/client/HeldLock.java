package io.trefoil.client;

import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A {@link Lock} that was acquired. It is renewed four times per time to live, until it is closed
 * or lost. Safe for many threads.
 */
public final class HeldLock implements AutoCloseable {

  private static final long STEP_MILLIS = 100;

  private final Lock lock;
  private final LockClaim claim;
  private final long fencingToken;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final CompletableFuture<String> lost = new CompletableFuture<>();
  private volatile boolean isOver;
  private volatile String lastFailure = "";

  private HeldLock(Lock lock, LockClaim claim, long fencingToken) {
    this.lock = lock;
    this.claim = claim;
    this.fencingToken = fencingToken;
  }

  static HeldLock keep(Lock lock, LockClaim claim, long fencingToken) {
    var held = new HeldLock(lock, claim, fencingToken);
    Transport.newThread(held::renewUntilOver).start();
    return held;
  }

  /**
   * A number above those of all earlier holders. A resource that refuses lower numbers than it has
   * seen is safe from a holder that was frozen beyond its time.
   */
  public long fencingToken() {
    return fencingToken;
  }

  /**
   * Whether nobody else can have acquired the lock. It asks no node. Once false, it stays so. A
   * time in which this machine was suspended counts as soon as its wall clock shows it.
   */
  public boolean isHeld() {
    return !remaining().isZero();
  }

  /** How long the lock is held even without another renewal; zero if it is lost or closed. */
  public Duration remaining() {
    Duration left = claim.left();
    if (left.isNegative()) {
      isOver = true;
    }
    return isOver || lost.isDone() ? Duration.ZERO : left;
  }

  /**
   * Completes with a message when the lock is lost: its key was changed, the client was closed, or
   * renewals have failed until a quarter of the time to live before others can take it. It does not
   * complete for {@link #close}.
   */
  public CompletableFuture<String> lost() {
    return lost.copy();
  }

  /**
   * Frees the lock, also on an interrupted thread. It never frees that of a later holder, and
   * throws nothing: if the store does not answer, the lock is free after its time to live.
   */
  @Override
  public synchronized void close() {
    if (closed.getCount() > 0) {
      closed.countDown();
      isOver = true;
      Duration untilExpiry = claim.left().plus(lock.ttl.dividedBy(4));
      LockWaiter.tidy(() -> claim.release(lock.store.within(untilExpiry)));
    }
  }

  /** {@link #close} without blocking. */
  public CompletableFuture<Void> closeAsync() {
    return CompletableFuture.runAsync(this::close, work -> Transport.newThread(work).start());
  }

  private void renewUntilOver() {
    try {
      while (!lost.isDone() && !closed.await(STEP_MILLIS, TimeUnit.MILLISECONDS)) {
        if (lock.store.transport().isClosed()) {
          lose("the client was closed");
        } else if (!isHeld()) {
          lose(lateness());
        } else if (claim.left().minusMillis(STEP_MILLIS).compareTo(lock.ttl.dividedBy(2)) < 0) {
          awaitRenewal();
        }
      }
    } catch (InterruptedException e) {
      lose("its renewal was interrupted");
    }
  }

  /** A request ends with the lock's time, unless the machine is suspended while it is under way. */
  private void awaitRenewal() throws InterruptedException {
    Thread renewal = Transport.newThread(this::renew);
    renewal.start();
    while (renewal.isAlive() && (isHeld() || !claim.wasSuspended())) {
      renewal.join(STEP_MILLIS);
    }
  }

  /** Even a token that is not accepted may be replaced in time. */
  private void renew() {
    try {
      if (!claim.renew(lock.store.within(claim.left()))) {
        lose(isHeld() ? "its key was deleted or overwritten" : lateness());
      }
      lastFailure = "";
    } catch (TrefoilException e) {
      lastFailure = lastFailure.isEmpty() ? " (" + e.getMessage() + ")" : lastFailure;
    } catch (RuntimeException e) {
      lose("its renewal has failed: " + e);
    }
  }

  private String lateness() {
    String suspended = ", because this machine was suspended or its clock was set forward";
    return "it was not renewed in time" + (claim.wasSuspended() ? suspended : lastFailure);
  }

  private void lose(String cause) {
    if (closed.getCount() > 0) {
      lost.complete("the lock " + lock.key.substring(Lock.PREFIX.length()) + " was lost: " + cause);
    }
  }
}
