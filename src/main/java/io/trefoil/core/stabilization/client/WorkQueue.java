package io.trefoil.core.stabilization.client;

import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.RetryDue;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/// The order in which partitions are worked on. Incomplete ones come first, because votes depend on
/// them. Then come those that are not in sync, and last those that are only compared again as a
/// check. A partition is in one queue at most.
public final class WorkQueue {

  /// How long a partition waits when none of its sources can be reached, or while a co-voter copies
  /// it from here.
  static final Duration RETRY = Duration.ofMillis(500);

  private final SequencedSet<Integer> incomplete = new LinkedHashSet<>();
  private final SequencedSet<Integer> outOfSync = new LinkedHashSet<>();
  private final SequencedSet<Integer> scrub = new LinkedHashSet<>();
  private final Map<Integer, Long> postponed = new LinkedHashMap<>();

  /// Puts a partition at the end of the queue that fits its state.
  public void add(SyncState state) {
    remove(state.partition);
    if (state.needsComparison()) {
      SequencedSet<Integer> place =
          state.isInSync() ? scrub : state.isComplete() ? outOfSync : incomplete;
      place.add(state.partition);
    }
  }

  /// Takes a partition out of the queues for a while. One that waits already does not wait longer,
  /// or a co-voter that asks all the time would keep it waiting.
  public void postpone(int partition, StabilizationTurn turn) {
    if (postponed.containsKey(partition)) {
      return;
    }
    remove(partition);
    if (postponed.isEmpty()) {
      turn.wake(new RetryDue(), RETRY);
    }
    postponed.put(partition, turn.nanos() + RETRY.toNanos());
  }

  /// Removes a partition.
  public void remove(int partition) {
    incomplete.remove(partition);
    outOfSync.remove(partition);
    scrub.remove(partition);
    postponed.remove(partition);
  }

  /// Whether there is nothing to work on now.
  boolean isEmpty() {
    return incomplete.isEmpty() && outOfSync.isEmpty() && scrub.isEmpty();
  }

  /// Takes the next partition.
  Optional<Integer> poll() {
    for (SequencedSet<Integer> place : List.of(incomplete, outOfSync, scrub)) {
      if (!place.isEmpty()) {
        return Optional.of(place.removeFirst());
      }
    }
    return Optional.empty();
  }

  /// Puts back the partitions that have waited long enough.
  public void retry(SyncTable table, StabilizationTurn turn) {
    List<Integer> due =
        postponed.entrySet().stream()
            .takeWhile(waiting -> waiting.getValue() <= turn.nanos())
            .map(Map.Entry::getKey)
            .toList();
    for (int partition : due) {
      postponed.remove(partition);
      table.find(partition).ifPresent(this::add);
    }
    postponed.values().stream()
        .findFirst()
        .map(at -> Duration.ofNanos(at - turn.nanos()))
        .ifPresent(wait -> turn.wake(new RetryDue(), wait));
  }
}
