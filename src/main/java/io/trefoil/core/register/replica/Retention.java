package io.trefoil.core.register.replica;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredOutcome;
import io.trefoil.core.ring.RingPosition;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;

/// Decides when a stored outcome may be forgotten: when its time has come, by the cluster's time.
///
/// A wrong clock must not end it early. So whenever this node has reason for doubt, it forgets
/// nothing for one whole period, by its monotonic clock. That holds for all keys after its start,
/// and after its time has jumped forward (!). It holds for one key after it has learned of an
/// outcome that a slow clock may have stamped (!).
public final class Retention {

  /// A stamp may be early by a tenth of the period, which has room for that.
  private static final int TOLERANCE_DIVISOR = 10;

  /// The doubt about further keys becomes doubt about all.
  private static final int MAX_DOUBTED = 16_384;

  private final HybridClock clock;
  private final long periodMillis;
  private final Set<Rule> rules;

  /// How far the cluster's time was ahead of the monotonic clock at the last look.
  private long leadMillis = Long.MIN_VALUE;

  private long steadySinceMillis;

  /// Since when a key is in doubt, by the hash that it shares with its rows; the oldest first.
  private final SequencedMap<Long, Long> doubted = new LinkedHashMap<>();

  /// @param period how long an outcome is kept
  public Retention(HybridClock clock, Duration period, Set<Rule> rules) {
    this.clock = clock;
    this.periodMillis = period.toMillis();
    this.rules = rules;
  }

  /// Until when an outcome of that time is kept; both are milliseconds since 1970.
  public long endMillis(long wallMillis) {
    return Math.min(wallMillis + periodMillis, HybridTimestamp.LAST_MILLIS);
  }

  /// Looks at the clocks. This must happen about every second, or drift looks like a jump.
  public void observe(Now now) {
    long lead = clock.wallMillis(now) - now.millis();
    if (lead > leadMillis + HybridClock.MAX_AHEAD_MILLIS) {
      steadySinceMillis = now.millis();
    }
    leadMillis = lead;
    while (!doubted.isEmpty()
        && (doubted.size() > MAX_DOUBTED
            || doubted.firstEntry().getValue() + periodMillis <= now.millis())) {
      steadySinceMillis = Math.max(steadySinceMillis, doubted.pollFirstEntry().getValue());
    }
  }

  /// This node learns of a later dedup state of a key. What is new in it should have nearly the
  /// whole period left. If not, either this node had missed it, or its proposer's clock was behind.
  public void learn(Key key, DedupState known, DedupState next, Now now) {
    if (next.outcomes().isEmpty() && next.tableUntilMillis() == 0) {
      return;
    }
    long expected = endMillis(clock.wallMillis(now)) - periodMillis / TOLERANCE_DIVISOR;
    long tableUntil = next.tableUntilMillis();
    boolean looksOld = tableUntil > known.tableUntilMillis() && tableUntil < expected;
    for (StoredOutcome each : next.outcomes()) {
      looksOld = looksOld || each.untilMillis() < expected && !known.outcomes().contains(each);
    }
    if (looksOld && rules.contains(Rule.DISTRUST_OLD_STAMPS)) {
      doubted.putLast(hashOf(key), now.millis());
      observe(now);
    }
  }

  private static long hashOf(Key key) {
    return RingPosition.hash(IdempotencyRow.placementOf(key));
  }

  /// The same outcome, kept for a whole period from now at least.
  public StoredOutcome renewed(StoredOutcome outcome, Now now) {
    long until = Math.max(outcome.untilMillis(), endMillis(clock.wallMillis(now)));
    return new StoredOutcome(outcome.idempotency(), outcome.fingerprint(), until, outcome.result());
  }

  /// Whether what is kept until that time may be forgotten; true for 0.
  public boolean isOver(Key key, long untilMillis, Now now) {
    return leftMillis(key, untilMillis, now) <= 0;
  }

  /// How long it must still be kept; 0 or less if it need not.
  long leftMillis(Key key, long untilMillis, Now now) {
    if (untilMillis == 0) {
      return 0;
    }
    observe(now);
    long left = untilMillis - clock.wallMillis(now);
    long since =
        doubted.isEmpty()
            ? steadySinceMillis
            : Math.max(steadySinceMillis, doubted.getOrDefault(hashOf(key), Long.MIN_VALUE));
    return rules.contains(Rule.DISTRUST_CLOCK_JUMPS)
        ? Math.max(left, since + periodMillis - now.millis())
        : left;
  }
}
