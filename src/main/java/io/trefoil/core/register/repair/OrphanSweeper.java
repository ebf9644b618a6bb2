package io.trefoil.core.register.repair;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.ArchiveRow;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/// Removes orphans: registers without a value that would otherwise stay for ever. These are
/// - tombstones of an earlier epoch,
/// - tombstones of which not every voter learned that all hold them, because their proposer died or
///   a message was lost,
/// - promises for keys that were never written.
///
/// Each is written again as a tombstone, and then collected like any other.
///
/// Orphans are found when a copy is read from end to end: after each change of the voters, and with
/// each scrub. All voters hold a tombstone, so only the first of them rewrites it. A promise is
/// rewritten by each node that finds one. What cannot be removed now is found again by the next
/// scrub.
public final class OrphanSweeper {

  /// How old a promise, or a tombstone of the present epoch, must be to count as an orphan.
  private static final Duration OLD = Duration.ofMinutes(1);

  /// How many are remembered; the next scrub finds the others.
  static final int CAPACITY = 10_000;

  /// How many are rewritten each second: few enough for clients not to notice.
  private static final int AT_ONCE = 64;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Proposer proposer;
  private final SequencedSet<Key> found = new LinkedHashSet<>();

  public OrphanSweeper(
      NodeId self, ClusterDirectory directory, HybridClock clock, Proposer proposer) {
    this.self = self;
    this.directory = directory;
    this.clock = clock;
    this.proposer = proposer;
  }

  /// A part of a copy was read.
  public void read(int partition, List<StoredRegister> registers, Now now) {
    directory
        .replicaSet(partition)
        .filter(set -> !set.isMoving())
        .ifPresent(
            set ->
                registers.stream()
                    .filter(stored -> isOrphan(stored, set, now))
                    .limit(CAPACITY - found.size())
                    .forEach(stored -> found.add(stored.key())));
  }

  private boolean isOrphan(StoredRegister stored, ReplicaSet set, Now now) {
    Register register = stored.register();
    if (register.record().isEmpty()) {
      return isOld(register.promised(), now);
    }
    return register.record().get().value().isEmpty()
        && !ArchiveRow.isRow(stored.key())
        && set.all().getFirst().equals(self)
        && (register.accepted().epoch() != set.epoch() || isOld(register.accepted(), now));
  }

  private boolean isOld(Ballot ballot, Now now) {
    return clock.wallMillis(now) - ballot.millis() > OLD.toMillis();
  }

  /// Rewrites the next ones.
  public void due(RegisterTurn turn) {
    Iterator<Key> next = found.iterator();
    for (int written = 0; written < AT_ONCE && next.hasNext(); written++) {
      Key key = next.next();
      next.remove();
      proposer.rewrite(key, turn);
    }
  }
}
