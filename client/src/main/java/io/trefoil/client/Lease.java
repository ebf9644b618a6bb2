package io.trefoil.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Keys that live as long as this process; see {@link Trefoil#keepAlive(Map,Duration)}. A background
 * thread renews them about four times per time to live, until the lease is closed or lost. They
 * have one expiry, so they end together. Thread-safe.
 */
public final class Lease implements AutoCloseable {

  static final Duration DEFAULT_TTL = Duration.ofSeconds(10);

  private static final Duration MIN_PAUSE = Duration.ofMillis(100);

  private final Renewal renewal;

  private Lease(LeaseClaim claim) {
    this.renewal = Renewal.of(claim);
    // The keys that nobody else has taken end with the one that was lost.
    var _ = renewal.lost().thenRun(renewal::closeAsync);
  }

  static Lease begin(Trefoil store, Map<String, ?> values, Duration ttl) {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("a lease needs at least one key");
    }
    Map<String, Value> encoded = new LinkedHashMap<>();
    values.forEach((key, value) -> encoded.put(Operation.checked(key), store.encode(value)));
    var claim = new LeaseClaim(store, encoded, Claim.checked(ttl, "a lease"));
    try {
      while (!tryTake(store, claim)) {
        Thread.sleep(MIN_PAUSE);
      }
      return new Lease(claim);
    } catch (InterruptedException e) {
      LockWaiter.tidy(() -> claim.release(store.within(ttl)));
      throw store.interrupted();
    }
  }

  /** Returns false during an outage. A write that may have been done does no harm if repeated. */
  private static boolean tryTake(Trefoil store, LeaseClaim claim) throws InterruptedException {
    try {
      claim.take(store);
      return !claim.isAlmostOver();
    } catch (TrefoilException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (!e.problem().isPassing()) {
        throw e;
      }
      Thread.sleep(e.problem().retryAfter());
      return false;
    }
  }

  /**
   * Whether the keys have certainly not expired, and no renewal has found one changed. This is
   * decided by the local clocks, without asking a node. Once it is false, it stays false.
   */
  public boolean isHeld() {
    return renewal.isHeld();
  }

  /**
   * Returns a future that completes with an explanation when the lease is lost. That happens if one
   * of its keys was overwritten or deleted, if the client was closed or has moved to another
   * cluster, or if no renewal has succeeded for three quarters of the time to live. Its other keys
   * then end too, and none is ever written again. {@link #close} does not complete the future.
   */
  public CompletableFuture<String> lost() {
    return renewal.lost();
  }

  /**
   * Deletes the keys in one transaction, except those that somebody else has written. This works on
   * an interrupted thread too. It throws nothing: if the cluster does not answer, the keys expire.
   */
  @Override
  public void close() {
    renewal.close();
  }

  /** {@link #close} without blocking. */
  public CompletableFuture<Void> closeAsync() {
    return renewal.closeAsync();
  }
}
