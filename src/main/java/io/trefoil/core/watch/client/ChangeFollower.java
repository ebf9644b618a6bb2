package io.trefoil.core.watch.client;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.KeyRewriter;
import io.trefoil.core.watch.protocol.WatchAlarm.CheckDue;
import io.trefoil.core.watch.protocol.WatchAlarm.RepeatDue;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// Follows the changes of all voters while this node has watchers, and tells these what took
/// effect.
///
/// Every record that lasts reaches all voters of its partition at some time. So the logs of a
/// majority are enough to miss nothing. When some partition has fewer that were followed without a
/// gap, watchers begin anew, and are told so.
public final class ChangeFollower {

  private static final Duration REPEAT = Duration.ofMillis(1_500);
  private static final Duration CHECK = Duration.ofMillis(500);

  private static final Duration COVERAGE = Duration.ofMillis(100);

  /// How long it may take until all changes can be followed. After this time the node starts again,
  /// because a gap at the beginning never closes.
  private static final Duration COVERED_WITHIN = Duration.ofSeconds(1);

  /// How long voters may be silent before the watchers of their keys are told that there is no
  /// quorum.
  private static final Duration SILENCE = Duration.ofSeconds(10);

  /// How long the voters are followed after the last watcher left. It may only have lost its
  /// connection.
  private static final Duration LINGER = Duration.ofSeconds(60);

  /// A watcher that missed more begins anew: each has a list of its own.
  private static final int MOST_MISSED = 10_000;

  private final ClusterDirectory directory;
  private final Set<Rule> rules;
  private final OpenChanges open;
  private final PublishedChanges published;
  private final Map<NodeId, Feed> feeds = new LinkedHashMap<>();
  private final Coverage coverage;
  private final Watchers watchers = new Watchers();
  private final Map<Long, Arrival> arriving = new LinkedHashMap<>();

  /// The map's epoch when all feeds began together; 0 while none is followed.
  private long epoch;

  private long begunNanos;

  /// The time of the next check whether all changes can be followed.
  private long coverageNanos;

  private boolean isReady;
  private long leftNanos;

  /// What a watcher wants.
  ///
  /// @param from how far it has come at another node
  private record Wish(WatchedKeys keys, Optional<WatchPosition> from) {}

  /// A watcher that waits until it can be served.
  private record Arrival(Wish wish, long deadlineNanos) {}

  public ChangeFollower(
      ClusterDirectory directory, HybridClock clock, KeyRewriter rewriter, Set<Rule> rules) {
    this.directory = directory;
    this.coverage = new Coverage(directory, feeds);
    this.rules = rules;
    this.open = new OpenChanges(directory, rewriter, rules, this::forget);
    this.published = new PublishedChanges(clock, this::forget);
  }

  /// A watcher comes.
  public void begin(Command.Watch command, WatchTurn turn) {
    Optional<WatchPosition> from = command.position().flatMap(WatchPosition::parse);
    long deadline = turn.nanos() + command.timeoutMillis() * 1_000_000;
    arriving.put(command.number(), new Arrival(new Wish(command.keys(), from), deadline));
    if (epoch == 0) {
      turn.wake(new CheckDue(), CHECK);
      follow(turn);
    }
    admit(turn);
  }

  /// A watcher goes.
  public void end(long number, WatchTurn turn) {
    arriving.remove(number);
    watchers.remove(number);
    leftNanos = turn.nanos();
  }

  /// A map came into force.
  public void mapAdopted(WatchTurn turn) {
    if (epoch != 0 || !arriving.isEmpty()) {
      follow(turn);
      require(coverage.isCovered(), turn);
    }
  }

  /// Follows all nodes that vote, and no others.
  private void follow(WatchTurn turn) {
    if (directory.partitions() == 0) {
      return;
    }
    if (epoch == 0) {
      epoch = directory.epoch();
      begunNanos = turn.nanos();
    }
    List<NodeId> voters = coverage.voters().toList();
    feeds.keySet().retainAll(voters);
    for (NodeId voter : voters) {
      if (!feeds.containsKey(voter)) {
        feeds.put(voter, new Feed(voter, turn.nanos()));
        ask(voter, turn);
      }
    }
  }

  private void ask(NodeId node, WatchTurn turn) {
    Feed feed = feeds.get(node);
    turn.send(directory.peer(node), new Follow(feed.run(), feed.position()));
    turn.wake(new RepeatDue(node), REPEAT);
  }

  /// A node has not answered.
  public void repeatDue(NodeId node, WatchTurn turn) {
    if (feeds.containsKey(node)) {
      ask(node, turn);
    }
  }

  /// A node sends its next changes.
  public void heard(Peer from, Changes answer, WatchTurn turn) {
    Feed feed = feeds.get(from.id());
    if (feed == null) {
      return;
    }
    boolean isSound = feed.follow(answer, !isReady, turn.nanos());
    long number = answer.first();
    for (HeldKey held : answer.changes()) {
      if (feed.advance(number)) {
        if (published.isKnown(held)) {
          published.reportedAlso(feed.node, new Place(feed.run(), number), held);
        } else {
          boolean isNew = isReady || !feed.isHistory(number);
          open.add(feed, number, held, isNew, turn.nanos())
              .flatMap(chosen -> published.add(chosen, turn.now()))
              .ifPresent(watchers::add);
        }
      }
      number++;
    }
    ask(from.id(), turn);
    if (open.isOverfull()) {
      beginAnew(turn);
    } else if (!isSound) {
      require(coverage.isCovered(), turn);
    }
    admit(turn);
    tell(turn);
  }

  private void tell(WatchTurn turn) {
    if (watchers.hasNews()) {
      watchers.tell(this::position, turn);
    }
  }

  private void forget(NodeId node, Place place) {
    Feed feed = feeds.get(node);
    if (feed != null) {
      feed.forget(place);
    }
  }

  /// Where a watcher is that was told everything so far.
  private String position(Origin origin) {
    Map<NodeId, Mark> marks = new LinkedHashMap<>();
    for (Feed feed : feeds.values()) {
      if (feed.run() != 0) {
        marks.put(feed.node, feed.mark(origin.lacking().contains(feed.node)));
      }
    }
    return new WatchPosition(origin.epoch(), marks).toString();
  }

  /// The origin of watchers that begin here. They list the keys, so they need no earlier change.
  private Origin here() {
    return new Origin(epoch, Collections.emptySet());
  }

  /// Serves the watchers that wait, if it is possible now. When a node has died, thousands of its
  /// watchers may wait here, so those that want the same are looked at together.
  private void admit(WatchTurn turn) {
    if (arriving.isEmpty() || epoch == 0) {
      return;
    }
    isReady = isReady || isCaughtUp(turn) && isCoveredNow(turn);
    if (!isReady) {
      return;
    }
    tell(turn);
    boolean isUndecided = open.isUndecided();
    Map<Wish, List<Long>> wishes = new LinkedHashMap<>();
    arriving.forEach(
        (number, arrival) ->
            wishes.computeIfAbsent(arrival.wish(), _ -> new ArrayList<>()).add(number));
    BiPredicate<WatchedKeys, Origin> goesOn = coverage.goesOn();
    List<Long> fresh = new ArrayList<>();
    wishes.forEach(
        (wish, numbers) -> {
          Optional<WatchPosition> from =
              wish.from().filter(each -> goesOn.test(wish.keys(), Origin.of(each, feeds.values())));
          if (from.isEmpty()) {
            numbers.forEach(number -> admit(number, wish.keys(), here()));
            fresh.addAll(numbers);
          } else if (!isUndecided && !isBehind(from.get(), wish.keys())) {
            resume(numbers, wish.keys(), from.get(), turn);
          }
        });
    if (!fresh.isEmpty()) {
      turn.announce(new Event.WatchBegan(fresh, false, position(here())));
    }
  }

  private void admit(long number, WatchedKeys keys, Origin origin) {
    arriving.remove(number);
    watchers.add(number, keys, origin);
  }

  /// Waits for all nodes, but not long for those that a quorum can do without.
  private boolean isCaughtUp(WatchTurn turn) {
    boolean isPatient = turn.nanos() < begunNanos + CHECK.toNanos();
    return isPatient
        ? feeds.values().stream().allMatch(Feed::isCaughtUp)
        : coverage.isQuorum(Coverage.ALL, Feed::isCaughtUp);
  }

  /// While copies are being made, a partition may have no such voter for some time.
  private boolean isCoveredNow(WatchTurn turn) {
    if (turn.nanos() < coverageNanos) {
      return false;
    }
    coverageNanos = turn.nanos() + COVERAGE.toNanos();
    return isCovered();
  }

  private void resume(List<Long> numbers, WatchedKeys keys, WatchPosition from, WatchTurn turn) {
    List<KeyChange> missed = published.since(from, keys);
    List<Key> ignored = open.ignoredSince(from, keys);
    boolean isResumed = missed.size() + ignored.size() <= MOST_MISSED;
    if (isResumed) {
      ignored.forEach(key -> open.resolve(key, turn.nanos()));
    }
    Origin origin = isResumed ? Origin.of(from, feeds.values()) : here();
    numbers.forEach(number -> admit(number, keys, origin));
    boolean isBehind = isResumed && !missed.isEmpty();
    // The watchers keep their old position until they have received the changes that they missed.
    String begin = isBehind ? from.toString() : position(origin);
    turn.announce(new Event.WatchBegan(numbers, isResumed, begin));
    if (isBehind) {
      turn.announce(new Event.KeysChanged(numbers, missed, position(origin)));
    }
  }

  /// Whether this node has not yet seen all that the watcher has. A node that has died will never
  /// tell the rest of its log. But another voter has also reported every change that the watcher
  /// knows from that log. So it is enough if all these changes are decided.
  private boolean isBehind(WatchPosition from, WatchedKeys keys) {
    Predicate<Feed> isBehind =
        feed -> Optional.ofNullable(from.marks().get(feed.node)).filter(feed::isBehind).isPresent();
    return feeds.values().stream().anyMatch(isBehind)
        && (open.isAnyKnownTo(from, keys) || !coverage.isQuorum(keys, isBehind.negate()));
  }

  private boolean isCovered() {
    return coverage.isCovered().test(Coverage.ALL, here());
  }

  /// Lets those watchers begin anew for which too few logs were followed without a gap.
  ///
  /// @param rule whether there are enough
  private void require(BiPredicate<WatchedKeys, Origin> rule, WatchTurn turn) {
    if (!isReady || !rules.contains(Rule.BEGIN_ANEW_AFTER_GAPS)) {
      return;
    }
    if (rule.test(Coverage.ALL, here())) {
      arriveAnew(watchers.take(rule.negate()), turn);
      admit(turn);
    } else {
      beginAnew(turn);
    }
  }

  private boolean isStuck(WatchTurn turn) {
    return !isReady
        && turn.nanos() >= begunNanos + COVERED_WITHIN.toNanos()
        && isCaughtUp(turn)
        && !isCovered();
  }

  /// Lets all watchers begin anew, because a change may have been missed.
  private void beginAnew(WatchTurn turn) {
    arriveAnew(watchers.take((_, _) -> true), turn);
    forgetAll();
    follow(turn);
    admit(turn);
  }

  private void arriveAnew(Map<Long, WatchedKeys> all, WatchTurn turn) {
    long deadline = turn.nanos() + SILENCE.toNanos();
    all.forEach(
        (number, keys) ->
            arriving.put(number, new Arrival(new Wish(keys, Optional.empty()), deadline)));
  }

  /// Looks after everything that waits for too long.
  public void checkDue(WatchTurn turn) {
    open.check(turn.nanos());
    admit(turn);
    if (isStuck(turn)) {
      beginAnew(turn);
    }
    long silent = turn.nanos() - SILENCE.toNanos();
    Predicate<Feed> isHeard = feed -> !feed.isSilent(silent);
    if (!coverage.isQuorum(Coverage.ALL, isHeard)) {
      var lost = watchers.take((keys, _) -> !coverage.isQuorum(keys, isHeard));
      fail(List.copyOf(lost.keySet()), turn);
    }
    // A new beginning helps only when the copies are complete. Until then they may still get
    // records that no log shows.
    if (feeds.values().stream().filter(isHeard).allMatch(Feed::isComplete)) {
      require(coverage.isSure(), turn);
    }
    List<Long> late = new ArrayList<>();
    arriving.forEach(
        (number, arrival) -> {
          if (arrival.deadlineNanos() <= turn.nanos()) {
            late.add(number);
          }
        });
    late.forEach(arriving::remove);
    fail(late, turn);
    boolean isNeeded = !arriving.isEmpty() || !watchers.isEmpty();
    if (isNeeded || turn.nanos() < leftNanos + LINGER.toNanos()) {
      turn.wake(new CheckDue(), CHECK);
    } else {
      stop(turn);
    }
  }

  private void stop(WatchTurn turn) {
    feeds.keySet().forEach(node -> turn.cancel(new RepeatDue(node)));
    forgetAll();
  }

  private void forgetAll() {
    feeds.clear();
    open.clear();
    published.clear();
    epoch = 0;
    isReady = false;
  }

  private void fail(List<Long> numbers, WatchTurn turn) {
    if (!numbers.isEmpty()) {
      List<NodeId> missing =
          feeds.values().stream()
              .filter(feed -> feed.isSilent(turn.nanos() - REPEAT.toNanos()))
              .map(feed -> feed.node)
              .toList();
      turn.announce(new Event.WatchFailed(numbers, new Outcome.Reason.NoQuorum(missing)));
    }
  }
}
