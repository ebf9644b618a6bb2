package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Adapts a bulk job, such as an import, to the speed of the cluster. Thread-safe.
 *
 * <p>The throttle limits the number of operations in flight, and derives the size of a batch from
 * that limit. The job calls {@link #acquire} before each batch and {@link #release} after it, and
 * passes the throttle to {@link Transport#batch(java.util.List, boolean, Throttle)}, which reports
 * every answer to it.
 *
 * <p>The limit follows TCP's congestion control (RFC 5681): additive increase, multiplicative
 * decrease (AIMD).
 *
 * <ul>
 *   <li>It starts small. Until a node first refuses work, quick answers double it per round trip
 *       (slow start). Other answers add {@link #STEP} per round trip.
 *   <li>A refusal or a slow answer halves it. Requests that were sent before the last decrease do
 *       not halve it again, because they report the same congestion.
 * </ul>
 */
public final class Throttle {
  private static final int INITIAL_LIMIT = 32;
  private static final int MIN_LIMIT = 4;
  private static final int STEP = 8;

  /**
   * A small limit is split into this many batches: enough to keep several nodes busy, and few
   * enough that slow nodes do not spend their time on HTTP.
   */
  private static final int BATCHES = 4;

  /**
   * An answer that takes longer is slow. This is half of a batch's timeout. A starved node stalls
   * for a second or two however small the load is, and that must not count as congestion.
   */
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(4);

  /** After an answer within this time, twice the load is still far from slow. */
  private static final long QUICK_NANOS = SLOW_NANOS / 8;

  /** For how long after a refusal the cluster counts as overloaded. */
  private static final long OVERLOAD_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final int maxRequests;
  private final int maxBatchSize;
  private final LongSupplier nanoTime;

  @GuardedBy("this")
  private double limit;

  @GuardedBy("this")
  private long inFlight;

  @GuardedBy("this")
  private boolean wasRefused;

  @GuardedBy("this")
  private long refusedAt;

  @GuardedBy("this")
  private long decreasedAt;

  @GuardedBy("this")
  private long progressAt;

  /**
   * Creates the throttle for a job that begins now.
   *
   * @param maxRequests the most batches that the job sends at the same time, at least 1
   * @param maxBatchSize the most operations in one batch, at least 1
   */
  public Throttle(int maxRequests, int maxBatchSize) {
    this(maxRequests, maxBatchSize, System::nanoTime);
  }

  Throttle(int maxRequests, int maxBatchSize, LongSupplier nanoTime) {
    this.maxRequests = maxRequests;
    this.maxBatchSize = maxBatchSize;
    this.nanoTime = nanoTime;
    this.progressAt = nanoTime.getAsLong();
    this.decreasedAt = progressAt;
    setLimit(INITIAL_LIMIT);
  }

  /** The most batches that the job sends at the same time. */
  public int maxRequests() {
    return maxRequests;
  }

  /** How many operations the next batch should have; at least 1. */
  public synchronized int batchSize() {
    return Math.max(1, Math.min(maxBatchSize, (int) limit / Math.min(BATCHES, maxRequests)));
  }

  /**
   * Waits until this many more operations fit under the limit, or none is in flight.
   *
   * @throws InterruptedException if the thread is interrupted; nothing is acquired then
   */
  public synchronized void acquire(int operations) throws InterruptedException {
    while (inFlight > 0 && inFlight + operations > limit) {
      wait();
    }
    inFlight += operations;
  }

  /** Records that operations which were acquired have ended. */
  public synchronized void release(int operations) {
    inFlight -= operations;
    notifyAll();
  }

  /** Whether a node has refused work of this job for overload within the last five seconds. */
  public synchronized boolean isOverloaded() {
    return wasRefused && nanoTime.getAsLong() - refusedAt < OVERLOAD_NANOS;
  }

  /** The time since a node last completed an operation of this job, or since the job began. */
  public synchronized Duration sinceProgress() {
    return Duration.ofNanos(nanoTime.getAsLong() - progressAt);
  }

  /**
   * Records the answer to a batch.
   *
   * @param sentAt the {@link System#nanoTime} at which the request was sent
   * @param completed how many of its operations need no retry
   */
  synchronized void answered(long sentAt, int completed) {
    long now = nanoTime.getAsLong();
    if (completed > 0) {
      progressAt = now;
    }
    if (now - sentAt > SLOW_NANOS) {
      decrease(sentAt);
    } else if (sentAt - decreasedAt >= 0) {
      boolean isSlowStart = !wasRefused && now - sentAt < QUICK_NANOS;
      setLimit(limit + (isSlowStart ? completed : STEP * Math.min(1, completed / limit)));
      notifyAll();
    }
  }

  /** Records that a request sent at this time was refused for overload, wholly or in part. */
  synchronized void refused(long sentAt) {
    wasRefused = true;
    refusedAt = nanoTime.getAsLong();
    decrease(sentAt);
  }

  /**
   * A job with large values has far fewer operations in flight than the limit allows. Halving only
   * the limit would not slow such a job down.
   */
  @GuardedBy("this")
  private void decrease(long sentAt) {
    if (sentAt - decreasedAt >= 0) {
      decreasedAt = nanoTime.getAsLong();
      setLimit(Math.min(limit, inFlight) / 2);
    }
  }

  @GuardedBy("this")
  private void setLimit(double wanted) {
    limit = Math.min(Math.max(wanted, MIN_LIMIT), (double) maxRequests * maxBatchSize);
  }
}
