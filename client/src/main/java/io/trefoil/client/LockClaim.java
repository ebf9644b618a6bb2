package io.trefoil.client;

import static java.util.Objects.requireNonNull;

import io.trefoil.client.http.Stopwatch;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one would-be holder to a lock's key. Every write is conditional, and these
 * conditions alone ensure mutual exclusion.
 *
 * <p>If the answer to a write is lost, the key may have a version that the holder does not know. So
 * the value's media type carries a random mark, by which the holder recognizes its own value.
 */
final class LockClaim {

  private final Lock lock;

  /**
   * Null until a write may have been done. A process may be copied from a snapshot while it waits,
   * and copies with one mark would all take the lock for their own.
   */
  private volatile @Nullable String mark;

  private volatile @Nullable String version;

  /** The client's moves to another cluster before the lock was taken. */
  private volatile int moves;

  /** Started just before the last successful write was sent; null until there is one. */
  private volatile @Nullable Stopwatch renewed;

  LockClaim(Lock lock) {
    this.lock = lock;
  }

  /**
   * How much longer the lock is certainly held; negative after that. The time counts from before
   * the last successful write was sent. Only three quarters of the time to live count, because the
   * nodes' clocks may run a tenth too fast, and this machine's a tenth too slow.
   */
  Duration left() {
    if (isInFormerCluster()) {
      return lock.ttl.negated();
    }
    return lock.ttl.dividedBy(4).multipliedBy(3).minus(requireNonNull(renewed).elapsed());
  }

  /** Whether the client has left the cluster in which it took the lock. */
  boolean isInFormerCluster() {
    return moves != lock.store.transport().moves();
  }

  /**
   * Whether this machine was suspended for more than a quarter of the time to live since the last
   * write.
   */
  boolean wasSuspended() {
    return requireNonNull(renewed).missed().compareTo(lock.ttl.dividedBy(4)) > 0;
  }

  /**
   * Takes the lock if it is free or already has this claim's mark. It reads the key first, because
   * a refused write would cost the cluster as much as a successful one.
   */
  Optional<Written> take(Trefoil store) {
    moves = store.transport().moves();
    Optional<Entry> found = store.get(lock.key);
    return found.isEmpty()
        ? write(store, WriteOptions.defaults().ifAbsent())
        : found.filter(this::isMine).flatMap(mine -> write(store, ifVersion(mine.version())));
  }

  /** False if the lock is no longer this holder's. */
  boolean renew(Trefoil store) {
    while (write(store, ifVersion(lastVersion())).isEmpty()) {
      if (!findVersion(store)) {
        return false;
      }
    }
    return true;
  }

  /** Frees the lock if it is this holder's. */
  void release(Trefoil store) {
    boolean isMine = version != null || mark != null && findVersion(store);
    while (isMine) {
      try {
        store.delete(lock.key, ifVersion(lastVersion()));
        return;
      } catch (RefusedException e) {
        isMine = findVersion(store);
      }
    }
  }

  /** The last version that this holder knows to be its own. A renewal may have replaced it. */
  String lastVersion() {
    return requireNonNull(version);
  }

  /** Reads the key's version; empty if the lock is not this holder's. */
  Optional<String> readVersion(Trefoil store) {
    return store
        .get(lock.key)
        .filter(entry -> isMine(entry) && !isInFormerCluster())
        .map(Entry::version);
  }

  private Optional<Written> write(Trefoil store, WriteOptions condition) {
    Stopwatch begun = store.transport().stopwatch();
    String earlier = mark;
    mark = earlier == null ? UUID.randomUUID().toString() : earlier;
    Value value = Value.of(lock.holder, "text/plain; charset=utf-8; claim=" + mark);
    try {
      Written written = store.put(lock.key, value, condition.ttl(lock.ttl));
      version = written.version();
      renewed = begun;
      return Optional.of(written);
    } catch (RefusedException e) {
      mark = earlier;
      return Optional.empty();
    } catch (NotDoneException e) {
      mark = earlier;
      throw e;
    }
  }

  private boolean findVersion(Trefoil store) {
    Optional<String> mine = readVersion(store);
    mine.ifPresent(found -> version = found);
    return mine.isPresent();
  }

  private boolean isMine(Entry entry) {
    String own = mark;
    return own != null && entry.contentType().contains(own);
  }

  private static WriteOptions ifVersion(String version) {
    return WriteOptions.defaults().ifVersion(version);
  }
}
