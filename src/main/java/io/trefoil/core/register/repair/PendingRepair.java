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

/// Repairs keys that have been pending here for long, because a proposer died before it told all
/// voters, or a voter was down. Once all voters are alive, they are asked what they hold, and the
/// newest record is written to all. The key's first voter does that. The others wait longer, so
/// that they do not all do it.
///
/// A voter that was away has missed many keys. They are repaired in [KeySteps]. Comparisons of
/// replicas clear such keys at less cost, so the pacer prefers them.
public final class PendingRepair {

  /// How often old pending keys are looked for.
  public static final Duration EVERY = Duration.ofSeconds(1);

  /// How long a key is pending before its first voter repairs it: well above what an operation
  /// takes. A large value gets the time for its transfer in addition.
  static final Duration REPAIR_DELAY = Duration.ofSeconds(1);

  /// How much longer the last of three or more voters waits. The others are evenly between.
  private static final Duration STAGGER = Duration.ofSeconds(2);

  /// How long a key may be pending if all voters are well: until the last of them has looked for it
  /// and repaired it. A single lost message makes that necessary. A key that is pending for longer
  /// is missing on a voter.
  public static final Duration MAX_DELAY = REPAIR_DELAY.plus(STAGGER).plus(EVERY).plusSeconds(1);

  /// How many keys are examined at once.
  private static final int EXAMINED = 4_096;

  /// The size of the values that are repaired at once. A repair can send each to and from every
  /// voter. Beside two of the largest, there is room for small ones.
  private static final int BYTES_AT_ONCE = 2_500_000;

  private final NodeId self;
  private final ClusterDirectory directory;
  private final Proposer proposer;
  private final PendingKeys pending;

  private final KeySteps steps;

  /// Whether keys may be due that the last step has not taken.
  private boolean hasMore;

  private boolean mayGoOn;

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

  /// The regular time has come. A new backlog gets only one step until the next time: a voter that
  /// has just returned may be about to fetch these keys.
  public void repairDue(RegisterTurn turn) {
    mayGoOn = hasMore;
    hasMore = true;
    step(turn);
  }

  /// A step or a pause has ended.
  public void backlogDue(RegisterTurn turn) {
    if (mayGoOn) {
      step(turn);
    }
  }

  /// Repairs the keys that have been due for longest. Each voter has another order, so two voters
  /// with the same keys share the work.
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

  /// @param nanos since when this node should repair the key, on the monotonic clock
  private record Due(PendingKeys.Entry entry, long nanos) {}

  /// The keys that this node should repair now, the earliest first. Keys that must wait are not
  /// counted as examined, or they would hold up all keys behind them.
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
