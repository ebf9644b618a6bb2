package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Event;
import io.trefoil.core.model.ArchiveRow;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.Expiry;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.replica.CopyTable;
import io.trefoil.core.register.replica.OutcomeArchive;
import io.trefoil.core.register.replica.Replica;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayDeque;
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
/// The same reading finds the expired rows of the archive. Each voter removes these alone.
public final class ExpirySweeper {

  /// The ticket of its reads. Those of the registers begin at 1.
  public static final long TICKET = 0;

  /// How long after its expiry a value is asked about: then all replicas may forget it, although
  /// their clocks differ a little.
  private static final Duration PATIENCE = Replica.EXPIRY_GRACE.plusSeconds(1);

  /// How much longer each next voter waits.
  private static final Duration PATIENCE_PER_RANK = Duration.ofSeconds(30);

  /// How long a round pauses after it has reached the last expired key. The removals that the round
  /// began should be finished within this time.
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /// How many keys are asked about in one step, and the time between two steps. More at once would
  /// keep clients waiting.
  private static final int AT_ONCE = 50;

  private static final Duration STEP = Duration.ofMillis(50);

  private static final int PAGE = 1_000;
  private static final int PAGE_BYTES = 4 << 20;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Proposer proposer;
  private final CopyTable copies;
  private final OutcomeArchive archive;
  private Optional<Expiry> after = Optional.empty();

  /// What was read and not asked about yet; at most a page.
  private final ArrayDeque<Expired> found = new ArrayDeque<>();

  private boolean isUnderWay;
  private boolean isLastPage;
  private long restNanos = Long.MIN_VALUE;

  /// A key whose value has expired, and the ballots of its register here.
  private record Expired(Expiry expiry, Version version, Ballot accepted, Ballot promised) {

    static Expired of(StoredRegister stored) {
      Register register = stored.register();
      return new Expired(
          expiryOf(stored),
          register.record().orElseThrow().version(),
          register.accepted(),
          register.promised());
    }

    boolean wasAcceptedSince() {
      return accepted.at().millis() >= expiry.atMillis();
    }
  }

  public ExpirySweeper(
      NodeId self,
      ClusterDirectory directory,
      HybridClock clock,
      Proposer proposer,
      CopyTable copies,
      OutcomeArchive archive) {
    this.archive = archive;
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.proposer = proposer;
    this.copies = copies;
  }

  /// Begins a round, unless one is under way.
  public void due(RegisterTurn turn) {
    if (!isUnderWay && turn.nanos() >= restNanos) {
      read(turn);
    }
  }

  private void read(RegisterTurn turn) {
    isUnderWay = true;
    long until = clock.wallMillis(turn.now()) - PATIENCE.toMillis();
    turn.scan(TICKET, new Selection.ByExpiry(until, after, PAGE), PAGE_BYTES);
  }

  /// The disk has read the next keys that have expired.
  public void scanned(List<StoredRegister> registers, boolean last, RegisterTurn turn) {
    boolean hasRows = false;
    for (StoredRegister stored : registers) {
      if (ArchiveRow.isRow(stored.key())) {
        hasRows = true;
        removeRow(stored, turn);
      } else if (isMine(stored, turn)) {
        found.add(Expired.of(stored));
      }
    }
    isLastPage = last;
    after = last ? Optional.empty() : Optional.of(expiryOf(registers.getLast()));
    if (hasRows) {
      turn.wake(new RegisterAlarm.SweepDue(), STEP);
    } else {
      sweepDue(turn);
    }
  }

  private void removeRow(StoredRegister row, RegisterTurn turn) {
    int partition = directory.partitionOf(row.key());
    directory
        .replicaSet(partition)
        .filter(_ -> archive.isExpired(row.key(), row.register(), turn.now()))
        .ifPresent(set -> archive.remove(new KeyLocation(row.key(), partition, set.epoch()), turn));
  }

  /// Goes on with the next keys.
  public void sweepDue(RegisterTurn turn) {
    if (!found.isEmpty()) {
      for (int i = 0; i < AT_ONCE && !found.isEmpty(); i++) {
        remove(found.poll(), turn);
      }
      turn.wake(new RegisterAlarm.SweepDue(), STEP);
    } else if (isLastPage) {
      isUnderWay = false;
      restNanos = turn.nanos() + PAUSE.toNanos();
    } else {
      read(turn);
    }
  }

  /// Something cannot be read. From now on the disk leaves that partition out.
  public void unreadable(int partition, RegisterTurn turn) {
    isUnderWay = false;
    if (copies.damage(partition)) {
      turn.announce(new Event.CopyDamaged(partition));
    }
  }

  private boolean isMine(StoredRegister stored, RegisterTurn turn) {
    List<NodeId> voters = voters(stored.key()).map(ReplicaSet::all).orElse(List.of());
    long waited = clock.wallMillis(turn.now()) - expiryOf(stored).atMillis() - PATIENCE.toMillis();
    return voters.contains(self) && waited >= voters.indexOf(self) * PATIENCE_PER_RANK.toMillis();
  }

  private Optional<ReplicaSet> voters(Key key) {
    return directory.replicaSet(directory.partitionOf(key)).filter(set -> !set.isMoving());
  }

  private static Expiry expiryOf(StoredRegister stored) {
    return new Expiry(stored.register().record().orElseThrow().expiresAtMillis(), stored.key());
  }

  /// Removes an expired value. If it was accepted in an earlier epoch, or a higher ballot was
  /// promised since, it is first accepted again. If a voter is down, or the version lies in the
  /// future, nothing can be forgotten. Then the value is accepted again once, which tells the
  /// watchers that it has expired.
  private void remove(Expired expired, RegisterTurn turn) {
    Key key = expired.expiry.key();
    boolean isOfToday =
        voters(key).filter(set -> set.epoch() == expired.accepted.epoch()).isPresent()
            && expired.accepted.equals(expired.promised);
    boolean isAhead = expired.version.millis() > clock.wallMillis(turn.now());
    if (!isOfToday || (isAhead || !proposer.repair(key, turn)) && !expired.wasAcceptedSince()) {
      proposer.rewrite(key, turn);
    }
  }
}
