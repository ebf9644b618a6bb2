package io.trefoil.client;

import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An acquired {@link Lock}. A background thread renews it about four times per time to live, until
 * it is closed or lost. Thread-safe.
 *
 * <p>A holder can lose its lock, for example during a long outage. Long-running work should react
 * to {@link #lost}, write keys with {@link WriteOptions#fencedBy}, and pass the {@link
 * #fencingToken} to the other resources that it changes.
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
   * A number greater than the fencing tokens of all earlier holders. It stays the same while the
   * lock is held. A holder that was frozen may act after its lock has expired; a resource is safe
   * from that if it rejects tokens lower than the highest it has seen (docs/guides/locks.md).
   */
  public long fencingToken() {
    return fencingToken;
  }

  /**
   * Whether the lock is certainly still held. This is decided by the local clocks, without asking a
   * node. Once it is false, it stays false. Time in which this machine was suspended counts as soon
   * as the wall clock shows it.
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
   * Returns a future that completes with an explanation when the lock is lost. That happens if its
   * key was changed or deleted, if the client was closed or has moved to another cluster, or if no
   * renewal has succeeded for three quarters of the time to live. The last quarter is a safety
   * margin before others can take the lock. {@link #close} does not complete the future.
   */
  public CompletableFuture<String> lost() {
    return lost.copy();
  }

  /**
   * Releases the lock. This works on an interrupted thread too, and never releases the lock of a
   * later holder. It throws nothing: if the cluster does not answer, the lock expires after its
   * time to live.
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

  String key() {
    return lock.key;
  }

  String lastVersion() {
    return claim.lastVersion();
  }

  /**
   * Reads the current version of the lock's key.
   *
   * @throws RefusedException if the key no longer has this holder's value
   */
  String readVersion(Trefoil store) {
    Optional<String> version = claim.readVersion(store);
    if (version.isEmpty()) {
      loseKey();
      throw store.refused(RefusedException.LOCK_LOST, lost.getNow(title() + " was released"));
    }
    return version.get();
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

  /**
   * Renews the lock on another thread, and waits for that. The request times out when the lock
   * would be lost, but its timeout does not count a suspension of the machine. So this thread keeps
   * checking, and stops waiting if a suspension has cost the lock.
   */
  private void awaitRenewal() throws InterruptedException {
    Thread renewal = Transport.newThread(this::renew);
    renewal.start();
    while (renewal.isAlive() && (isHeld() || !claim.wasSuspended() && !claim.isInFormerCluster())) {
      renewal.join(STEP_MILLIS);
    }
  }

  /**
   * Tries one renewal. A failed request does not lose the lock, not even one with a rejected token:
   * the token may be replaced before the lock's time is over.
   */
  private void renew() {
    try {
      if (!claim.renew(lock.store.within(claim.left()))) {
        loseKey();
      }
      lastFailure = "";
    } catch (TrefoilException e) {
      lastFailure = lastFailure.isEmpty() ? " (" + e.getMessage() + ")" : lastFailure;
      pause(e.problem().retryAfter());
    } catch (RuntimeException e) {
      lose("its renewal has failed: " + e);
    }
  }

  /**
   * Waits as a node has asked, but for at most half of the lock's remaining time. A few early
   * requests do less harm than a lost lock.
   */
  private void pause(Duration requested) {
    try {
      closed.await(Math.min(requested.toNanos(), claim.left().toNanos() / 2), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String lateness() {
    if (claim.isInFormerCluster()) {
      return "another cluster has replaced the one in which it was taken";
    }
    String suspended = ", because this machine was suspended or its clock was set forward";
    return "it was not renewed in time" + (claim.wasSuspended() ? suspended : lastFailure);
  }

  private String title() {
    return "the lock " + lock.key.substring(Lock.PREFIX.length());
  }

  private void loseKey() {
    lose(isHeld() ? "its key was deleted or overwritten" : lateness());
  }

  private void lose(String cause) {
    if (closed.getCount() > 0) {
      lost.complete(title() + " was lost: " + cause);
    }
  }
}
