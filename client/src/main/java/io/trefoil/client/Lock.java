package io.trefoil.client;

import io.trefoil.client.http.KeyPath;
import io.trefoil.client.http.RetryPolicy;
import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A lock across processes: the key {@code locks/NAME}, which its holder renews. This object is
 * immutable and holds nothing itself. A lock belongs to no thread and is not reentrant.
 *
 * <pre>{@code
 * try (HeldLock held = store.lock("nightly").acquire()) {
 *   report.write(held.fencingToken());
 * }
 * }</pre>
 *
 * <p>Waiters get it in the order in which they came, and outlast outages. They get a {@link
 * TrefoilException} if the store does not accept their requests, if they are interrupted, or if the
 * client is closed.
 */
public final class Lock {

  /** The keys of all locks and of their waiters begin with this. */
  public static final String PREFIX = "locks/";

  static final String QUEUE = "/.queue/";

  /** A waiter's key has 30 bytes more. */
  private static final int MAX_NAME_LENGTH = 480;

  final Trefoil store;
  final String key;
  final Duration ttl;
  final String holder;
  final Consumer<TrefoilException> onOutage;

  private Lock(
      Trefoil store, String key, Duration ttl, String holder, Consumer<TrefoilException> onOutage) {
    this.store = store;
    this.key = key;
    this.ttl = ttl;
    this.holder = Objects.requireNonNull(holder, "holder");
    this.onOutage = Objects.requireNonNull(onOutage, "listener");
  }

  static Lock named(Trefoil store, String name) {
    if (name.isEmpty() || KeyPath.utf8(name).length > MAX_NAME_LENGTH) {
      throw new IllegalArgumentException(
          "the name of a lock must have 1 to " + MAX_NAME_LENGTH + " bytes");
    }
    if ((name + "/").contains(QUEUE)) {
      throw new IllegalArgumentException("'/.queue' in the name of a lock is kept for its waiters");
    }
    String holder = "process " + ProcessHandle.current().pid();
    return new Lock(store, PREFIX + name, Duration.ofSeconds(10), holder, cause -> {});
  }

  /**
   * The same lock, free this long after its holder's last sign of life; by default 10 s. A holder
   * outlasts a pause or an outage of half this time.
   *
   * @throws IllegalArgumentException if it is less than a second
   */
  public Lock ttl(Duration time) {
    if (time.toSeconds() < 1) {
      throw new IllegalArgumentException("the time to live of a lock must be at least a second");
    }
    return new Lock(store, key, time, holder, onOutage);
  }

  /** The same lock, whose key has this text while it is held. It need not be unique. */
  public Lock holder(String text) {
    return new Lock(store, key, ttl, text, onOutage);
  }

  /** The same lock, whose waiters call this once for each outage, on their own thread. */
  public Lock onOutage(Consumer<TrefoilException> listener) {
    return new Lock(store, key, ttl, holder, listener);
  }

  /** Waits for the lock without a limit. */
  public HeldLock acquire() {
    return tryAcquire(RetryPolicy.FOREVER).orElseThrow();
  }

  /**
   * Waits for the lock. Even with a wait of zero, the store has the client's timeout to answer.
   *
   * @return empty if others still hold it or stand ahead
   * @throws TrefoilException also if the wait ends during an outage
   */
  public Optional<HeldLock> tryAcquire(Duration wait) {
    return new LockWaiter(this, Deadline.after(wait)).await();
  }

  /** {@link #acquire} on a thread of its own. Cancelling the future ends the wait. */
  public CompletableFuture<HeldLock> acquireAsync() {
    return inBackground(RetryPolicy.FOREVER, Optional::orElseThrow);
  }

  /** {@link #tryAcquire} on a thread of its own. Cancelling the future ends the wait. */
  public CompletableFuture<Optional<HeldLock>> tryAcquireAsync(Duration wait) {
    return inBackground(wait, held -> held);
  }

  /** Not among the client's other calls: waiters would take the threads that the holder needs. */
  private <T> CompletableFuture<T> inBackground(
      Duration wait, Function<Optional<HeldLock>, T> result) {
    var future = new CompletableFuture<T>();
    var waiter = new LockWaiter(this, Deadline.after(wait));
    future.whenComplete((done, failure) -> waiter.cancel());
    Runnable work =
        () -> {
          try {
            Optional<HeldLock> held = waiter.await();
            if (!future.complete(result.apply(held))) {
              held.ifPresent(HeldLock::close);
            }
          } catch (RuntimeException | Error e) {
            future.completeExceptionally(e);
          }
        };
    Transport.newThread(work).start();
    return future;
  }
}
