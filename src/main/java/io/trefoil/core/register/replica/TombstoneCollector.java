package io.trefoil.core.register.replica;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterTurn;
import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/// Forgets tombstones that every voter is known to hold, after a delay. The floor that replaces a
/// tombstone refuses every ballot below it; without the delay it would refuse the writes of slower
/// clocks.
///
/// Its memory is bounded. A tombstone that finds no room stays on disk until a scrub finds it.
public final class TombstoneCollector {

  /// About what one tombstone takes, without its key.
  private static final int ENTRY_BYTES = 200;

  /// A node has this much memory for them, however little it has for the rest.
  private static final long MIN_BYTES = 64 << 10;

  /// A tombstone that all voters hold under one ballot.
  ///
  /// @param dueNanos when it may go, on the monotonic clock
  /// @param number the order of those that are due at the same time
  record Tombstone(int partition, Key key, Ballot ballot, long dueNanos, long number) {

    static final Comparator<Tombstone> ORDER =
        Comparator.comparingLong(Tombstone::dueNanos).thenComparingLong(Tombstone::number);

    int bytes() {
      return ENTRY_BYTES + 2 * key.text().length();
    }
  }

  private final PriorityQueue<Tombstone> tombstones = new PriorityQueue<>(Tombstone.ORDER);
  private final Duration delay;
  private long added;
  private long freeBytes;

  /// @param delay how long a tombstone waits at least
  /// @param capacityBytes about how much memory the waiting ones may take
  public TombstoneCollector(Duration delay, long capacityBytes) {
    this.freeBytes = Math.max(MIN_BYTES, capacityBytes);
    this.delay = delay;
  }

  /// How long a tombstone waits at least.
  Duration delay() {
    return delay;
  }

  /// Whether a register needs no delay, and so no room here: an expired value with an old ballot.
  boolean hasWaited(Register register, long wallMillis) {
    return register.record().orElseThrow().value().isPresent()
        && wallMillis - register.accepted().millis() > delay.toMillis();
  }

  /// Whether no further tombstone is taken.
  boolean isFull() {
    return freeBytes <= 0;
  }

  /// Every voter holds this tombstone.
  ///
  /// @param wait how long it is still needed; may be below 0
  void add(int partition, Key key, Ballot ballot, Duration wait, RegisterTurn turn) {
    if (isFull()) {
      return;
    }
    long due = turn.nanos() + Math.max(delay.toNanos(), wait.toNanos());
    if (tombstones.isEmpty() || due < tombstones.peek().dueNanos()) {
      turn.wakeAt(new RegisterAlarm.CollectionDue(), due);
    }
    var tombstone = new Tombstone(partition, key, ballot, due, ++added);
    freeBytes -= tombstone.bytes();
    tombstones.add(tombstone);
  }

  /// Makes suspects of all that wait: the other voters forget them while this node is away.
  public void suspectAll(PendingKeys pending, long nanos) {
    tombstones.forEach(each -> pending.suspect(each.partition(), each.key(), nanos));
  }

  /// Passes on those that have waited long enough.
  void due(Consumer<Tombstone> collector, RegisterTurn turn) {
    while (!tombstones.isEmpty() && tombstones.peek().dueNanos() <= turn.nanos()) {
      freeBytes += tombstones.element().bytes();
      collector.accept(tombstones.remove());
    }
    if (!tombstones.isEmpty()) {
      turn.wakeAt(new RegisterAlarm.CollectionDue(), tombstones.peek().dueNanos());
    }
  }
}
