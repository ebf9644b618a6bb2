package io.trefoil.core.watch.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.register.protocol.TimeoutCause;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Whether the logs that this node follows show all changes of a watcher's keys. Only the
/// partitions of these keys matter.
final class Coverage {

  /// The keys of all partitions.
  static final WatchedKeys ALL = new WatchedKeys.WithPrefix("");

  private static final int MAX_REMEMBERED = 1_000;

  private final ClusterDirectory directory;
  private final Map<NodeId, Feed> feeds;

  /// A prefix has keys in all partitions, and there may be thousands of watchers. So the answers
  /// for prefixes are kept until [#changed].
  private final Map<Origin, Level> levels = new LinkedHashMap<>();

  private final Map<NodeId, NavigableSet<Long>> gaps = new LinkedHashMap<>();
  private final Map<List<NodeId>, List<NodeId>> missing = new LinkedHashMap<>();
  private final Map<Long, Origin> beginnings = new LinkedHashMap<>();

  /// How many voters of the worst partition were followed without a gap.
  enum Level {
    NONE,
    /// A change could be missed for ever.
    SOME,
    /// Every quorum has one of them.
    MAJORITY
  }

  /// @param feeds the logs that this node follows, by node; they change
  Coverage(ClusterDirectory directory, Map<NodeId, Feed> feeds) {
    this.directory = directory;
    this.feeds = feeds;
  }

  /// The map has changed, or the gaps of a log.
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

  boolean isSure(WatchedKeys keys, Origin origin) {
    return level(keys, origin) == Level.MAJORITY;
  }

  Level level(WatchedKeys keys, Origin origin) {
    return remembered(
        keys,
        levels,
        origin,
        () -> sets(keys).map(set -> level(set, origin)).min(Level::compareTo).orElseThrow());
  }

  /// No log shows that a partition has lost changes, or got lost ones back.
  private static Level level(ReplicaSet set, Origin origin) {
    List<NodeId> followed =
        set.where(voter -> origin.whole().contains(voter) && set.since(voter) <= origin.joined());
    if (followed.isEmpty() || set.steadySince() > origin.epoch()) {
      return Level.NONE;
    }
    return Quorum.isBlocked(set, followed) ? Level.MAJORITY : Level.SOME;
  }

  /// The origin of a watcher that begins now.
  Origin beginning(WatchedKeys keys) {
    return remembered(keys, beginnings, directory.epoch(), () -> bestBeginning(keys));
  }

  /// While partitions move, every node may have new replicas with gaps. Their logs are still good
  /// for their older replicas, so the new ones are left out.
  private Origin bestBeginning(WatchedKeys keys) {
    NavigableSet<Long> limits = new TreeSet<>(List.of(directory.epoch()));
    feeds.keySet().forEach(node -> gaps(keys, node).forEach(since -> limits.add(since - 1)));
    List<NodeId> heard = nodes(feed -> feed.run() != 0);
    return limits.stream()
        .map(joined -> withoutGaps(keys, new Origin(directory.epoch(), joined, heard)))
        .max(
            Comparator.comparing((Origin origin) -> level(keys, origin))
                .thenComparingInt(origin -> origin.whole().size())
                .thenComparingLong(Origin::joined))
        .orElseThrow();
  }

  /// The origin of a watcher that goes on from a position.
  Origin resuming(WatchedKeys keys, WatchPosition from) {
    List<NodeId> whole =
        nodes(feed -> from.marks().get(feed.node) instanceof Mark mark && feed.goesOnFrom(mark));
    long epoch = Math.min(from.epoch(), directory.epoch());
    return withoutGaps(keys, new Origin(epoch, Math.min(from.joined(), epoch), whole));
  }

  /// An origin without the logs that have a gap now where it counts on them.
  Origin withoutGaps(WatchedKeys keys, Origin origin) {
    return origin.keeping(
        node -> feeds.containsKey(node) && gaps(keys, node).floor(origin.joined()) == null);
  }

  /// The epochs in which a node joined those partitions for which its log has gaps.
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

  /// Whether some logs are those of a quorum of each partition.
  boolean isQuorum(WatchedKeys keys, Predicate<Feed> counts) {
    return missing(keys, counts).isEmpty();
  }

  /// The other voters of the partitions in which some logs are no quorum.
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

  /// Why a watch of some keys fails. A silent voter is named only if it is down.
  Outcome.Reason failureReason(WatchedKeys keys, Predicate<Feed> isHeard) {
    List<NodeId> heard = nodes(isHeard);
    return TimeoutCause.reason(
        sets(keys).toList(), voter -> heard.contains(voter) || directory.isReachable(voter));
  }

  /// All nodes that vote for some keys.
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
