package io.trefoil.client.http;

import java.time.Duration;

/**
 * How long calls of one kind take at one node, and how much of that they wait for each other.
 * Thread-safe. A race can lose a sample, which does no harm.
 *
 * <p>All times are nanoseconds, and points in time are values of {@link System#nanoTime}.
 */
final class Latencies {

  /** After such a pause, nothing is known any more. */
  private static final long LIFETIME = Duration.ofSeconds(20).toNanos();

  /**
   * The path may become longer. So the shortest latency gives way to one that is up to twice as
   * long after this time, to one that is four times as long after twice this time, and so on.
   */
  private static final long DOUBLING = Duration.ofSeconds(1).toNanos();

  /** A kind of call counts as ended if only others were made for this time. */
  private static final long IDLE = Duration.ofSeconds(1).toNanos();

  /** Each sample moves the median by this part of it. */
  private static final int STEPS = 32;

  private record Sample(long nanos, long at) {}

  /** The shortest recent latency. It is taken as that of a call that has not waited. */
  private volatile Sample shortest = new Sample(0, 0);

  // The median from sending to the answer, and the same with the time in the client's queue.
  // Unlike means, medians are not moved by a few slow keys.
  private volatile long medianUnderWay;
  private volatile long medianWithQueue;

  private volatile long lastAt = System.nanoTime() - LIFETIME;

  /** Records a call that was under way for so long, after it had queued in the client. */
  void add(long queued, long nanos, long now) {
    boolean isKnown = isKnown(now);
    medianUnderWay = isKnown ? towards(nanos, medianUnderWay) : nanos;
    medianWithQueue = isKnown ? towards(queued + nanos, medianWithQueue) : nanos;
    Sample known = shortest;
    if (!isKnown || nanos < known.nanos * Math.pow(2, (double) (now - known.at) / DOUBLING)) {
      shortest = new Sample(nanos, now);
    }
    lastAt = now;
  }

  private static long towards(long sample, long median) {
    return median + Long.signum(sample - median) * (median / STEPS);
  }

  /** The median time under way; 0 if there have been no calls lately. */
  long usual(long now) {
    return isKnown(now) ? medianUnderWay : 0;
  }

  /**
   * The part of the usual latency that is spent waiting, in the client or at the node, from 0 to 1.
   * The rest is due to distances and disks. It is 1 if there have been no calls lately.
   */
  double waitingShare(long now) {
    return isKnown(now)
        ? Math.max(0, 1 - (double) shortest.nanos / Math.max(1, medianWithQueue))
        : 1;
  }

  /** Whether other calls have gone on for a while after the last of these. */
  boolean haveEndedBefore(Latencies others) {
    return others.lastAt - lastAt > IDLE;
  }

  private boolean isKnown(long now) {
    return now - lastAt < LIFETIME;
  }
}
