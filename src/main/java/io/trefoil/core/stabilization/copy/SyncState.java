package io.trefoil.core.stabilization.copy;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// The state of this node's replica of a partition that it votes for, in one epoch of the voters:
/// with which co-voters it has synced since this node's start. Synced with a co-voter means that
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
/// A *sole voter* has no co-voter. It is its own source: its replica is always in sync, but it is
/// read like all others, which finds damage and tombstones that were left over.
public final class SyncState {

  private static final long FIRST_RUN = 1;

  public final int partition;
  public final ReplicaSet set;
  private final NodeId self;
  private final BitSet unfinished;
  private boolean complete;
  private boolean inSync;
  private final List<Source> sources = new ArrayList<>();
  public long copiedBytes;

  /// What is known of one co-voter. A node has thousands of these.
  private static final class Source {
    final NodeId id;
    boolean wasSynced;
    boolean isScrubbing;

    /// Its latest run that is known.
    long run = Long.MIN_VALUE;

    /// Its run with which this replica is synced; empty while it is not.
    OptionalLong syncedRun = OptionalLong.empty();

    OptionalLong equalNanos = OptionalLong.empty();
    long comparedNanos = Long.MIN_VALUE;

    Source(NodeId id) {
      this.id = id;
    }

    boolean isSynced() {
      return syncedRun.isPresent();
    }
  }

  /// The state before any comparison.
  ///
  /// @param isTrusted whether the replica counts as complete without a comparison: a broken rule,
  ///   for the simulator
  /// @param unfinished has this partition while the replica is not both complete and in sync
  SyncState(int partition, ReplicaSet set, NodeId self, boolean isTrusted, BitSet unfinished) {
    this.unfinished = unfinished;
    this.partition = partition;
    this.set = set;
    this.self = self;
    if (isSoleVoter()) {
      Source own = new Source(self);
      own.syncedRun = OptionalLong.of(FIRST_RUN);
      own.isScrubbing = true;
      sources.add(own);
    } else {
      set.all().stream().filter(node -> !node.equals(self)).map(Source::new).forEach(sources::add);
    }
    this.complete = isTrusted || !isNeeded() || isMajoritySynced();
    update();
  }

  /// The state of a replica whose node founded the cluster in this run. Nothing had been accepted
  /// before, so there is nothing to compare. What a co-voter accepts is pending there until it is
  /// here, too. A co-voter that has been restarted since, and may have forgotten this, compares its
  /// replicas.
  static SyncState ofFounder(int partition, ReplicaSet set, NodeId self, BitSet unfinished) {
    SyncState state = new SyncState(partition, set, self, true, unfinished);
    state.sources.forEach(source -> state.synced(source, FIRST_RUN));
    return state;
  }

  /// Whether everything that was chosen before this epoch is here. A departing voter that is not
  /// needed counts as complete.
  public boolean isComplete() {
    return complete;
  }

  /// Whether this replica must have everything. A departing voter need not be complete if the old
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
    return Quorum.isBlocked(set, set.where(node -> node.equals(self) || wasSynced(node)));
  }

  /// Whether everything that the co-voters hold is here.
  public boolean isInSync() {
    return inSync;
  }

  private void update() {
    inSync = !set.isMoving() && sources.stream().allMatch(Source::isSynced);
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
    return first(this::needsSync, isReachable).or(() -> first(this::needsComparison, isReachable));
  }

  private Optional<NodeId> first(Predicate<Source> isDue, Predicate<NodeId> isReachable) {
    return sources.stream().filter(isDue).map(source -> source.id).filter(isReachable).findFirst();
  }

  /// Records that a comparison with a source begins or has succeeded.
  public void compared(NodeId source, long nanos) {
    find(source).ifPresent(found -> found.comparedNanos = nanos);
  }

  /// Whether a comparison with a source began or succeeded after a time, in this epoch.
  public boolean wasComparedAfter(NodeId source, long nanos) {
    return find(source).filter(found -> found.comparedNanos > nanos).isPresent();
  }

  /// Records that everything a source had accepted is here.
  ///
  /// @param run the source's run when it was compared
  public void synced(NodeId source, long run) {
    find(source).ifPresent(found -> synced(found, run));
  }

  private void synced(Source source, long run) {
    source.wasSynced = true;
    complete |= isMajoritySynced();
    source.isScrubbing = false;
    if (source.run <= run) {
      source.syncedRun = OptionalLong.of(run);
    }
    update();
  }

  /// Records that a source holds an equal replica.
  ///
  /// @param sinceNanos when the comparison began
  public void foundEqual(NodeId source, long sinceNanos) {
    find(source).ifPresent(found -> found.equalNanos = OptionalLong.of(sinceNanos));
  }

  /// The time up to which everything accepted here is known to be on all voters; empty if not
  /// known.
  public OptionalLong equalUntilNanos() {
    return !set.isMoving() && sources.stream().allMatch(source -> source.equalNanos.isPresent())
        ? sources.stream().mapToLong(source -> source.equalNanos.getAsLong() - 1).min()
        : OptionalLong.empty();
  }

  /// Puts a source that could not be used behind the others.
  public void failed(NodeId source) {
    find(source).filter(sources::remove).ifPresent(sources::add);
  }

  /// Records that a co-voter may hold something that is missing here.
  public void markOutOfSync(NodeId other) {
    find(other).ifPresent(this::markOutOfSync);
  }

  private void markOutOfSync(Source other) {
    other.syncedRun = OptionalLong.empty();
    update();
  }

  /// Records a co-voter's current run. If the last comparison was with an older run, the co-voter
  /// is no longer in sync.
  ///
  /// @return whether it was in sync until now, and is no longer
  public boolean observedRun(NodeId other, long run) {
    return find(other).map(found -> observedRun(found, run)).orElse(false);
  }

  private boolean observedRun(Source other, long run) {
    other.run = Math.max(other.run, run);
    boolean hasRestarted = other.syncedRun.orElse(run) < run;
    if (hasRestarted) {
      markOutOfSync(other);
    }
    return hasRestarted;
  }

  /// Marks the co-voters for another comparison that were not found equal after a time, without
  /// changing the state.
  public void compareAfter(long nanos) {
    for (Source source : sources) {
      source.isScrubbing |= !set.isMoving() && source.equalNanos.orElse(nanos) <= nanos;
    }
  }

  /// Marks all co-voters for another comparison, without changing the state.
  public void scrub() {
    if (isInSync()) {
      sources.forEach(source -> source.isScrubbing = true);
    }
  }

  private Optional<Source> find(NodeId node) {
    for (Source source : sources) {
      if (source.id.equals(node)) {
        return Optional.of(source);
      }
    }
    return Optional.empty();
  }

  private boolean wasSynced(NodeId node) {
    return find(node).filter(source -> source.wasSynced).isPresent();
  }

  private boolean needsSync(Source other) {
    return !set.isMoving()
        ? !other.isSynced()
        : !isComplete() && set.old().contains(other.id) && !other.wasSynced;
  }

  private boolean needsComparison(Source other) {
    return needsSync(other) || other.isScrubbing;
  }
}
