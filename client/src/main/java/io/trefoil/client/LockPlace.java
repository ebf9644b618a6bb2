package io.trefoil.client;

import io.trefoil.client.http.Transport;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A waiter's place in the queue of a lock: a key that expires, and whose name ends in a rising
 * ticket number.
 *
 * <p>The place has its own thread for renewals. If the waiter's thread renewed it, a slow listing
 * could let the place expire. That would make the next waiter list the queue as well, and so on
 * down the queue.
 */
final class LockPlace {

  /**
   * How long a dead waiter keeps its place. A live waiter whose renewal is late creates the same
   * key again, and so keeps its position.
   */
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

  /**
   * Renews the place until the waiter leaves, and then deletes it. Failures are ignored, because
   * the waiter's own requests run into them too, and report them.
   */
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
