package io.trefoil.core.stabilization.copy;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/// The state of this node's copy of a partition that it votes for, in one epoch of the voters: with
/// which co-voters it has synced since this node's start. Synced with a co-voter means that
/// everything the co-voter had accepted is durable here.
///
/// *Complete* means synced with a majority of the old voters, counting this node if it is one of
/// them. Then everything they had chosen before this epoch is here, because every majority of them
/// shares a member with this one. Complete stays true for the epoch.
///
/// *In sync* means that the voters are not changing and that this node is synced with all of them.
/// It ends when a co-voter was restarted, which may have forgotten what was pending there, or when
/// a comparison shows that something is missing here.
///
/// A *sole voter* has no co-voter. It is its own source: its copy is always in sync, but it is read
/// like all others, which finds damage and tombstones that were left over.
public final class SyncState {

  private static final long FIRST_RUN = 1;

  public final int partition;
  public final ReplicaSet set;
  private final NodeId self;
  private final BitSet unfinished;
  private boolean complete;
  private boolean inSync;
  private final List<NodeId> sources;
  private final Set<NodeId> everSynced = new LinkedHashSet<>();
  private final Map<NodeId, Long> syncedRuns = new LinkedHashMap<>();
  private final Set<NodeId> scrubbing = new LinkedHashSet<>();
  private final Map<NodeId, Long> runs = new LinkedHashMap<>();
  private final Map<NodeId, Long> equalNanos = new LinkedHashMap<>();
  private final Map<NodeId, Long> begunNanos = new LinkedHashMap<>();
  public long copiedBytes;

  /// The state before any comparison.
  ///
  /// @param isTrusted whether the copy counts as complete without a comparison: a broken rule, for
  ///   the simulator
  /// @param unfinished has this partition while the copy is not both complete and in sync
  SyncState(int partition, ReplicaSet set, NodeId self, boolean isTrusted, BitSet unfinished) {
    this.unfinished = unfinished;
    this.partition = partition;
    this.set = set;
    this.self = self;
    this.sources = new ArrayList<>(set.all());
    if (isSoleVoter()) {
      syncedRuns.put(self, FIRST_RUN);
      scrubbing.add(self);
    } else {
      sources.remove(self);
    }
    this.complete = isTrusted || !isNeeded() || isMajoritySynced();
    update();
  }

  /// The state of a copy whose node founded the cluster in this run. Nothing had been accepted
  /// before, so there is nothing to compare. What a co-voter accepts is pending there until it is
  /// here, too. A co-voter that has been restarted since, and may have forgotten this, compares its
  /// copies.
  static SyncState ofFounder(int partition, ReplicaSet set, NodeId self, BitSet unfinished) {
    SyncState state = new SyncState(partition, set, self, true, unfinished);
    List.copyOf(state.sources).forEach(source -> state.synced(source, FIRST_RUN));
    return state;
  }

  /// Whether everything that was chosen before this epoch is here. A departing voter that is not
  /// needed counts as complete.
  public boolean isComplete() {
    return complete;
  }

  /// Whether this copy must have everything. A departing voter need not be complete if the old
  /// voters can lose any one of them. If one of three is lost, one of the other two has each chosen
  /// record. But after one of three was damaged, there are only two old voters. If one of these is
  /// damaged too, the last one must have everything (!).
  private boolean isNeeded() {
    return set.target().contains(self) || set.old().size() % 2 == 0;
  }

  /// Whether no other node votes.
  public boolean isSoleVoter() {
    return set.all().equals(List.of(self));
  }

  private boolean isMajoritySynced() {
    long own = set.old().stream().filter(n -> n.equals(self) || everSynced.contains(n)).count();
    return own * 2 > set.old().size();
  }

  /// Whether everything that the co-voters hold is here.
  public boolean isInSync() {
    return inSync;
  }

  private void update() {
    inSync = !set.isMoving() && syncedRuns.keySet().containsAll(sources);
    unfinished.set(partition, !complete || !inSync);
  }

  /// Whether there is a source to compare with.
  public boolean needsComparison() {
    return sources.stream().anyMatch(this::needsComparison);
  }

  /// The co-voter to compare with next.
  ///
  /// @param isReachable whether a node can be asked now
  public Optional<NodeId> source(Predicate<NodeId> isReachable) {
    Optional<NodeId> missing =
        sources.stream().filter(this::needsSync).filter(isReachable).findFirst();
    return missing.or(
        () -> sources.stream().filter(this::needsComparison).filter(isReachable).findFirst());
  }

  /// Records that a comparison with a source begins.
  public void begun(NodeId source, long nanos) {
    begunNanos.put(source, nanos);
  }

  /// When the last comparison with a source began; empty if there was none in this epoch.
  public Optional<Long> begunNanos(NodeId source) {
    return Optional.ofNullable(begunNanos.get(source));
  }

  /// Records that everything a source had accepted is here.
  ///
  /// @param run the source's run when it was compared
  public void synced(NodeId source, long run) {
    everSynced.add(source);
    complete |= isMajoritySynced();
    scrubbing.remove(source);
    if (runs.getOrDefault(source, run) <= run) {
      syncedRuns.put(source, run);
    }
    update();
  }

  /// Records that a source holds an equal copy.
  ///
  /// @param sinceNanos when the comparison began
  public void foundEqual(NodeId source, long sinceNanos) {
    equalNanos.put(source, sinceNanos);
  }

  /// The time up to which everything accepted here is known to be on all voters; empty if not
  /// known.
  public OptionalLong equalUntilNanos() {
    return !set.isMoving() && equalNanos.keySet().containsAll(sources)
        ? equalNanos.values().stream().mapToLong(nanos -> nanos - 1).min()
        : OptionalLong.empty();
  }

  /// Puts a source that could not be used behind the others.
  public void failed(NodeId source) {
    sources.remove(source);
    sources.add(source);
  }

  /// Records that a co-voter may hold something that is missing here.
  public void markOutOfSync(NodeId other) {
    syncedRuns.remove(other);
    update();
  }

  /// Records a co-voter's current run. If the last comparison was with an older run, the co-voter
  /// is no longer in sync.
  public void observedRun(NodeId other, long run) {
    runs.merge(other, run, Math::max);
    if (syncedRuns.getOrDefault(other, run) < run) {
      markOutOfSync(other);
    }
  }

  /// Marks all co-voters for another comparison, without changing the state.
  public void scrub() {
    if (isInSync()) {
      scrubbing.addAll(sources);
    }
  }

  private boolean needsSync(NodeId other) {
    return !set.isMoving()
        ? !syncedRuns.containsKey(other)
        : !isComplete() && set.old().contains(other) && !everSynced.contains(other);
  }

  private boolean needsComparison(NodeId other) {
    return needsSync(other) || scrubbing.contains(other);
  }
}
