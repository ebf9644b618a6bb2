package io.trefoil.client;

import io.trefoil.client.http.EntityTag;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * An acquired {@link Lock}. A background thread renews it about four times per time to live, until
 * it is closed or lost. Thread-safe.
 *
 * <p>A holder can lose its lock, for example during a long outage. Long-running work should react
 * to {@link #lost}, write keys with {@link WriteOptions#fencedBy}, and pass the {@link
 * #fencingToken} to the other resources that it changes.
 */
public final class HeldLock implements AutoCloseable {

  private final LockClaim claim;
  private final Renewal renewal;
  private final long fencingToken;

  /** Begins to renew a lock that has been taken. */
  HeldLock(LockClaim claim, long fencingToken) {
    this.claim = claim;
    this.renewal = Renewal.of(claim);
    this.fencingToken = fencingToken;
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
    return renewal.isHeld();
  }

  /** How long the lock is held even without another renewal; zero if it is lost or closed. */
  public Duration remaining() {
    return renewal.remaining();
  }

  /**
   * Returns a future that completes with an explanation when the lock is lost. That happens if its
   * key was changed or deleted, if the client was closed or has moved to another cluster, or if no
   * renewal has succeeded for three quarters of the time to live. The last quarter is a safety
   * margin before others can take the lock. {@link #close} does not complete the future.
   */
  public CompletableFuture<String> lost() {
    return renewal.lost();
  }

  /**
   * Releases the lock. This works on an interrupted thread too, and never releases the lock of a
   * later holder. It throws nothing: if the cluster does not answer, the lock expires after its
   * time to live.
   */
  @Override
  public void close() {
    renewal.close();
  }

  /** {@link #close} without blocking. */
  public CompletableFuture<Void> closeAsync() {
    return renewal.closeAsync();
  }

  String key() {
    return claim.lock.key;
  }

  String lastVersion() {
    return claim.lastVersion();
  }

  /**
   * A check that the lock's key has this version, or this holder's mark, which renewals keep. Nodes
   * of earlier releases look only at the version.
   */
  Operation<Void> check(String version) {
    String mark = claim.isInFormerCluster() ? "" : ", " + EntityTag.quoted(claim.mark());
    return Operation.checkTags(key(), EntityTag.quoted(version) + mark);
  }

  /**
   * Reads the current version of the lock's key.
   *
   * @throws RefusedException if the key no longer has this holder's value
   */
  String readVersion(Trefoil store) {
    return claim
        .readVersion(store)
        .orElseThrow(() -> store.refused(RefusedException.LOCK_LOST, renewal.loseKey()));
  }
}
