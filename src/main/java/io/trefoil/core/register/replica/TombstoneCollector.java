package io.trefoil.core.register.replica;

import io.trefoil.core.memory.Allowance;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/// The delay queue of the tombstones that all voters are known to hold. [Replica] removes each one
/// when it comes out of the queue.
///
/// Removing a tombstone raises the partition's floor to the tombstone's ballot, and ballots are
/// drawn from the clock. Without the delay, the floor would be so recent that it would refuse the
/// ballots of proposers whose clocks are slightly behind.
///
/// The queue is bounded, and only in memory. A tombstone that finds no room, or is queued when the
/// node stops, stays on disk until a sweeper finds it.
public final class TombstoneCollector {

  /// The approximate memory of one queued tombstone, apart from its key.
  private static final int ENTRY_BYTES = 200;

  /// A tombstone that all voters hold under one ballot.
  ///
  /// @param dueNanos when it may be removed, on the monotonic clock
  /// @param number orders the tombstones that are due at the same time
  record Tombstone(int partition, Key key, Ballot ballot, long dueNanos, long number) {

    static final Comparator<Tombstone> ORDER =
        Comparator.comparingLong(Tombstone::dueNanos).thenComparingLong(Tombstone::number);

    int bytes() {
      return ENTRY_BYTES + 2 * key.text().length();
    }
  }

  private final PriorityQueue<Tombstone> tombstones = new PriorityQueue<>(Tombstone.ORDER);
  private final Duration delay;
  private final Allowance memory;
  private long added;

  /// @param delay the minimum time that a tombstone spends in the queue
  public TombstoneCollector(Duration delay, Allowance memory) {
    this.memory = memory;
    this.delay = delay;
  }

  /// The minimum time that a tombstone spends in the queue.
  Duration delay() {
    return delay;
  }

  /// Whether a register can skip the queue, because it is the tombstone of an expired value, and
  /// its ballot is already older than the delay. This lets more values expire at once than the
  /// queue can hold.
  boolean hasWaited(Register register, long wallMillis) {
    return register.record().orElseThrow().isExpiryTombstone()
        && wallMillis - register.accepted().millis() > delay.toMillis();
  }

  /// Whether [#add] would ignore a tombstone for lack of memory.
  boolean isFull() {
    return memory.isUsedUp();
  }

  /// Queues a tombstone that all voters hold, unless the queue is full.
  ///
  /// @param wait how much longer the tombstone's dedup state is needed; may be negative. The
  ///   tombstone waits for this time or for the delay, whichever is longer
  void add(int partition, Key key, Ballot ballot, Duration wait, RegisterTurn turn) {
    if (isFull()) {
      return;
    }
    long due = turn.nanos() + Math.max(delay.toNanos(), wait.toNanos());
    if (tombstones.isEmpty() || due < tombstones.peek().dueNanos()) {
      turn.wakeAt(new RegisterAlarm.CollectionDue(), due);
    }
    var tombstone = new Tombstone(partition, key, ballot, due, ++added);
    memory.take(tombstone.bytes());
    tombstones.add(tombstone);
  }

  /// Marks all queued tombstones as suspects when the node stops. The other voters will remove
  /// these tombstones while this node is down, so after the restart the replicas differ in exactly
  /// these keys.
  public void suspectAll(PendingKeys pending, long nanos) {
    tombstones.forEach(each -> pending.suspect(each.partition(), each.key(), nanos));
  }

  /// Passes the tombstones whose time has come to `collector`, and sets the alarm for the next one.
  void due(Consumer<Tombstone> collector, RegisterTurn turn) {
    while (!tombstones.isEmpty() && tombstones.peek().dueNanos() <= turn.nanos()) {
      memory.giveBack(tombstones.element().bytes());
      collector.accept(tombstones.remove());
    }
    if (!tombstones.isEmpty()) {
      turn.wakeAt(new RegisterAlarm.CollectionDue(), tombstones.peek().dueNanos());
    }
  }
}
