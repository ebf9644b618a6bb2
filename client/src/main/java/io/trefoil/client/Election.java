package io.trefoil.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Chooses one leader among candidates. It is the {@link Lock} of the same name, whose value names
 * the holder. The leader resigns by closing its {@link HeldLock}.
 */
public final class Election {

  private static final long PAUSE_MILLIS = 500;

  private final Lock lock;

  Election(Lock lock) {
    this.lock = lock;
  }

  /**
   * The same election, in which a dead leader is replaced after {@linkplain Lock#ttl this time}.
   */
  public Election ttl(Duration time) {
    return new Election(lock.ttl(time));
  }

  /** Waits until this candidate leads, as {@link Lock#acquire} does. */
  public HeldLock campaign(String candidate) {
    return lock.holder(candidate).acquire();
  }

  /** The same without blocking. Cancelling the future withdraws the candidate. */
  public CompletableFuture<HeldLock> campaignAsync(String candidate) {
    return lock.holder(candidate).acquireAsync();
  }

  /** Who leads now; empty if nobody does. */
  public Optional<String> leader() {
    return lock.store.get(lock.key).map(Entry::text);
  }

  /** The same without blocking. */
  public CompletableFuture<Optional<String>> leaderAsync() {
    return lock.store.async().get(lock.key).thenApply(entry -> entry.map(Entry::text));
  }

  /**
   * Tells who leads now, and then each change, on the watch's thread. A short term may be skipped,
   * and the end of a dead leader without a successor is told some seconds late. It returns at once.
   */
  public Watch observe(Consumer<Optional<String>> listener) {
    return lock.store.watch(
        lock.key, new Observer(listener), Watch.Option.KEYS_ONLY, Watch.Option.NO_WAIT);
  }

  /** It reads the key after each event: the value of an event may be older than the last read. */
  private final class Observer implements WatchListener {

    private final Consumer<Optional<String>> listener;
    private boolean hasTold;
    private Optional<String> told = Optional.empty();

    Observer(Consumer<Optional<String>> listener) {
      this.listener = listener;
    }

    @Override
    public void onChange(Change change) {
      onBegin();
    }

    @Override
    public void onBegin() {
      Optional<String> leader = leaderAfterAnyOutage();
      if (!hasTold || !leader.equals(told)) {
        hasTold = true;
        told = leader;
        listener.accept(leader);
      }
    }

    private Optional<String> leaderAfterAnyOutage() {
      while (true) {
        try {
          return leader();
        } catch (TrefoilException e) {
          if (!e.problem().isPassing()) {
            throw e;
          }
          LockSupport.parkNanos(Duration.ofMillis(PAUSE_MILLIS).toNanos());
        }
      }
    }
  }
}
