package io.trefoil.client;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this client may begin its next update of one key, so that several clients share a
 * busy key fairly.
 *
 * <p>A client that has just written the key would usually win the next race too, and could starve
 * the others. So after a successful update of a contended key, the client pauses for two to four
 * times as long as the update took. A client that loses retries at once. With more clients, updates
 * take longer, so the pauses grow. All times are in nanoseconds, on {@link System#nanoTime}.
 */
final class UpdatePace {

  /**
   * A client that always wins never sees that others are trying. So it pauses this long after each
   * {@link #STREAK} of continuous updates.
   */
  static final long GAP = TimeUnit.MILLISECONDS.toNanos(100);

  static final long STREAK = TimeUnit.SECONDS.toNanos(1);

  /**
   * After this many updates without a write by another client, the key no longer counts as
   * contended.
   */
  static final int CALM = 16;

  private @Nullable String version;
  private int restsLeft;
  private long endedAt;
  private long busySince;
  private long rest;

  UpdatePace(long now) {
    endedAt = now;
    busySince = now;
  }

  /** How long the next update should still wait; not positive if it may begin. */
  long restLeft(long now) {
    return endedAt + rest - now;
  }

  /**
   * Records the version that an attempt has read; empty text if the key has no value. A version
   * that this client has not seen or written last shows that another client writes the key.
   */
  void found(String current) {
    if (version != null && !version.equals(current)) {
      restsLeft = CALM;
    }
    version = current;
  }

  /**
   * Records a successful update, which began at {@code begun} with its first attempt, and chooses
   * the pause after it.
   */
  void won(String written, long begun, long now) {
    if (begun - endedAt >= GAP) {
      busySince = begun;
    }
    long fair = (long) ((now - begun) * ThreadLocalRandom.current().nextDouble(2, 4));
    rest = restsLeft > 0 ? fair : 0;
    if (begun - busySince >= STREAK) {
      rest = Math.max(rest, GAP);
      busySince = now;
    }
    restsLeft = Math.max(0, restsLeft - 1);
    version = written;
    endedAt = now;
  }
}
