package io.trefoil.core.watch.client;

import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.watch.protocol.KeyRewriter;
import io.trefoil.core.watch.protocol.WatchPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The changes that some voters have reported, but no quorum of the key's voters: then it is not
/// known whether they took effect.
final class OpenChanges {

  /// How long the other voters may take to report a change, before the key is written again.
  private static final Duration REWRITE_DELAY = Duration.ofSeconds(1);

  private static final int DOUBLINGS = 5;
  private static final int MAX_REWRITES = 100;

  /// How many changes are kept. If there are more, old ones are forgotten first.
  private static final int MAX_CHANGES = 1 << 16;

  /// How many changes are looked at to find one that can be forgotten.
  private static final int MAX_LOOKED_AT = 16;

  private final ClusterDirectory directory;
  private final Set<Rule> rules;
  private final KeyRewriter rewriter;
  private final BiConsumer<NodeId, Place> forgotten;
  private final Map<Key, Open> open = new LinkedHashMap<>();

  /// Those of them that are ignored, in the order of the keys.
  private final NavigableSet<Key> ignored = new TreeSet<>();

  /// @param forgotten is told which change of which node is no longer here
  OpenChanges(
      ClusterDirectory directory,
      KeyRewriter rewriter,
      Set<Rule> rules,
      BiConsumer<NodeId, Place> forgotten) {
    this.rules = rules;
    this.directory = directory;
    this.rewriter = rewriter;
    this.forgotten = forgotten;
  }

  /// What a voter reported last of a key.
  ///
  /// @param since the number of its first report of the key that is still undecided. A position
  ///   must not lie behind it: a watcher that goes on from there has not been told the key's last
  ///   change
  private record ReportedChange(Feed feed, Place place, HeldKey held, long since) {

    /// The report that follows in the same log.
    ReportedChange next(long number, HeldKey later) {
      return new ReportedChange(feed, new Place(place.run, number), later, since);
    }

    void open() {
      if (place.run == feed.run()) {
        feed.opened(since);
      }
    }

    void close() {
      if (place.run == feed.run()) {
        feed.closed(since);
      }
    }
  }

  /// What is done about a change.
  private enum State {
    /// The other voters may still report it. It was made before this node had watchers.
    OLD,
    /// Nothing, unless a watcher comes that may have missed it: most likely the other voters' logs
    /// do not reach back so far.
    IGNORED,
    /// The key is written again until a quorum has reported the same.
    NEW
  }

  private static final class Open {
    final Map<NodeId, ReportedChange> reports = new LinkedHashMap<>(4);
    State state = State.OLD;
    long dueNanos;
    int rewrites;

    /// The latest of all reports, and the one with the latest version.
    HeldKey newest;

    HeldKey written;

    /// No change before this one is told: a watcher may know it from another node.
    Optional<HeldKey> floor = Optional.empty();

    Open(HeldKey first) {
      newest = first;
      written = first;
    }

    void note(HeldKey held) {
      newest = PublishedChanges.isLater(held, newest) ? held : newest;
      written = PublishedChanges.laterWrite(held, written);
    }

    void become(State next, long nanos) {
      if (next == State.IGNORED) {
        reports.values().forEach(ReportedChange::close);
      } else if (state == State.IGNORED) {
        reports.values().forEach(ReportedChange::open);
      }
      state = next;
      dueNanos = nanos;
    }

    /// Where the newest change is in the log of each voter that reported it.
    Map<NodeId, Place> places() {
      Ballot highest =
          reports.values().stream()
              .map(report -> report.held.accepted())
              .max(Comparator.naturalOrder())
              .orElseThrow();
      Map<NodeId, Place> places = new LinkedHashMap<>(4);
      reports.forEach(
          (node, report) -> {
            if (report.held.accepted().equals(highest)) {
              places.put(node, report.place);
            }
          });
      return places;
    }
  }

  /// The place of a change in a node's log.
  ///
  /// @param run the run of the node; each has a log of its own
  record Place(long run, long number) {}

  /// A change that took effect.
  ///
  /// @param places where it is in the log of each voter that reported it
  /// @param written the latest version of the key that any voter has reported
  record Chosen(HeldKey held, HeldKey written, Map<NodeId, Place> places) {}

  /// Takes a voter's report.
  ///
  /// @param isNew whether watchers may have begun before the change was made
  /// @return the change, if a quorum has now reported it
  Optional<Chosen> add(Feed feed, long number, HeldKey held, boolean isNew, long nowNanos) {
    makeRoom();
    Open one = open.computeIfAbsent(held.key(), _ -> new Open(held));
    one.note(held);
    if (one.reports.isEmpty()) {
      one.dueNanos = nowNanos + REWRITE_DELAY.toNanos();
    }
    if (isNew && one.state != State.NEW) {
      become(held.key(), State.NEW, nowNanos + REWRITE_DELAY.toNanos());
    }
    ReportedChange before = one.reports.get(feed.node);
    if (before != null && before.feed == feed && before.place.run == feed.run()) {
      one.reports.put(feed.node, before.next(number, held));
    } else {
      ReportedChange first = new ReportedChange(feed, new Place(feed.run(), number), held, number);
      one.reports.put(feed.node, first);
      if (one.state != State.IGNORED) {
        first.open();
      }
    }
    Map<NodeId, Place> places = new LinkedHashMap<>(4);
    one.reports.forEach(
        (node, report) -> {
          if (isSame(report.held, held)) {
            places.put(node, report.place);
          }
        });
    if (!isQuorum(held, places.keySet())
        || one.floor.filter(floor -> PublishedChanges.isLater(floor, held)).isPresent()) {
      return Optional.empty();
    }
    one.floor = Optional.empty();
    closeUpTo(held);
    return Optional.of(new Chosen(held, one.written, places));
  }

  /// Whether these voters are a quorum for a change. A ballot of an earlier epoch does not count,
  /// because it needed other voters. While a partition moved, a majority of the new voters was not
  /// enough. Such a key is written again if a watcher may have missed its change.
  private boolean isQuorum(HeldKey held, Set<NodeId> reporters) {
    ReplicaSet set = set(held.key());
    return !rules.contains(Rule.TELL_WHAT_IS_CHOSEN)
        || held.accepted().epoch() == set.epoch() && Quorum.isMet(set, reporters);
  }

  private ReplicaSet set(Key key) {
    return directory.replicaSet(directory.partitionOf(key)).orElseThrow();
  }

  private static boolean isSame(HeldKey one, HeldKey other) {
    return one.accepted().equals(other.accepted()) && one.isDeleted() == other.isDeleted();
  }

  /// A change took effect: reports of it and of older ones are done with.
  private void closeUpTo(HeldKey chosen) {
    Open one = open.get(chosen.key());
    one.reports
        .values()
        .removeIf(
            report -> {
              boolean isDone = !PublishedChanges.isLater(report.held, chosen);
              if (isDone) {
                report.close();
              }
              return isDone;
            });
    if (one.reports.isEmpty()) {
      open.remove(chosen.key());
      ignored.remove(chosen.key());
    }
  }

  private void become(Key key, State next, long nanos) {
    open.get(key).become(next, nanos);
    if (next == State.IGNORED) {
      ignored.add(key);
    } else {
      ignored.remove(key);
    }
  }

  /// Whether it is too early to say which changes a watcher may have missed.
  boolean isUndecided(WatchedKeys keys) {
    return of(keys).anyMatch(one -> one.state == State.OLD);
  }

  private Stream<Open> of(WatchedKeys keys) {
    return keys instanceof WatchedKeys.One(Key key)
        ? Stream.ofNullable(open.get(key))
        : open.values().stream().filter(one -> keys.contains(one.newest.key()));
  }

  boolean contains(Key key) {
    return open.containsKey(key);
  }

  /// The latest undecided change of each of some keys.
  List<HeldKey> newest(WatchedKeys keys) {
    return of(keys).map(one -> one.newest).toList();
  }

  /// Leaves out the changes of a key before an undecided one.
  ///
  /// @return false if an earlier call is still in force. Otherwise a busy key might never be told
  boolean skipTo(HeldKey held) {
    Open one = open.get(held.key());
    HeldKey floor = one.floor.orElse(held);
    one.floor = Optional.of(floor);
    return !PublishedChanges.isLater(held, floor);
  }

  /// A place in a log up to which the changes of some keys are decided. A single key does not wait
  /// for others: they may have no quorum.
  long decided(Feed feed, WatchedKeys keys) {
    if (keys instanceof WatchedKeys.WithPrefix) {
      return feed.decided();
    }
    return of(keys)
        .filter(one -> one.state != State.IGNORED)
        .flatMap(one -> Stream.ofNullable(one.reports.get(feed.node)))
        .filter(report -> report.place.run == feed.run())
        .mapToLong(report -> report.since - 1)
        .reduce(feed.position(), Math::min);
  }

  /// The keys that were ignored, and of which a watcher may have missed a change.
  ///
  /// @param position how far it has come
  List<Key> ignoredSince(WatchPosition position, Origin origin, WatchedKeys keys) {
    return keys.in(ignored)
        .filter(
            key ->
                open.get(key).reports.values().stream()
                    .anyMatch(each -> origin.shows(each.feed.node, each.place, position)))
        .filter(key -> !PublishedChanges.isSeen(open.get(key).places(), position))
        .toList();
  }

  /// Finds out what became of a key that was ignored.
  void resolve(Key key, long nowNanos) {
    if (open.get(key).state != State.NEW) {
      become(key, State.NEW, nowNanos);
    }
  }

  /// Looks at the changes that too few voters have reported. A new one may be a write whose
  /// coordinator failed. Then the key is written again.
  void check(long nowNanos) {
    List<Key> undecided = new ArrayList<>();
    open.forEach(
        (key, one) -> {
          if (one.state == State.IGNORED || one.dueNanos > nowNanos) {
            return;
          }
          if (one.state == State.OLD) {
            become(key, State.IGNORED, 0);
          } else if (undecided.size() < MAX_REWRITES) {
            long pause = REWRITE_DELAY.toNanos() << Math.min(++one.rewrites, DOUBLINGS);
            one.dueNanos = nowNanos + pause;
            undecided.add(key);
          }
        });
    if (rules.contains(Rule.FINISH_CHANGES)) {
      undecided.forEach(rewriter::rewrite);
    }
  }

  /// A watcher that has not seen what is forgotten here must resync.
  private void makeRoom() {
    int left = MAX_LOOKED_AT;
    for (var all = open.entrySet().iterator(); open.size() >= MAX_CHANGES && left > 0; left--) {
      Map.Entry<Key, Open> each = all.next();
      Open one = each.getValue();
      if (one.state != State.NEW) {
        one.become(State.IGNORED, 0);
        one.places().forEach(forgotten);
        ignored.remove(each.getKey());
        all.remove();
      }
    }
  }

  /// Whether there are too many changes that cannot be forgotten.
  boolean isOverfull() {
    return open.size() > 2 * MAX_CHANGES;
  }

  void clear() {
    open.clear();
    ignored.clear();
  }
}
