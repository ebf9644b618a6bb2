package io.trefoil.core.watch.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Of which partitions this node follows the changes without a gap.
final class Coverage {

  /// The keys of all partitions.
  static final WatchedKeys ALL = new WatchedKeys.WithPrefix("");

  private final ClusterDirectory directory;
  private final Map<NodeId, Feed> feeds;

  /// @param feeds the logs that this node follows, by node; they change
  Coverage(ClusterDirectory directory, Map<NodeId, Feed> feeds) {
    this.directory = directory;
    this.feeds = feeds;
  }

  /// Whether each partition of some keys has a voter whose changes were followed without a gap
  /// since an origin.
  BiPredicate<WatchedKeys, Origin> isCovered() {
    return everywhere(
        (partition, origin) -> voters(partition, origin, Feed::covers).findAny().isPresent());
  }

  /// Whether there are so many such voters that every quorum has one of them. Otherwise a change
  /// could be missed for ever.
  BiPredicate<WatchedKeys, Origin> isSure() {
    return everywhere(
        (partition, origin) -> areEnough(partition, voters(partition, origin, Feed::covers)));
  }

  /// Whether a watcher of some keys that comes from an origin misses nothing here.
  BiPredicate<WatchedKeys, Origin> goesOn() {
    return everywhere(
        (partition, origin) ->
            areEnough(
                partition,
                voters(partition, origin, (feed, number) -> !feed.hasGapSinceStart(number))));
  }

  private boolean areEnough(int partition, Stream<NodeId> voters) {
    return Quorum.isBlocked(set(partition), voters.toList());
  }

  /// A prefix has keys in all partitions, so it is looked at once for each origin. There may be
  /// thousands of watchers. The answers are valid until something changes.
  private BiPredicate<WatchedKeys, Origin> everywhere(BiPredicate<Integer, Origin> rule) {
    Map<Origin, Boolean> ofAll = new LinkedHashMap<>();
    return (keys, origin) ->
        switch (keys) {
          case WatchedKeys.One(var key) ->
              ofAll.getOrDefault(origin, false) || rule.test(directory.partitionOf(key), origin);
          case WatchedKeys.WithPrefix _ ->
              ofAll.computeIfAbsent(
                  origin, _ -> partitions(keys).allMatch(each -> rule.test(each, origin)));
        };
  }

  /// The voters whose logs may tell all that has changed in a partition since an origin. There are
  /// none if it has lost changes since then, or got lost ones back: no log says so.
  private Stream<NodeId> voters(int partition, Origin origin, BiPredicate<Feed, Integer> isUsable) {
    ReplicaSet set = set(partition);
    return set.all().stream()
        .filter(voter -> set.steadySince() <= origin.epoch() && set.since(voter) <= origin.epoch())
        .filter(voter -> feeds.containsKey(voter) && !origin.lacking().contains(voter))
        .filter(voter -> isUsable.test(feeds.get(voter), partition));
  }

  /// Whether some logs are those of a quorum of each partition.
  boolean isQuorum(WatchedKeys keys, Predicate<Feed> counts) {
    List<NodeId> counting = feeds.values().stream().filter(counts).map(feed -> feed.node).toList();
    return partitions(keys).allMatch(partition -> Quorum.isMet(set(partition), counting));
  }

  /// All nodes that vote.
  Stream<NodeId> voters() {
    return partitions(ALL).boxed().flatMap(partition -> set(partition).all().stream()).distinct();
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
