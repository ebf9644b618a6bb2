package io.trefoil.core.watch.client;

import io.trefoil.core.machine.Event;
import io.trefoil.core.memory.Allowance;
import io.trefoil.core.memory.MemoryPool;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Value;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.watch.protocol.KeyReader;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/// Adds values to the events of the watchers that want them. The change logs hold no values, so
/// each put is followed by a read of its key.
///
/// The key may have changed again before that read. If the read finds a newer value, the watcher
/// gets that value under its own version, and the changes up to that version are left out when they
/// arrive. If the value is gone, the put is left out, because the deletion will follow.
public final class ValueReader {

  /// How many parts of events are read at a time, if they have their full size.
  private static final int PARTS = 3;

  private static final int MAX_PART = 16;

  /// The approximate memory of a part that waits, apart from its changes and watchers.
  private static final int PART_BYTES = 400;

  /// The same for a change in a part, apart from the text of its key.
  private static final int CHANGE_BYTES = 120;

  /// The same for a watcher's number in a part, or for a key in which a watcher is ahead.
  private static final int ENTRY_BYTES = 48;

  /// For how many keys a watcher may have been sent a value before its change arrived. Beyond this,
  /// a newer value is not sent early, but when its own change arrives. The limit is lower if there
  /// are many watchers.
  private static final int MAX_AHEAD = 256;

  private static final long READ_MILLIS = 10_000;

  private final KeyReader registers;

  /// The maximum number of changes in one event. Larger events are split into parts.
  private final int partSize;

  /// The memory for the parts that wait. If keys change faster than their values can be read, the
  /// watch fails as overloaded.
  private final Allowance unread;

  /// The memory for the values that are being read, each of which may have the largest size.
  private final Allowance reading;

  /// For how many keys all watchers together may be ahead.
  private final long maxAhead;

  private final Map<Long, Watcher> watchers = new LinkedHashMap<>();

  /// The events that wait, in order. Each watched key or prefix has its own queue, so that a key
  /// without a quorum delays only the events in its own queue.
  private final Map<WatchedKeys, ArrayDeque<Part>> queues = new LinkedHashMap<>();

  /// The first part of each queue, while it waits for room under the limit of values.
  private final ArrayDeque<Part> waiting = new ArrayDeque<>();

  /// Finished reads. They arrive while the register machine handles an input, so they are only
  /// queued then, and handled in [#proceed].
  private final ArrayDeque<Answer> answers = new ArrayDeque<>();

  /// The watchers that have failed here, and that the follower must still remove.
  private final ArrayDeque<Long> ended = new ArrayDeque<>();

  private int values;

  /// @param ahead the versions that the watcher was sent before their changes arrived
  private record Watcher(WatchedKeys keys, Map<Key, Version> ahead) {}

  private record Answer(Part part, KeyChange put, Consistency consistency, Outcome outcome) {}

  /// An event in a queue, with the progress of its reads.
  private static final class Part {
    final WatchedKeys keys;
    final Event.OfWatch delivery;
    final Map<Key, Record> records = new LinkedHashMap<>();
    Optional<Outcome.Reason> failure = Optional.empty();
    int asked;
    int answered;

    Part(WatchedKeys keys, Event.OfWatch delivery) {
      this.keys = keys;
      this.delivery = delivery;
    }

    long bytes() {
      long bytes = PART_BYTES + (long) ENTRY_BYTES * delivery.watches().size();
      if (delivery.event() instanceof WatchEvent.Changed changed) {
        for (KeyChange change : changed.changes()) {
          bytes += CHANGE_BYTES + change.key().text().length();
        }
      }
      return bytes;
    }
  }

  /// @param registers reads the keys
  public ValueReader(KeyReader registers, MemoryPool memory) {
    this.partSize =
        Math.clamp(memory.ceiling(MemoryUse.WATCHED_VALUES) / Value.MAX_BYTES / PARTS, 1, MAX_PART);
    this.unread = memory.open(MemoryUse.WATCH_QUEUES);
    this.reading = memory.open(MemoryUse.WATCHED_VALUES);
    this.maxAhead = memory.ceiling(MemoryUse.WATCH_QUEUES) / ENTRY_BYTES;
    this.registers = registers;
  }

  /// Registers a watcher that wants values.
  public void add(long number, WatchedKeys keys) {
    watchers.put(number, new Watcher(keys, new LinkedHashMap<>()));
  }

  /// Forgets a watcher. An unknown number is allowed.
  public void remove(long number) {
    watchers.remove(number);
  }

  /// Takes an event for watchers of the same keys. Watchers that want no values get it at once. For
  /// the others it is queued even if it needs no read, so that it cannot overtake earlier events.
  public void take(Event.OfWatch delivery, WatchTurn turn) {
    List<Long> readers = readers(delivery);
    if (readers.size() < delivery.watches().size()) {
      turn.announce(
          new Event.OfWatch(
              delivery.watches().stream().filter(each -> !watchers.containsKey(each)).toList(),
              delivery.event()));
    }
    if (readers.isEmpty()) {
      return;
    }
    WatchedKeys keys = watchers.get(readers.getFirst()).keys();
    if (delivery.event() instanceof WatchEvent.Changed changed && !hasRoom(keys, changed)) {
      ended.addAll(readers);
      enqueue(
          keys, new Event.OfWatch(readers, new WatchEvent.Failed(new Outcome.Reason.Overloaded())));
    } else if (delivery.event() instanceof WatchEvent.Changed(var changes, _, String position)) {
      for (int i = 0; i < changes.size(); i += partSize) {
        int end = Math.min(i + partSize, changes.size());
        enqueue(
            keys,
            new Event.OfWatch(
                readers,
                new WatchEvent.Changed(
                    changes.subList(i, end), end == changes.size() ? position : "")));
      }
    } else {
      enqueue(keys, delivery);
    }
  }

  /// When the memory is used up, only an event of one part is still taken, and only into an empty
  /// queue. So busy prefixes do not end the watches of quiet keys.
  private boolean hasRoom(WatchedKeys keys, WatchEvent.Changed changed) {
    return !unread.isUsedUp() || !queues.containsKey(keys) && changed.changes().size() <= partSize;
  }

  private List<Long> readers(Event.OfWatch delivery) {
    return delivery.watches().stream().filter(watchers::containsKey).toList();
  }

  private void enqueue(WatchedKeys keys, Event.OfWatch delivery) {
    ArrayDeque<Part> queue = queues.computeIfAbsent(keys, _ -> new ArrayDeque<>());
    queue.add(new Part(keys, delivery));
    unread.take(queue.getLast().bytes());
    if (queue.size() == 1) {
      waiting.add(queue.getFirst());
    }
  }

  /// Whether [#proceed] has something to do.
  public boolean hasWork() {
    return !ended.isEmpty()
        || !answers.isEmpty()
        || !waiting.isEmpty() && (values == 0 || hasRoomForPart());
  }

  /// The first part needs no room, because it fits into the guarantee.
  private boolean hasRoomForPart() {
    return values <= (PARTS - 1) * partSize && reading.room() >= (long) partSize * Value.MAX_BYTES;
  }

  /// Sends the events whose values have been read, and starts the next reads.
  ///
  /// @param end is called with the number of each watcher that has failed
  public void proceed(LongConsumer end, WatchTurn turn) {
    while (hasWork()) {
      if (!ended.isEmpty()) {
        end.accept(ended.remove());
      } else if (!answers.isEmpty()) {
        answered(answers.remove(), turn);
      } else {
        begin(waiting.remove(), turn);
      }
    }
  }

  private void begin(Part part, WatchTurn turn) {
    if (part.delivery.event() instanceof WatchEvent.Changed changed
        && !readers(part.delivery).isEmpty()) {
      for (KeyChange change : changed.changes()) {
        if (change.kind() == KeyChange.Kind.PUT) {
          part.asked++;
          read(part, change, Consistency.UNCOMMITTED);
        }
      }
    }
    values += part.asked;
    reading.take((long) part.asked * Value.MAX_BYTES);
    finishIfRead(part, turn);
  }

  private void read(Part part, KeyChange put, Consistency consistency) {
    registers.read(
        Request.of(new Operation.Get(put.key(), consistency)).within(READ_MILLIS),
        outcome -> answers.add(new Answer(part, put, consistency, outcome)));
  }

  /// Handles the outcome of a read. The first read asks only the nearest voter, which is cheap. Its
  /// answer is trusted only if it has the version of the put, which is known to have taken effect.
  /// Any other version may be stale or may never be chosen, so the key is then read from a quorum.
  private void answered(Answer answer, WatchTurn turn) {
    Part part = answer.part();
    KeyChange put = answer.put();
    Optional<Record> found =
        answer.outcome() instanceof Outcome.Found(var record, _) ? record : Optional.empty();
    int order = found.map(record -> record.version().compareTo(put.version())).orElse(-1);
    if (answer.consistency() == Consistency.UNCOMMITTED && order != 0) {
      read(part, put, Consistency.LINEARIZABLE);
      return;
    }
    if (order >= 0) {
      part.records.put(put.key(), found.orElseThrow());
    } else if (answer.outcome() instanceof Outcome.NotDone(var reason)) {
      part.failure = Optional.of(reason);
    }
    part.answered++;
    finishIfRead(part, turn);
  }

  private void finishIfRead(Part part, WatchTurn turn) {
    if (part.answered < part.asked) {
      return;
    }
    values -= part.asked;
    reading.giveBack((long) part.asked * Value.MAX_BYTES);
    unread.giveBack(part.bytes());
    ArrayDeque<Part> queue = queues.get(part.keys);
    queue.removeFirst();
    if (queue.isEmpty()) {
      queues.remove(part.keys);
    } else {
      waiting.add(queue.getFirst());
    }
    List<Long> readers = readers(part.delivery);
    if (!readers.isEmpty()) {
      Event.OfWatch delivery =
          part.failure.isPresent()
              ? new Event.OfWatch(readers, new WatchEvent.Failed(part.failure.get()))
              : new Event.OfWatch(readers, part.delivery.event());
      tell(delivery, part.records, turn);
    }
  }

  private void tell(Event.OfWatch delivery, Map<Key, Record> records, WatchTurn turn) {
    if (delivery.event() instanceof WatchEvent.Changed changed) {
      tellChanges(delivery.watches(), changed, records, turn);
      return;
    }
    if (delivery.event() instanceof WatchEvent.Failed) {
      delivery.watches().forEach(watchers::remove);
      ended.addAll(delivery.watches());
    } else if (delivery.event() instanceof WatchEvent.Began) {
      delivery.watches().forEach(number -> watchers.get(number).ahead().clear());
    }
    turn.announce(delivery);
  }

  /// Sends a part with its values. Watchers can be ahead by different versions, so they are grouped
  /// by the changes that remain for them.
  private void tellChanges(
      List<Long> readers, WatchEvent.Changed changed, Map<Key, Record> records, WatchTurn turn) {
    Map<List<KeyChange>, List<Long>> groups = new LinkedHashMap<>();
    for (long number : readers) {
      Map<Key, Version> ahead = watchers.get(number).ahead();
      List<KeyChange> told = new ArrayList<>();
      changed.changes().forEach(change -> inPlaceOf(change, records, ahead).ifPresent(told::add));
      groups.computeIfAbsent(told, _ -> new ArrayList<>()).add(number);
    }
    groups.forEach(
        (changes, numbers) -> {
          if (!changes.isEmpty()) {
            turn.announce(
                new Event.OfWatch(
                    numbers, new WatchEvent.Changed(changes, records, changed.position())));
          } else if (!changed.position().isEmpty()) {
            turn.announce(new Event.OfWatch(numbers, new WatchEvent.CaughtUp(changed.position())));
          }
        });
  }

  /// What one watcher is sent for a change: the change itself, the put of a newer value, or nothing
  /// if the watcher already has that version or a newer one, or if the value is gone. Updates
  /// `ahead`.
  private Optional<KeyChange> inPlaceOf(
      KeyChange change, Map<Key, Record> records, Map<Key, Version> ahead) {
    Key key = change.key();
    int order = change.version().compareTo(ahead.getOrDefault(key, Version.NONE));
    if (order < 0) {
      return Optional.empty();
    }
    ahead.remove(key);
    if (change.kind() != KeyChange.Kind.PUT) {
      return Optional.of(change);
    }
    Record record = records.get(key);
    if (order == 0 || record == null) {
      return Optional.empty();
    }
    if (!record.version().equals(change.version())) {
      if (ahead.size() >= Math.clamp(maxAhead / watchers.size(), 1, MAX_AHEAD)) {
        return Optional.empty();
      }
      ahead.put(key, record.version());
    }
    return Optional.of(
        new KeyChange(key, KeyChange.Kind.PUT, record.version(), record.expiresAtMillis()));
  }
}
