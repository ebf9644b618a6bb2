package io.trefoil.core.stabilization.client;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.PaceDue;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.RepeatDue;
import io.trefoil.core.stabilization.protocol.StabilizationSettings;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The open sessions in which this node is the asker. This class opens a session for the next
/// partition in the [WorkQueue], and records the result in the partition's [SyncState] when the
/// session ends.
///
/// A partition has at most one open session. For as long as it is open, the partition is marked as
/// being copied, so that none of its tombstones is removed ([LocalReplicas#copying]).
public final class SyncSessions {

  /// The run is in the upper bits of each comparison's number, so that no number is used again
  /// after a restart.
  private static final int RUN_SHIFT = 40;

  /// A key that has been pending for this long is no longer just in flight to the other voters.
  private static final Duration LEFT_PENDING = Duration.ofSeconds(1);

  /// How many times more sessions may be open than may go through a whole replica. The others fetch
  /// a few keys by name, and mostly wait for round trips and for commits, which they can share.
  private static final int SESSIONS_PER_SCAN = 8;

  private final ClusterDirectory directory;
  private final LocalReplicas local;
  private final SyncTable table;
  private final WorkQueue queue;
  private final Pacer pacer;
  private final Map<Long, SyncSession> open = new LinkedHashMap<>();
  private final int maxSessions;
  private long numbers;

  public SyncSessions(
      StabilizationSettings settings,
      ClusterDirectory directory,
      LocalReplicas local,
      SyncTable table,
      WorkQueue queue,
      Pacer pacer) {
    this.local = local;
    this.directory = directory;
    this.table = table;
    this.queue = queue;
    this.pacer = pacer;
    this.numbers = settings.run() << RUN_SHIFT;
    this.maxSessions = settings.policy().sessions();
  }

  /// The number of partitions that are waiting for a session of this kind, or are in one.
  public long backlog(WorkKind kind) {
    return Stream.concat(
            queue.all().map(table::find).flatMap(Optional::stream),
            open.values().stream().map(session -> session.state))
        .filter(state -> queue.kindOf(state) == kind)
        .distinct()
        .count();
  }

  /// The sessions that have requested a page which is not durable yet.
  List<SyncSession> withPage() {
    return open.values().stream().filter(session -> session.hasPage).toList();
  }

  /// The number of open sessions.
  public int count() {
    return open.size();
  }

  /// A number for a comparison, which this node has never used before.
  long nextNumber() {
    return ++numbers;
  }

  /// Gives a session a new number, and cancels the timeout of the old one.
  void renumber(SyncSession session, StabilizationTurn turn) {
    turn.cancel(new RepeatDue(session.number));
    open.remove(session.number);
    session.number = nextNumber();
    open.put(session.number, session);
  }

  /// The open session with this number, if there is one.
  Optional<SyncSession> find(long number) {
    return Optional.ofNullable(open.get(number));
  }

  /// The open session with this number, if there is one and `source` is its source.
  Optional<SyncSession> find(long number, Peer source) {
    return find(number).filter(session -> session.source.equals(source.id()));
  }

  /// The open session that is waiting for the page with this request id, if there is one.
  Optional<SyncSession> installing(long requestId) {
    return open.values().stream().filter(session -> session.isInstalling(requestId)).findFirst();
  }

  /// Whether a session has not ended.
  boolean isOpen(SyncSession session) {
    return open.get(session.number) == session;
  }

  /// Opens a session for the most urgent partition that the limits and the pacer allow; empty if
  /// there is none. While a more urgent kind of work is waiting, each less urgent kind gets only
  /// one session, so that it neither competes nor starves.
  Optional<SyncSession> openNext(StabilizationTurn turn) {
    boolean isOutranked = false;
    for (WorkKind kind : WorkQueue.KINDS) {
      while (queue.has(kind)
          && hasRoom(kind, isOutranked)
          && pacer.mayWork(kind, new PaceDue(kind), turn)) {
        Optional<SyncSession> next =
            table.find(queue.take(kind)).flatMap(state -> open(state, kind, turn));
        if (next.isPresent()) {
          return next;
        }
      }
      isOutranked |= queue.has(kind);
    }
    return Optional.empty();
  }

  private boolean hasRoom(WorkKind kind, boolean isOutranked) {
    int all = 0;
    int scanning = 0;
    for (SyncSession session : open.values()) {
      all += session.kind == kind ? 1 : 0;
      scanning += session.kind == kind && session.isScanning() ? 1 : 0;
    }
    int maxOpen = kind == WorkKind.DIFFERING ? maxSessions * SESSIONS_PER_SCAN : maxSessions;
    return isOutranked ? all == 0 : all < maxOpen && scanning < maxSessions;
  }

  /// Ends a session successfully: everything that its source had is durable here.
  void finish(SyncSession session, StabilizationTurn turn) {
    close(session, turn);
    session.state.compared(session.source, turn.nanos());
    synced(session.state, session.source, session.sourceRun, turn);
  }

  /// Records that everything that a source had accepted is durable here, and queues the partition
  /// again if another source is due.
  ///
  /// @param run the source's run when it sent its checksums
  public void synced(SyncState state, NodeId source, long run, StabilizationTurn turn) {
    boolean wasComplete = state.isComplete();
    state.synced(source, run);
    queue.add(state);
    if (!wasComplete && state.isComplete() && state.copiedBytes > 0) {
      turn.announce(new Event.CopyFinished(state.partition, state.set.epoch(), state.copiedBytes));
    }
  }

  /// Records that a source held an equal replica. Once that is known of all other voters, the keys
  /// that were pending before these comparisons are cleared.
  ///
  /// If keys have been pending for a while, comparisons with the remaining voters are requested
  /// too, because that clears all these keys more cheaply than repairing them one by one.
  ///
  /// @param sinceNanos when the comparison began here, on the monotonic clock
  public void foundEqual(SyncState state, NodeId source, long sinceNanos) {
    state.foundEqual(source, sinceNanos);
    state.equalUntilNanos().ifPresent(until -> local.foundEqual(state.partition, until));
    OptionalLong pending = local.pendingSinceNanos(state.partition);
    if (pending.isPresent() && sinceNanos - pending.getAsLong() > LEFT_PENDING.toNanos()) {
      state.compareAfter(pending.getAsLong());
    }
  }

  /// Ends a session that cannot succeed now. The partition is postponed, and its next session
  /// prefers another source.
  void fail(SyncSession session, StabilizationTurn turn) {
    close(session, turn);
    session.state.failed(session.source);
    queue.postpone(session.state.partition, turn);
  }

  /// Ends the session of a partition whose epoch has changed, without recording a result.
  public void abandon(int partition, StabilizationTurn turn) {
    List.copyOf(open.values()).stream()
        .filter(session -> session.state.partition == partition)
        .forEach(session -> close(session, turn));
  }

  private Optional<SyncSession> open(SyncState state, WorkKind kind, StabilizationTurn turn) {
    boolean isUnderWay = open.values().stream().anyMatch(session -> session.state == state);
    if (isUnderWay || !state.needsComparison() || local.isDamaged(state.partition)) {
      return Optional.empty();
    }
    Optional<NodeId> source = state.source(directory::isReachable);
    if (source.isEmpty()) {
      queue.postpone(state.partition, turn);
      return Optional.empty();
    }
    SyncSession session =
        new SyncSession(nextNumber(), state, source.get(), kind, table.writes(state), turn.nanos());
    open.put(session.number, session);
    state.compared(session.source, turn.nanos());
    local.copying(state.partition, true);
    return Optional.of(session);
  }

  private void close(SyncSession session, StabilizationTurn turn) {
    open.remove(session.number);
    local.copying(session.state.partition, false);
    turn.cancel(new RepeatDue(session.number));
  }
}
