package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Gives the writes of one client their Idempotency-Keys (docs/internals/registers.md, "Applying a
 * change once"). Thread-safe.
 *
 * <p>A key remembers only the last write of each session. So a write takes the lowest session in
 * which none of its keys has an open write. Most writes get the first one.
 *
 * <p>A process may be copied from a snapshot. If two copies sent the same Idempotency-Key, one
 * write would be taken for a retry, and acknowledged without being done. So the sessions get new
 * names when the process has stood still for a second, by the wall clock, which goes on while a
 * snapshot rests. A pulse tells that from a second without writes, because each name costs every
 * key that it writes a stored outcome. Copies that begin sooner still differ in their numbers,
 * which count nanoseconds. At worst, one then supersedes a write of the other, whose outcome is
 * reported as unknown.
 */
final class Sessions {
  private static final long MAX_PAUSE_MILLIS = 1_000;

  /** Names are also replaced after a minute, so that copies share none for longer. */
  private static final long MAX_AGE_NANOS = 60_000_000_000L;

  private static final long PULSE_MILLIS = MAX_PAUSE_MILLIS / 4;

  private final InstantSource wallClock;
  private final LongSupplier nanoTime;
  private final Executor threads;

  /** Empty if the next write must draw a new one. */
  @GuardedBy("this")
  private String prefix = "";

  @GuardedBy("this")
  private long drawnNanos;

  @GuardedBy("this")
  private long lastPulseMillis;

  @GuardedBy("this")
  private boolean hasPulse;

  /** For each key with open writes, their sessions. */
  @GuardedBy("this")
  private final Map<String, BitSet> open = new HashMap<>();

  @GuardedBy("this")
  private long sequence;

  Sessions(InstantSource wallClock, LongSupplier nanoTime, Executor threads) {
    this.threads = threads;
    this.nanoTime = nanoTime;
    this.wallClock = wallClock;
  }

  /** Runs a write of these keys, with all its retries, and passes it its Idempotency-Key. */
  <T> T run(Collection<String> keys, Function<String, T> write) {
    int session;
    String name;
    synchronized (this) {
      BitSet taken = new BitSet();
      List<BitSet> ofKeys = new ArrayList<>();
      for (String key : keys) {
        ofKeys.add(open.computeIfAbsent(key, any -> new BitSet()));
      }
      ofKeys.forEach(taken::or);
      session = taken.nextClearBit(0);
      ofKeys.forEach(each -> each.set(session));
      name = next(session);
    }
    try {
      return write.apply(name);
    } finally {
      end(keys, session);
    }
  }

  @GuardedBy("this")
  private String next(int session) {
    long nanos = nanoTime.getAsLong();
    if (!isNameGood()) {
      prefix = "trefoil-session:" + UUID.randomUUID().toString().replace("-", "").substring(0, 26);
      drawnNanos = nanos;
      sequence = 0;
    }
    if (!hasPulse) {
      hasPulse = true;
      threads.execute(this::keepPulsing);
    }
    sequence = Math.max(sequence + 1, nanos - drawnNanos);
    return prefix + "." + session + ":" + sequence;
  }

  /** Notes that the process runs, and gives up the name if it has stood still or is too old. */
  @GuardedBy("this")
  private boolean isNameGood() {
    long millis = wallClock.millis();
    if (Math.abs(millis - lastPulseMillis) >= MAX_PAUSE_MILLIS
        || Math.abs(nanoTime.getAsLong() - drawnNanos) >= MAX_AGE_NANOS) {
      prefix = "";
    }
    lastPulseMillis = millis;
    return !prefix.isEmpty();
  }

  private void keepPulsing() {
    try {
      while (pulse()) {
        Thread.sleep(PULSE_MILLIS);
      }
    } catch (InterruptedException closed) {
      // The client is closed.
    }
  }

  /** Returns whether the pulse must go on. It ends with the name. */
  synchronized boolean pulse() {
    hasPulse = isNameGood();
    return hasPulse;
  }

  private synchronized void end(Collection<String> keys, int session) {
    for (String key : keys) {
      open.computeIfPresent(
          key,
          (same, sessions) -> {
            sessions.clear(session);
            return sessions.isEmpty() ? null : sessions;
          });
    }
  }
}
