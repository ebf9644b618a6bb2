package io.trefoil.core.watch.client;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The watchers that wait for their beginning. Decides whether each goes on from its position, or
/// resyncs.
///
/// A watcher may know any change that took effect before it came, and is never told an older one.
/// So it waits at a barrier: until a majority of its logs was read up to where they ended then.
final class PendingWatchers {

  /// How long a watcher waits for logs that would spare it a new beginning, or a second one.
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  /// A voter that works answers more often.
  private static final Duration SILENCE = Duration.ofMillis(1_500);

  /// A watcher that missed more resyncs: each has a list of its own.
  private static final int MAX_MISSED = 10_000;

  private final ClusterDirectory directory;
  private final Map<NodeId, Feed> feeds;
  private final Coverage coverage;
  private final OpenChanges open;
  private final PublishedChanges published;
  private final Watchers watchers;
  private final Map<Long, Wish> wishes = new LinkedHashMap<>();

  /// When a node has died, thousands of its watchers may wait here. Those that want the same are
  /// looked at together.
  private final Map<Wish, Group> groups = new LinkedHashMap<>();

  /// What a watcher wants.
  ///
  /// @param from how far it has come
  /// @param barrier the number of a question that is first asked after it came
  record Wish(WatchedKeys keys, Optional<WatchPosition> from, long barrier) {}

  private static final class Group {
    final Map<Long, Long> deadlines = new LinkedHashMap<>();
    final long cameNanos;

    /// The changes that were undecided at the barrier; empty before it.
    Optional<List<HeldKey>> undecided = Optional.empty();

    Group(long cameNanos) {
      this.cameNanos = cameNanos;
    }
  }

  PendingWatchers(
      ClusterDirectory directory,
      Map<NodeId, Feed> feeds,
      Coverage coverage,
      OpenChanges open,
      PublishedChanges published,
      Watchers watchers) {
    this.directory = directory;
    this.feeds = feeds;
    this.coverage = coverage;
    this.open = open;
    this.published = published;
    this.watchers = watchers;
  }

  boolean isEmpty() {
    return wishes.isEmpty();
  }

  void add(long number, Wish wish, Duration timeout, long nowNanos) {
    wishes.put(number, wish);
    groups
        .computeIfAbsent(wish, _ -> new Group(nowNanos))
        .deadlines
        .put(number, nowNanos + timeout.toNanos());
  }

  void remove(long number) {
    Wish wish = wishes.remove(number);
    if (wish != null) {
      Map<Long, Long> group = groups.get(wish).deadlines;
      group.remove(number);
      if (group.isEmpty()) {
        groups.remove(wish);
      }
    }
  }

  /// This node has forgotten what it knew at the barriers.
  void startOver() {
    groups.values().forEach(group -> group.undecided = Optional.empty());
  }

  /// Serves those for which it is possible now.
  ///
  /// @param isHeard whether a node still answers
  void admit(Predicate<Feed> isHeard, WatchTurn turn) {
    for (Wish wish : List.copyOf(groups.keySet())) {
      if (coverage.isQuorum(wish.keys(), isHeard.and(Feed::isCaughtUp))) {
        wish.from().ifPresentOrElse(from -> goOn(wish, from, turn), () -> begin(wish, turn));
      }
    }
  }

  private void goOn(Wish wish, WatchPosition from, WatchTurn turn) {
    WatchedKeys keys = wish.keys();
    Predicate<Feed> hasPassed = feed -> feed.hasPassed(wish.barrier(), directory.epoch());
    if (!coverage.isQuorum(keys, hasPassed)) {
      return;
    }
    Origin origin = coverage.resuming(keys, from);
    if (coverage.isSure(keys, origin.keeping(node -> hasPassed.test(feeds.get(node))))) {
      if (!open.isUndecided(keys) && isInOrder(wish, from, origin, turn)) {
        resume(wish, from, origin, turn);
      }
      return;
    }
    boolean isAnyAwaited =
        coverage.voters(keys).stream()
            .filter(node -> from.marks().get(node) instanceof Mark mark && mark.isWhole())
            .anyMatch(node -> !hasPassed.test(feeds.get(node)));
    if (!isAnyAwaited && coverage.isSure(keys, coverage.beginning(keys))
        || turn.nanos() >= groups.get(wish).cameNanos + MAX_WAIT.toNanos()) {
      begin(wish, turn);
    }
  }

  /// Whether nothing would be told that is older than a change which was undecided at the barrier.
  /// The watcher may know that one from another node.
  private boolean isInOrder(Wish wish, WatchPosition from, Origin origin, WatchTurn turn) {
    Group group = groups.get(wish);
    List<HeldKey> undecided = group.undecided.orElseGet(() -> open.newest(wish.keys()));
    group.undecided = Optional.of(undecided);
    boolean isInOrder = true;
    for (HeldKey held : undecided) {
      if (open.contains(held.key())
          && !published.isKnown(held)
          && (!open.skipTo(held) || published.isMissed(held.key(), from, origin))) {
        open.resolve(held.key(), turn.nanos());
        isInOrder = false;
      }
    }
    return isInOrder;
  }

  private void resume(Wish wish, WatchPosition from, Origin origin, WatchTurn turn) {
    List<KeyChange> missed = published.since(from, origin, wish.keys(), turn.now());
    List<Key> ignored = open.ignoredSince(from, origin, wish.keys());
    if (missed.size() + ignored.size() > MAX_MISSED) {
      begin(wish, turn);
      return;
    }
    ignored.forEach(key -> open.resolve(key, turn.nanos()));
    List<Long> numbers = enter(wish, origin);
    String position = watchers.position(wish.keys(), origin);
    // The watchers keep their old position until they have received the changes that they missed.
    turn.announce(
        new Event.OfWatch(
            numbers, new WatchEvent.Began(true, missed.isEmpty() ? position : from.toString())));
    if (!missed.isEmpty()) {
      turn.announce(new Event.OfWatch(numbers, new WatchEvent.Changed(missed, position)));
    }
    turn.announce(new Event.OfWatch(numbers, new WatchEvent.CaughtUp(position)));
  }

  private void begin(Wish wish, WatchTurn turn) {
    Origin origin = coverage.beginning(wish.keys());
    if (coverage.level(wish.keys(), origin) != Coverage.Level.NONE) {
      String position = watchers.position(wish.keys(), origin);
      turn.announce(new Event.OfWatch(enter(wish, origin), new WatchEvent.Began(false, position)));
    }
  }

  private List<Long> enter(Wish wish, Origin origin) {
    List<Long> numbers = List.copyOf(groups.remove(wish).deadlines.keySet());
    for (long number : numbers) {
      wishes.remove(number);
      watchers.add(number, wish.keys(), origin);
    }
    return numbers;
  }

  /// Ends those whose time is over.
  void expire(WatchTurn turn) {
    new LinkedHashMap<>(wishes)
        .forEach(
            (number, wish) -> {
              if (groups.get(wish).deadlines.get(number) <= turn.nanos()) {
                remove(number);
                turn.announce(
                    new Event.OfWatch(
                        List.of(number), new WatchEvent.Failed(reason(wish.keys(), turn))));
              }
            });
  }

  private Outcome.Reason reason(WatchedKeys keys, WatchTurn turn) {
    if (feeds.isEmpty()) {
      return Outcome.Reason.NotReady.NO_LEASE;
    }
    return coverage.failureReason(keys, feed -> !feed.isSilent(turn.nanos() - SILENCE.toNanos()));
  }
}
