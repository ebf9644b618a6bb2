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

/// The partitions that are waiting for a session. A partition is in at most one of four queues, or
/// is postponed. The queues, from the most urgent:
/// 1. Partitions that are moving ([WorkKind#MISSING]).
/// 2. Other replicas that are not complete, for example after a restart ([WorkKind#DIFFERING]).
/// 3. Complete replicas that may differ from another voter's (also [WorkKind#DIFFERING]).
/// 4. Replicas that are in sync, and are only being checked again ([WorkKind#SCRUB]).
public final class WorkQueue {

  /// How long a partition is postponed: after a failed session, while none of its sources is
  /// reachable, or while another voter is fetching it from here.
  static final Duration RETRY = Duration.ofMillis(500);

  /// How long a restarted voter is assumed to be catching up after it has begun to compare another
  /// partition.
  private static final Duration CATCHING_UP = Duration.ofSeconds(2);

  /// The kinds of work that sessions do, the most urgent first.
  public static final List<WorkKind> KINDS =
      List.of(WorkKind.MISSING, WorkKind.DIFFERING, WorkKind.SCRUB);

  private final SequencedSet<Integer> missing = new LinkedHashSet<>();
  private final SequencedSet<Integer> incomplete = new LinkedHashSet<>();
  private final SequencedSet<Integer> outOfSync = new LinkedHashSet<>();
  private final SequencedSet<Integer> scrub = new LinkedHashSet<>();

  /// The queued partitions that have not been offered for a batch since they joined their queue.
  private final SequencedSet<Integer> fresh = new LinkedHashSet<>();

  /// When each postponed partition returns to its queue, on the monotonic clock; earliest first.
  private final Map<Integer, Long> postponed = new LinkedHashMap<>();

  /// The partitions that the registers want to have compared. They count as in sync, but probably
  /// differ, so they are more urgent than a scrub.
  BitSet toCompare = new BitSet();

  long catchingUpUntilNanos = Long.MIN_VALUE;

  /// Notes that a restarted voter has begun to compare a partition. That voter fetches what it
  /// missed by itself, so [Scrubber] queues no overflowed partitions for a while.
  public void catchingUp(StabilizationTurn turn) {
    catchingUpUntilNanos = turn.nanos() + CATCHING_UP.toNanos();
  }

  /// Appends a partition to the queue that fits its state. It keeps its place if it is in that
  /// queue already, and is removed if it needs no comparison. This also ends a postponement.
  public void add(SyncState state) {
    WorkKind kind = kindOf(state);
    SequencedSet<Integer> place = place(kind, state.isComplete());
    if (!state.needsComparison()) {
      remove(state.partition);
    } else if (!place.contains(state.partition)) {
      remove(state.partition);
      place.add(state.partition);
      fresh.add(state.partition);
    }
  }

  WorkKind kindOf(SyncState state) {
    if (state.set.isMoving()) {
      return WorkKind.MISSING;
    }
    return state.isInSync() && !toCompare.get(state.partition)
        ? WorkKind.SCRUB
        : WorkKind.DIFFERING;
  }

  private SequencedSet<Integer> place(WorkKind kind, boolean isComplete) {
    if (kind == WorkKind.DIFFERING) {
      return isComplete ? outOfSync : incomplete;
    }
    return kind == WorkKind.MISSING ? missing : scrub;
  }

  /// Takes a partition out of its queue for [#RETRY]. An existing postponement is not extended,
  /// because a voter that asks all the time could otherwise keep the partition waiting forever.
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

  /// Removes a partition from its queue, or ends its postponement without queueing it.
  public void remove(int partition) {
    missing.remove(partition);
    incomplete.remove(partition);
    outOfSync.remove(partition);
    scrub.remove(partition);
    fresh.remove(partition);
    postponed.remove(partition);
  }

  /// Whether a partition is queued for this kind of work. Postponed partitions do not count.
  boolean has(WorkKind kind) {
    return !place(kind, incomplete.isEmpty()).isEmpty();
  }

  /// Removes and returns the next partition for a kind of work. [#has] must be true.
  int take(WorkKind kind) {
    int partition = place(kind, incomplete.isEmpty()).removeFirst();
    fresh.remove(partition);
    return partition;
  }

  /// Whether [#takeFresh] would return a partition.
  boolean hasFresh() {
    return !fresh.isEmpty();
  }

  /// The partitions that have joined a queue since the last call, and still wait in it. They keep
  /// their places.
  List<Integer> takeFresh() {
    List<Integer> taken = List.copyOf(fresh);
    fresh.clear();
    return taken;
  }

  /// All waiting partitions, including the postponed ones.
  Stream<Integer> all() {
    return Stream.of(missing, incomplete, outOfSync, scrub, postponed.keySet())
        .flatMap(Set::stream);
  }

  /// Returns the partitions whose postponement is over to their queues, and sets the alarm for the
  /// next one.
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
