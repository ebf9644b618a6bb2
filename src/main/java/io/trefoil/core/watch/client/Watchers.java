package io.trefoil.core.watch.client;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// The watchers that are being told of changes. Those of the same keys and the same origin are told
/// together.
final class Watchers {

  private final Map<Long, Watcher> all = new LinkedHashMap<>();
  private final Map<WatchedKeys, Map<Origin, Set<Long>>> groups = new LinkedHashMap<>();

  /// How many groups have a prefix of each length.
  private final Map<Integer, Integer> lengths = new TreeMap<>();

  private final Map<WatchedKeys, Map<Key, KeyChange>> news = new LinkedHashMap<>();

  private record Watcher(WatchedKeys keys, Origin origin) {}

  boolean isEmpty() {
    return all.isEmpty();
  }

  void add(long number, WatchedKeys keys, Origin origin) {
    all.put(number, new Watcher(keys, origin));
    if (!groups.containsKey(keys) && keys instanceof WatchedKeys.WithPrefix(String prefix)) {
      lengths.merge(prefix.length(), 1, Integer::sum);
    }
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
      news.remove(keys);
      if (keys instanceof WatchedKeys.WithPrefix(String prefix)) {
        lengths.computeIfPresent(prefix.length(), (_, count) -> count == 1 ? null : count - 1);
      }
    }
  }

  /// Removes some.
  ///
  /// @param which by what a watcher watches, and its origin
  /// @return what each of them watched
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

  /// Notes a change for all watchers of the key. They are told by [#tell], and only of the last
  /// change of each key.
  void add(KeyChange change) {
    Key key = change.key();
    note(new WatchedKeys.One(key), change);
    for (int length : lengths.keySet()) {
      if (length > key.text().length()) {
        break;
      }
      note(new WatchedKeys.WithPrefix(key.text().substring(0, length)), change);
    }
  }

  private void note(WatchedKeys keys, KeyChange change) {
    if (groups.containsKey(keys)) {
      news.computeIfAbsent(keys, _ -> new LinkedHashMap<>()).put(change.key(), change);
    }
  }

  boolean hasNews() {
    return !news.isEmpty();
  }

  /// Tells everyone the changes that were noted.
  ///
  /// @param position what a watcher with this origin can go on from afterwards
  void tell(Function<Origin, String> position, WatchTurn turn) {
    news.forEach(
        (keys, changes) ->
            groups
                .get(keys)
                .forEach(
                    (origin, group) ->
                        turn.announce(
                            new Event.KeysChanged(
                                List.copyOf(group),
                                List.copyOf(changes.values()),
                                position.apply(origin)))));
    news.clear();
  }
}
