package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Expiry;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.replica.IdempotencyTable;
import io.trefoil.core.register.replica.Replica;
import io.trefoil.core.register.replica.ReplicaTable;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Frees the disk space of expired values.
///
/// Clients no longer see an expired value. But a voter that missed its write may still hold an
/// older value, which would reappear if the others simply removed theirs. So an expired value is
/// removed like a tombstone: only when all voters are known to hold it.
///
/// A *pass* reads the expired keys page by page from an index that is ordered by expiry, so it
/// reads no other keys. For each key, the first voter asks all voters for their ballots. If the
/// ballots are equal, it tells the voters so, and each removes the key. Later voters take over only
/// after a delay, so that normally only one of them asks. The same pass finds the expired rows of
/// the idempotency tables, which each voter removes on its own.
///
/// The sweep is paced like other background work. That alone would let fast writers fill the disk.
/// So for each expiring record that is written during a pass, the sweep may read two keys without
/// waiting for the pacer.
public final class ExpirySweeper {

  /// The request id of the sweeper's scans. It cannot collide with those of the register store,
  /// which begin at 1.
  public static final long REQUEST_ID = 0;

  /// How long after its expiry a value is swept. The extra second ensures that the grace period is
  /// over on every voter, although their clocks differ a little.
  private static final Duration SWEEP_DELAY = Replica.EXPIRY_GRACE.plusSeconds(1);

  /// How much longer each voter waits than the one before it in the replica set.
  private static final Duration DELAY_PER_RANK = Duration.ofSeconds(30);

  /// The pause between two passes. The removals that a pass has started should finish within this
  /// time, or the next pass would start them again.
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /// The pause grows by this much for each key of a page on which nothing could be done. Otherwise,
  /// while a voter is down, the sweep would constantly read the same keys.
  private static final long NANOS_PER_IDLE_KEY = 100_000;

  /// The usual number of keys in a page. Pages grow up to [#LARGEST_PAGE] when writers are fast.
  private static final int PAGE = 256;

  private static final int LARGEST_PAGE = 16_384;
  private static final int PAGE_BYTES = 4 << 20;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Proposer proposer;
  private final ReplicaTable replicaTable;
  private final IdempotencyTable idempotencyTable;
  private final KeySteps steps;

  /// To be called when the scan in progress ends.
  private Proposer.Ending reading = (_, _) -> {};

  /// The last key that the current pass has read; empty between two passes.
  private Optional<Expiry> after = Optional.empty();

  /// How many keys the sweep must read to stay ahead of the writers.
  private long keysOwed;

  private long idleKeys;

  /// When the pause after the last pass ends, on the monotonic clock.
  private long restNanos = Long.MIN_VALUE;

  public ExpirySweeper(
      NodeId self,
      ClusterDirectory directory,
      HybridClock clock,
      Proposer proposer,
      ReplicaTable replicaTable,
      IdempotencyTable idempotencyTable,
      Pacer pacer) {
    this.steps = new KeySteps(pacer, WorkKind.EXPIRY, new RegisterAlarm.SweepDue());
    this.idempotencyTable = idempotencyTable;
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.proposer = proposer;
    this.replicaTable = replicaTable;
  }

  /// How many seconds the current pass is behind the keys that are due now; 0 between two passes.
  public long backlog(Now now) {
    return after.map(at -> Math.max(0, dueMillis(now) - at.atMillis()) / 1_000).orElse(0L);
  }

  /// The latest expiry that is due to be swept, in milliseconds since 1970.
  private long dueMillis(Now now) {
    return clock.wallMillis(now) - SWEEP_DELAY.toMillis();
  }

  /// Records that this voter was asked to store `count` expiring values or rows, and reads the next
  /// page at once if the sweep has fallen a page behind.
  public void written(int count, RegisterTurn turn) {
    keysOwed += 2L * count;
    if (after.isPresent() && keysOwed >= PAGE) {
      due(turn);
    }
  }

  /// Starts reading the next page, unless the sweep is pausing between passes, is still working on
  /// the previous page, or is held back by the pacer.
  public void due(RegisterTurn turn) {
    if (turn.nanos() >= restNanos
        && !steps.isUnderWay()
        && (keysOwed >= PAGE || steps.mayBegin(turn))) {
      keysOwed = after.isPresent() ? Math.min(keysOwed, LARGEST_PAGE) : 0;
      reading = steps.begin(turn);
      int keys = (int) Math.max(keysOwed, PAGE);
      turn.scan(REQUEST_ID, new Selection.ByExpiry(dueMillis(turn.now()), after, keys), PAGE_BYTES);
    }
  }

  /// Starts the removal of a page of expired keys.
  ///
  /// @param registers in the order of their expiry, without the bytes of their values
  /// @param last whether the page ends the pass
  public void scanned(List<StoredRegister> registers, boolean last, RegisterTurn turn) {
    boolean hasWork = false;
    for (StoredRegister stored : registers) {
      hasWork |=
          IdempotencyRow.isRow(stored.key()) ? removeRow(stored, turn) : remove(stored, turn);
    }
    keysOwed = Math.max(0, keysOwed - registers.size());
    idleKeys += hasWork ? 0 : registers.size();
    after = last ? Optional.empty() : Optional.of(expiryOf(registers.getLast()));
    if (last) {
      restNanos = turn.nanos() + PAUSE.toNanos() + idleKeys * NANOS_PER_IDLE_KEY;
      idleKeys = 0;
    }
    reading.ended(!registers.isEmpty(), turn);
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

  /// Handles a scan that failed on a damaged partition. Later scans skip that partition.
  public void unreadable(int partition, RegisterTurn turn) {
    reading.ended(false, turn);
    if (replicaTable.damage(partition)) {
      turn.announce(new Event.ReplicaDamaged(partition));
    }
  }

  /// Whether something that expired at `untilMillis` has waited long enough for this voter to take
  /// care of it. Each voter waits longer than the one before it.
  private boolean isDueHere(ReplicaSet voters, long untilMillis, Now now) {
    int rank = voters.all().indexOf(self);
    return rank >= 0 && dueMillis(now) - untilMillis >= rank * DELAY_PER_RANK.toMillis();
  }

  private static Expiry expiryOf(StoredRegister stored) {
    return new Expiry(stored.register().record().orElseThrow().expiresAtMillis(), stored.key());
  }

  /// Takes the next step toward removing an expired value. Normally that is to ask whether all
  /// voters hold it. In two cases the key is rewritten instead, which replaces the value with a
  /// tombstone:
  /// - The value was accepted in an earlier epoch, or a higher ballot has been promised since. A
  ///   replica does not remove such a register.
  /// - Nothing can be removed for now, because a voter is down or full, or the version lies in the
  ///   future. Watchers must still learn that the value has expired, and the rewrite tells them. It
  ///   is not repeated once the key has a ballot from after the expiry.
  ///
  /// @return whether any work was started
  private boolean remove(StoredRegister stored, RegisterTurn turn) {
    Key key = stored.key();
    Register register = stored.register();
    int partition = directory.partitionOf(key);
    long expiry = expiryOf(stored).atMillis();
    Optional<ReplicaSet> voters = directory.replicaSet(partition).filter(set -> !set.isMoving());
    if (voters.isEmpty() || !isDueHere(voters.get(), expiry, turn.now())) {
      return false;
    }
    Ballot accepted = register.accepted();
    boolean isUnderCurrentBallot =
        voters.get().epoch() == accepted.epoch() && accepted.equals(register.promised());
    boolean canForget =
        proposer.canRepair(partition)
            && register.record().orElseThrow().version().millis() <= clock.wallMillis(turn.now());
    if (!isUnderCurrentBallot || !canForget && accepted.at().millis() < expiry) {
      proposer.rewrite(key, turn);
      proposer.await(key, steps.begin(turn), turn);
      return true;
    }
    boolean isDue =
        canForget
            && isDueHere(voters.get(), register.dedupState().outcomesUntilMillis(), turn.now());
    if (isDue) {
      proposer.repair(key, steps.begin(turn), turn);
    }
    return isDue;
  }
}
