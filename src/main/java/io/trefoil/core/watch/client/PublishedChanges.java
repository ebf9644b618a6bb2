package io.trefoil.core.watch.client;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.client.OpenChanges.Chosen;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// The last change of each key that took effect lately, in the order in which this node learned of
/// them. Watchers that come from another node get from here what they have missed.
final class PublishedChanges {

  private static final int MOST = 1 << 16;

  /// How long ago a value must have expired to count as expired here. Other nodes do not see it
  /// either then, although their clocks differ a little.
  private static final Duration EXPIRED = Duration.ofSeconds(2);

  private final HybridClock clock;
  private final Map<Key, Chosen> latest = new LinkedHashMap<>();

  /// The same keys in their order. When a node dies, thousands of its watchers may come at once.
  private final NavigableSet<Key> keys = new TreeSet<>();

  private final BiConsumer<NodeId, Place> forgotten;

  /// @param forgotten is told which change of which node is no longer here
  PublishedChanges(HybridClock clock, BiConsumer<NodeId, Place> forgotten) {
    this.clock = clock;
    this.forgotten = forgotten;
  }

  /// Whether a report says nothing new: the change, or a later one of the same key, is known.
  boolean isKnown(HeldKey held) {
    Chosen known = latest.get(held.key());
    return known != null && !isLater(held, known.held());
  }

  /// Whether a change follows another one of the same key. A value that expires is forgotten under
  /// the ballot that it had.
  static boolean isLater(HeldKey held, HeldKey than) {
    return held.accepted().above(than.accepted())
        || held.accepted().equals(than.accepted()) && held.isDeleted() && !than.isDeleted();
  }

  /// One more voter reports a change that is known.
  void reportedAlso(NodeId node, Place place, HeldKey held) {
    Chosen known = latest.get(held.key());
    if (!isLater(known.held(), held)) {
      known.places().put(node, place);
    }
  }

  /// Adds a change. If some voter lacks an expired value, the others' record is accepted again. The
  /// value does not return by that, also if the clock was set back.
  ///
  /// @return what watchers must be told; a record that was only accepted again is no news
  Optional<KeyChange> add(Chosen chosen, Now now) {
    HeldKey held = chosen.held();
    Chosen before = latest.remove(held.key());
    boolean isSame = before != null && before.held().version().equals(held.version());
    boolean hasNoValue =
        isSame && before.held().isDeleted()
            || !held.isVisibleAt(clock.wallMillis(now) - EXPIRED.toMillis());
    HeldKey state = hasNoValue ? held.expired() : held;
    latest.put(state.key(), new Chosen(state, chosen.places()));
    if (before == null) {
      keys.add(state.key());
    }
    if (latest.size() > MOST) {
      Chosen eldest = latest.remove(latest.keySet().iterator().next());
      keys.remove(eldest.held().key());
      eldest.places().forEach(forgotten);
    }
    boolean isNews = !isSame || before.held().isDeleted() != state.isDeleted();
    return isNews ? Optional.of(KeyChange.of(state)) : Optional.empty();
  }

  /// The changes that a watcher has not seen.
  ///
  /// @param position how far it has come
  List<KeyChange> since(WatchPosition position, WatchedKeys watched) {
    return watched
        .in(keys)
        .map(latest::get)
        .filter(chosen -> !isSeen(chosen.places(), position))
        .map(chosen -> KeyChange.of(chosen.held()))
        .toList();
  }

  /// Whether a watcher has seen a change. It has if most voters had reported the change to its
  /// node, and the node had followed the log of at least one of them without a gap. With a gap, the
  /// node may have missed this change. If most reports came later, the node may have ignored the
  /// change, or told an older change of the key since.
  ///
  /// @param places where the change is in the voters' logs
  static boolean isSeen(Map<NodeId, Place> places, WatchPosition position) {
    boolean isFollowed = false;
    int more = 0;
    for (Map.Entry<NodeId, Place> each : places.entrySet()) {
      Mark mark = position.marks().get(each.getKey());
      Place place = each.getValue();
      if (mark != null && place.run() == mark.run()) {
        boolean isPassed = place.number() <= mark.after();
        isFollowed |= isPassed && mark.isWhole();
        more += isPassed ? 1 : -1;
      }
    }
    return isFollowed && more > 0;
  }

  void clear() {
    latest.clear();
    keys.clear();
  }
}
