package io.trefoil.core.stabilization.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.OverflowDue;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.ScrubDue;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.Optional;

/// Has every partition compared again at regular intervals, one after another, because a disk does
/// not report silent corruption. A partition keeps its state until a difference is found.
/// Partitions whose pending keys have overflowed are compared sooner.
public final class Scrubber {

  /// The wait while there is nothing to compare.
  private static final Duration IDLE = Duration.ofSeconds(10);

  /// How often overflowed partitions are looked for, however rare the scrub is.
  private static final Duration OVERFLOW_EVERY = Duration.ofSeconds(1);

  private final Duration every;
  private final SyncTable table;
  private final WorkQueue queue;
  private final LocalReplicas local;
  private final ClusterDirectory directory;
  private int last = -1;
  private boolean isResumed;

  public Scrubber(
      Duration every,
      SyncTable table,
      WorkQueue queue,
      LocalReplicas local,
      ClusterDirectory directory) {
    this.every = every;
    this.local = local;
    this.directory = directory;
    this.table = table;
    this.queue = queue;
  }

  /// The partition that was scrubbed last; -1 if none was.
  public int last() {
    return last;
  }

  /// Goes on where the last run stopped. The first step is at the start, so even the shortest runs
  /// get on.
  public void resumeBehind(int partition) {
    last = partition;
    isResumed = true;
  }

  /// Sets the first alarms.
  public void start(StabilizationTurn turn) {
    if (isResumed) {
      scrubDue(turn);
    } else {
      wakeForScrub(turn);
    }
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

  /// Queues the partitions that overflowed while a voter was away, once the last ones have had
  /// their slot. A replica that lacks keys needs two slots: to fetch them, and to be found equal.
  public void overflowDue(StabilizationTurn turn) {
    turn.wake(new OverflowDue(), OVERFLOW_EVERY);
    if (!queue.has(WorkKind.DIFFERING) && turn.nanos() >= queue.catchingUpUntilNanos) {
      queue.overflowed = local.overflowed();
      queue.overflowed.stream()
          .mapToObj(table::find)
          .flatMap(Optional::stream)
          .filter(state -> state.set.all().stream().allMatch(this::canCatchUp))
          .forEach(this::scrub);
    }
  }

  private boolean canCatchUp(NodeId voter) {
    return directory.isReachable(voter) && !directory.isFull(voter);
  }

  private void scrub(SyncState state) {
    state.scrub();
    queue.add(state);
  }
}
