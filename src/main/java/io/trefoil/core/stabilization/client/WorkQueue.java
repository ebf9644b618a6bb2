package io.trefoil.core.stabilization.client;

import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.RetryDue;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;

/// The partitions that wait for a comparison, by their kind of work. Of those that may differ, the
/// incomplete ones come first, because votes depend on them. A partition is in one queue at most.
public final class WorkQueue {

  /// How long a partition waits when none of its sources can be reached, or while a co-voter copies
  /// it from here.
  static final Duration RETRY = Duration.ofMillis(500);

  /// How long a restarted voter counts as catching up after it has begun with a replica.
  private static final Duration CATCHING_UP = Duration.ofSeconds(2);

  /// The kinds of comparisons, the most urgent first.
  public static final List<WorkKind> KINDS =
      List.of(WorkKind.MISSING, WorkKind.DIFFERING, WorkKind.SCRUB);

  private final SequencedSet<Integer> missing = new LinkedHashSet<>();
  private final SequencedSet<Integer> incomplete = new LinkedHashSet<>();
  private final SequencedSet<Integer> outOfSync = new LinkedHashSet<>();
  private final SequencedSet<Integer> scrub = new LinkedHashSet<>();
  private final Map<Integer, Long> postponed = new LinkedHashMap<>();

  /// Partitions that differ although they count as in sync: their pending keys have overflowed.
  BitSet overflowed = new BitSet();

  long catchingUpUntilNanos = Long.MIN_VALUE;

  /// A restarted voter fetches what it has missed, so overflowed partitions need no prompt.
  public void catchingUp(StabilizationTurn turn) {
    catchingUpUntilNanos = turn.nanos() + CATCHING_UP.toNanos();
  }

  /// Puts a partition at the end of the queue that fits its state, unless it waits there already.
  public void add(SyncState state) {
    WorkKind kind = kindOf(state);
    SequencedSet<Integer> place = place(kind, state.isComplete());
    if (!state.needsComparison()) {
      remove(state.partition);
    } else if (!place.contains(state.partition)) {
      remove(state.partition);
      place.add(state.partition);
    }
  }

  WorkKind kindOf(SyncState state) {
    if (state.set.isMoving()) {
      return WorkKind.MISSING;
    }
    return state.isInSync() && !overflowed.get(state.partition)
        ? WorkKind.SCRUB
        : WorkKind.DIFFERING;
  }

  private SequencedSet<Integer> place(WorkKind kind, boolean isComplete) {
    if (kind == WorkKind.DIFFERING) {
      return isComplete ? outOfSync : incomplete;
    }
    return kind == WorkKind.MISSING ? missing : scrub;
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
    missing.remove(partition);
    incomplete.remove(partition);
    outOfSync.remove(partition);
    scrub.remove(partition);
    postponed.remove(partition);
  }

  /// Whether there is something of a kind to work on now.
  boolean has(WorkKind kind) {
    return !place(kind, incomplete.isEmpty()).isEmpty();
  }

  /// Takes the next partition of a kind that it [#has].
  int take(WorkKind kind) {
    return place(kind, incomplete.isEmpty()).removeFirst();
  }

  /// All partitions that wait, the postponed ones too.
  Stream<Integer> all() {
    return Stream.of(missing, incomplete, outOfSync, scrub, postponed.keySet())
        .flatMap(Set::stream);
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
