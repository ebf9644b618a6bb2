package io.trefoil.simulation.workload;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.OtherVersion;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.KeyRange;
import io.trefoil.core.model.table.KeyScope;
import io.trefoil.core.model.table.Level;
import io.trefoil.core.model.table.ListedKey;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.ListRequest;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.history.History;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.World;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// One page of a listing, as a client sees it. A page must be as exact as if every key that it
/// covers had been read: so in the history it is a read of each of them.
final class PendingListing {

  private static final String RULE = "a listing is in order and within its bounds";

  private final World world;
  private final History history;
  private final int client;
  private final Host host;
  private final Range range;
  private final Collection<Key> used;

  /// The reads that the page stands for, by key.
  private final Map<Key, Integer> calls = new LinkedHashMap<>();

  /// Which keys are asked for. The checks use no method of [KeyRange], so that they find its bugs.
  ///
  /// @param most how many
  record Range(String prefix, KeyRange bounds, Optional<Key> after, int most) {

    boolean contains(Key key) {
      return key.text().startsWith(prefix)
          && bounds.start().filter(start -> key.compareTo(start) < 0).isEmpty()
          && bounds.end().filter(end -> key.compareTo(end) >= 0).isEmpty()
          && after.filter(last -> !follows(key, last)).isEmpty();
    }

    boolean follows(Key key, Key other) {
      return bounds.isReverse() ? key.compareTo(other) < 0 : key.compareTo(other) > 0;
    }
  }

  /// A listing that begins now.
  ///
  /// @param used all keys that were ever written, those of later writes included
  PendingListing(
      World world, History history, int client, Host host, Range range, Collection<Key> used) {
    this.world = world;
    this.history = history;
    this.client = client;
    this.host = host;
    this.range = range;
    this.used = used;
    for (Key key : used) {
      if (range.contains(key)) {
        calls.put(key, history.invoke(client, host.number(), get(key), world.nanos()));
      }
    }
  }

  private static Operation get(Key key) {
    return new Operation.Get(key, Consistency.LINEARIZABLE);
  }

  /// The request for its node. Every second one asks for what is available.
  ListRequest request(long timeoutMillis) {
    var scope = new KeyScope.WithPrefix(level(), range.most() % 3 == 0, client % 2 == 0);
    return new ListRequest(scope, range.after(), range.most(), timeoutMillis, isPartial());
  }

  /// Every third one has folders: a digit is the delimiter.
  private Level level() {
    return new Level(range.prefix(), range.most() % 3 == 0 ? "1" : "", range.bounds());
  }

  private boolean isPartial() {
    return range.most() % 2 == 0;
  }

  /// Handles the answer.
  ///
  /// @return the keys that must be read, because their voters hold different records
  List<Key> take(Optional<Outcome> answer) {
    if (answer.isEmpty()
        || !(answer.get() instanceof Outcome.Listed(var keys, var next, var unavailable))) {
      return List.of();
    }
    check(keys, next);
    Map<Key, ListedKey> listed = new LinkedHashMap<>();
    keys.forEach(each -> listed.put(each.key(), each));
    Map<Key, ListedKey> folders = level().witnesses(keys);
    calls.forEach(
        (key, call) -> {
          ListedKey shown = listed.get(key);
          boolean isCovered = next.filter(last -> range.follows(key, last)).isEmpty();
          boolean isLeftOut =
              isPartial()
                  && shown == null
                  && unavailable.partitions().get(world.settings().partitions().of(key));
          boolean isFolded =
              shown == null && level().folderOf(key).filter(folders::containsKey).isPresent();
          if (isCovered
              && !isFolded
              && !isLeftOut
              && (shown == null || shown.version().isPresent())) {
            complete(call, Optional.ofNullable(shown).map(PendingListing::recordOf));
          }
        });
    return keys.stream().filter(each -> each.version().isEmpty()).map(ListedKey::key).toList();
  }

  /// If the value did not come along, the history checks only the version.
  private static Record recordOf(ListedKey listed) {
    Version version = listed.version().orElseThrow();
    return listed.value().isPresent()
        ? new Record(version, listed.value(), listed.expiresAtMillis())
        : Record.tombstone(version);
  }

  /// A key was read because its voters hold different records.
  void read(Key key, Optional<Outcome> outcome) {
    if (calls.containsKey(key)
        && outcome.isPresent()
        && outcome.get() instanceof Outcome.Found(var record, _)) {
      complete(calls.get(key), record);
    }
  }

  private void complete(int call, Optional<Record> shown) {
    history.complete(call, new Outcome.Found(shown), world.nanos());
  }

  private void check(List<ListedKey> keys, Optional<Key> next) {
    Optional<Key> before = range.after();
    for (ListedKey each : keys) {
      Key key = each.key();
      boolean isRight =
          range.contains(key)
              && (used.contains(key) || OtherVersion.isPlace(key))
              && before.filter(last -> !range.follows(key, last)).isEmpty()
              && next.filter(last -> range.follows(key, last)).isEmpty();
      if (!isRight || keys.size() > range.most()) {
        world.violated(RULE, "%s told client %d of %s: %s".formatted(host, client, range, keys));
        return;
      }
      before = Optional.of(key);
    }
  }
}
