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

/// Removes orphans: registers without a value that would otherwise stay for ever. These are
/// - tombstones of an earlier epoch,
/// - tombstones of which not every voter learned that all hold them, because their proposer died or
///   a message was lost,
/// - promises for keys that were never written.
///
/// Each is written again as a tombstone, and then collected like any other.
///
/// Large replies that their coordinator never released are orphans, too. A round drops them.
///
/// Orphans are found when a replica is read from end to end: after each change of the voters, and
/// with each scrub. All voters hold a tombstone, so only the first of them rewrites it. A promise
/// is rewritten by each node that finds one. What cannot be removed now is found again by the next
/// scrub.
public final class OrphanSweeper {

  /// How old a promise, or a tombstone of the present epoch, must be to count as an orphan.
  private static final Duration OLD = Duration.ofMinutes(1);

  /// How many are remembered; the next scrub finds the others.
  static final int CAPACITY = 10_000;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Proposer proposer;
  private final KeySteps steps;

  /// The keys, and whether each has a value.
  private final Map<Key, Boolean> found = new LinkedHashMap<>();

  public OrphanSweeper(
      NodeId self, ClusterDirectory directory, HybridClock clock, Proposer proposer, Pacer pacer) {
    this.steps = new KeySteps(pacer, WorkKind.ORPHANS, new RegisterAlarm.OrphansDue());
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.proposer = proposer;
  }

  /// A part of a replica was read.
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
    return clock.wallMillis(now) - receipt.untilMillis() > OLD.toMillis()
        && Receipt.areLarge(receipt.results());
  }

  private static boolean hasValue(Register register) {
    return register.record().filter(record -> record.value().isPresent()).isPresent();
  }

  private boolean isOld(Ballot ballot, Now now) {
    return clock.wallMillis(now) - ballot.millis() > OLD.toMillis();
  }

  /// How many were found and not rewritten yet.
  public int backlog() {
    return found.size();
  }

  /// Rewrites the next ones.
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
        proposer.dropOldReceipts(key, turn);
      } else {
        proposer.rewrite(key, turn);
      }
      proposer.await(key, steps.begin(turn), turn);
    }
  }
}
