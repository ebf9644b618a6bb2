package io.trefoil.client.http;

import java.time.Duration;

/**
 * How long calls of one kind take at one node, and how much of that they wait for each other.
 * Thread-safe. A race can lose a sample, which does no harm.
 *
 * <p>All times are nanoseconds, and points in time are values of {@link System#nanoTime}.
 */
final class Latencies {

  /** After this time the shortest latency is replaced, because the path may have become longer. */
  private static final long LIFETIME = Duration.ofSeconds(10).toNanos();

  /** Each sample moves the median by this part of it. */
  private static final int STEPS = 32;

  private record Sample(long nanos, long at) {}

  /** Stands for a call that has waited for no other one. */
  private volatile Sample shortest = new Sample(0, System.nanoTime() - 2 * LIFETIME);

  /** Unlike a mean, it is not moved by a few slow keys. */
  private volatile long median;

  void add(long nanos, long now) {
    long before = isKnown(now) ? median : nanos;
    median = before + Long.signum(nanos - before) * (before / STEPS);
    Sample known = shortest;
    if (nanos < known.nanos || now - known.at >= LIFETIME) {
      shortest = new Sample(nanos, now);
    }
  }

  /** The median; 0 if there have been no calls lately. */
  long usual(long now) {
    return isKnown(now) ? median : 0;
  }

  /**
   * The part of the usual latency that is spent waiting, from 0 to 1. The rest is due to distances
   * and disks. It is 1 if there have been no calls lately.
   */
  double waitingShare(long now) {
    return isKnown(now) ? Math.max(0, 1 - (double) shortest.nanos / Math.max(1, median)) : 1;
  }

  private boolean isKnown(long now) {
    return now - shortest.at < 2 * LIFETIME;
  }
}
