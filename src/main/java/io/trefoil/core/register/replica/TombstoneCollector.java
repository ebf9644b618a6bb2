package io.trefoil.core.register.replica;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.DedupState;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Register;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.KeyLocation;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage.Holders;
import io.trefoil.core.register.protocol.RegisterMessage.Settle;
import io.trefoil.core.register.protocol.RegisterMessage.Settled;
import io.trefoil.core.register.protocol.RegisterTurn;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.core.register.replica.RegisterCache.Entry;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;

/// Removes the tombstones that all voters are known to hold. They wait in a queue that is bounded,
/// and only in memory. A tombstone that finds no room, or is queued when the node stops, stays on
/// disk until a sweeper finds it.
///
/// ## Why removing a tombstone is safe
///
/// A key that was deleted or has expired keeps a tombstone. Removing the register loses three
/// things, and each needs a replacement:
/// - The tombstone outvotes the older value of a voter that missed the deletion. So it is removed
///   only when all voters are known to hold it (`Rule.COLLECT_WHAT_ALL_HOLD`), and only while no
///   older value can arrive from elsewhere; see [#isForgettable] and [#copying].
/// - Its promise refuses delayed accepts of older values. So the partition's *floor* rises to the
///   tombstone's ballot, and no term may begin at or below the floor (`Rule.RAISE_FLOOR`).
/// - Its dedup state recognizes repeated changes. So the tombstone stays until the outcomes of its
///   Idempotency-Keys have expired (`Rule.OUTLAST_OUTCOMES`), and the floor's time rises beyond its
///   receipts. That time is the horizon of every key without a record.
///
/// In addition, a tombstone is removed only after a delay, in the epoch of its ballot, if nothing
/// newer was promised, and once the time of its ballot has passed ([#due]). Ballots are drawn from
/// the clock, so without the delay the floor would be so recent that it would refuse proposers
/// whose clocks are slightly behind.
///
/// It also stays while the partition moves, is being copied, or waits for an absent replica
/// (docs/internals/recovery.md#reconciliation).
public final class TombstoneCollector {

  /// The approximate memory of one queued tombstone, apart from its key.
  private static final int ENTRY_BYTES = 200;

  /// The longest time before a waiting tombstone is checked again. Its remaining time was computed
  /// from the wall clock, which may have been corrected since.
  private static final Duration MAX_WAIT = Duration.ofMinutes(3);

  /// A tombstone that all voters hold under one ballot.
  ///
  /// @param dueNanos when it may be removed, on the monotonic clock
  /// @param number orders the tombstones that are due at the same time
  private record Tombstone(int partition, Key key, Ballot ballot, long dueNanos, long number) {

    static final Comparator<Tombstone> ORDER =
        Comparator.comparingLong(Tombstone::dueNanos).thenComparingLong(Tombstone::number);

    int bytes() {
      return ENTRY_BYTES + 2 * key.text().length();
    }
  }

  private final ClusterDirectory directory;
  private final HybridClock clock;
  private final Set<Rule> rules;
  private final ReplicaTable replicaTable;
  private final RegisterStore store;
  private final PendingKeys pending;
  private final Retention retention;
  private final Duration delay;
  private final Allowance memory;
  private final PriorityQueue<Tombstone> tombstones = new PriorityQueue<>(Tombstone.ORDER);
  private long added;

  /// The partitions that stabilization is copying, each with the tombstones whose removal is put
  /// off until the copying ends.
  private final Map<Integer, Map<Key, Tombstone>> copying = new TreeMap<>();

  private final Map<Integer, Long> removals = new LinkedHashMap<>();

  /// @param delay the minimum time that a tombstone spends in the queue
  public TombstoneCollector(
      ClusterDirectory directory,
      HybridClock clock,
      Set<Rule> rules,
      ReplicaTable replicaTable,
      RegisterStore store,
      PendingKeys pending,
      Retention retention,
      Duration delay,
      Allowance memory) {
    this.directory = directory;
    this.clock = clock;
    this.rules = rules;
    this.replicaTable = replicaTable;
    this.store = store;
    this.pending = pending;
    this.retention = retention;
    this.delay = delay;
    this.memory = memory;
  }

  /// Handles a proposer's report that a quorum or all voters hold certain ballots. A key that all
  /// voters hold is no longer pending, and its tombstone is scheduled for removal.
  public void settled(Settle settle, RegisterTurn turn) {
    for (Settled each : settle.settled()) {
      if (pending.mayBeDeleted(each)
          && replicaTable.votesFor(each)
          && store.find(each.partition(), each.key(), turn).isEmpty()) {
        store.load(
            each.partition(),
            each.key(),
            0,
            later -> handleSettled(each, settle.holders(), later),
            turn);
      } else {
        handleSettled(each, settle.holders(), turn);
      }
      if (settle.holders() == Holders.ALL) {
        pending.settle(each.key(), each.ballot());
      } else {
        pending.chosen(each.key(), each.ballot());
      }
    }
  }

  /// Acts on a settled tombstone: if all voters hold it, it can be removed. If only a quorum does,
  /// it can only be hidden from listings.
  private void handleSettled(Settled settled, Holders holders, RegisterTurn turn) {
    Optional<Entry> entry = store.cached(settled.key());
    if (holders == Holders.QUORUM) {
      entry.ifPresent(held -> unlist(held, settled.ballot(), turn));
    } else if (entry.isPresent() && isForgettable(entry.get(), settled.ballot())) {
      collectSoon(entry.get(), turn);
    }
  }

  /// Takes a key out of the listing index, if its record is still the tombstone with this ballot. A
  /// listing needs to see a tombstone only until the deletion is known to be chosen.
  private void unlist(Entry entry, Ballot ballot, RegisterTurn turn) {
    Register register = entry.latest;
    if (register.accepted().equals(ballot) && isDeleted(register)) {
      store.write(new RegisterWrite.Unlisted(entry.partition, entry.key), _ -> {}, turn);
    }
  }

  private boolean isDeleted(Register register) {
    return register
        .record()
        .filter(
            record ->
                record.value().isEmpty()
                    && (record.lock().isEmpty() || !rules.contains(Rule.KEEP_LOCKED_TOMBSTONES)))
        .isPresent();
  }

  /// Removes the tombstones whose delay is over and that are still safe to remove.
  ///
  /// A tombstone may have a ballot in the future, from a clock that was ahead. Removing it would
  /// raise the floor above the ballots of new writes to all other keys of the partition, and each
  /// of these writes would be refused once. So it stays on disk, and a sweeper finds it again after
  /// its time has come.
  public void due(RegisterTurn turn) {
    while (!tombstones.isEmpty() && tombstones.peek().dueNanos() <= turn.nanos()) {
      memory.giveBack(tombstones.element().bytes());
      tryCollect(tombstones.remove(), turn);
    }
    if (!tombstones.isEmpty()) {
      turn.wakeAt(new RegisterAlarm.CollectionDue(), tombstones.peek().dueNanos());
    }
  }

  private void tryCollect(Tombstone tombstone, RegisterTurn turn) {
    var location =
        new KeyLocation(tombstone.key(), tombstone.partition(), tombstone.ballot().epoch());
    // "All voters hold it" was true for the voters of the ballot's epoch, and says nothing about
    // the voters of a later one.
    if (replicaTable.votingEpoch(location) != location.epoch()) {
      return;
    }
    Optional<Entry> found = store.find(tombstone.partition(), tombstone.key(), turn);
    if (found.isEmpty()) {
      store.load(
          tombstone.partition(), tombstone.key(), later -> tryCollect(tombstone, later), turn);
    } else if (isForgettable(found.get(), tombstone.ballot())
        && tombstone.ballot().at().millis() <= clock.wallMillis(turn.now())) {
      Map<Key, Tombstone> waiting = copying.get(tombstone.partition());
      if (waiting != null) {
        waiting.put(tombstone.key(), tombstone);
      }
      if (waiting != null || dedupStateNeededFor(found.get(), turn.now()).isPositive()) {
        collectLater(found.get(), turn);
      } else {
        collect(found.get(), tombstone.ballot(), turn);
      }
    }
  }

  /// The tombstone of an expired value skips the queue if its ballot is already older than the
  /// delay. This lets more values expire at once than the queue can hold.
  private void collectSoon(Entry entry, RegisterTurn turn) {
    long ageMillis = clock.wallMillis(turn.now()) - entry.latest.accepted().millis();
    if (entry.latest.record().orElseThrow().isExpiryTombstone() && ageMillis > delay.toMillis()) {
      tryCollect(new Tombstone(entry.partition, entry.key, entry.latest.accepted(), 0, 0), turn);
    } else {
      collectLater(entry, turn);
    }
  }

  /// Queues a tombstone for removal. If it has to wait long, or the queue is full, it is taken out
  /// of the listing index now, so that listings need not step over it in the meantime.
  private void collectLater(Entry entry, RegisterTurn turn) {
    Duration wait = dedupStateNeededFor(entry, turn.now());
    if (wait.compareTo(delay.multipliedBy(2)) > 0 || memory.isUsedUp()) {
      unlist(entry, entry.latest.accepted(), turn);
    }
    if (memory.isUsedUp()) {
      return;
    }
    long due = turn.nanos() + Math.max(delay.toNanos(), wait.toNanos());
    if (tombstones.isEmpty() || due < tombstones.peek().dueNanos()) {
      turn.wakeAt(new RegisterAlarm.CollectionDue(), due);
    }
    var queued = new Tombstone(entry.partition, entry.key, entry.latest.accepted(), due, ++added);
    memory.take(queued.bytes());
    tombstones.add(queued);
  }

  /// How much longer a tombstone must stay because of its dedup state; zero or negative if it may
  /// go. The result is at most [#MAX_WAIT], after which the tombstone is checked again.
  ///
  /// Its stored outcomes must have expired, or a client's retry would be applied again
  /// (`Rule.OUTLAST_OUTCOMES`). The times of its receipts and its version must be in the past on
  /// every node's clock, because they become the floor's time, and a floor in the future would
  /// refuse new ballots and batches.
  private Duration dedupStateNeededFor(Entry entry, Now now) {
    DedupState dedupState = entry.latest.dedupState();
    long receipts = entry.latest.lastMillis() + delay.toMillis() - clock.wallMillis(now);
    long outcomes =
        rules.contains(Rule.OUTLAST_OUTCOMES)
            ? retention.leftMillis(entry.key, dedupState.outcomesUntilMillis(), now)
            : 0;
    return Duration.ofMillis(Math.min(Math.max(receipts, outcomes), MAX_WAIT.toMillis()));
  }

  /// Marks the start or the end of copying a partition from another voter. No tombstone of the
  /// partition is removed in between.
  ///
  /// A page from the other voter may be older than a local tombstone, and only the tombstone keeps
  /// the deleted value from being installed. The floor cannot do that job: it is also above the old
  /// records of other keys, which may be chosen and must be installed.
  ///
  /// The tombstones that were held back are removed as soon as the copying ends. If they stayed
  /// longer, the voters that have already removed them would copy them back.
  public void copying(int partition, boolean isCopying, RegisterTurn turn) {
    if (isCopying) {
      copying.putIfAbsent(partition, new LinkedHashMap<>());
    } else if (copying.containsKey(partition)) {
      copying.remove(partition).values().forEach(each -> tryCollect(each, turn));
    }
  }

  /// Whether a tombstone, which all current voters hold under `ballot`, may be removed.
  ///
  /// It must still be the register's newest state, and be durable. No higher ballot may have been
  /// promised, because removing the register would lose that promise. The partition must not be
  /// moving, or be waiting for an absent voter, whose replica could bring the deleted value back.
  private boolean isForgettable(Entry entry, Ballot ballot) {
    Register register = entry.latest;
    return register.accepted().equals(ballot)
        && register.promised().equals(ballot)
        && entry.unpersisted == 0
        && isDeleted(register)
        && directory
            .replicaSet(entry.partition)
            .filter(set -> !set.isMoving() && set.absent().isEmpty())
            .isPresent();
  }

  /// Removes a register, and in the same write raises the floor to the register's ballot and beyond
  /// the times of its receipts and its version (`Rule.RAISE_FLOOR`).
  private void collect(Entry entry, Ballot ballot, RegisterTurn turn) {
    var horizon = HybridTimestamp.ofMillis(entry.latest.lastMillis());
    Ballot floor = ballot.max(new Ballot(ballot.epoch(), horizon, NodeId.NONE, 0));
    removals.remove(entry.partition);
    store.forget(
        entry,
        replicaTable.raise(entry.partition, rules.contains(Rule.RAISE_FLOOR) ? floor : Ballot.ZERO),
        turn);
  }

  /// A number that changes whenever a register of the partition is removed; see
  /// [Reported#removals].
  long removals(int partition) {
    return removals.computeIfAbsent(partition, _ -> clock.number());
  }

  /// Marks all queued tombstones as suspects when the node stops. The other voters will remove
  /// these tombstones while this node is down, so after the restart the replicas differ in exactly
  /// these keys.
  public void suspectAll(long nanos) {
    tombstones.forEach(each -> pending.suspect(each.partition(), each.key(), nanos));
  }
}
