package io.trefoil.core.snapshot;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Machine;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.SnapshotId;
import io.trefoil.core.model.table.ScanPage;
import io.trefoil.core.model.table.ViewWrite;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.SnapshotRequest;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.ReplicaChecksums;
import io.trefoil.core.register.protocol.ReplicaDamage;
import io.trefoil.core.snapshot.holder.PartHolder;
import io.trefoil.core.snapshot.owner.SnapshotOwner;
import io.trefoil.core.snapshot.protocol.SnapshotAlarm;
import io.trefoil.core.snapshot.protocol.SnapshotMessage;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.CloseSnapshot;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Drop;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.FetchRecords;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Gone;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Keep;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Kept;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Locate;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Located;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Pause;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Paused;
import io.trefoil.core.snapshot.protocol.SnapshotMessage.Records;
import io.trefoil.core.snapshot.protocol.SnapshotTurn;
import io.trefoil.core.snapshot.reader.SnapshotReader;
import java.util.Set;
import java.util.function.LongSupplier;

/// The state machine for snapshots (docs/internals/transactions.md#snapshots). It plays three
/// roles: the [SnapshotOwner] takes snapshots, the [PartHolder] keeps this node's parts of them,
/// and the [SnapshotReader] merges parts into pages for clients.
public final class SnapshotMachine implements Machine<SnapshotMessage, SnapshotAlarm, ViewWrite> {

  private final ClusterDirectory directory;
  private final SnapshotOwner owner;
  private final PartHolder holder;
  private final SnapshotReader reader;

  /// Numbers snapshots, parts and lookups. It starts far apart in each run, so that a message from
  /// before a restart matches nothing.
  private long lastNumber;

  /// @param run a number that only this run of the node has
  public SnapshotMachine(
      NodeId self,
      long run,
      ClusterDirectory directory,
      ReplicaDamage replicas,
      ReplicaChecksums checksums,
      HybridClock clock,
      Set<Rule> rules) {
    this.lastNumber = Long.reverse(run) >>> 2;
    this.directory = directory;
    LongSupplier numbers = () -> ++lastNumber;
    this.owner = new SnapshotOwner(self, numbers, directory, rules);
    this.holder = new PartHolder(numbers, directory, replicas, checksums, clock, rules);
    this.reader = new SnapshotReader(self, numbers, directory, rules);
  }

  /// Whether the node must hold back its votes now. This changes only during an input.
  public boolean isPaused() {
    return holder.isPaused();
  }

  /// The number of snapshots of which this node holds a part.
  public int parts() {
    return holder.parts();
  }

  /// For how long the node has been paused since its start, in nanoseconds.
  public long pausedNanos() {
    return holder.pausedNanos();
  }

  @Override
  public void on(
      Input<SnapshotMessage, SnapshotAlarm> input,
      Now now,
      Sink<SnapshotMessage, SnapshotAlarm, ViewWrite> out) {
    var turn = new SnapshotTurn(now, out);
    switch (input) {
      case Input.Heard(Peer from, SnapshotMessage message) -> heard(from, message, turn);
      case Input.Fired(SnapshotAlarm.OwnerDue(long snapshot), _) -> owner.due(snapshot, turn);
      case Input.Fired(SnapshotAlarm.HolderDue(long part), _) -> holder.due(part, turn);
      case Input.Fired(SnapshotAlarm.ReaderDue(long lookup), _) -> reader.due(lookup, turn);
      case Input.Scanned(long requestId, ScanPage(var registers, boolean last, _)) ->
          holder.scanned(requestId, registers, last, turn);
      case Input.Unreadable(long requestId, int partition) ->
          holder.unreadable(requestId, partition, turn);
      case Input.Asked(long number, SnapshotRequest request, _) -> asked(number, request, turn);
      case Input.Persisted<?, ?> _, Input.Told<?, ?> _ -> {
        // A scan waits for the earlier writes by itself, and the map is checked where it matters.
      }
      case Input.Fetched<?, ?> _, Input.Asked<?, ?> _ ->
          Check.that(false, "snapshots only scan the disk, and serve no other requests");
    }
  }

  private void asked(long number, SnapshotRequest request, SnapshotTurn turn) {
    switch (request) {
      case SnapshotRequest _ when directory.partitions() == 0 ->
          turn.reply(number, new Outcome.NotDone(Outcome.Reason.NotReady.NO_MAP));
      case SnapshotRequest.Take _ -> owner.take(number, turn);
      case SnapshotRequest.Read read -> reader.read(number, read, turn);
      case SnapshotRequest.Free(SnapshotId id) -> {
        if (directory.isReachable(id.owner())) {
          turn.send(directory.peer(id.owner()), new CloseSnapshot(id.number()));
        }
        turn.reply(number, new Outcome.NoSnapshot());
      }
    }
  }

  private void heard(Peer from, SnapshotMessage message, SnapshotTurn turn) {
    switch (message) {
      case Pause pause -> holder.pause(from, pause, turn);
      case Keep keep -> holder.keep(from, keep, turn);
      case Drop(_, long part) -> holder.drop(part, turn);
      case FetchRecords fetch -> holder.fetch(from, fetch, turn);
      case Paused paused -> owner.paused(from, paused, turn);
      case Kept(long number) -> owner.kept(from.id(), number, turn);
      case SnapshotMessage.Checksums checksums -> owner.noted(from.id(), checksums);
      case Locate locate -> owner.locate(from, locate, turn);
      case CloseSnapshot(long number) -> owner.close(number, turn);
      case Located located -> reader.located(located, turn);
      case Records _, SnapshotMessage.Digest _ -> reader.fetched(from.id(), message, turn);
      case Gone(long number) -> {
        owner.gone(from.id(), number, turn);
        reader.gone(number, turn);
      }
    }
  }
}
