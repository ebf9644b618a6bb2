package io.trefoil.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Elects one leader among several candidates (docs/guides/locks.md). The leader is the holder of
 * the {@link Lock} of the same name, and the lock's value is the leader's name. The leader resigns
 * by closing its {@link HeldLock}. This object is immutable.
 */
public final class Election {

  private final Lock lock;

  Election(Lock lock) {
    this.lock = lock;
  }

  /**
   * Returns a copy in which a dead leader is replaced after this time; see {@link Lock#ttl}.
   *
   * @throws IllegalArgumentException if the time is less than a second
   */
  public Election ttl(Duration time) {
    return new Election(lock.ttl(time));
  }

  /**
   * Waits without a limit until this candidate is the leader; see {@link Lock#acquire}.
   *
   * @param candidate the name that {@link #leader} reports. It need not be unique
   * @return the leadership. Watch {@link HeldLock#lost} to learn when it ends
   * @throws TrefoilException if the cluster rejects the requests, the thread is interrupted, or the
   *     client is closed
   */
  public HeldLock campaign(String candidate) {
    return lock.holder(candidate).acquire();
  }

  /** Like {@link #campaign}, without blocking. Cancelling the future withdraws the candidate. */
  public CompletableFuture<HeldLock> campaignAsync(String candidate) {
    return lock.holder(candidate).acquireAsync();
  }

  /**
   * Reads the name of the current leader; empty if there is none.
   *
   * @throws NotDoneException if the read fails
   */
  public Optional<String> leader() {
    return lock.store.get(lock.key).map(Entry::text);
  }

  /** Like {@link #leader}, without blocking. */
  public CompletableFuture<Optional<String>> leaderAsync() {
    return lock.store.async().get(lock.key).thenApply(entry -> entry.map(Entry::text));
  }

  /**
   * Reports the current leader, and then each change of the leader. This returns at once, and the
   * listener runs on the watch's thread. A short leadership may be skipped. If a leader dies
   * without a successor, that is reported some seconds late.
   *
   * @param listener gets the leader's name, or empty if there is no leader
   * @return the watch, which must be closed
   */
  public Watch observe(Consumer<Optional<String>> listener) {
    return lock.store.watch(
        lock.key, new Observer(listener), Watch.Option.KEYS_ONLY, Watch.Option.NO_WAIT);
  }

  /**
   * Reads the key after each event instead of using the event's value, which may be older than the
   * last read.
   */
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
      Optional<String> leader = leader();
      if (!hasTold || !leader.equals(told)) {
        hasTold = true;
        told = leader;
        listener.accept(leader);
      }
    }
  }
}
