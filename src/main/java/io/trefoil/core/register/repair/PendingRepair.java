package io.trefoil.core.register.repair;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.proposer.Proposer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.replica.PendingKeys;
import io.trefoil.core.ring.ReplicaSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Repairs keys that stay [pending][PendingKeys], for example because a voter was down, or the
/// proposer died before it could report that all voters have the write.
///
/// A repair asks all voters for their ballots. If the ballots are equal, it only tells the voters
/// so. If they differ, it rewrites the key on all voters. A key is repaired only while all its
/// voters are alive and have disk space. Several voters usually have the same key pending, so the
/// first voter repairs it first, and each later voter waits a little longer.
///
/// A voter that was down has missed many keys, which are then repaired in [KeySteps]. Stabilization
/// clears such a backlog more cheaply by comparing replicas, so the pacer gives it the larger
/// share.
public final class PendingRepair {

  /// The interval of the regular tick that looks for keys to repair.
  public static final Duration EVERY = Duration.ofSeconds(1);

  /// How long a key is pending before its first voter repairs it. This is well above the time of a
  /// normal write. A large value also gets its transfer time.
  static final Duration REPAIR_DELAY = Duration.ofSeconds(1);

  /// How much longer than the first voter the last of three or more voters waits. The other voters
  /// are spread evenly in between.
  private static final Duration STAGGER = Duration.ofSeconds(2);

  /// The longest time that a key stays pending while all its voters are healthy: the last voter's
  /// wait, one tick, and a second for the repair. One lost message can cause that much delay. A key
  /// that is pending for longer is probably missing on some voter.
  public static final Duration MAX_DELAY = REPAIR_DELAY.plus(STAGGER).plus(EVERY).plusSeconds(1);

  /// The maximum number of pending keys that one step considers.
  private static final int EXAMINED = 4_096;

  /// The maximum total size of the values in one step, because a repair may transfer each value to
  /// and from every voter. It leaves room for small values beside two of the largest.
  private static final int BYTES_AT_ONCE = 2_500_000;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final Proposer proposer;
  private final PendingKeys pending;

  private final KeySteps steps;

  /// Whether keys may be due that the last step did not take.
  private boolean hasMore;

  /// Whether a backlog remained at the last tick, so that steps may follow each other without
  /// waiting for the next tick.
  private boolean hasOldBacklog;

  public PendingRepair(
      NodeId self,
      ClusterDirectory directory,
      Proposer proposer,
      PendingKeys pending,
      Pacer pacer) {
    this.steps = new KeySteps(pacer, WorkKind.PENDING, new RegisterAlarm.BacklogDue());
    this.self = self;
    this.directory = directory;
    this.proposer = proposer;
    this.pending = pending;
  }

  /// Handles the regular tick. A new backlog gets only one step until the next tick, because a
  /// voter that has just returned may be about to fetch these keys through stabilization.
  public void repairDue(RegisterTurn turn) {
    hasOldBacklog = hasMore;
    hasMore = true;
    step(turn);
  }

  /// Starts the next step after a step or a pause has ended, unless the backlog is new.
  public void backlogDue(RegisterTurn turn) {
    if (hasOldBacklog) {
      step(turn);
    }
  }

  /// Repairs the keys that have been due the longest. The time at which a key is due depends on
  /// this node's rank among the key's voters. So two voters with the same backlog take the keys in
  /// different orders, and share the work.
  private void step(RegisterTurn turn) {
    if (!hasMore || !steps.mayBegin(turn)) {
      return;
    }
    List<Due> all = due(turn.now());
    int keys = 0;
    int bytes = 0;
    for (Due due : all) {
      PendingKeys.Entry entry = due.entry();
      if (keys < KeySteps.KEYS && bytes + entry.valueBytes() <= BYTES_AT_ONCE) {
        proposer.repair(entry.key(), steps.begin(turn), turn);
        pending.postpone(entry, turn.now());
        keys++;
        bytes += entry.valueBytes();
      }
    }
    hasMore = keys < all.size();
  }

  /// @param nanos when the key became due for a repair by this node, on the monotonic clock
  private record Due(PendingKeys.Entry entry, long nanos) {}

  /// The keys that this node should repair now, earliest first. Keys with a dead or full voter do
  /// not count toward [#EXAMINED], or they would block all keys behind them.
  private List<Due> due(Now now) {

    List<Due> due = new ArrayList<>();
    long latest = now.nanos() - REPAIR_DELAY.toNanos();
    Map<Integer, Boolean> canRepair = new LinkedHashMap<>();
    Predicate<PendingKeys.Entry> mustWait =
        entry -> !canRepair.computeIfAbsent(entry.partition(), proposer::canRepair);
    for (PendingKeys.Entry entry : pending.olderThan(latest, EXAMINED, mustWait)) {
      Optional<ReplicaSet> voters = directory.replicaSet(entry.partition());
      int rank = voters.isPresent() ? voters.get().all().indexOf(self) : -1;
      int steps = voters.isPresent() ? Math.max(2, voters.get().all().size() - 1) : 1;
      long waitNanos = REPAIR_DELAY.toNanos() + rank * STAGGER.toNanos() / steps;
      long dueNanos = entry.sinceNanos() + entry.transferNanos() + waitNanos;
      if (rank >= 0 && dueNanos <= now.nanos()) {
        due.add(new Due(entry, dueNanos));
      }
    }
    due.sort(Comparator.comparingLong(Due::nanos));
    return due;
  }
}
