package io.trefoil.core.watch.client;

import io.trefoil.core.clock.HybridClock;
import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.WatchEvent;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Follows the changes of all voters while this node has watchers, and tells these what took
/// effect.
///
/// Every record that lasts reaches all voters of its partition at some time. So the logs of a
/// majority are enough to miss nothing. When a partition of a watcher has fewer that were followed
/// without a gap, the watcher resyncs, and is told so.
public final class ChangeFollower {

  private static final Duration REPEAT = Duration.ofMillis(1_500);
  private static final Duration CHECK = Duration.ofMillis(500);

  /// Watchers get a new position after so many changes in the logs, or after some time. Otherwise
  /// that of a quiet key would fall behind the beginning of the logs.
  private static final int PROGRESS_CHANGES = 32_768;

  private static final Duration PROGRESS = Duration.ofSeconds(5);

  /// How long voters may be silent before the watchers of their keys are told that there is no
  /// quorum.
  private static final Duration SILENCE = Duration.ofSeconds(10);

  /// How long the voters are followed after the last watcher left. It may only have lost its
  /// connection.
  private static final Duration LINGER = Duration.ofSeconds(60);

  private final ClusterDirectory directory;
  private final Set<Rule> rules;
  private final OpenChanges open;
  private final PublishedChanges published;
  private final Map<NodeId, Feed> feeds = new LinkedHashMap<>();
  private final Coverage coverage;
  private final Watchers watchers = new Watchers(this::position);
  private final PendingWatchers pending;

  /// The epoch of the map whose voters are followed; 0 while none is followed.
  private long epoch;

  private long begunNanos;

  /// Whether a watcher has begun since this node follows the logs.
  private boolean isReady;

  /// Whether gaps have closed since the last [#review]. In a move that happens all the time.
  private boolean isReviewDue;

  private long leftNanos;

  /// The number of the next barrier. No question has had it yet.
  private long barrier;

  private long progressNanos;
  private long changesSinceProgress;

  /// @param run a number that only this run has
  public ChangeFollower(
      long run,
      ClusterDirectory directory,
      HybridClock clock,
      KeyRewriter rewriter,
      Set<Rule> rules) {
    this.directory = directory;
    this.coverage = new Coverage(directory, feeds);
    this.rules = rules;
    this.open = new OpenChanges(directory, rewriter, rules, this::forget);
    this.published = new PublishedChanges(clock, this::forget);
    this.pending = new PendingWatchers(directory, feeds, coverage, open, published, watchers);
    // Far from the numbers of other runs, whose answers may still come.
    this.barrier = (Long.reverse(run) >>> 2) + 1;
  }

  /// A watcher comes.
  public void begin(Command.Watch command, WatchTurn turn) {
    Optional<WatchPosition> from = command.position().flatMap(WatchPosition::parse);
    var wish = new PendingWatchers.Wish(command.keys(), from, from.isPresent() ? barrier : 0);
    pending.add(command.number(), wish, Duration.ofMillis(command.timeoutMillis()), turn.nanos());
    if (epoch == 0) {
      turn.wake(new CheckDue(), CHECK);
      follow(turn);
    } else if (from.isPresent()) {
      raiseBarrier(command.keys(), turn);
    } else {
      admit(turn);
    }
  }

  /// A watcher goes.
  public void end(long number, WatchTurn turn) {
    pending.remove(number);
    watchers.remove(number);
    leftNanos = turn.nanos();
  }

  /// A map came into force.
  public void mapAdopted(WatchTurn turn) {
    if (epoch != 0 || !pending.isEmpty()) {
      forgetUnsteady();
      follow(turn);
      review(_ -> true, turn);
      admit(turn);
    }
  }

  /// What took effect in a partition before it was forced or reunited may not hold any more.
  private void forgetUnsteady() {
    IntPredicate isUnsteady =
        each -> directory.replicaSet(each).orElseThrow().steadySince() > epoch;
    if (IntStream.range(0, directory.partitions()).anyMatch(isUnsteady)) {
      published.removeIf(key -> isUnsteady.test(directory.partitionOf(key)));
    }
  }

  /// Follows all nodes that vote, and no others.
  private void follow(WatchTurn turn) {
    if (directory.partitions() == 0) {
      return;
    }
    if (epoch == 0) {
      begunNanos = turn.nanos();
    }
    epoch = directory.epoch();
    coverage.changed();
    List<NodeId> voters = coverage.voters(Coverage.ALL);
    feeds.keySet().retainAll(voters);
    voters.forEach(voter -> feeds.computeIfAbsent(voter, _ -> new Feed(voter, turn.nanos())));
    raiseBarrier(Coverage.ALL, turn);
  }

  /// Asks the voters of some keys where their logs end now.
  private void raiseBarrier(WatchedKeys keys, WatchTurn turn) {
    long number = barrier;
    for (NodeId voter : coverage.voters(keys)) {
      if (feeds.get(voter).await(number)) {
        ask(voter, turn);
      }
    }
  }

  private void ask(NodeId node, WatchTurn turn) {
    Follow question = feeds.get(node).question();
    barrier = Math.max(barrier, question.barrier() + 1);
    turn.send(directory.peer(node), question);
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
    boolean goesOn = feed.goesOnWith(answer);
    boolean isWorse = !goesOn || feed.hasNewGap(answer);
    if (feed.follow(answer, turn.nanos())) {
      coverage.changed();
      isReviewDue = true;
    }
    if (isWorse) {
      review(node -> goesOn || !node.equals(feed.node), turn);
    }
    long number = answer.first();
    for (HeldKey held : answer.changes()) {
      if (feed.advance(number)) {
        changesSinceProgress++;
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
      resync((_, _) -> true, turn);
      forgetAll();
      follow(turn);
    }
    watchers.tell(turn);
    if (changesSinceProgress >= PROGRESS_CHANGES) {
      tellProgress(turn);
    }
    admit(turn);
  }

  private void tellProgress(WatchTurn turn) {
    changesSinceProgress = 0;
    progressNanos = turn.nanos();
    watchers.tellPositions(turn);
  }

  private void forget(NodeId node, Place place) {
    Feed feed = feeds.get(node);
    if (feed != null) {
      feed.forget(place);
    }
  }

  /// Where a watcher is that was told everything so far.
  private String position(WatchedKeys keys, Origin origin) {
    Map<NodeId, Mark> marks = new LinkedHashMap<>();
    for (Feed feed : feeds.values()) {
      if (feed.run() != 0) {
        marks.put(
            feed.node,
            new Mark(feed.run(), open.decided(feed, keys), origin.whole().contains(feed.node)));
      }
    }
    return new WatchPosition(origin.epoch(), origin.joined(), marks).toString();
  }

  /// At first this waits for all nodes, but not long for those that a quorum can do without.
  private void admit(WatchTurn turn) {
    if (pending.isEmpty() || epoch == 0) {
      return;
    }
    if (isReady
        || turn.nanos() >= begunNanos + CHECK.toNanos()
        || feeds.values().stream().allMatch(Feed::isCaughtUp)) {
      pending.admit(isHeard(turn), turn);
      isReady |= !watchers.isEmpty();
    }
  }

  private static Predicate<Feed> isHeard(WatchTurn turn) {
    return feed -> !feed.isSilent(turn.nanos() - SILENCE.toNanos());
  }

  /// Watchers no longer count on logs with gaps, and resync if too few are left. While some are
  /// left, they wait until a new beginning has enough.
  ///
  /// @param goesOn whether nothing of a node's log was skipped
  private void review(Predicate<NodeId> goesOn, WatchTurn turn) {
    isReviewDue = false;
    watchers.revise((keys, origin) -> coverage.withoutGaps(keys, origin.keeping(goesOn)));
    if (rules.contains(Rule.RESYNC_AFTER_GAPS)) {
      resync(
          (keys, origin) ->
              switch (coverage.level(keys, origin)) {
                case NONE -> true;
                case SOME -> coverage.isSure(keys, coverage.beginning(keys));
                case MAJORITY -> false;
              },
          turn);
    }
  }

  private void resync(BiPredicate<WatchedKeys, Origin> which, WatchTurn turn) {
    watchers
        .take(which)
        .forEach(
            (number, keys) ->
                pending.add(
                    number,
                    new PendingWatchers.Wish(keys, Optional.empty(), 0),
                    SILENCE,
                    turn.nanos()));
  }

  /// Looks after everything that waits for too long.
  public void checkDue(WatchTurn turn) {
    open.check(turn.nanos());
    if (isReviewDue) {
      review(_ -> true, turn);
    }
    admit(turn);
    pending.expire(turn);
    endWithoutQuorum(turn);
    if (changesSinceProgress > 0 && turn.nanos() >= progressNanos + PROGRESS.toNanos()) {
      tellProgress(turn);
    }
    boolean isNeeded = !pending.isEmpty() || !watchers.isEmpty();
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
    published.removeIf(_ -> true);
    pending.startOver();
    epoch = 0;
    isReady = false;
  }

  private void endWithoutQuorum(WatchTurn turn) {
    Predicate<Feed> isHeard = isHeard(turn);
    if (!feeds.values().stream().allMatch(isHeard)) {
      watchers
          .take((keys, _) -> !coverage.isQuorum(keys, isHeard))
          .forEach(
              (number, keys) -> {
                var reason = coverage.failureReason(keys, isHeard);
                turn.announce(new Event.OfWatch(List.of(number), new WatchEvent.Failed(reason)));
              });
    }
  }
}
