package io.trefoil.core.watch.client;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.client.OpenChanges.Chosen;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// The last change of each key that took effect lately, in the order in which this node learned of
/// them. Watchers that come from another node get from here what they have missed.
final class PublishedChanges {

  private static final int MAX_CHANGES = 1 << 16;

  /// How long ago a value must have expired to count as expired here. Other nodes do not see it
  /// either then, although their clocks differ a little.
  private static final Duration EXPIRED = Duration.ofSeconds(2);

  private final HybridClock clock;
  private final Map<Key, Chosen> latest = new LinkedHashMap<>();

  /// The same keys in their order. When a node dies, thousands of its watchers may come at once.
  private final NavigableSet<Key> keys = new TreeSet<>();

  /// The keys whose change was kept from a watcher because none of its logs had it. It may be long
  /// outdated. If it is not, these logs will report it, and then it is news again.
  private final Set<Key> withheld = new LinkedHashSet<>();

  private final BiConsumer<NodeId, Place> forgotten;

  /// @param forgotten is told which change of which node is no longer here
  PublishedChanges(HybridClock clock, BiConsumer<NodeId, Place> forgotten) {
    this.clock = clock;
    this.forgotten = forgotten;
  }

  /// Whether a report says nothing new: the change, or a later one of the same key, is known.
  boolean isKnown(HeldKey held) {
    Chosen known = latest.get(held.key());
    if (known == null) {
      return false;
    }
    return withheld.contains(held.key())
        ? isLater(known.held(), held)
        : !isLater(held, known.held());
  }

  /// The one with the later version, or the end of the same value.
  static HeldKey laterWrite(HeldKey one, HeldKey other) {
    int order = one.version().compareTo(other.version());
    return order > 0 || order == 0 && one.isDeleted() ? one : other;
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
    Chosen before = latest.remove(chosen.held().key());
    HeldKey held =
        withVersion(
            chosen.held(),
            before == null ? chosen.written() : laterWrite(chosen.written(), before.held()));
    boolean isSame = before != null && before.held().version().equals(held.version());
    HeldKey state = isSame && before.held().isDeleted() ? held.expired() : at(now, held);
    latest.put(state.key(), new Chosen(state, state, chosen.places()));
    if (before == null) {
      keys.add(state.key());
    }
    if (latest.size() > MAX_CHANGES) {
      Chosen eldest = latest.remove(latest.keySet().iterator().next());
      keys.remove(eldest.held().key());
      withheld.remove(eldest.held().key());
      eldest.places().forEach(forgotten);
    }
    boolean isEvent =
        withheld.remove(held.key()) || !isSame || before.held().isDeleted() != state.isDeleted();
    return isEvent && isWritten(state) ? Optional.of(KeyChange.of(state)) : Optional.empty();
  }

  private HeldKey at(Now now, HeldKey held) {
    return held.isVisibleAt(clock.wallMillis(now) - EXPIRED.toMillis()) ? held : held.expired();
  }

  private static boolean isWritten(HeldKey held) {
    return !held.version().equals(Version.NONE);
  }

  /// A record has no version if the key was never written, or its tombstone is forgotten. In the
  /// second case it stands for the deletion. If no voter has reported that, the record's ballot
  /// serves as its version: it lies between the earlier and the later writes.
  ///
  /// @param written the latest version that was reported
  private static HeldKey withVersion(HeldKey held, HeldKey written) {
    if (isWritten(held) || !isWritten(written)) {
      return held;
    }
    return written.isDeleted() && held.accepted().above(written.version().ballot())
        ? new HeldKey(
            held.key(), held.accepted(), written.version(), true, written.expiresAtMillis())
        : new HeldKey(held.key(), held.accepted(), new Version(held.accepted()), true, 0);
  }

  /// The changes that a watcher has not seen.
  ///
  /// @param position how far it has come
  List<KeyChange> since(WatchPosition position, Origin origin, WatchedKeys watched, Now now) {
    List<KeyChange> missed = new ArrayList<>();
    watched
        .in(keys)
        .filter(key -> !isSeen(latest.get(key).places(), position))
        .forEach(
            key -> {
              if (isMissed(key, position, origin)) {
                missed.add(KeyChange.of(at(now, latest.get(key).held())));
              } else if (isWritten(latest.get(key).held())) {
                withheld.add(key);
              }
            });
    return missed;
  }

  /// Whether [#since] has a change of this key.
  boolean isMissed(Key key, WatchPosition position, Origin origin) {
    Chosen chosen = latest.get(key);
    return chosen != null
        && isWritten(chosen.held())
        && !isSeen(chosen.places(), position)
        && chosen.places().entrySet().stream()
            .anyMatch(each -> origin.shows(each.getKey(), each.getValue(), position));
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

  void removeIf(Predicate<Key> which) {
    latest.keySet().removeIf(which);
    keys.removeIf(which);
    withheld.removeIf(which);
  }
}
