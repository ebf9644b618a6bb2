package io.trefoil.client.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * Gives the writes of one client their Idempotency-Keys (docs/internals/protocols/registers.md,
 * "Sessions"). Thread-safe.
 *
 * <p>A key remembers only the last write of each session. So a write takes the lowest session in
 * which none of its keys has an open write. Most writes get the first one.
 */
final class Sessions {
  /**
   * It is not static, because a native executable could then have the same one in all its
   * processes.
   */
  private final String prefix =
      "trefoil-session:" + UUID.randomUUID().toString().replace("-", "").substring(0, 26);

  /** For each key with open writes, their sessions. */
  @GuardedBy("this")
  private final Map<String, BitSet> open = new HashMap<>();

  @GuardedBy("this")
  private long sequence;

  /** Runs a write of these keys, with all its retries, and passes it its Idempotency-Key. */
  <T> T run(Collection<String> keys, Function<String, T> write) {
    int session;
    long number;
    synchronized (this) {
      BitSet taken = new BitSet();
      List<BitSet> ofKeys = new ArrayList<>();
      for (String key : keys) {
        ofKeys.add(open.computeIfAbsent(key, any -> new BitSet()));
      }
      ofKeys.forEach(taken::or);
      session = taken.nextClearBit(0);
      ofKeys.forEach(each -> each.set(session));
      number = ++sequence;
    }
    try {
      return write.apply(prefix + "." + session + ":" + number);
    } finally {
      end(keys, session);
    }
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
