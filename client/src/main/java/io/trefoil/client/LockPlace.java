package io.trefoil.client;

import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A waiter's place in the queue of a lock: a key that expires, named by a rising ticket.
 *
 * <p>A thread of its own renews it. If a slow listing let a place expire, the next waiter would
 * list the queue too, and so on.
 */
final class LockPlace {

  /** How long a dead waiter keeps its place. A late one gets the same place again. */
  private static final Duration LIFE = Duration.ofSeconds(10);

  private static final WriteOptions TTL = WriteOptions.defaults().ttl(LIFE);

  private static final long RENEWAL_MILLIS = 3_000;

  final String key;
  private final Lock lock;
  private final CountDownLatch left = new CountDownLatch(1);
  private final Thread keeper = Transport.newThread(this::keep);

  private LockPlace(Lock lock, String key) {
    this.lock = lock;
    this.key = key;
  }

  /** The ticket is the fencing token of the queue's own key, which rises even after its expiry. */
  static LockPlace take(Lock lock, Trefoil store) {
    String queue = lock.key + Lock.QUEUE;
    long ticket = store.put(queue, "", TTL).fencingToken();
    var place = new LockPlace(lock, queue + HexFormat.of().toHexDigits(ticket));
    store.put(place.key, lock.holder, TTL);
    place.keeper.start();
    return place;
  }

  /** Deletes the key after its last renewal, and waits a while for that. */
  void leave() {
    left.countDown();
    try {
      keeper.join(RENEWAL_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Failures are not told: the waiter's own requests meet them, too. */
  private void keep() {
    try {
      Duration pause = Duration.ZERO;
      Duration nextPause = Duration.ZERO;
      while (!left.await(RENEWAL_MILLIS + pause.toMillis(), TimeUnit.MILLISECONDS)) {
        long begun = System.nanoTime();
        pause = nextPause;
        WriteOptions longer = WriteOptions.defaults().ttl(LIFE.plus(pause.multipliedBy(2)));
        lock.store.run(Operation.put(key, Value.of(lock.holder)).with(longer));
        nextPause = LockWaiter.restAfter(begun);
      }
      lock.store.run(Operation.delete(key));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
