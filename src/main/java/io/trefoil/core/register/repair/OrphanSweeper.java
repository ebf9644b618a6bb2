package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Receipt;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Removes *orphans*: data that the normal cleanup has missed, and that would otherwise stay on
/// disk forever. There are four kinds:
/// - A tombstone from an earlier epoch. A replica removes a tombstone only in the epoch of its
///   ballot.
/// - A tombstone for which a voter never learned that all voters hold it, because the proposer died
///   or the message was lost.
/// - A promise for a key without a record, left by a round that failed after its prepare.
/// - Large replies in a receipt that their coordinator never released.
///
/// The first three are rewritten as a new tombstone, which is then removed in the normal way. For
/// the last kind, a round drops the expired receipts.
///
/// The sweeper reads nothing itself. It inspects the registers that stabilization reads: at every
/// scrub, and after a change of voters if the replica has tombstones or open promises. Only the
/// first voter deals with tombstones and replies, because stabilization gives all voters the same
/// records. Any voter that finds a left-over promise deals with it. An orphan that cannot be
/// removed now is found again by the next scrub.
public final class OrphanSweeper {

  /// The age at which a promise, a tombstone of the current epoch, or an expired receipt counts as
  /// an orphan. Younger ones are probably still being handled in the normal way.
  private static final Duration MIN_ORPHAN_AGE = Duration.ofMinutes(1);

  /// The maximum number of queued orphans. The next scrub finds the others.
  static final int CAPACITY = 10_000;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Proposer proposer;
  private final KeySteps steps;

  /// The queued keys. True marks a key with a value, of which only the replies are orphans.
  private final Map<Key, Boolean> found = new LinkedHashMap<>();

  public OrphanSweeper(
      NodeId self, ClusterDirectory directory, HybridClock clock, Proposer proposer, Pacer pacer) {
    this.steps = new KeySteps(pacer, WorkKind.ORPHANS, new RegisterAlarm.OrphansDue());
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.proposer = proposer;
  }

  /// Queues the orphans among registers that were read from disk. A moving partition is skipped,
  /// because no tombstone can be removed before the move ends.
  public void read(int partition, List<StoredRegister> registers, Now now) {
    directory
        .replicaSet(partition)
        .filter(set -> !set.isMoving())
        .ifPresent(
            set ->
                registers.stream()
                    .filter(stored -> isOrphan(stored, set, now))
                    .limit(CAPACITY - found.size())
                    .forEach(stored -> found.put(stored.key(), hasValue(stored.register()))));
  }

  private boolean isOrphan(StoredRegister stored, ReplicaSet set, Now now) {
    Register register = stored.register();
    if (register.record().isEmpty()) {
      return isOld(register.promised(), now);
    }
    if (hasValue(register)) {
      return set.all().getFirst().equals(self)
          && register.dedupState().receipts().stream().anyMatch(each -> isOrphan(each, now));
    }
    return !IdempotencyRow.isRow(stored.key())
        && set.all().getFirst().equals(self)
        && (register.accepted().epoch() != set.epoch() || isOld(register.accepted(), now));
  }

  private boolean isOrphan(Receipt receipt, Now now) {
    return clock.wallMillis(now) - receipt.untilMillis() > MIN_ORPHAN_AGE.toMillis()
        && Receipt.areLarge(receipt.results());
  }

  private static boolean hasValue(Register register) {
    return register.record().filter(record -> record.value().isPresent()).isPresent();
  }

  /// A step far in the future is from a clock that was ahead, so only its term tells its age.
  private boolean isOld(Ballot ballot, Now now) {
    long wallMillis = clock.wallMillis(now);
    return wallMillis - ballot.at().millis() > MIN_ORPHAN_AGE.toMillis()
        && Math.abs(wallMillis - ballot.millis()) > MIN_ORPHAN_AGE.toMillis();
  }

  /// The number of queued orphans.
  public int backlog() {
    return found.size();
  }

  /// Starts the removal of the next group of orphans, if the previous group has ended and the pacer
  /// allows it.
  public void due(RegisterTurn turn) {
    if (found.isEmpty() || !steps.mayBegin(turn)) {
      return;
    }
    Iterator<Key> next = found.keySet().iterator();
    for (int written = 0; written < KeySteps.KEYS && next.hasNext(); written++) {
      Key key = next.next();
      boolean hasValue = found.get(key);
      next.remove();
      if (hasValue) {
        proposer.tidy(key, turn);
      } else {
        proposer.rewrite(key, turn);
      }
      proposer.await(key, steps.begin(turn), turn);
    }
  }
}
