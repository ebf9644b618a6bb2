package io.trefoil.core.watch.client;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.TimeoutCause;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Tells whether the logs that this node follows are enough to show every change of a watcher's
/// keys. Only the partitions of those keys matter: one partition for a single key, and all of them
/// for a prefix.
final class Coverage {

  /// The keys of all partitions.
  static final WatchedKeys ALL = new WatchedKeys.WithPrefix("");

  private static final int MAX_REMEMBERED = 1_000;

  private final ClusterDirectory directory;
  private final Map<NodeId, Feed> feeds;

  /// This map and the next three are caches. Every prefix spans all partitions, so an answer is
  /// costly, but is the same for all prefixes. It is kept until [#changed].
  private final Map<Origin, Level> levels = new LinkedHashMap<>();

  private final Map<NodeId, NavigableSet<Long>> gaps = new LinkedHashMap<>();
  private final Map<List<NodeId>, List<NodeId>> missing = new LinkedHashMap<>();
  private final Map<Long, Origin> beginnings = new LinkedHashMap<>();

  /// How well a watcher's logs cover its worst partition.
  enum Level {
    /// No log covers the partition, or a recovery has changed it without a write.
    NONE,

    /// Some logs cover it, but a quorum could do without their voters. A change may be missed.
    SOME,

    /// Every quorum includes a voter whose log is followed, so no change is missed.
    MAJORITY
  }

  /// @param feeds the logs that this node follows, by voter. The follower keeps changing this map
  Coverage(ClusterDirectory directory, Map<NodeId, Feed> feeds) {
    this.directory = directory;
    this.feeds = feeds;
  }

  /// Clears the caches. Must be called when the map or the gaps of a log have changed.
  void changed() {
    levels.clear();
    gaps.clear();
    missing.clear();
    beginnings.clear();
  }

  private static <Q, A> A remembered(
      WatchedKeys keys, Map<Q, A> answers, Q question, Supplier<A> answer) {
    if (answers.size() > MAX_REMEMBERED) {
      answers.clear();
    }
    return keys instanceof WatchedKeys.One
        ? answer.get()
        : answers.computeIfAbsent(question, _ -> answer.get());
  }

  /// Whether a watcher with this origin misses no change.
  boolean isSure(WatchedKeys keys, Origin origin) {
    return level(keys, origin) == Level.MAJORITY;
  }

  Level level(WatchedKeys keys, Origin origin) {
    return remembered(
        keys,
        levels,
        new Origin(origin.epoch(), origin.joined(), origin.whole()),
        () -> sets(keys).map(set -> level(set, origin)).min(Level::compareTo).orElseThrow());
  }

  /// A forced recovery, or the return of a voter after one, can change a key without any write, so
  /// no log has the change. A watcher that started before such an event is not covered, whatever
  /// logs it has, and must list its keys again.
  private static Level level(ReplicaSet set, Origin origin) {
    List<NodeId> followed =
        set.where(voter -> origin.whole().contains(voter) && set.since(voter) <= origin.joined());
    if (followed.isEmpty() || set.steadySince() > origin.epoch()) {
      return Level.NONE;
    }
    return Quorum.isBlocked(set, followed) ? Level.MAJORITY : Level.SOME;
  }

  /// The origin of a watcher that starts now and lists its keys.
  Origin beginning(WatchedKeys keys) {
    return remembered(keys, beginnings, directory.epoch(), () -> bestBeginning(keys));
  }

  /// While partitions move, every voter may have some new replica that is still being filled. If
  /// each such gap disqualified the voter's whole log, no watcher could start. The logs are still
  /// good for the older replicas. So this tries each cutoff for [Origin#joined] that excludes a
  /// gap, and takes the one with the best coverage.
  private Origin bestBeginning(WatchedKeys keys) {
    NavigableSet<Long> limits = new TreeSet<>(List.of(directory.epoch()));
    feeds.keySet().forEach(node -> gaps(keys, node).forEach(since -> limits.add(since - 1)));
    List<NodeId> heard = nodes(feed -> feed.cursor.run() != 0);
    return limits.stream()
        .map(joined -> withoutGaps(keys, new Origin(directory.epoch(), joined, heard)))
        .max(
            Comparator.comparing((Origin origin) -> level(keys, origin))
                .thenComparingInt(origin -> origin.whole().size())
                .thenComparingLong(Origin::joined))
        .orElseThrow();
  }

  /// The origin of a watcher that resumes: the logs that continue from its marks without a gap.
  Origin resuming(WatchedKeys keys, WatchPosition from) {
    List<NodeId> whole =
        nodes(
            feed ->
                from.marks().get(feed.node) instanceof Mark mark && feed.goesOnFrom(mark, keys));
    long epoch = Math.min(from.epoch(), directory.epoch());
    return withoutGaps(
        keys, new Origin(epoch, Math.min(from.joined(), epoch), whole, ahead(keys, from.marks())));
  }

  private Map<NodeId, Mark> ahead(WatchedKeys keys, Map<NodeId, Mark> marks) {
    Map<NodeId, Mark> ahead = new LinkedHashMap<>();
    for (Feed feed : feeds.values()) {
      if (marks.get(feed.node) instanceof Mark mark && feed.isBehind(mark, keys)) {
        ahead.put(feed.node, mark);
      }
    }
    return ahead;
  }

  /// Adds to an origin the logs that turn out to continue from its marks, and drops the marks that
  /// are no longer ahead. No change after such a mark may have been read yet, because it was not
  /// treated as one that the watcher needs.
  ///
  /// @param added is called with each log that is added, and the watcher's mark in it
  Origin caughtUp(WatchedKeys keys, Origin origin, BiConsumer<Feed, Mark> added) {
    if (origin.ahead().isEmpty()) {
      return origin;
    }
    List<NodeId> whole = new ArrayList<>();
    for (Feed feed : feeds.values()) {
      if (origin.whole().contains(feed.node)) {
        whole.add(feed.node);
      } else if (origin.ahead().get(feed.node) instanceof Mark mark && feed.isBefore(mark, keys)) {
        added.accept(feed, mark);
        whole.add(feed.node);
      }
    }
    return new Origin(origin.epoch(), origin.joined(), whole, ahead(keys, origin.ahead()));
  }

  /// The origin that relies on all logs, for all replicas of the current map.
  Origin complete() {
    return new Origin(directory.epoch(), directory.epoch(), nodes(_ -> true));
  }

  /// Whether all logs have been read for some keys, so that their watchers may be renewed.
  boolean isRead(WatchedKeys keys) {
    return feeds.values().stream().allMatch(feed -> feed.hasRead(keys));
  }

  /// Removes from an origin the logs that are no longer followed, and those that now have a gap in
  /// a replica on which the watcher relies.
  Origin withoutGaps(WatchedKeys keys, Origin origin) {
    return origin.keeping(
        node -> feeds.containsKey(node) && gaps(keys, node).floor(origin.joined()) == null);
  }

  /// For each watched partition in which a voter's log has a gap, the epoch in which the voter
  /// joined that partition.
  private NavigableSet<Long> gaps(WatchedKeys keys, NodeId node) {
    Feed feed = feeds.get(node);
    return remembered(
        keys,
        gaps,
        node,
        () ->
            partitions(keys)
                .filter(
                    each -> set(each).contains(node) && feed.hasGap(each, set(each).since(node)))
                .mapToObj(each -> set(each).since(node))
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  /// Whether the voters whose feeds pass a test are a quorum of every watched partition.
  boolean isQuorum(WatchedKeys keys, Predicate<Feed> counts) {
    return missing(keys, counts).isEmpty();
  }

  /// Whether every quorum of a key includes a voter whose feed passes a test.
  boolean isInEveryQuorum(Key key, Predicate<Feed> counts) {
    return Quorum.isBlocked(set(directory.partitionOf(key)), nodes(counts));
  }

  /// The voters whose feeds fail a test, in the watched partitions where those that pass are no
  /// quorum.
  List<NodeId> missing(WatchedKeys keys, Predicate<Feed> counts) {
    List<NodeId> counting = nodes(counts);
    return remembered(
        keys,
        missing,
        counting,
        () ->
            sets(keys)
                .filter(set -> !Quorum.isMet(set, counting))
                .flatMap(set -> set.where(voter -> !counting.contains(voter)).stream())
                .distinct()
                .toList());
  }

  /// Why a watch fails for lack of answers. A silent voter is named only if membership also
  /// considers it down. Otherwise the reason is a plain timeout.
  Outcome.Reason failureReason(WatchedKeys keys, Predicate<Feed> isHeard) {
    List<NodeId> heard = nodes(isHeard);
    return TimeoutCause.reason(
        sets(keys).toList(), voter -> heard.contains(voter) || directory.isReachable(voter));
  }

  /// All voters of the watched partitions.
  List<NodeId> voters(WatchedKeys keys) {
    return missing(keys, _ -> false);
  }

  private List<NodeId> nodes(Predicate<Feed> which) {
    return feeds.values().stream().filter(which).map(feed -> feed.node).toList();
  }

  private Stream<ReplicaSet> sets(WatchedKeys keys) {
    return partitions(keys).mapToObj(this::set);
  }

  private IntStream partitions(WatchedKeys keys) {
    return switch (keys) {
      case WatchedKeys.One(var key) -> IntStream.of(directory.partitionOf(key));
      case WatchedKeys.WithPrefix _ -> IntStream.range(0, directory.partitions());
    };
  }

  private ReplicaSet set(int partition) {
    return directory.replicaSet(partition).orElseThrow();
  }
}
