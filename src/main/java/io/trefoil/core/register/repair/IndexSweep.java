package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Expiry;
import io.trefoil.core.model.table.Indexed;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Reads what is due in one [section][Expiry] of the index, again and again.
///
/// A *pass* reads page by page in the order of time, and ends when it has reached the present. The
/// next page is read when the work on the previous one has ended.
///
/// The first page of a pass never waits for the pacer, so that a few keys are handled promptly
/// whatever else the node does. Further pages are paced like other background work. That alone
/// would let fast writers fill the disk. So for each record that is written to the section during a
/// pass, the sweep may read two keys without waiting for the pacer.
final class IndexSweep {

  /// How long after its time a key is handled. A client that waits for a lock usually replaces the
  /// expired value within this time, which saves a round.
  private static final Duration DELAY = Duration.ofSeconds(1);

  /// The pause between two passes grows by this much for each key of a page on which nothing could
  /// be done. Otherwise, while voters are down, the sweep would constantly read the same keys.
  private static final long NANOS_PER_IDLE_KEY = 100_000;

  /// The usual number of keys in a page. Pages grow up to [#LARGEST_PAGE] when writers are fast.
  private static final int PAGE = 256;

  private static final int LARGEST_PAGE = 4_096;

  /// Limits the values of a page, because the rounds for all of them are in memory at once.
  private static final int PAGE_BYTES = 2 << 20;

  /// What is done with a key that is due.
  @FunctionalInterface
  interface Work {

    /// @param stored without the bytes of its value
    /// @param overdueMillis how long the key had been due when the pass began; may be negative
    /// @param steps must be told of each task that is begun
    /// @return whether anything was done
    boolean begin(StoredRegister stored, long overdueMillis, KeySteps steps, RegisterTurn turn);
  }

  /// A section of the index, and how it is swept.
  ///
  /// @param requestId identifies the scans of the section
  /// @param offsetMillis what the section adds to its times
  /// @param pause the least time between two passes
  record Section(long requestId, long offsetMillis, Duration pause) {}

  private final Section section;
  private final HybridClock clock;
  private final KeySteps steps;
  private final Work work;

  /// To be called when the scan in progress ends.
  private Proposer.Ending reading = (_, _) -> {};

  /// The last key that the current pass has read; empty between two passes.
  private Optional<Expiry> after = Optional.empty();

  /// The place in the index that was due when the current pass began.
  private long begunMillis;

  /// How many keys the sweep must read to stay ahead of the writers.
  private long keysOwed;

  private long idleKeys;

  /// When the pause after the last pass ends, on the monotonic clock.
  private long restNanos = Long.MIN_VALUE;

  IndexSweep(Section section, HybridClock clock, Pacer pacer, Work work) {
    this.section = section;
    this.clock = clock;
    this.steps = new KeySteps(pacer, WorkKind.EXPIRY, new RegisterAlarm.SweepDue());
    this.work = work;
  }

  /// How many seconds the current pass is behind the keys that are due now; 0 between two passes.
  long backlog(Now now) {
    return after.map(at -> Math.max(0, dueMillis(now) - at.atMillis()) / 1_000).orElse(0L);
  }

  /// The last place in the index that is due.
  private long dueMillis(Now now) {
    return section.offsetMillis() + clock.wallMillis(now) - DELAY.toMillis();
  }

  /// Records that this voter was asked to store `count` records of the section, and reads the next
  /// page at once if the sweep has fallen a page behind.
  void written(int count, RegisterTurn turn) {
    keysOwed += 2L * count;
    if (after.isPresent() && keysOwed >= PAGE) {
      due(turn);
    }
  }

  /// Starts reading the next page, unless the sweep is pausing between passes, is still working on
  /// the previous page, or is held back by the pacer.
  void due(RegisterTurn turn) {
    if (turn.nanos() < restNanos
        || steps.isUnderWay()
        || after.isPresent() && keysOwed < PAGE && !steps.mayBegin(turn)) {
      return;
    }
    long untilMillis = dueMillis(turn.now());
    if (after.isEmpty()) {
      begunMillis = untilMillis;
      keysOwed = 0;
    }
    keysOwed = Math.min(keysOwed, LARGEST_PAGE);
    reading = steps.begin(turn);
    Optional<Expiry> from = after.or(() -> Expiry.before(section.offsetMillis()));
    var page = new Selection.ByExpiry(untilMillis, from, (int) Math.max(keysOwed, PAGE));
    turn.scan(section.requestId(), page, PAGE_BYTES);
  }

  /// Lets some keys overtake another sweep of the same section while that one is behind. After each
  /// pause, it reads one page of those that have become due since. What does not fit into the page
  /// is left to the other sweep, so this is never much work.
  ///
  /// @param urgent gives the filter for the keys that may overtake
  void overtake(IndexSweep slow, Supplier<Predicate<Key>> urgent, RegisterTurn turn) {
    if (slow.backlog(turn.now()) == 0 || turn.nanos() < restNanos || steps.isUnderWay()) {
      return;
    }
    Optional<Expiry> from =
        slow.after.filter(at -> at.atMillis() > begunMillis).or(() -> Expiry.before(begunMillis));
    begunMillis = dueMillis(turn.now());
    restNanos = turn.nanos() + section.pause().toNanos();
    reading = steps.begin(turn);
    var page = new Selection.ByExpiry(begunMillis, from, PAGE, urgent.get());
    turn.scan(section.requestId(), page, PAGE_BYTES);
  }

  /// Starts the work on a page. The store reads the registers after the index, so a key may have
  /// been written in between. If it is no longer due in this section, it is skipped.
  ///
  /// @param last whether the page ends the pass
  void scanned(List<StoredRegister> registers, boolean last, RegisterTurn turn) {
    Optional<Expiry> before = after;
    boolean hasWork = false;
    for (StoredRegister stored : registers) {
      long atMillis = Indexed.of(stored.register()).expiresAtMillis();
      if (atMillis > section.offsetMillis() && atMillis <= dueMillis(turn.now())) {
        after = Optional.of(new Expiry(atMillis, stored.key()));
        hasWork |= work.begin(stored, begunMillis - atMillis, steps, turn);
      }
    }
    keysOwed = Math.max(0, keysOwed - registers.size());
    idleKeys += hasWork ? 0 : registers.size();
    if (last || after.equals(before)) {
      after = Optional.empty();
      restNanos = turn.nanos() + section.pause().toNanos() + idleKeys * NANOS_PER_IDLE_KEY;
      idleKeys = 0;
    }
    reading.ended(!registers.isEmpty(), turn);
  }

  /// The scan has failed. It is tried again at the next tick.
  void unreadable(RegisterTurn turn) {
    reading.ended(false, turn);
  }
}
