package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Expiry;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.replica.IdempotencyTable;
import io.trefoil.core.register.replica.ReplicaTable;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Ends the values that have expired, and frees their disk space.
///
/// By the clock, clients no longer see an expired value. But clocks can be set back. So the expiry
/// is final only when a tombstone has been chosen in place of the value, and only then are watchers
/// told. A client's operation on the key writes that tombstone; for all other keys, the sweep of
/// the *values* does. The tombstone takes the bytes of the value away at once, however long the
/// key's receipts and outcomes must stay.
///
/// That sweep takes the values in the order of their times, and falls behind when very many expire
/// together. Only watchers can notice that, so a second sweep lets the *watched* keys overtake.
///
/// The tombstone is normally removed like that of a deleted key. The sweep of the *remains* finds
/// those that are left over, for example after a restart or because too many were waiting. It also
/// finds the expired rows of the idempotency tables, which each voter removes on its own.
public final class ExpirySweeper {

  /// The request ids of the scans cannot collide with those of the register store, which count from
  /// 1.
  private static final IndexSweep.Section VALUES =
      new IndexSweep.Section(0, 0, Duration.ofSeconds(1));

  /// The removals that a pass has started should finish within the pause, or the next pass would
  /// start them again.
  private static final IndexSweep.Section REMAINS =
      new IndexSweep.Section(1L << 60, Expiry.REMAINS, Duration.ofSeconds(5));

  private static final IndexSweep.Section WATCHED =
      new IndexSweep.Section(REMAINS.requestId() - 1, 0, VALUES.pause());

  /// How much longer each voter waits than the one before it, so that normally only one works on a
  /// key. The wait must be over when a pass begins. Otherwise, when very many values expire
  /// together, all voters would soon compete for the same keys.
  private static final Duration DELAY_PER_RANK = Duration.ofSeconds(10);

  private final NodeId self;
  private final ClusterDirectory directory;
  private final Proposer proposer;
  private final ReplicaTable replicaTable;
  private final IdempotencyTable idempotencyTable;
  private final IndexSweep values;
  private final IndexSweep watched;
  private final IndexSweep remains;
  private Supplier<Predicate<Key>> watchedKeys = () -> _ -> false;

  public ExpirySweeper(
      NodeId self,
      ClusterDirectory directory,
      HybridClock clock,
      Proposer proposer,
      ReplicaTable replicaTable,
      IdempotencyTable idempotencyTable,
      Pacer pacer) {
    this.self = self;
    this.directory = directory;
    this.proposer = proposer;
    this.replicaTable = replicaTable;
    this.idempotencyTable = idempotencyTable;
    this.values = new IndexSweep(VALUES, clock, pacer, this::expire);
    this.watched = new IndexSweep(WATCHED, clock, pacer, this::expire);
    this.remains = new IndexSweep(REMAINS, clock, pacer, this::remove);
  }

  /// Sets what tells the keys that are watched now. Its filters must be safe for any thread.
  public void preferWatched(Supplier<Predicate<Key>> keys) {
    watchedKeys = keys;
  }

  /// Whether a request id is that of one of the sweeper's scans.
  public static boolean isOwn(long requestId) {
    return requestId == VALUES.requestId()
        || requestId == WATCHED.requestId()
        || requestId == REMAINS.requestId();
  }

  /// How many seconds the slowest sweep is behind the keys that are due now.
  public long backlog(Now now) {
    return Math.max(values.backlog(now), remains.backlog(now));
  }

  /// Records that this voter was asked to store `count` values that expire.
  public void valuesWritten(int count, RegisterTurn turn) {
    values.written(count, turn);
  }

  /// Records that this voter was asked to store `count` rows, or tombstones of expired values.
  public void remainsWritten(int count, RegisterTurn turn) {
    remains.written(count, turn);
  }

  /// Lets each sweep read its next page, if it is ready for one.
  public void due(RegisterTurn turn) {
    values.due(turn);
    watched.overtake(values, watchedKeys, turn);
    remains.due(turn);
  }

  /// Starts the work on a page of keys that are due.
  ///
  /// @param registers in the order of the index, without the bytes of their values
  /// @param last whether no further key is due
  public void scanned(
      long requestId, List<StoredRegister> registers, boolean last, RegisterTurn turn) {
    sweepOf(requestId).scanned(registers, last, turn);
  }

  /// Handles a scan that failed on a damaged partition. Later scans skip that partition.
  public void unreadable(long requestId, int partition, RegisterTurn turn) {
    sweepOf(requestId).unreadable(turn);
    if (replicaTable.damage(partition)) {
      turn.announce(new Event.ReplicaDamaged(partition));
    }
  }

  private IndexSweep sweepOf(long requestId) {
    if (requestId == VALUES.requestId()) {
      return values;
    }
    return requestId == WATCHED.requestId() ? watched : remains;
  }

  /// Has an expired value replaced with a tombstone. That needs only a quorum, so it also happens
  /// while a voter is down or the partition moves. For a locked key, the round makes the proposer's
  /// `LockMonitor` look after the lock.
  private boolean expire(
      StoredRegister stored, long overdueMillis, KeySteps steps, RegisterTurn turn) {
    Key key = stored.key();
    boolean isDue =
        directory
            .replicaSet(directory.partitionOf(key))
            .filter(set -> isDueHere(set, overdueMillis))
            .filter(set -> Quorum.isMet(set, set.where(directory::isReachable)))
            .isPresent();
    if (isDue) {
      proposer.tidy(key, turn);
      proposer.await(key, steps.begin(turn), turn);
    }
    return isDue;
  }

  /// Takes the next step toward removing a row or a left-over tombstone. For a tombstone, that is
  /// normally to ask whether all voters hold it. A replica does not remove a tombstone of an
  /// earlier epoch, or one above which it has promised a ballot, so such a tombstone is written
  /// again.
  private boolean remove(
      StoredRegister stored, long overdueMillis, KeySteps steps, RegisterTurn turn) {
    Key key = stored.key();
    if (IdempotencyRow.isRow(key)) {
      return removeRow(stored, turn);
    }
    int partition = directory.partitionOf(key);
    Optional<ReplicaSet> voters =
        directory
            .replicaSet(partition)
            .filter(set -> !set.isMoving() && set.absent().isEmpty())
            .filter(set -> isDueHere(set, overdueMillis) && proposer.canRepair(partition));
    if (voters.isEmpty()) {
      return false;
    }
    Ballot accepted = stored.register().accepted();
    if (voters.get().epoch() == accepted.epoch() && accepted.equals(stored.register().promised())) {
      proposer.repair(key, steps.begin(turn), turn);
    } else {
      proposer.rewrite(key, turn);
      proposer.await(key, steps.begin(turn), turn);
    }
    return true;
  }

  private boolean removeRow(StoredRegister row, RegisterTurn turn) {
    int partition = directory.partitionOf(row.key());
    Optional<ReplicaSet> voters =
        directory
            .replicaSet(partition)
            .filter(_ -> idempotencyTable.isExpired(row.key(), row.register(), turn.now()));
    voters.ifPresent(
        set -> idempotencyTable.remove(new KeyLocation(row.key(), partition, set.epoch()), turn));
    return voters.isPresent();
  }

  /// Whether a key has waited long enough for this voter to take care of it. It does not wait for
  /// voters that are down, or that may lack the key because their disks are full.
  private boolean isDueHere(ReplicaSet voters, long overdueMillis) {
    int rank =
        voters
            .where(
                each -> each.equals(self) || directory.isReachable(each) && !directory.isFull(each))
            .indexOf(self);
    return rank == 0 || rank > 0 && overdueMillis >= rank * DELAY_PER_RANK.toMillis();
  }
}
