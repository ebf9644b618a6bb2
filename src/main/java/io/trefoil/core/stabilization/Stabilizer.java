package io.trefoil.core.stabilization;

import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.register.protocol.ReplicaChecksums;
import io.trefoil.core.stabilization.client.BatchComparer;
import io.trefoil.core.stabilization.client.Scrubber;
import io.trefoil.core.stabilization.client.SurplusEraser;
import io.trefoil.core.stabilization.client.SyncClient;
import io.trefoil.core.stabilization.client.SyncSessions;
import io.trefoil.core.stabilization.client.WorkQueue;
import io.trefoil.core.stabilization.copy.PartitionScanner;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.BucketSums;
import io.trefoil.core.stabilization.protocol.SavedReplicas;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compare;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.CompareMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.ComparedMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import io.trefoil.core.stabilization.protocol.StabilizationSettings;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import io.trefoil.core.stabilization.server.SyncServer;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

/// The stabilization protocol of one node: fills the replicas of the partitions that the node votes
/// for, checks that they equal those of the other voters, and notices when they no longer do
/// (docs/internals/stabilization.md).
///
/// Data is always pulled. In a *session*, the *asker* ([SyncClient]) compares the checksums of its
/// replica with those of one other voter, the *source* ([SyncServer]), and fetches what differs.
/// Sessions run when a partition's voters change, after a restart, when a difference is suspected,
/// and periodically as a scrub ([Scrubber]). Replicas that are equal already need no session if a
/// batch finds that out first ([BatchComparer]).
///
/// ## Why a change of voters loses no write
///
/// An acknowledged write is on a majority of the old voters. The replica of a new voter counts as
/// *complete* only after it has received everything from a majority of the old voters, and two
/// majorities share a voter ([SyncState]). A source answers only once it is in the new epoch, so it
/// cannot accept anything for an earlier epoch after its answer. Writes of the new epoch need a
/// majority of the new voters as well, for as long as the partition moves. The council ends the
/// move only when a majority of the new voters report complete replicas. So every later quorum
/// contains a voter that has the write (`Rule.CATCH_UP_FIRST`, `Rule.ARRIVE_COMPLETE`).
///
/// This machine only copies and reports ([#progress]). The council decides what follows from the
/// reports, and the register machine performs the writes ([LocalReplicas]).
public final class Stabilizer
    implements Machine<StabilizationMessage, StabilizationAlarm, Void>, ReplicaChecksums {

  private final StabilizationSettings settings;
  private final LocalReplicas local;
  private final SyncTable table;
  private final WorkQueue queue = new WorkQueue();
  private final PartitionScanner scanner;
  private final SyncSessions sessions;
  private final SyncClient client;
  private final BatchComparer batches;
  private final SyncServer server;
  private final Scrubber scrubber;
  private final SurplusEraser eraser;
  private boolean isDiskFull;

  /// The cached result of [#neverComplete]. Every input clears it.
  private Optional<List<Integer>> neverComplete = Optional.empty();

  /// Creates a stabilizer that has compared nothing yet.
  ///
  /// @param directory the voters of each partition, and which nodes are reachable
  /// @param local this node's replicas
  /// @param pacer limits the share of time and the rate of copying
  public Stabilizer(
      NodeId self,
      ClusterDirectory directory,
      LocalReplicas local,
      Pacer pacer,
      StabilizationSettings settings) {
    this.settings = settings;
    this.local = local;
    this.table = new SyncTable(self, directory, local, settings.rules());
    this.scanner = new PartitionScanner(settings.pageBytes(), local);
    this.sessions = new SyncSessions(settings, directory, local, table, queue, pacer);
    this.client = new SyncClient(settings, directory, local, table, sessions, scanner, pacer);
    this.batches = new BatchComparer(settings.run(), directory, table, queue, sessions);
    this.server =
        new SyncServer(settings, directory, local, table, queue, sessions, scanner, pacer);
    this.eraser = new SurplusEraser(settings, local, table, scanner, pacer);
    this.scrubber = new Scrubber(settings.policy().scrubEvery(), table, queue, local, directory);
  }

  /// The state that lets the next run compare its replicas without reading them. It is valid only
  /// if it is the last write of this run, so the node must handle no input after this call.
  public SavedReplicas save() {
    return new SavedReplicas(settings.run(), scrubber.last(), table.save());
  }

  /// Takes over the state that a clean stop has saved. Call this before the first input.
  ///
  /// The state is ignored unless the immediately preceding run saved it. A run in between may have
  /// written and then crashed. The saved checksums would no longer describe the disk, and replicas
  /// that differ could look equal (`Rule.USE_SAVED_SUMS_ONCE`).
  public void restore(SavedReplicas saved) {
    if (saved.run() + 1 == settings.run() || !settings.rules().contains(Rule.USE_SAVED_SUMS_ONCE)) {
      saved.replicas().forEach(table::restore);
      scrubber.resumeBehind(saved.lastScrubbed());
    }
  }

  /// The state of this node's replicas, for the council.
  ///
  /// @param epoch the epoch of this node's map, which the report names
  public ReplicaReport progress(long epoch) {
    return table.progress(epoch);
  }

  /// Whether this node votes for a partition, and its replica is undamaged and
  /// [complete][SyncState#isComplete] in the current epoch.
  public boolean isComplete(int partition) {
    return table.find(partition).filter(table::isComplete).isPresent();
  }

  /// Whether this node votes for a partition, and its replica has been complete at some time since
  /// the node joined the replica set, as far as this run knows.
  public boolean wasComplete(int partition) {
    return table.wasComplete(partition);
  }

  /// The partitions that this node votes for and for which [#wasComplete] is false, in ascending
  /// order.
  public List<Integer> neverComplete() {
    if (neverComplete.isEmpty() || !local.damaged().isEmpty()) {
      neverComplete = Optional.of(table.neverComplete());
    }
    return neverComplete.get();
  }

  /// How many replicas that a clean stop has saved still lack what they missed since. After a crash
  /// this is 0: the replicas must be read first, which takes as long as the store is large.
  public int catchingUp() {
    return table.catchingUp();
  }

  /// Whether this node votes for a partition, its replica is complete and in sync with all other
  /// voters, and no key of it has been pending for too long.
  public boolean isFullyReplicated(int partition) {
    return table.find(partition).filter(table::isFullyReplicated).isPresent();
  }

  /// The checksums that a comparison would use now; empty if it would first have to read the
  /// replica or wait for a write.
  public Optional<BucketSums> keptSums(int partition) {
    return table.find(partition).flatMap(table::sumsOf);
  }

  @Override
  public Optional<Checksum> checksum(int partition) {
    return table.checksum(partition);
  }

  /// The comparisons begin with the next input, within a second.
  @Override
  public void distrustDisk() {
    scrubber.scrubAll();
  }

  /// The approximate size in bytes of the keys with a value on this node.
  public long heldBytes() {
    return local.bytes();
  }

  /// The size in bytes of the registers that this node has fetched from other voters since it
  /// started.
  public long copiedBytes() {
    return client.copiedBytes();
  }

  /// The number of open sessions in which this node is the asker.
  public int sessions() {
    return sessions.count();
  }

  /// Reports, for each kind of work, how many partitions are waiting or being worked on.
  public void backlog(ObjLongConsumer<WorkKind> out) {
    WorkQueue.KINDS.forEach(kind -> out.accept(kind, sessions.backlog(kind)));
    out.accept(WorkKind.ERASURE, eraser.backlog());
  }

  /// Starts erasing the replicas that the council no longer needs. The list replaces any earlier
  /// one. A partition that this node votes for is never erased, even if it is listed.
  public void drop(
      List<Integer> surplus, Now now, Sink<StabilizationMessage, StabilizationAlarm, Void> out) {
    eraser.allow(surplus);
    eraser.fill(new StabilizationTurn(now, out));
  }

  @Override
  public void on(
      Input<StabilizationMessage, StabilizationAlarm> input,
      Now now,
      Sink<StabilizationMessage, StabilizationAlarm, Void> out) {
    StabilizationTurn turn = new StabilizationTurn(now, out);
    neverComplete = Optional.empty();
    switch (input) {
      case Input.Heard(Peer from, var message) -> heard(from, message, turn);
      case Input.Fired(var alarm, _) -> fired(alarm, turn);
      case Input.Persisted(long requestId) -> {
        client.persisted(requestId, turn);
        eraser.persisted(requestId, turn);
      }
      case Input.Scanned(long requestId, ScanPage(var registers, boolean last, _)) ->
          scanner.scanned(requestId, registers, last, turn);
      case Input.Unreadable(long requestId, _) -> scanner.unreadable(requestId, turn);
      case Input.Told(Notice notice) -> told(notice, turn);
      case Input.Fetched<?, ?> _, Input.Asked<?, ?> _ ->
          Check.that(false, "stabilization fetches no single registers and serves no clients");
    }
    // Answering a request can queue a comparison of our own, so the server runs first.
    server.fill(turn);
    client.fill(turn);
    batches.fill(turn);
    eraser.fill(turn);
  }

  private void heard(Peer from, StabilizationMessage message, StabilizationTurn turn) {
    switch (message) {
      case Compare compare -> server.compare(from, compare, turn);
      case CompareMany request -> server.compareMany(from, request, turn);
      case ComparedMany answer -> batches.compared(from, answer, turn);
      case Fetch fetch -> server.fetch(from, fetch, turn);
      case Compared compared -> client.compared(from, compared, turn);
      case Page page when isDiskFull && carriesValues(page) -> {
        // There is no space for the page, so treat it as lost. The session will request it again.
      }
      case Page page -> client.page(from, page, turn);
      case EpochMismatch epochMismatch -> client.epochMismatch(from, epochMismatch, turn);
    }
  }

  private static boolean carriesValues(Page page) {
    return page.entries().stream()
        .flatMap(entry -> entry.register().record().stream())
        .anyMatch(record -> record.value().isPresent());
  }

  private void fired(StabilizationAlarm alarm, StabilizationTurn turn) {
    switch (alarm) {
      case StabilizationAlarm.RepeatDue(long number) -> client.repeatDue(number, turn);
      case StabilizationAlarm.BatchDue _ -> batches.batchDue();
      case StabilizationAlarm.RetryDue _ -> queue.retry(table, turn);
      case StabilizationAlarm.BudgetDue _, StabilizationAlarm.PaceDue _ -> {
        // These alarms only wake the machine. The calls of fill() after every input do the work.
      }
      case StabilizationAlarm.ScrubDue _ -> scrubber.scrubDue(turn);
      case StabilizationAlarm.OverflowDue _ -> scrubber.overflowDue(turn);
    }
  }

  private void told(Notice notice, StabilizationTurn turn) {
    switch (notice) {
      case Notice.Started _ -> {
        refresh(turn);
        scrubber.start(turn);
      }
      case Notice.MapAdopted _ -> {
        refresh(turn);
        eraser.mapAdopted();
      }
      case Notice.DiskMeasured measured -> isDiskFull = measured.isFull();
      case Notice.Commanded _,
          Notice.SeedsResolved _,
          Notice.Leaving _,
          Notice.Stopped _,
          Notice.WarmedUp _,
          Notice.CaughtUp _,
          Notice.Restarting _ -> {
        // These notices do not affect stabilization.
      }
    }
  }

  /// Follows the current map. For each partition whose epoch has changed, the open session is
  /// abandoned and the work starts over, because what was synced in the old epoch says nothing
  /// about the new one.
  private void refresh(StabilizationTurn turn) {
    for (int partition : table.refresh()) {
      sessions.abandon(partition, turn);
      queue.remove(partition);
      table.find(partition).ifPresent(queue::add);
    }
  }
}
