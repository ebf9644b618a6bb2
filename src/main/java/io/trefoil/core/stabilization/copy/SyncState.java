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

/// What this node knows about its replica of one partition in one epoch. The state is only in
/// memory, so it starts from nothing after a restart and in each new epoch.
///
/// The replica is *synced* with another voter when everything that this voter had accepted at the
/// time of a comparison is durable here. Two properties follow:
/// - The replica is *complete* when it has been synced with a majority of the old voters, counting
///   this node if it is one of them. Every record that was chosen before this epoch is on a
///   majority of the old voters, and two majorities share a voter, so the record or a later one is
///   here. A complete replica stays complete until the epoch or this run ends; [SyncTable] checks
///   for damage separately. A node that voted before must compare too, because it may have missed a
///   write (`Rule.CATCH_UP_FIRST`). Only the founders of a cluster, and departing voters that are
///   not needed ([#isNeeded]), start complete.
/// - The replica is *in sync* when the partition is not moving and it is synced with all other
///   voters. After that, the other voters' lists of pending keys track what is missing here. So
///   being in sync ends when another voter restarts, which loses its list, or when a comparison
///   finds a difference.
///
/// A *sole voter* has nobody to compare with, and acts as its own source. Its replica is always in
/// sync, but is still read like any other, which finds damage and orphans.
///
/// A *run* is the time from one start of a node to its next stop, and runs are numbered from 1.
/// Times are nanoseconds on the monotonic clock.
public final class SyncState {

  private static final long FIRST_RUN = 1;

  public final int partition;
  public final ReplicaSet set;
  private final NodeId self;
  private final BitSet unfinished;
  private boolean complete;
  private boolean inSync;
  private final List<Source> sources = new ArrayList<>();

  /// The size in bytes of the registers that were fetched for this replica in this epoch.
  public long copiedBytes;

  /// What is known about one other voter of the partition.
  private static final class Source {
    final NodeId id;

    /// Whether the replica has ever been synced with this voter in this epoch. Completeness depends
    /// on this, so it is never reset.
    boolean wasSynced;

    /// Whether another comparison is wanted, even though the replica counts as synced.
    boolean isScrubbing;

    /// The voter's latest run that this node has heard of.
    long run = Long.MIN_VALUE;

    /// The voter's run in which the replica was synced with it; empty while it is not synced.
    OptionalLong syncedRun = OptionalLong.empty();

    /// When the last comparison that found equal replicas began.
    OptionalLong equalNanos = OptionalLong.empty();

    /// When this node's last session with the voter began or succeeded.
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
  /// @param isTrusted whether the replica counts as complete without a comparison. This is right
  ///   only for a founder; tests also use it to switch off `Rule.CATCH_UP_FIRST`
  /// @param unfinished a set shared by all partitions. This state keeps its partition's bit set
  ///   while the replica is not both complete and in sync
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

  /// The state on a node that has founded the cluster in this run. No voter had accepted anything
  /// before, so the replica starts as synced with the first run of every other voter. If one of
  /// them has restarted since, it sends a comparison with its new run, which ends being in sync.
  static SyncState ofFounder(int partition, ReplicaSet set, NodeId self, BitSet unfinished) {
    SyncState state = new SyncState(partition, set, self, true, unfinished);
    state.sources.forEach(source -> state.synced(source, FIRST_RUN));
    return state;
  }

  /// Whether everything that was chosen before this epoch is here. Also true for a departing voter
  /// whose replica is [not needed][#isNeeded].
  public boolean isComplete() {
    return complete;
  }

  /// Whether this replica has to catch up before it may report that it is complete. Every voter of
  /// the target has to.
  ///
  /// A departing voter normally need not: if one of three old voters is lost, the other two still
  /// hold every chosen record between them. But if one of only two old voters is lost, the last one
  /// must hold them all. In general, half of an even number of voters need not include a holder of
  /// each record. So with an even number of old voters, departing voters catch up too
  /// (`StabilizerTest.aDepartingVoterCatchesUpIfOnlyTwoOldVotersAreLeft`).
  private boolean isNeeded() {
    return set.target().contains(self) || set.old().size() % 2 == 0;
  }

  /// Whether this node is the partition's only voter.
  public boolean isSoleVoter() {
    return set.all().equals(List.of(self));
  }

  private boolean isMajoritySynced() {
    return Quorum.isBlocked(set, set.where(node -> node.equals(self) || wasSynced(node)));
  }

  /// Whether the partition is not moving, and the replica is synced with all other voters.
  public boolean isInSync() {
    return inSync;
  }

  private void update() {
    inSync = !set.isMoving() && sources.stream().allMatch(Source::isSynced);
    unfinished.set(partition, !complete || !inSync);
  }

  /// Whether a session with some other voter is due.
  public boolean needsComparison() {
    return sources.stream().anyMatch(this::needsComparison);
  }

  /// The voter to compare with next; empty if no reachable voter is due. Voters with which the
  /// replica must be synced come before those that are only checked again.
  ///
  /// @param isReachable whether a node can be asked now
  public Optional<NodeId> source(Predicate<NodeId> isReachable) {
    return first(this::needsSync, isReachable).or(() -> first(this::needsComparison, isReachable));
  }

  /// All voters with which a comparison is due.
  public List<NodeId> dueSources() {
    return sources.stream().filter(this::needsComparison).map(source -> source.id).toList();
  }

  private Optional<NodeId> first(Predicate<Source> isDue, Predicate<NodeId> isReachable) {
    return sources.stream().filter(isDue).map(source -> source.id).filter(isReachable).findFirst();
  }

  /// Records the time at which a session with a source began or succeeded.
  public void compared(NodeId source, long nanos) {
    find(source).ifPresent(found -> found.comparedNanos = nanos);
  }

  /// Whether a session with a source began or succeeded after `nanos`.
  public boolean wasComparedAfter(NodeId source, long nanos) {
    return find(source).filter(found -> found.comparedNanos > nanos).isPresent();
  }

  /// Records that everything that a source had accepted is durable here. This always counts toward
  /// being complete. It counts toward being in sync only if the source is not known to have
  /// restarted since.
  ///
  /// @param run the source's run at the time of the comparison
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

  /// Records that a source holds everything that was accepted here before the comparison began.
  ///
  /// @param sinceNanos when the comparison began
  public void foundEqual(NodeId source, long sinceNanos) {
    find(source).ifPresent(found -> found.equalNanos = OptionalLong.of(sinceNanos));
  }

  /// The time up to which everything that was accepted here is known to be on all voters. It lies
  /// just before the oldest of the comparisons that found equal replicas, because a write at the
  /// very same time may have followed the comparison. Empty while the partition moves, or until
  /// every other voter has been found equal.
  public OptionalLong equalUntilNanos() {
    return !set.isMoving() && sources.stream().allMatch(source -> source.equalNanos.isPresent())
        ? sources.stream().mapToLong(source -> source.equalNanos.getAsLong() - 1).min()
        : OptionalLong.empty();
  }

  /// Moves a source to the end of the list after a failed session, so that another voter is tried
  /// first.
  public void failed(NodeId source) {
    find(source).filter(sources::remove).ifPresent(sources::add);
  }

  /// Records that another voter may hold something that is missing here.
  public void markOutOfSync(NodeId other) {
    find(other).ifPresent(this::markOutOfSync);
  }

  private void markOutOfSync(Source other) {
    other.syncedRun = OptionalLong.empty();
    update();
  }

  /// Records another voter's current run. A voter that has restarted has lost its list of pending
  /// keys, so it would not repair what is missing here. The replica then no longer counts as synced
  /// with that voter.
  ///
  /// @return whether the replica was synced with the voter until this call, and no longer is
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

  /// Requests another comparison with each voter that has not been found equal after `nanos`,
  /// unless the partition is moving. The replica stays in sync in the meantime.
  public void compareAfter(long nanos) {
    for (Source source : sources) {
      source.isScrubbing |= !set.isMoving() && source.equalNanos.orElse(nanos) <= nanos;
    }
  }

  /// Requests another comparison with every voter, if the replica is in sync. It stays in sync
  /// unless a difference is found.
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

  /// While the partition moves, only completeness matters, so only old voters are asked, and only
  /// until a majority is reached. Otherwise the replica must be synced with every voter.
  private boolean needsSync(Source other) {
    return !set.isMoving()
        ? !other.isSynced()
        : !isComplete() && set.old().contains(other.id) && !other.wasSynced;
  }

  private boolean needsComparison(Source other) {
    return needsSync(other) || other.isScrubbing;
  }
}
