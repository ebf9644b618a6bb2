package io.trefoil.client;

import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The thread that keeps a {@link HeldLock} or a {@link Lease} alive. It renews a {@link Claim}
 * about four times per time to live, until that is closed or lost. Thread-safe.
 */
final class Renewal {

  private static final long STEP_MILLIS = 100;

  private final Claim claim;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final CompletableFuture<String> lost = new CompletableFuture<>();

  /** Whether the time has run out once, or it was closed. A late renewal does not undo that. */
  private volatile boolean isOver;

  private volatile String lastFailure = "";

  private Renewal(Claim claim) {
    this.claim = claim;
  }

  /** Begins to renew a claim whose keys have been taken. */
  static Renewal of(Claim claim) {
    var renewal = new Renewal(claim);
    Transport.newThread(renewal::renewUntilOver).start();
    return renewal;
  }

  boolean isHeld() {
    return !remaining().isZero();
  }

  /** How long the keys are held even without another renewal. Once it is zero, it stays so. */
  Duration remaining() {
    Duration left = claim.left();
    if (left.isNegative()) {
      isOver = true;
    }
    return isOver || lost.isDone() ? Duration.ZERO : left;
  }

  CompletableFuture<String> lost() {
    return lost.copy();
  }

  /** Ends the renewals, and tries to release the keys until they would expire anyway. */
  synchronized void close() {
    if (closed.getCount() > 0) {
      closed.countDown();
      isOver = true;
      Duration untilExpiry = claim.left().plus(claim.ttl.dividedBy(4));
      LockWaiter.tidy(() -> claim.release(claim.client.within(untilExpiry)));
    }
  }

  CompletableFuture<Void> closeAsync() {
    return CompletableFuture.runAsync(this::close, work -> Transport.newThread(work).start());
  }

  private void renewUntilOver() {
    try {
      while (!lost.isDone() && !closed.await(STEP_MILLIS, TimeUnit.MILLISECONDS)) {
        if (claim.client.transport().isClosed()) {
          lose("the client was closed");
        } else if (!isHeld()) {
          lose(lateness());
        } else if (claim.left().minusMillis(STEP_MILLIS).compareTo(claim.ttl.dividedBy(2)) < 0) {
          // left() begins at three quarters of the time to live, so this is after one quarter.
          awaitRenewal();
        }
      }
    } catch (InterruptedException e) {
      lose("its renewal was interrupted");
    }
  }

  /**
   * Renews on another thread, and waits for that. The request times out when the keys would be
   * lost, but its timeout does not count a suspension of the machine. So this thread keeps
   * checking, and stops waiting if a suspension has cost them.
   */
  private void awaitRenewal() throws InterruptedException {
    Thread renewal = Transport.newThread(this::renew);
    renewal.start();
    while (renewal.isAlive() && (isHeld() || !claim.wasSuspended() && !claim.isInFormerCluster())) {
      renewal.join(STEP_MILLIS);
    }
  }

  /**
   * Tries one renewal. A failed request loses nothing, not even one with a rejected token: the
   * token may be replaced before the time is over.
   */
  private void renew() {
    try {
      if (!claim.renew(claim.client.within(claim.left()))) {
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
   * Waits as a node has asked, but for at most half of the remaining time. A few early requests do
   * less harm than lost keys.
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

  /** Reports that a key no longer has this holder's value, and returns why it is not held. */
  String loseKey() {
    lose(isHeld() ? "its key was deleted or overwritten" : lateness());
    return lost.getNow(claim.title() + " was released");
  }

  private void lose(String cause) {
    if (closed.getCount() > 0) {
      lost.complete(claim.title() + " was lost: " + cause);
    }
  }
}
