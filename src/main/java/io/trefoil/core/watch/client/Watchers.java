package io.trefoil.core.watch.client;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// The running watchers of this node. Watchers with the same keys and the same [Origin] form a
/// group: they have the same position, so one event serves them all.
final class Watchers {

  private final Map<Long, Watcher> all = new LinkedHashMap<>();
  private final Map<WatchedKeys, Map<Origin, Set<Long>>> groups = new LinkedHashMap<>();

  /// The changes that [#tell] will send: the latest one of each key.
  private final Map<WatchedKeys, Map<Key, KeyChange>> events = new LinkedHashMap<>();

  private final BiFunction<WatchedKeys, Origin, String> positions;

  private record Watcher(WatchedKeys keys, Origin origin) {}

  /// @param positions computes [#position]
  Watchers(BiFunction<WatchedKeys, Origin, String> positions) {
    this.positions = positions;
  }

  /// The position of a watcher that has been told everything that is decided so far.
  String position(WatchedKeys keys, Origin origin) {
    return positions.apply(keys, origin);
  }

  /// Replaces the origin of each watcher, and merges the groups whose origins become equal.
  void revise(BiFunction<WatchedKeys, Origin, Origin> revision) {
    groups.replaceAll(
        (keys, origins) -> {
          Map<Origin, Set<Long>> revised = new LinkedHashMap<>();
          origins.forEach(
              (origin, group) -> {
                Watcher next = new Watcher(keys, revision.apply(keys, origin));
                revised.computeIfAbsent(next.origin(), _ -> new LinkedHashSet<>()).addAll(group);
                group.forEach(number -> all.put(number, next));
              });
          return revised;
        });
  }

  /// Whether some watcher's origin passes a test.
  boolean anyMatch(Predicate<Origin> which) {
    return groups.values().stream().flatMap(origins -> origins.keySet().stream()).anyMatch(which);
  }

  boolean isEmpty() {
    return all.isEmpty();
  }

  /// Whether some watcher has exactly these keys.
  boolean contains(WatchedKeys keys) {
    return groups.containsKey(keys);
  }

  /// The keys of a watcher, if it is running.
  Optional<WatchedKeys> keysOf(long number) {
    return Optional.ofNullable(all.get(number)).map(Watcher::keys);
  }

  void add(long number, WatchedKeys keys, Origin origin) {
    all.put(number, new Watcher(keys, origin));
    groups
        .computeIfAbsent(keys, _ -> new LinkedHashMap<>())
        .computeIfAbsent(origin, _ -> new LinkedHashSet<>())
        .add(number);
  }

  void remove(long number) {
    Watcher watcher = all.remove(number);
    if (watcher == null) {
      return;
    }
    WatchedKeys keys = watcher.keys();
    Map<Origin, Set<Long>> origins = groups.get(keys);
    Set<Long> group = origins.get(watcher.origin());
    group.remove(number);
    if (group.isEmpty()) {
      origins.remove(watcher.origin());
    }
    if (origins.isEmpty()) {
      groups.remove(keys);
      events.remove(keys);
    }
  }

  /// Removes the watchers that match a test.
  ///
  /// @param which tests a watcher's keys and origin
  /// @return the keys of each removed watcher, by its number
  Map<Long, WatchedKeys> take(BiPredicate<WatchedKeys, Origin> which) {
    List<Long> numbers = new ArrayList<>();
    groups.forEach(
        (keys, origins) ->
            origins.forEach(
                (origin, group) -> {
                  if (which.test(keys, origin)) {
                    numbers.addAll(group);
                  }
                }));
    Map<Long, WatchedKeys> taken = new LinkedHashMap<>();
    numbers.forEach(
        number -> {
          taken.put(number, all.get(number).keys());
          remove(number);
        });
    return taken;
  }

  /// Queues a change for all watchers of its key, until [#tell]. It replaces a queued change of the
  /// same key.
  ///
  /// @param interests those that contain the key
  void add(KeyChange change, List<WatchedKeys> interests) {
    for (WatchedKeys keys : interests) {
      if (groups.containsKey(keys)) {
        events.computeIfAbsent(keys, _ -> new LinkedHashMap<>()).put(change.key(), change);
      }
    }
  }

  /// Sends every watcher its position. Call [#tell] first: a position must not pass a change that
  /// the watcher has not received.
  void tellPositions(WatchTurn turn) {
    groups.forEach(
        (keys, origins) ->
            origins.forEach(
                (origin, group) ->
                    turn.announce(
                        new Event.OfWatch(
                            List.copyOf(group), new WatchEvent.CaughtUp(position(keys, origin))))));
  }

  /// Sends the queued changes.
  void tell(WatchTurn turn) {
    events.forEach(
        (keys, changes) ->
            groups
                .get(keys)
                .forEach(
                    (origin, group) ->
                        turn.announce(
                            new Event.OfWatch(
                                List.copyOf(group),
                                new WatchEvent.Changed(
                                    List.copyOf(changes.values()), position(keys, origin))))));
    events.clear();
  }
}
