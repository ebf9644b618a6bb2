package io.trefoil.core.stabilization;

import io.trefoil.core.machine.Check;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.map.protocol.ReplicaReport;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.LocalReplicas;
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
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Compared;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.EpochMismatch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fetch;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Page;
import io.trefoil.core.stabilization.protocol.StabilizationSettings;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import io.trefoil.core.stabilization.server.SyncServer;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;

/// Completes the replicas of all partitions that this node votes for, proves that they equal the
/// co-voters' replicas, and detects when they no longer do
/// (docs/internals/protocols/stabilization.md).
///
/// Whenever the voters of a partition change, each voter compares bucket sums with a co-voter, and
/// copies the buckets whose sums differ. The sums follow every write, so a replica is seldom read.
public final class Stabilizer implements Machine<StabilizationMessage, StabilizationAlarm, Void> {

  private final StabilizationSettings settings;
  private final ClusterDirectory directory;
  private final LocalReplicas local;
  private final SyncTable table;
  private final WorkQueue queue = new WorkQueue();
  private final PartitionScanner scanner;
  private final SyncSessions sessions;
  private final SyncClient client;
  private final SyncServer server;
  private final Scrubber scrubber;
  private final SurplusEraser eraser;
  private boolean isDiskFull;

  /// The result of [#neverComplete]; empty if it may have changed.
  private Optional<List<Integer>> neverComplete = Optional.empty();

  /// A stabilizer that has compared nothing yet.
  ///
  /// @param directory the voters of each partition, and which nodes are reachable
  /// @param local this node's replicas
  public Stabilizer(
      NodeId self,
      ClusterDirectory directory,
      LocalReplicas local,
      Pacer pacer,
      StabilizationSettings settings) {
    this.settings = settings;
    this.directory = directory;
    this.local = local;
    this.table = new SyncTable(self, directory, local, settings.rules());
    this.scanner = new PartitionScanner(settings.pageBytes(), local);
    this.sessions = new SyncSessions(settings, directory, local, table, queue, pacer);
    this.client = new SyncClient(settings, directory, local, table, sessions, scanner, pacer);
    this.server =
        new SyncServer(settings, directory, local, table, queue, sessions, scanner, pacer);
    this.eraser = new SurplusEraser(settings, local, table, scanner, pacer);
    this.scrubber = new Scrubber(settings.policy().scrubEvery(), table, queue, local, directory);
  }

  /// What the next run may know of the replicas, if this one writes nothing more.
  public SavedReplicas save() {
    return new SavedReplicas(settings.run(), scrubber.last(), table.save());
  }

  /// Takes over what was saved, before the first input. If there was another run since, that may
  /// have written and crashed, and nothing is taken over (!).
  public void restore(SavedReplicas saved) {
    if (saved.run() + 1 == settings.run() || !settings.rules().contains(Rule.USE_SAVED_SUMS_ONCE)) {
      saved.replicas().forEach(table::restore);
      scrubber.resumeBehind(saved.lastScrubbed());
    }
  }

  /// The state of this node's replicas, for the council.
  ///
  /// @param epoch the map's epoch, which the report names
  public ReplicaReport progress(long epoch) {
    return table.progress(epoch);
  }

  /// Whether this node votes for a partition and holds everything that was chosen before its epoch.
  public boolean isComplete(int partition) {
    return table.find(partition).filter(table::isComplete).isPresent();
  }

  /// Whether this node's replica of a partition was complete at some time since it votes for it.
  public boolean wasComplete(int partition) {
    return table.wasComplete(partition);
  }

  /// The partitions that this node votes for, and whose replica was not complete yet.
  public List<Integer> neverComplete() {
    if (neverComplete.isEmpty() || !local.damaged().isEmpty()) {
      neverComplete = Optional.of(table.neverComplete());
    }
    return neverComplete.get();
  }

  /// Whether this node votes for a partition and knows that all voters hold equal replicas.
  public boolean isFullyReplicated(int partition) {
    return table.find(partition).filter(table::isFullyReplicated).isPresent();
  }

  /// The sums that a comparison would use now without reading the replica; empty if it would read.
  public Optional<BucketSums> keptSums(int partition) {
    return table.find(partition).flatMap(table::sumsOf);
  }

  /// The number of partitions that this node came to vote for after the cluster was founded and has
  /// not copied completely.
  public int partitionsToCopy() {
    return table.partitionsToCopy();
  }

  /// About how many bytes the keys with a value take here.
  public long heldBytes() {
    return local.bytes();
  }

  /// The bytes of registers copied from others since the start.
  public long copiedBytes() {
    return client.copiedBytes();
  }

  /// The number of comparisons under way that this node started.
  public int sessions() {
    return sessions.count();
  }

  /// How many partitions wait for each kind of background work, or are worked on.
  public void backlog(ObjLongConsumer<WorkKind> out) {
    WorkQueue.KINDS.forEach(kind -> out.accept(kind, sessions.backlog(kind)));
    out.accept(WorkKind.ERASURE, eraser.backlog());
  }

  /// Begins to erase replicas that the council no longer needs, and no longer erases others.
  /// Replicas of partitions that this node votes for meanwhile stay.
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
      case Input.Scanned(long requestId, var registers, boolean last) ->
          scanner.scanned(requestId, registers, last, turn);
      case Input.Unreadable(long requestId, _) -> scanner.unreadable(requestId, turn);
      case Input.Told(Notice notice) -> told(notice, turn);
      case Input.Fetched<?, ?> _, Input.Asked<?, ?> _ ->
          Check.that(false, "stabilization fetches no single registers and serves no clients");
    }
    // An answer can give the client work, so the client comes after the server.
    server.fill(turn);
    client.fill(turn);
    eraser.fill(turn);
  }

  private void heard(Peer from, StabilizationMessage message, StabilizationTurn turn) {
    switch (message) {
      case Compare compare -> server.compare(from, compare, turn);
      case Fetch fetch -> server.fetch(from, fetch, turn);
      case Compared compared -> client.compared(from, compared, turn);
      case Page page when isDiskFull && carriesValues(page) -> {
        // It is dropped like a lost packet. The client asks again until there is space.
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
      case StabilizationAlarm.RetryDue _ -> queue.retry(table, turn);
      case StabilizationAlarm.BudgetDue _, StabilizationAlarm.PaceDue _ -> {
        // Client, server and eraser go on after every input.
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
          Notice.Restarting _ -> {
        // Replicas depend on the map alone.
      }
    }
  }

  private void refresh(StabilizationTurn turn) {
    for (int partition : table.refresh()) {
      sessions.abandon(partition, turn);
      queue.remove(partition);
      table.find(partition).ifPresent(queue::add);
    }
  }
}
