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

/// Schedules comparisons that no change of voters or restart has triggered.
///
/// The *scrub* reads each replica from disk and compares it once per interval, one partition after
/// the other, because a disk does not report that it has silently lost data. A replica counts as
/// fully replicated during its scrub, unless a difference is found.
///
/// Partitions whose pending keys have overflowed are compared much sooner, because nothing else
/// repairs the keys that were dropped from the list.
public final class Scrubber {

  /// The time until the next attempt while this node votes for no partition.
  private static final Duration IDLE = Duration.ofSeconds(10);

  /// How often to look for overflowed partitions, independent of the scrub's interval.
  private static final Duration OVERFLOW_EVERY = Duration.ofSeconds(1);

  private final Duration every;
  private final SyncTable table;
  private final WorkQueue queue;
  private final LocalReplicas local;
  private final ClusterDirectory directory;
  private int last = -1;
  private boolean isResumed;

  /// @param every the interval in which each partition is scrubbed once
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

  /// The partition whose scrub was started last; -1 if there was none.
  public int last() {
    return last;
  }

  /// Makes the scrub continue after the partition at which the previous run stopped. The next
  /// partition is scrubbed right at the start, so the scrub makes progress even on a node that
  /// restarts often.
  public void resumeBehind(int partition) {
    last = partition;
    isResumed = true;
  }

  /// Sets the first alarms. Call this once, when the node has started.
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

  /// Discards the checksums of the next partition and queues it, so that its comparison reads the
  /// disk. A closed cluster is not scrubbed, because that would disturb the pages of its restore.
  public void scrubDue(StabilizationTurn turn) {
    table
        .following(last)
        .filter(_ -> !directory.isClosed())
        .ifPresent(
            state -> {
              last = state.partition;
              scrubFromDisk(state);
            });
    wakeForScrub(turn);
  }

  /// Scrubs all replicas now.
  public void scrubAll() {
    for (int partition = 0; partition < directory.partitions(); partition++) {
      table.find(partition).ifPresent(this::scrubFromDisk);
    }
  }

  private void scrubFromDisk(SyncState state) {
    table.forgetSums(state);
    scrub(state);
  }

  /// Queues the overflowed partitions whose voters are all reachable and have disk space.
  ///
  /// Nothing is queued while other replicas that may differ are still waiting, or while a restarted
  /// voter is fetching what it missed anyway. A partition usually needs two comparisons: one after
  /// which the missing keys are fetched, and one that finds the replicas equal and ends the
  /// overflow.
  public void overflowDue(StabilizationTurn turn) {
    turn.wake(new OverflowDue(), OVERFLOW_EVERY);
    if (!queue.has(WorkKind.DIFFERING) && turn.nanos() >= queue.catchingUpUntilNanos) {
      queue.toCompare = local.toCompare();
      queue.toCompare.stream()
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
