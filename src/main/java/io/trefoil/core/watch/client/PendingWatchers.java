package io.trefoil.core.watch.client;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The watchers that wait for their first event, [WatchEvent.Began]. This class decides whether a
/// watcher *resumes* from its position and is sent what it has missed, or must *resync*: it is told
/// that it was not resumed, and has to list its keys again.
///
/// A position has a mark in the change log of each voter. A log is *usable* for the watcher if it
/// shows everything since that mark. It is not usable if the voter has lost its log at a restart,
/// if the log or this node has dropped changes after the mark, if the voter's replica is damaged or
/// incomplete, if the voter joined the partition after the watch began, or if the position already
/// records a gap in it.
///
/// A watcher must list its keys again in these cases:
/// 1. It has no position, or one that cannot be parsed. [ChangeFollower] also sends a running
///    watcher here without a position, when too few of its logs remain usable or when this node has
///    to drop its undecided changes.
/// 2. For some partition of its keys, the usable logs are not those of a majority of the voters. A
///    change could then be in none of them. Logs that have not answered after [#MAX_WAIT] count as
///    unusable.
/// 3. One of its partitions has been through a forced recovery since the watcher listed its keys,
///    or a lost voter has returned to such a partition. Either can change a key without a write, so
///    no log has the change.
/// 4. It has missed changes of more than [#MAX_MISSED] keys.
///
/// In every other case the watcher resumes, unless it fails at its timeout. That happens if no
/// quorum of the voters answers, if a change of its keys stays undecided, or if some partition has
/// no usable log at all.
///
/// **The barrier.** A watcher may know more than its position says, for example if its connection
/// broke between an event and the position. This node may lag behind the watcher's previous node,
/// and must not send an older version of a key. So a watcher with a position first waits at a
/// barrier: until a majority of its logs has been read up to where they ended after the watcher
/// arrived. From then on, it is told only the changes that [OpenChanges#isLatest] allows. The
/// barrier is like a read index in Raft; see "Order" in docs/internals/watch.md.
final class PendingWatchers {

  /// How long a watcher with a position waits for more logs before it resyncs. A late log may still
  /// let it resume, or give its fresh start a majority, so that it need not resync twice.
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  /// A working voter answers every second. One that is silent for this long may be named as the
  /// reason for a timeout.
  private static final Duration SILENCE = Duration.ofMillis(1_500);

  /// The maximum number of keys whose changes a resuming watcher is sent. Each position needs its
  /// own list of them, so without a limit many returning watchers could fill the memory.
  private static final int MAX_MISSED = 10_000;

  private final ClusterDirectory directory;
  private final Map<NodeId, Feed> feeds;
  private final Interests interests;
  private final Coverage coverage;
  private final OpenChanges open;
  private final PublishedChanges published;
  private final Watchers watchers;
  private final Renewal renewal;
  private final Map<Long, Wish> wishes = new LinkedHashMap<>();

  /// When a node dies, thousands of its watchers may arrive here at once. Those with the same
  /// request are decided together.
  private final Map<Wish, Group> groups = new LinkedHashMap<>();

  /// How many missed changes the current [#admit] has sent. Beyond [#MAX_MISSED], further watchers
  /// wait for the next call, so that their lists do not all take memory at once.
  private int sent;

  /// The keys for which the latest [#admit] kept a watcher waiting; see [#areLatest].
  private final Set<Key> unconfirmed = new LinkedHashSet<>();

  /// What a watcher asks for.
  ///
  /// @param from its position; empty if it starts fresh
  /// @param barrier the number of a barrier that is first sent after the watcher arrived
  record Wish(WatchedKeys keys, Optional<WatchPosition> from, long barrier) {

    /// A watcher without a position knows nothing, so any barrier will do for it.
    static Wish fresh(WatchedKeys keys) {
      return new Wish(keys, Optional.empty(), 1);
    }
  }

  /// The watchers with the same [Wish].
  private static final class Group {
    /// When each watcher times out, on the monotonic clock, by its number.
    final Map<Long, Long> deadlines = new LinkedHashMap<>();

    /// When the first watcher of the group arrived.
    final long cameNanos;

    Group(long cameNanos) {
      this.cameNanos = cameNanos;
    }
  }

  PendingWatchers(
      ClusterDirectory directory,
      Map<NodeId, Feed> feeds,
      Interests interests,
      Coverage coverage,
      OpenChanges open,
      PublishedChanges published,
      Watchers watchers,
      Renewal renewal) {
    this.renewal = renewal;
    this.directory = directory;
    this.feeds = feeds;
    this.interests = interests;
    this.coverage = coverage;
    this.open = open;
    this.published = published;
    this.watchers = watchers;
  }

  boolean isEmpty() {
    return wishes.isEmpty();
  }

  int size() {
    return wishes.size();
  }

  /// The keys of all pending watchers.
  Set<WatchedKeys> keys() {
    return groups.keySet().stream()
        .map(Wish::keys)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /// Adds a watcher, which fails if it has not started within the timeout.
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

  /// Resumes or starts every watcher for which that is possible now. The others keep waiting. All
  /// need a quorum of voters that still answer, and whose logs have been read.
  ///
  /// @param isHeard whether a voter still answers
  void admit(Predicate<Feed> isHeard, WatchTurn turn) {
    sent = 0;
    unconfirmed.clear();
    for (Wish wish : List.copyOf(groups.keySet())) {
      Predicate<Feed> isRead = feed -> feed.cursor.isCaughtUp() && feed.hasRead(wish.keys());
      if (coverage.isQuorum(wish.keys(), isHeard.and(isRead))) {
        wish.from().ifPresentOrElse(from -> goOn(wish, from, turn), () -> begin(wish, turn));
      }
    }
  }

  /// Decides about watchers with a position: they resume, resync, or keep waiting.
  private void goOn(Wish wish, WatchPosition from, WatchTurn turn) {
    WatchedKeys keys = wish.keys();
    Predicate<Feed> hasPassed =
        feed -> feed.hasPassed(wish.barrier(), directory.epoch()) && feed.hasRead(keys);
    if (!coverage.isQuorum(keys, hasPassed)) {
      return;
    }
    Origin origin = coverage.resuming(keys, from);
    boolean isWaitOver = turn.nanos() >= groups.get(wish).cameNanos + MAX_WAIT.toNanos();
    // The previous node has heard a voter after its restart, and this one only before. Until the
    // voter answers, its changes here cannot be compared with the mark, and would all look missed.
    if (!isWaitOver
        && origin.ahead().keySet().stream()
            .map(feeds::get)
            .anyMatch(
                feed ->
                    feed.cursor.run() != 0
                        && feed.cursor.run() < from.marks().get(feed.node).run())) {
      return;
    }
    // A majority of usable logs has passed the barrier, so nothing was missed. Resume as soon as it
    // is clear which changes to send.
    if (coverage.isSure(keys, origin.keeping(node -> hasPassed.test(feeds.get(node))))) {
      WatchPosition placed = placed(from);
      if (sent < MAX_MISSED
          && !open.isUndecided(keys)
          && areLatest(published.missed(placed, origin, keys), wish)) {
        resume(wish, placed, origin, turn);
      }
      return;
    }
    // Cases 2 and 3: the watcher cannot resume now. Wait a little if one of its logs has yet to
    // pass the barrier, or if a fresh start would also lack a majority.
    boolean isAnyAwaited =
        coverage.voters(keys).stream()
            .filter(node -> from.marks().get(node) instanceof Mark mark && mark.isWhole())
            .anyMatch(node -> !hasPassed.test(feeds.get(node)));
    if (!isAnyAwaited && coverage.isSure(keys, coverage.beginning(keys)) || isWaitOver) {
      begin(wish, turn);
    }
  }

  /// A position whose marks can be compared with the places of changes; see [LogCursor#comparable].
  private WatchPosition placed(WatchPosition from) {
    Map<NodeId, Mark> marks = new LinkedHashMap<>(from.marks());
    marks.replaceAll(
        (node, mark) -> feeds.containsKey(node) ? feeds.get(node).cursor.comparable(mark) : mark);
    // The watcher has passed nothing in the log of a voter that its node had not heard of.
    feeds.forEach((node, feed) -> marks.putIfAbsent(node, new Mark(feed.cursor.logId(), 0, false)));
    return new WatchPosition(from.epoch(), from.joined(), marks);
  }

  /// Whether the published changes that some watchers have missed [may be
  /// told][OpenChanges#isLatest]. If not, the next answer usually brings that about. Otherwise the
  /// key is rewritten.
  private boolean areLatest(Stream<Key> missed, Wish wish) {
    long version = interests.versionOf(wish.keys());
    List<Key> inDoubt =
        missed
            .filter(key -> !open.isLatest(key, published.places(key), wish.barrier(), version))
            .toList();
    unconfirmed.addAll(inDoubt);
    return inDoubt.isEmpty();
  }

  /// The keys that must be rewritten before some watchers can resume.
  Set<Key> unconfirmed() {
    return groups.isEmpty() ? Collections.emptySet() : unconfirmed;
  }

  /// Sends the watchers what they have missed, and makes them running watchers. If they have missed
  /// too much (case 4), they resync instead.
  private void resume(Wish wish, WatchPosition from, Origin origin, WatchTurn turn) {
    List<KeyChange> missed = published.since(from, origin, wish.keys());
    List<Key> ignored = open.ignoredSince(from, origin, wish.keys());
    if (missed.size() + ignored.size() > MAX_MISSED) {
      begin(wish, turn);
      return;
    }
    // Too few logs show these old changes to tell whether they took effect. Have the keys
    // rewritten; the results reach the watchers as ordinary changes.
    ignored.forEach(key -> open.resolve(key, turn.nanos()));
    origin.whole().forEach(node -> feeds.get(node).need(from.marks().get(node), wish.keys()));
    sent += missed.size();
    // A client that polls may never be here at a periodic check, so it is renewed now.
    boolean isRenewed =
        renewal.isDone() && origin.ahead().isEmpty() && coverage.isRead(wish.keys());
    Origin next = isRenewed ? coverage.complete() : origin;
    List<Long> numbers = enter(wish, next);
    String position = watchers.position(wish.keys(), next);
    // The watchers keep their old position until they have received the changes that they missed.
    turn.announce(
        new Event.OfWatch(
            numbers,
            new WatchEvent.Began(
                true, missed.isEmpty() ? position : wish.from().orElseThrow().toString())));
    if (!missed.isEmpty()) {
      turn.announce(new Event.OfWatch(numbers, new WatchEvent.Changed(missed, position)));
    }
    turn.announce(new Event.OfWatch(numbers, new WatchEvent.CaughtUp(position)));
  }

  /// Starts watchers fresh, and tells them that they were not resumed, so that they list their
  /// keys. If some partition has no usable log at all, they keep waiting.
  private void begin(Wish wish, WatchTurn turn) {
    Origin origin = coverage.beginning(wish.keys());
    if (coverage.level(wish.keys(), origin) != Coverage.Level.NONE) {
      String position = watchers.position(wish.keys(), origin);
      turn.announce(new Event.OfWatch(enter(wish, origin), new WatchEvent.Began(false, position)));
    }
  }

  /// Moves a group to the running watchers, and returns their numbers.
  private List<Long> enter(Wish wish, Origin origin) {
    interests.admit(wish.keys(), wish.barrier());
    List<Long> numbers = List.copyOf(groups.remove(wish).deadlines.keySet());
    for (long number : numbers) {
      wishes.remove(number);
      watchers.add(number, wish.keys(), origin);
    }
    return numbers;
  }

  /// Fails the watchers whose timeout has passed.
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
