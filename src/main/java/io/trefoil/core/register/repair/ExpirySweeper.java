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

/// Frees the space of expired values. An expired value is no longer seen, but it keeps an older
/// value out that a voter may still hold, as a tombstone does. So it is forgotten like one: when
/// all voters are known to hold it.
///
/// The store has the keys in the order of their expiry, so nothing else is read. The first voter of
/// a key asks all others what they hold. If it is the same, they are told so, and forget it. The
/// other voters wait longer, so that they do not all ask.
///
/// The same reading finds the expired rows of the idempotency table. Each voter removes these
/// alone.
///
/// A step is one page. Beside its share of the time, the sweep passes two keys for each expiring
/// one that is written meanwhile. So it is faster than the writers, whatever their rate.
public final class ExpirySweeper {

  /// The request id of its reads. Those of the registers begin at 1.
  public static final long REQUEST_ID = 0;

  /// How long after its expiry a value is asked about: then all replicas may forget it, although
  /// their clocks differ a little.
  private static final Duration SWEEP_DELAY = Replica.EXPIRY_GRACE.plusSeconds(1);

  /// How much longer each next voter waits.
  private static final Duration DELAY_PER_RANK = Duration.ofSeconds(30);

  /// How long a round pauses after it has reached the last expired key. The removals that the round
  /// began should be finished within this time.
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /// It pauses so much longer for each key of a page with nothing to do. While a voter is down, the
  /// same keys would otherwise be read all the time.
  private static final long NANOS_PER_IDLE_KEY = 100_000;

  /// The keys of a page: usually, and at most when writers are fast.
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
  private Proposer.Ending reading = (_, _) -> {};

  /// Where the round goes on; empty between two rounds.
  private Optional<Expiry> after = Optional.empty();

  /// How many keys must be passed to stay ahead of the writers.
  private long owed;

  private long idleKeys;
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

  /// How many seconds the round is behind the keys that are due now; 0 between two rounds.
  public long backlog(Now now) {
    return after.map(at -> Math.max(0, dueMillis(now) - at.atMillis()) / 1_000).orElse(0L);
  }

  private long dueMillis(Now now) {
    return clock.wallMillis(now) - SWEEP_DELAY.toMillis();
  }

  /// So many values or rows are written here that will expire.
  public void written(int count, RegisterTurn turn) {
    owed += 2L * count;
    if (after.isPresent() && owed >= PAGE) {
      due(turn);
    }
  }

  /// Reads the next page, if it is time for that.
  public void due(RegisterTurn turn) {
    if (turn.nanos() >= restNanos
        && !steps.isUnderWay()
        && (owed >= PAGE || steps.mayBegin(turn))) {
      owed = after.isPresent() ? Math.min(owed, LARGEST_PAGE) : 0;
      reading = steps.begin(turn);
      int keys = (int) Math.max(owed, PAGE);
      turn.scan(REQUEST_ID, new Selection.ByExpiry(dueMillis(turn.now()), after, keys), PAGE_BYTES);
    }
  }

  /// The disk has read the next keys that have expired.
  public void scanned(List<StoredRegister> registers, boolean last, RegisterTurn turn) {
    boolean hasWork = false;
    for (StoredRegister stored : registers) {
      hasWork |=
          IdempotencyRow.isRow(stored.key()) ? removeRow(stored, turn) : remove(stored, turn);
    }
    owed = Math.max(0, owed - registers.size());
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

  /// Something cannot be read. From now on the disk leaves that partition out.
  public void unreadable(int partition, RegisterTurn turn) {
    reading.ended(false, turn);
    if (replicaTable.damage(partition)) {
      turn.announce(new Event.ReplicaDamaged(partition));
    }
  }

  /// Whether this voter's time slot has come for what is needed until that time.
  private boolean isMine(ReplicaSet voters, long untilMillis, Now now) {
    int rank = voters.all().indexOf(self);
    return rank >= 0 && dueMillis(now) - untilMillis >= rank * DELAY_PER_RANK.toMillis();
  }

  private static Expiry expiryOf(StoredRegister stored) {
    return new Expiry(stored.register().record().orElseThrow().expiresAtMillis(), stored.key());
  }

  /// Removes an expired value. If it was accepted in an earlier epoch, or a higher ballot was
  /// promised since, it is first accepted again. If a voter is down, or the version lies in the
  /// future, nothing can be forgotten. Then the value is accepted again once, which tells the
  /// watchers that it has expired.
  ///
  /// @return whether there was something to do
  private boolean remove(StoredRegister stored, RegisterTurn turn) {
    Key key = stored.key();
    Register register = stored.register();
    int partition = directory.partitionOf(key);
    long expiry = expiryOf(stored).atMillis();
    Optional<ReplicaSet> voters = directory.replicaSet(partition).filter(set -> !set.isMoving());
    if (voters.isEmpty() || !isMine(voters.get(), expiry, turn.now())) {
      return false;
    }
    Ballot accepted = register.accepted();
    boolean isOfToday =
        voters.get().epoch() == accepted.epoch() && accepted.equals(register.promised());
    boolean canForget =
        proposer.canRepair(partition)
            && register.record().orElseThrow().version().millis() <= clock.wallMillis(turn.now());
    if (!isOfToday || !canForget && accepted.at().millis() < expiry) {
      proposer.rewrite(key, turn);
      proposer.await(key, steps.begin(turn), turn);
      return true;
    }
    boolean isDue =
        canForget && isMine(voters.get(), register.dedupState().outcomesUntilMillis(), turn.now());
    if (isDue) {
      proposer.repair(key, steps.begin(turn), turn);
    }
    return isDue;
  }
}
