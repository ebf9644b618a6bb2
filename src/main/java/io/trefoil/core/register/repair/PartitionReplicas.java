package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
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
import io.trefoil.core.register.replica.Marks;
import io.trefoil.core.register.replica.PendingKeys;
import io.trefoil.core.register.replica.RegisterCache.Entry;
import io.trefoil.core.register.replica.RegisterStore;
import io.trefoil.core.register.replica.ReplicaTable;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Creates, fills and erases this node's replicas of whole partitions. The map decides which
/// replicas exist, and stabilization supplies the registers of other voters.
///
/// ## Why installing a copied register is safe
///
/// A copied register is treated as if the other voter's `Accept` had arrived here late: the record
/// with the higher ballot wins, but never against a promise. The other voter's promise is taken
/// over too, because this node may be replacing a voter that made the same promise. Without that
/// promise, this node could help to form a quorum for a record that has already lost
/// (`CopiedPromisesTest.whatWasPromisedAwayIsNotChosenByCopyingIt`; the proof is in
/// docs/internals/stabilization.md).
///
/// A record that a promise forbids cannot just be skipped. It may have been chosen, and a replica
/// that lacks a chosen record must not count as complete. So the register is *stalled*, and the key
/// is rewritten by a Paxos round above the promise, which settles the question. The page is
/// reported as durable only after this node has the result.
///
/// The floor is taken over, but keeps no copied record out. It was raised by the tombstone of one
/// key, and other keys may have chosen records below it. A deleted value still cannot return,
/// because no tombstone is removed while the partition is being copied.
///
/// If this node has returned to a partition that was forced to continue without it, a register is
/// also stalled until the local record is safe; see [ReplicaTable#isNewer] and
/// [ReplicaTable#isUnknownTo].
public final class PartitionReplicas {

  /// The interval at which stalled registers are tried again.
  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final ReplicaTable replicaTable;
  private final RegisterStore store;
  private final PendingKeys pending;
  private final IdempotencyTable idempotencyTable;
  private final Proposer proposer;
  private final DisplacedValues displaced;
  private final Marks marks;
  private final ArrayDeque<Long> durableRequestIds = new ArrayDeque<>();
  private final List<Stalled> stalled = new ArrayList<>();

  public PartitionReplicas(
      ClusterDirectory directory,
      HybridClock clock,
      ReplicaTable replicaTable,
      RegisterStore store,
      PendingKeys pending,
      IdempotencyTable idempotencyTable,
      Proposer proposer,
      DisplacedValues displaced,
      Marks marks) {
    this.marks = marks;
    this.displaced = displaced;
    this.proposer = proposer;
    this.directory = directory;
    this.clock = clock;
    this.replicaTable = replicaTable;
    this.store = store;
    this.pending = pending;
    this.idempotencyTable = idempotencyTable;
  }

  /// A copied register that cannot be installed until its key has been rewritten, or the local
  /// value has been saved.
  private record Stalled(StoredRegister stored, Merge merge) {}

  /// The progress of installing one page from another voter.
  private static final class Merge {
    final int partition;
    final long requestId;

    /// How often the replica had been erased when the page arrived. A further erasure cancels the
    /// page.
    final long erasures;

    /// The number of unfinished parts. It starts at 1, so that the page cannot finish while its
    /// parts are still being started.
    int open = 1;

    /// The partition's voters when the page arrived.
    final Optional<ReplicaSet> voters;

    Merge(int partition, long requestId, long erasures, Optional<ReplicaSet> voters) {
      this.voters = voters;
      this.partition = partition;
      this.requestId = requestId;
      this.erasures = erasures;
    }
  }

  /// Brings the replicas in line with the current map; called at the start and for every new map.
  /// The erasure of a stale replica is issued before any request of the new epoch is handled, so no
  /// vote can rest on the stale data.
  public void adopt(RegisterTurn turn) {
    if (replicaTable.hasGivenUpReplica()) {
      store.write(new RegisterWrite.SetAside(), _ -> {}, turn);
    }
    RegisterWrite.ReplicasChanged change = replicaTable.adopt();
    for (int partition : change.erased()) {
      store.erase(partition);
    }
    marks.mapAdopted(directory);
    for (int partition = 0; partition < directory.partitions(); partition++) {
      boolean votes = replicaTable.votesIn(partition);
      if (!votes || change.erased().contains(partition)) {
        pending.settle(partition, Long.MAX_VALUE);
      }
      // A voter that returns after a forced recovery keeps this replica, without its pending keys.
      if (!votes && replicaTable.of(partition).isPresent()) {
        pending.doubt(partition, turn.nanos());
      }
    }
    if (!change.kept().isEmpty()) {
      store.write(change, _ -> {}, turn);
    }
  }

  /// Erases the replica of a partition. Does nothing if this node votes for the partition or has no
  /// replica of it.
  ///
  /// @param requestId returned by [#takeDurableRequestId] once the erasure is durable, or at once
  ///   if nothing is erased
  public void drop(int partition, long requestId, RegisterTurn turn) {
    boolean votes = replicaTable.votesIn(partition);
    if (!votes && replicaTable.of(partition).isPresent()) {
      replicaTable.drop(partition);
      store.erase(partition);
      var erasure = new RegisterWrite.ReplicasChanged(List.of(), List.of(partition));
      store.write(erasure, _ -> durableRequestIds.add(requestId), turn);
    } else {
      durableRequestIds.add(requestId);
    }
  }

  /// Merges a page of registers from another voter of the partition's current epoch into the local
  /// replica. Rows of idempotency tables that have expired are skipped.
  ///
  /// @param floor the other voter's floor, to which the local floor is raised
  /// @param requestId returned by [#takeDurableRequestId] once the whole page is durable
  public void install(
      int partition,
      List<StoredRegister> entries,
      Ballot floor,
      long requestId,
      RegisterTurn turn) {
    Merge merge =
        new Merge(
            partition, requestId, store.erasuresOf(partition), directory.replicaSet(partition));
    Optional<PartitionReplica> replica = replicaTable.of(partition);
    if (replica.isPresent()) {
      if (PartitionReplica.raises(floor, replica.get().floor())) {
        merge.open++;
        PartitionReplica raised = replicaTable.raise(partition, floor);
        store.write(
            new RegisterWrite.ReplicasChanged(List.of(raised), List.of()),
            _ -> finish(merge),
            turn);
      }
      List<StoredRegister> others = ingestNew(entries, merge, turn);
      merge.open += others.size();
      others.forEach(stored -> merge(stored, merge, turn));
    }
    finish(merge);
  }

  /// Writes the registers whose keys this replica has never had, all at once. There is nothing to
  /// merge them with. A new voter gets nearly all of its data this way.
  ///
  /// @return the other registers
  private List<StoredRegister> ingestNew(
      List<StoredRegister> entries, Merge merge, RegisterTurn turn) {
    if (store.logsCopies(merge.partition)) {
      return entries;
    }
    Map<Key, RegisterWrite.Changed> page = new LinkedHashMap<>();
    List<StoredRegister> others = new ArrayList<>();
    for (StoredRegister stored : entries) {
      Key key = stored.key();
      var write = new RegisterWrite.Changed(merge.partition, key, stored.register());
      if (marks.isNew(merge.partition, key)
          && !store.isLoading(key)
          && page.putIfAbsent(key, write) == null) {
        noteCopy(key, Register.EMPTY, stored.register(), merge, turn);
      } else {
        others.add(stored);
      }
    }
    if (!page.isEmpty()) {
      merge.open++;
      store.ingest(new RegisterWrite.Page(List.copyOf(page.values())), _ -> finish(merge), turn);
    }
    return others;
  }

  private void noteCopy(Key key, Register ours, Register merged, Merge merge, RegisterTurn turn) {
    idempotencyTable.copied(key, ours, merged, turn.now());
    if (isNewValue(merged, ours) && !isChosenOnceCopied(merge)) {
      pending.doubt(merge.partition, turn.nanos());
    }
  }

  /// Installs one register of a page, or stalls it. This runs again after the local register is
  /// loaded, and for each retry of a stalled register.
  private void merge(StoredRegister stored, Merge merge, RegisterTurn turn) {
    // The replica was erased while we waited. A register written now would outlive the erasure, and
    // stay on disk as stale data.
    if (merge.erasures != store.erasuresOf(merge.partition)) {
      return;
    }
    if (idempotencyTable.isExpired(stored.key(), stored.register(), turn.now())) {
      finish(merge);
      return;
    }
    Optional<Entry> found = store.find(merge.partition, stored.key(), turn);
    if (found.isEmpty()) {
      store.load(merge.partition, stored.key(), later -> merge(stored, merge, later), turn);
      return;
    }
    Entry entry = found.get();
    Register theirs = stored.register();
    // The survivors have only repaired an older record while we were absent. Write ours again.
    if (isNewer(entry.latest, theirs, merge, turn)) {
      stall(stored, merge, turn);
      proposer.restore(stored.key(), entry.latest, turn);
      return;
    }
    // The survivors overwrote our value without knowing it. Wait until the value has been saved.
    if (isDisplacing(entry, merge, stored, turn)) {
      stall(stored, merge, turn);
      return;
    }
    Register merged = merged(entry.latest, theirs);
    // Either our promise forbids their record, or their promise forbids ours.
    if (isForbiddenByPromise(entry.latest, merged)
        || isOfEarlierVoters(merged, merge.partition) && isForbiddenByPromise(theirs, merged)) {
      stall(stored, merge, turn);
      // A plain rewrite could choose the survivors' older record, which we would refuse to accept.
      // So offer our own record to the round.
      if (replicaTable.isOfBefore(merge.partition, entry.latest)) {
        proposer.restore(stored.key(), entry.latest, turn);
      }
      proposer.rewrite(stored.key(), turn);
    } else {
      if (!merged.equals(entry.latest)) {
        noteCopy(stored.key(), entry.latest, merged, merge, turn);
        store.install(entry, merged, turn);
        store.resize(entry);
      }
      store.whenDurable(entry, _ -> finish(merge), turn);
    }
  }

  private static boolean isNewValue(Register merged, Register ours) {
    return merged.accepted().above(ours.accepted())
        && merged.record().flatMap(Record::value).isPresent();
  }

  /// Whether the source of a page and this node are a quorum, so that what both hold is chosen.
  private boolean isChosenOnceCopied(Merge merge) {
    return merge.voters.equals(directory.replicaSet(merge.partition))
        && merge.voters.filter(Quorum::isMetByAnyTwo).isPresent();
  }

  private boolean isNewer(Register ours, Register theirs, Merge merge, RegisterTurn turn) {
    long wallMillis = clock.wallMillis(turn.now());
    return theirs
        .record()
        .filter(record -> replicaTable.isNewer(merge.partition, ours, record, wallMillis))
        .isPresent();
  }

  /// Whether the copied record would replace a local value that its writer did not know, and that
  /// has not been saved yet. If so, the value is also queued for saving.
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

  /// The register with the higher accepted ballot, and with the higher of the two promises.
  private static Register merged(Register ours, Register theirs) {
    Register newer = theirs.accepted().above(ours.accepted()) ? theirs : ours;
    return newer.promising(ours.promised().max(theirs.promised()));
  }

  /// Whether the voter that holds `one` lacks the merged record, and has promised a ballot that
  /// forbids accepting it.
  private static boolean isForbiddenByPromise(Register one, Register merged) {
    return merged.accepted().above(one.accepted()) && one.promised().above(merged.accepted());
  }

  /// Whether the merged record was accepted before the partition's current epoch. Only then does
  /// another voter's promise count against it. Within an epoch the voters do not change, so each
  /// voter only has to keep its own promises.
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

  /// Abandons the stalled registers of a partition, because its session has ended. Their pages
  /// never finish, and stabilization will compare the partition again.
  public void giveUp(int partition) {
    stalled.removeIf(each -> each.merge.partition == partition);
  }

  /// Tries all stalled registers again.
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

  /// Takes the request id of the next page or erasure that has become durable; empty if there is
  /// none.
  public Optional<Long> takeDurableRequestId() {
    return Optional.ofNullable(durableRequestIds.poll());
  }
}
