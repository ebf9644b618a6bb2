package io.trefoil.client;

import io.trefoil.client.http.KeyPath;
import io.trefoil.client.http.RetryPolicy;
import io.trefoil.client.http.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A lock shared by all clients of a cluster (docs/guides/locks.md). It is the key {@code
 * locks/NAME}, which expires unless its holder renews it. This object only describes the lock, and
 * is immutable. The lock belongs to no thread, and is not reentrant.
 *
 * <pre>{@code
 * try (HeldLock held = store.lock("nightly").acquire()) {
 *   report.write(held.fencingToken());
 * }
 * }</pre>
 *
 * <p>Waiters get the lock in the order of their arrival, and keep waiting through outages. They
 * fail with a {@link TrefoilException} if the cluster rejects their requests, for example because
 * of a wrong token, if their thread is interrupted, or if the client is closed.
 */
public final class Lock {

  /** The keys of all locks and of their waiters begin with this. */
  public static final String PREFIX = "locks/";

  static final String QUEUE = "/.queue/";

  /** In bytes. A waiter's key is 30 bytes longer than the name, and must fit the limit on keys. */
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
    String holder = "process " + ProcessHandle.current().pid() + " on " + hostName();
    return new Lock(store, PREFIX + name, Duration.ofSeconds(10), holder, cause -> {});
  }

  /** Linux is asked directly, because Java first resolves the name, which may hang or fail. */
  private static String hostName() {
    Path kernel = Path.of("/proc/sys/kernel/hostname");
    try {
      return Files.exists(kernel)
          ? Files.readString(kernel).strip()
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException e) {
      return "an unknown host";
    }
  }

  /**
   * Returns a copy with another time to live: the lock becomes free this long after its last
   * renewal. The default is 10 s. A holder keeps the lock through a pause or an outage of half this
   * time.
   *
   * @throws IllegalArgumentException if the time is less than a second
   */
  public Lock ttl(Duration time) {
    return new Lock(store, key, Claim.checked(time, "a lock"), holder, onOutage);
  }

  /**
   * Returns a copy that stores this text as the key's value while the lock is held, to show who
   * holds it. The text need not be unique. The default is {@code process PID on HOST}.
   */
  public Lock holder(String text) {
    return new Lock(store, key, ttl, text, onOutage);
  }

  /**
   * Returns a copy whose waiters call this listener once per outage, on the waiting thread. They
   * keep waiting afterwards.
   */
  public Lock onOutage(Consumer<TrefoilException> listener) {
    return new Lock(store, key, ttl, holder, listener);
  }

  /**
   * Waits for the lock without a time limit.
   *
   * @return the held lock, which must be closed
   * @throws TrefoilException if the cluster rejects the requests, the thread is interrupted, or the
   *     client is closed
   */
  public HeldLock acquire() {
    return tryAcquire(RetryPolicy.FOREVER).orElseThrow();
  }

  /**
   * Waits for the lock for a limited time. With a wait of zero it tries once. The call may take
   * longer than {@code wait}, because the cluster still gets the client's timeout to answer.
   *
   * @return the held lock, which must be closed; empty if others still hold it or are ahead in the
   *     queue
   * @throws TrefoilException as for {@link #acquire}, and also if the wait ends during an outage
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

  /**
   * Waits on a new thread. In the pool of {@link AsyncCalls}, waiters could take all threads, and
   * block the calls that the holder needs to finish its work.
   */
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
