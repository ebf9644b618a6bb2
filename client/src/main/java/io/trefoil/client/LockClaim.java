package io.trefoil.client;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one would-be holder to a lock's key. Every write is conditional, and these
 * conditions alone ensure mutual exclusion.
 */
final class LockClaim extends Claim {

  final Lock lock;
  private volatile @Nullable String version;

  LockClaim(Lock lock) {
    super(lock.store, lock.ttl);
    this.lock = lock;
  }

  @Override
  String title() {
    return "the lock " + lock.key.substring(Lock.PREFIX.length());
  }

  /**
   * Takes the lock if it is free or already has this claim's mark. It reads the key first, because
   * a refused write would cost the cluster as much as a successful one.
   */
  Optional<Written> take(Trefoil store) {
    enterCluster();
    Optional<Entry> found = store.get(lock.key);
    return found.isEmpty()
        ? put(store, WriteOptions.defaults().ifAbsent())
        : found.filter(this::isMine).flatMap(mine -> put(store, ifVersion(mine.version())));
  }

  @Override
  boolean renew(Trefoil store) {
    while (put(store, ifVersion(lastVersion())).isEmpty()) {
      if (!findVersion(store)) {
        return false;
      }
    }
    return true;
  }

  @Override
  void release(Trefoil store) {
    boolean isMine = version != null || hasMark() && findVersion(store);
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
    return store.get(lock.key).filter(this::isMine).map(Entry::version);
  }

  private Optional<Written> put(Trefoil store, WriteOptions condition) {
    return write(
        store,
        () -> {
          Written written = store.put(lock.key, marked(Value.of(lock.holder)), condition.ttl(ttl));
          version = written.version();
          return written;
        });
  }

  private boolean findVersion(Trefoil store) {
    Optional<String> mine = readVersion(store);
    mine.ifPresent(found -> version = found);
    return mine.isPresent();
  }
}
