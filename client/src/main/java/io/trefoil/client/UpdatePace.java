package io.trefoil.client;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * When one client may begin its next update of one key. The winner rests, and losers do not: so the
 * key goes round, and the more clients want it, the less often each one asks. All times are those
 * of {@link System#nanoTime}.
 */
final class UpdatePace {

  /** A client that always wins sees no rival. So it leaves this gap after each {@link #STREAK}. */
  static final long GAP = TimeUnit.MILLISECONDS.toNanos(100);

  static final long STREAK = TimeUnit.SECONDS.toNanos(1);

  /** After so many updates without a sign of others, the client has the key to itself. */
  static final int CALM = 16;

  private String version;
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

  /** An attempt has read this version; empty text for no value. */
  void found(String current) {
    if (version != null && !version.equals(current)) {
      restsLeft = CALM;
    }
    version = current;
  }

  /** An update, with all its attempts, has written this version. */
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
