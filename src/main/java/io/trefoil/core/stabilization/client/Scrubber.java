package io.trefoil.core.stabilization.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.LocalCopies;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.OverflowDue;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.ScrubDue;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Has every partition compared again at regular intervals, one after another, because a disk does
/// not report silent corruption. A partition keeps its state until a difference is found.
/// Partitions whose pending keys have overflowed are compared sooner.
public final class Scrubber {

  /// The wait while there is nothing to compare.
  private static final Duration IDLE = Duration.ofSeconds(10);

  /// How often overflowed partitions are looked for, however rare the scrub is.
  private static final Duration OVERFLOW_EVERY = Duration.ofSeconds(1);

  /// How many overflowed partitions are compared at once while none of them becomes equal.
  private static final int FEWEST_OVERFLOWED = 8;

  /// How many are compared next for each one that has become equal. So the pace grows with success.
  private static final int MORE_PER_EQUAL = 8;

  private final Duration every;
  private final SyncTable table;
  private final WorkQueue queue;
  private final LocalCopies local;
  private final Predicate<NodeId> isReachable;
  private int last = -1;
  private int overflowedBefore;
  private int firstOverflowed;

  public Scrubber(
      Duration every,
      SyncTable table,
      WorkQueue queue,
      LocalCopies local,
      Predicate<NodeId> isReachable) {
    this.every = every;
    this.local = local;
    this.isReachable = isReachable;
    this.table = table;
    this.queue = queue;
  }

  /// Sets the first alarms.
  public void start(StabilizationTurn turn) {
    wakeForScrub(turn);
    turn.wake(new OverflowDue(), OVERFLOW_EVERY);
  }

  private void wakeForScrub(StabilizationTurn turn) {
    int count = table.count();
    turn.wake(new ScrubDue(), count == 0 ? IDLE : every.dividedBy(count));
  }

  /// Queues the next partition for comparison.
  public void scrubDue(StabilizationTurn turn) {
    table
        .following(last)
        .ifPresent(
            state -> {
              last = state.partition;
              table.forgetSums(state);
              scrub(state);
            });
    wakeForScrub(turn);
  }

  /// Queues some of the partitions that overflowed while a voter was away.
  ///
  /// A copy that lacks keys needs two comparisons: one to fetch them, and one to find it equal. So
  /// the second half of these partitions is queued again the next time. The first half is passed
  /// even if it is still overflowed, or partitions that are written all the time would block the
  /// others.
  public void overflowDue(StabilizationTurn turn) {
    turn.wake(new OverflowDue(), OVERFLOW_EVERY);
    BitSet overflowed = local.overflowed();
    int equal = overflowedBefore - overflowed.cardinality();
    overflowedBefore = overflowed.cardinality();
    List<SyncState> next =
        IntStream.concat(
                overflowed.stream().filter(partition -> partition >= firstOverflowed),
                overflowed.stream().filter(partition -> partition < firstOverflowed))
            .mapToObj(table::find)
            .flatMap(Optional::stream)
            .filter(state -> state.set.all().stream().allMatch(isReachable))
            .limit(Math.max(FEWEST_OVERFLOWED, MORE_PER_EQUAL * equal))
            .toList();
    next.forEach(this::scrub);
    firstOverflowed = next.isEmpty() ? 0 : next.get(next.size() / 2).partition;
  }

  private void scrub(SyncState state) {
    state.scrub();
    queue.add(state);
  }
}
