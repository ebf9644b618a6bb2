package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.PartitionReplica;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.register.replica.DisplacedValues;
import io.trefoil.core.register.replica.IdempotencyTable;
import io.trefoil.core.register.replica.PendingKeys;
import io.trefoil.core.register.replica.RegisterCache.Entry;
import io.trefoil.core.register.replica.RegisterStore;
import io.trefoil.core.register.replica.ReplicaTable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Begins, fills and erases this node's replicas of whole partitions: as the map says, and with
/// what other voters hold.
public final class PartitionReplicas {

  /// How long after a key was rewritten its record is tried again.
  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final ReplicaTable replicaTable;
  private final RegisterStore store;
  private final PendingKeys pending;
  private final IdempotencyTable idempotencyTable;
  private final Proposer proposer;
  private final DisplacedValues displaced;
  private final ArrayDeque<Long> durableRequestIds = new ArrayDeque<>();
  private final List<Stalled> stalled = new ArrayList<>();

  public PartitionReplicas(
      NodeId self,
      ClusterDirectory directory,
      HybridClock clock,
      ReplicaTable replicaTable,
      RegisterStore store,
      PendingKeys pending,
      IdempotencyTable idempotencyTable,
      Proposer proposer,
      DisplacedValues displaced) {
    this.displaced = displaced;
    this.proposer = proposer;
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.replicaTable = replicaTable;
    this.store = store;
    this.pending = pending;
    this.idempotencyTable = idempotencyTable;
  }

  /// A record that a promise made here, or a record here, keeps out for now.
  private record Stalled(StoredRegister stored, Merge merge) {}

  /// One page of another voter's replica that is being installed.
  private static final class Merge {
    final int partition;
    final long requestId;

    /// How often the replica had been erased when this began. After another erasure the page is
    /// void.
    final long erasures;

    int open = 1;

    Merge(int partition, long requestId, long erasures) {
      this.partition = partition;
      this.requestId = requestId;
      this.erasures = erasures;
    }
  }

  /// A map came into force, or the run begins under the one it ended with.
  public void adopt(RegisterTurn turn) {
    RegisterWrite.ReplicasChanged change = replicaTable.adopt();
    for (int partition : change.erased()) {
      store.erase(partition);
    }
    for (int partition = 0; partition < directory.partitions(); partition++) {
      boolean votes = directory.replicaSet(partition).filter(s -> s.contains(self)).isPresent();
      if (!votes || change.erased().contains(partition)) {
        pending.settle(partition, Long.MAX_VALUE);
      }
    }
    if (!change.kept().isEmpty()) {
      store.write(change, _ -> {}, turn);
    }
  }

  /// Erases the replica of a partition that this node does not vote for.
  ///
  /// @param requestId told by [#takeDurableRequestId] when that is durable
  public void drop(int partition, long requestId, RegisterTurn turn) {
    boolean votes = directory.replicaSet(partition).filter(s -> s.contains(self)).isPresent();
    if (!votes && replicaTable.of(partition).isPresent()) {
      replicaTable.drop(partition);
      store.erase(partition);
      var erasure = new RegisterWrite.ReplicasChanged(List.of(), List.of(partition));
      store.write(erasure, _ -> durableRequestIds.add(requestId), turn);
    } else {
      durableRequestIds.add(requestId);
    }
  }

  /// Installs what another voter of the partition's present epoch has accepted, as if its accepts
  /// had arrived here late.
  /// - A record below a promise made here is not installed. Its key is rewritten above that
  ///   promise, and the page is not complete before this node has accepted that: a replica that
  ///   lacks a chosen record must not count as complete.
  /// - A row of the idempotency table that has expired is left out.
  /// - The other's promise for earlier epochs is taken over (!). It may replace that of a voter
  ///   that this node replaces. If it keeps out the record that is here, the key is rewritten, too.
  /// - The floor keeps no record out. It was raised by the tombstone of one key, and a record of
  ///   another key below it may well be chosen.
  /// - If this node returned to a partition that went on without it, an older record may have a
  ///   higher ballot. Then the newer one is written again. That comes before a key is rewritten,
  ///   too: a rewritten older record is not accepted here.
  /// - In the same case, a value here that the others did not know is first kept under another key.
  /// - A value that was deleted cannot return, because no tombstone is forgotten while a partition
  ///   is being copied.
  ///
  /// @param floor the other's
  /// @param requestId told by [#takeDurableRequestId] when all of it is durable
  public void install(
      int partition,
      List<StoredRegister> entries,
      Ballot floor,
      long requestId,
      RegisterTurn turn) {
    Merge merge = new Merge(partition, requestId, store.erasuresOf(partition));
    Optional<PartitionReplica> replica = replicaTable.of(partition);
    if (replica.isPresent()) {
      merge.open += entries.size();
      if (PartitionReplica.raises(floor, replica.get().floor())) {
        merge.open++;
        PartitionReplica raised = replicaTable.raise(partition, floor);
        store.write(
            new RegisterWrite.ReplicasChanged(List.of(raised), List.of()),
            _ -> finish(merge),
            turn);
      }
      entries.forEach(stored -> merge(stored, merge, turn));
    }
    finish(merge);
  }

  /// While a register was loaded, or a promise kept it out, the replica may have been erased.
  /// Nothing may be written then: it would still be there when this node enters the replica set
  /// again.
  private void merge(StoredRegister stored, Merge merge, RegisterTurn turn) {
    if (merge.erasures != store.erasuresOf(merge.partition)) {
      return;
    }
    if (idempotencyTable.isExpired(stored.key(), stored.register(), turn.now())) {
      finish(merge);
      return;
    }
    Optional<Entry> found = store.find(stored.key());
    if (found.isEmpty()) {
      store.load(merge.partition, stored.key(), later -> merge(stored, merge, later), turn);
      return;
    }
    Entry entry = found.get();
    Register theirs = stored.register();
    if (isNewer(entry.latest, theirs, merge, turn)) {
      stall(stored, merge, turn);
      proposer.restore(stored.key(), entry.latest, turn);
      return;
    }
    if (isDisplacing(entry, merge, stored, turn)) {
      stall(stored, merge, turn);
      return;
    }
    Register merged = merged(entry.latest, theirs);
    if (isPromisedAway(entry.latest, merged)
        || isOfEarlierVoters(merged, merge.partition) && isPromisedAway(theirs, merged)) {
      stall(stored, merge, turn);
      if (replicaTable.isOfBefore(merge.partition, entry.latest)) {
        proposer.restore(stored.key(), entry.latest, turn);
      }
      proposer.rewrite(stored.key(), turn);
    } else {
      if (!merged.equals(entry.latest)) {
        idempotencyTable.copied(stored.key(), entry.latest, merged, turn.now());
        store.install(entry, merged, turn);
        store.resize(entry);
      }
      store.whenDurable(entry, _ -> finish(merge), turn);
    }
  }

  private boolean isNewer(Register ours, Register theirs, Merge merge, RegisterTurn turn) {
    long wallMillis = clock.wallMillis(turn.now());
    return theirs
        .record()
        .filter(record -> replicaTable.isNewer(merge.partition, ours, record, wallMillis))
        .isPresent();
  }

  private boolean isDisplacing(Entry entry, Merge merge, StoredRegister stored, RegisterTurn turn) {
    Register theirs = stored.register();
    return theirs.accepted().above(entry.latest.accepted())
        && replicaTable.isUnknownTo(
            merge.partition,
            entry.latest,
            theirs.record().orElseThrow(),
            clock.wallMillis(turn.now()))
        && !displaced.isKept(stored.key(), entry.latest.record().orElseThrow());
  }

  /// The newer of the two, with the higher promise.
  private static Register merged(Register ours, Register theirs) {
    Register newer = theirs.accepted().above(ours.accepted()) ? theirs : ours;
    return newer.promising(ours.promised().max(theirs.promised()));
  }

  /// Whether a promise in one of the two registers forbids the newer record of the merged one.
  private static boolean isPromisedAway(Register one, Register merged) {
    return merged.accepted().above(one.accepted()) && one.promised().above(merged.accepted());
  }

  /// Whether the record is from before the last change of the voters. For anything accepted since
  /// then, only each voter's own promises count.
  private boolean isOfEarlierVoters(Register merged, int partition) {
    long epoch = merged.accepted().epoch();
    return directory.replicaSet(partition).filter(set -> epoch < set.epoch()).isPresent();
  }

  private void stall(StoredRegister stored, Merge merge, RegisterTurn turn) {
    if (stalled.isEmpty()) {
      turn.wake(new RegisterAlarm.MergeDue(), LOOK_AGAIN);
    }
    stalled.add(new Stalled(stored, merge));
  }

  /// Tries no more to install what was kept out. Its partition will be compared again.
  public void giveUp(int partition) {
    stalled.removeIf(each -> each.merge.partition == partition);
  }

  /// Tries the records again that were kept out.
  public void mergeDue(RegisterTurn turn) {
    List<Stalled> again = List.copyOf(stalled);
    stalled.clear();
    again.forEach(each -> merge(each.stored, each.merge, turn));
  }

  private void finish(Merge merge) {
    if (--merge.open == 0) {
      durableRequestIds.add(merge.requestId);
    }
  }

  /// The next page or erasure that is durable, by its request id.
  public Optional<Long> takeDurableRequestId() {
    return Optional.ofNullable(durableRequestIds.poll());
  }
}
