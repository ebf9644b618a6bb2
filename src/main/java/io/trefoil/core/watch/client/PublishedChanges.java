package io.trefoil.core.watch.client;

import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.client.OpenChanges.Chosen;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchMemory;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The latest change that took effect for each recently changed key. It serves two purposes: late
/// reports of a known change are recognized as duplicates, and a watcher that resumes gets from
/// here what it has missed.
final class PublishedChanges {

  /// The approximate memory of an entry, apart from its change.
  private static final int ENTRY_BYTES = 450;

  /// In the order in which they were published.
  private final SequencedMap<Key, Chosen> latest = new LinkedHashMap<>();

  /// The keys of `latest`, sorted so that those with a prefix are found quickly. When a node dies,
  /// thousands of its watchers may resume at once.
  private final NavigableSet<Key> keys = new TreeSet<>();

  /// The keys whose change was not sent to a resuming watcher, although its position does not prove
  /// that it has seen the change. If it has not, a log that it relies on will still report the
  /// change, and that report must not be dropped as a duplicate.
  private final Set<Key> withheld = new LinkedHashSet<>();

  private final BiConsumer<NodeId, Place> forgotten;
  private long bytes;

  /// @param forgotten is called with the voter and the log entry of each change that is dropped
  PublishedChanges(BiConsumer<NodeId, Place> forgotten) {
    this.forgotten = forgotten;
  }

  /// Whether a report can be skipped, because this change or a later one of the key is published. A
  /// withheld change counts as unknown, so that it can be published again.
  boolean isKnown(HeldKey held) {
    Chosen known = latest.get(held.key());
    if (known == null) {
      return false;
    }
    return withheld.contains(held.key())
        ? isLater(known.held(), held)
        : !isLater(held, known.held());
  }

  /// The report with the later version. Of two with the same version, the deleted one is later: it
  /// is the expiry of that value.
  static HeldKey laterWrite(HeldKey one, HeldKey other) {
    int order = one.version().compareTo(other.version());
    return order > 0 || order == 0 && one.isDeleted() ? one : other;
  }

  /// Whether a change follows another one of the same key.
  static boolean isLater(HeldKey held, HeldKey than) {
    return held.accepted().above(than.accepted());
  }

  /// Notes where one more voter has a published change in its log, for [#isSeen]. Reports of older
  /// changes are ignored.
  void reportedAlso(NodeId node, Place place, HeldKey held) {
    Chosen known = latest.get(held.key());
    if (!isLater(known.held(), held)) {
      known.places().put(node, place);
    }
  }

  /// Publishes a change that took effect.
  ///
  /// A repair or a rewrite has the same record accepted again under a new ballot, which watchers
  /// need not hear of. No clock is read here: a value has expired for watchers when its tombstone
  /// has taken effect, because only that cannot be taken back.
  ///
  /// @return what the watchers must be told; empty if the key has not changed for them
  Optional<KeyChange> add(Chosen chosen) {
    Chosen before = latest.remove(chosen.held().key());
    HeldKey held =
        withVersion(
            chosen.held(),
            before == null ? chosen.written() : laterWrite(chosen.written(), before.held()));
    boolean isSame = before != null && before.held().version().equals(held.version());
    latest.put(held.key(), new Chosen(held, held, chosen.places(), chosen.quorum()));
    if (before == null) {
      keys.add(held.key());
      bytes += bytesOf(held.key());
    }
    boolean isEvent =
        withheld.remove(held.key()) || !isSame || before.held().isDeleted() != held.isDeleted();
    return isEvent && isWritten(held) ? Optional.of(KeyChange.of(held)) : Optional.empty();
  }

  private static boolean isWritten(HeldKey held) {
    return !held.version().equals(Version.NONE);
  }

  /// Gives a version to a record that has none, if it stands for a deletion.
  ///
  /// A record has no version if the key was never written, or if its tombstone has been removed. If
  /// a voter has reported a version of the key, it is the second case, and watchers must be told of
  /// the deletion. They get the tombstone's version if a voter has reported that. Otherwise the
  /// record's ballot serves as the version, because it lies between the earlier and the later
  /// writes. For a locked key, only the lock's version does, because the next write has a version
  /// that the lock has reserved.
  ///
  /// @param written the report with the latest version of the key
  private static HeldKey withVersion(HeldKey held, HeldKey written) {
    if (isWritten(held) || !isWritten(written)) {
      return held;
    }
    return written.isDeleted() && held.accepted().above(written.version().ballot())
        ? new HeldKey(
            held.key(), held.accepted(), written.version(), true, written.expiresAtMillis())
        : new HeldKey(
            held.key(), held.accepted(), held.lock().orElse(new Version(held.accepted())), true, 0);
  }

  /// The changes that a resuming watcher has missed, in the order of their keys. A change that the
  /// watcher's logs have yet to report is left out, and noted in [#withheld].
  List<KeyChange> since(WatchPosition position, Origin origin, WatchedKeys watched) {
    List<KeyChange> missed = new ArrayList<>();
    watched
        .in(keys)
        .forEach(
            key -> {
              if (isMissed(key, position, origin)) {
                missed.add(KeyChange.of(latest.get(key).held()));
              } else if (mayBeMissed(latest.get(key), position, origin)) {
                withheld.add(key);
              }
            });
    return missed;
  }

  /// Whether [#since] would return a change of this key.
  private boolean isMissed(Key key, WatchPosition position, Origin origin) {
    Chosen chosen = latest.get(key);
    return chosen != null
        && isWritten(chosen.held())
        && !isSeen(chosen, position)
        && chosen.places().entrySet().stream()
            .anyMatch(each -> origin.shows(each.getKey(), each.getValue(), position));
  }

  /// Where the published change of a key is in the log of each voter that reported it.
  Map<NodeId, Place> places(Key key) {
    return latest.get(key).places();
  }

  /// The keys for which [#isMissed] holds.
  Stream<Key> missed(WatchPosition position, Origin origin, WatchedKeys watched) {
    return watched.in(keys).filter(key -> isMissed(key, position, origin));
  }

  /// Whether a later report could still show that the watcher has missed a change. The marks may
  /// have passed all reports so far, although the previous node skipped some of them in a gap.
  private static boolean mayBeMissed(Chosen chosen, WatchPosition position, Origin origin) {
    return isWritten(chosen.held())
        && (!isSeen(chosen, position)
            || count(chosen.places(), position, PublishedChanges::isFollowed) < chosen.quorum()
                && !chosen.places().keySet().containsAll(origin.whole()));
  }

  private static boolean isSeen(Chosen chosen, WatchPosition position) {
    return isSeen(chosen.places(), chosen.quorum(), position);
  }

  /// Whether a position proves that the watcher was told a change. When in doubt the answer is no,
  /// because sending a change twice is allowed. Two things must hold:
  /// - The watcher's marks have passed all reports of the change, or most of them and a quorum in
  ///   logs without a gap. Otherwise the previous node may have ignored the change for lack of a
  ///   quorum, or sent an older change of the key after it.
  /// - One of those reports is in a log that was followed without a gap. Otherwise the previous
  ///   node may have skipped the change.
  ///
  /// @param places where the change is in the voters' logs
  /// @param quorum how many reports show that the change took effect
  static boolean isSeen(Map<NodeId, Place> places, int quorum, WatchPosition position) {
    int followed = count(places, position, PublishedChanges::isFollowed);
    int passed = count(places, position, (place, mark) -> place.number() <= mark.after());
    int ahead = count(places, position, (place, mark) -> place.number() > mark.after());
    return followed > 0 && (ahead == 0 || followed >= quorum && passed > ahead);
  }

  private static boolean isFollowed(Place place, Mark mark) {
    return mark.isWhole() && place.number() <= mark.after();
  }

  /// How many reports are in a log that the position has a mark for, and pass a test.
  private static int count(
      Map<NodeId, Place> places, WatchPosition position, BiPredicate<Place, Mark> test) {
    int count = 0;
    for (Map.Entry<NodeId, Place> each : places.entrySet()) {
      Mark mark = position.marks().get(each.getKey());
      if (mark != null && each.getValue().run() == mark.run() && test.test(each.getValue(), mark)) {
        count++;
      }
    }
    return count;
  }

  /// The approximate memory of all entries.
  long bytes() {
    return bytes;
  }

  private static int bytesOf(Key key) {
    return ENTRY_BYTES + WatchMemory.bytesOf(key);
  }

  /// The ballot of the change that was published longest ago. There must be one.
  Ballot oldest() {
    return latest.firstEntry().getValue().held().accepted();
  }

  /// Drops that change.
  void forgetOldest() {
    Chosen oldest = latest.pollFirstEntry().getValue();
    Key key = oldest.held().key();
    bytes -= bytesOf(key);
    keys.remove(key);
    withheld.remove(key);
    oldest.places().forEach(forgotten);
  }

  void removeIf(Predicate<Key> which) {
    bytes -= keys.stream().filter(which).mapToLong(PublishedChanges::bytesOf).sum();
    latest.keySet().removeIf(which);
    keys.removeIf(which);
    withheld.removeIf(which);
  }
}
