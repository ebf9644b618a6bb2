package io.trefoil.core.watch.client;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Rule;
import io.trefoil.core.memory.Allowance;
import io.trefoil.core.memory.MemoryUse;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.WatchEvent;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.watch.client.OpenChanges.Chosen;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.client.PendingWatchers.Wish;
import io.trefoil.core.watch.protocol.KeyRewriter;
import io.trefoil.core.watch.protocol.WatchAlarm.CheckDue;
import io.trefoil.core.watch.protocol.WatchAlarm.RepeatDue;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Excerpt;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchPosition;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import io.trefoil.core.watch.protocol.WatchSettings;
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

/// Follows the change logs of all voters while this node has watchers, and tells the watchers which
/// changes took effect. The voters send only the changes of this node's [Interests].
///
/// Every record that is not overwritten reaches all voters of its partition sooner or later, and
/// each voter logs it then. So a watcher misses nothing as long as, for each of its partitions, the
/// logs of a majority of the voters are followed without a gap. When too few such logs are left,
/// the watcher must resync: it goes back to [PendingWatchers], and is told that it has to list its
/// keys again ([Rule#RESYNC_AFTER_GAPS]). That is rare, because a log outlasts a restart of its
/// voter, and because [Renewal] makes up for lost logs while the cluster is stable.
public final class ChangeFollower {

  /// When a question is repeated. A working voter answers within one second.
  private static final Duration REPEAT = Duration.ofMillis(1_500);

  /// The interval of [#checkDue].
  private static final Duration CHECK = Duration.ofMillis(500);

  /// A watcher of a quiet key gets no events, so its position would fall behind the oldest change
  /// in the logs, and it could not resume. Therefore all watchers get a new position after this
  /// time, or earlier if all logs together have grown by the size of one.
  private static final Duration PROGRESS = Duration.ofSeconds(5);

  /// How long a voter may be silent before it stops counting towards a quorum. A watch without a
  /// quorum fails. This is also the timeout for a resync.
  private static final Duration SILENCE = Duration.ofSeconds(10);

  /// How long the logs are still followed after the last watcher has left. That watcher may only
  /// have lost its connection, or be between two long polls.
  private static final Duration LINGER = Duration.ofSeconds(60);

  private final ClusterDirectory directory;
  private final Set<Rule> rules;
  private final Interests interests;
  private final OpenChanges open;
  private final PublishedChanges published;
  private final Map<NodeId, Feed> feeds = new LinkedHashMap<>();
  private final Coverage coverage;
  private final Watchers watchers = new Watchers(this::position);
  private final PendingWatchers pending;
  private final Renewal renewal;
  private final Allowance memory;
  private final long logBytes;

  /// The epoch of the map whose voters are followed; 0 while no log is followed.
  private long epoch;

  /// When this node started to follow the logs.
  private long begunNanos;

  /// Whether any watcher has started since this node began to follow the logs.
  private boolean isReady;

  /// Whether the gaps of a log have changed since the last [#review]. A new gap is reviewed at
  /// once. Gaps close all the time while partitions move, so those reviews wait for the next check.
  private boolean isReviewDue;

  /// When the last watcher left.
  private long leftNanos;

  /// The number of the next barrier. No question has carried it yet, so an answer with this number
  /// will be newer than every watcher that is waiting now.
  private long barrier;

  private long progressNanos;
  private long bytesSinceProgress;

  /// @param rewriter settles writes that only some voters have accepted
  public ChangeFollower(WatchSettings settings, ClusterDirectory directory, KeyRewriter rewriter) {
    this.directory = directory;
    this.coverage = new Coverage(directory, feeds);
    this.rules = settings.rules();
    this.memory = settings.memory().open(MemoryUse.WATCHED_CHANGES);
    this.logBytes = settings.logBytes();
    this.renewal = new Renewal(feeds, rules);
    // Answers to an earlier run of this node may still arrive. Start far from that run's barriers,
    // and versions, so that such an answer cannot be taken for one to this run.
    this.barrier = (Long.reverse(settings.run()) >>> 2) + 1;
    this.interests = new Interests(barrier);
    this.open = new OpenChanges(directory, interests, coverage, rewriter, rules, this::forget);
    this.published = new PublishedChanges(this::forget);
    this.pending =
        new PendingWatchers(
            directory, feeds, interests, coverage, open, published, watchers, renewal);
  }

  /// Adds a watcher, which stays pending until it can resume or start. The first watcher makes this
  /// node follow the logs.
  public void begin(Command.Watch command, WatchTurn turn) {
    Optional<WatchPosition> from = command.position().flatMap(WatchPosition::parse);
    var wish =
        from.isPresent() ? new Wish(command.keys(), from, barrier) : Wish.fresh(command.keys());
    pending.add(command.number(), wish, Duration.ofMillis(command.timeoutMillis()), turn.nanos());
    boolean isNewInterest = interests.add(command.keys());
    if (isNewInterest) {
      feeds.values().forEach(Feed::widen);
    }
    if (epoch == 0) {
      turn.wake(new CheckDue(), CHECK);
      follow(turn);
      return;
    }
    if (from.isPresent()) {
      raiseBarrier(command.keys(), turn);
    }
    // Only the voters of these keys are asked now. The others learn of them with their next poll.
    for (NodeId voter : coverage.voters(command.keys())) {
      if (feeds.get(voter).isBackfillDue()) {
        askSoon(voter, turn);
      }
    }
    // A watcher must wait for an answer if it resumes, or if no log has been read for its keys.
    if (from.isEmpty() && !isNewInterest) {
      admit(turn);
    }
  }

  /// Removes a watcher, whether it is pending or running. An unknown number is allowed.
  public void end(long number, WatchTurn turn) {
    pending.remove(number);
    watchers.keysOf(number).ifPresent(interests::use);
    watchers.remove(number);
    leftNanos = turn.nanos();
  }

  /// Follows the voters of a new map, and resyncs the watchers whose logs are no longer enough.
  public void mapAdopted(WatchTurn turn) {
    if (epoch != 0 || !pending.isEmpty()) {
      forgetUnsteady();
      follow(turn);
      review(_ -> true, turn);
      admit(turn);
    }
  }

  /// Forgets the published changes of the partitions that the new map has forced or reunited. Such
  /// a recovery can undo a write or bring one back, so the remembered state of a key may be wrong.
  private void forgetUnsteady() {
    IntPredicate isUnsteady =
        each -> directory.replicaSet(each).orElseThrow().steadySince() > epoch;
    if (IntStream.range(0, directory.partitions()).anyMatch(isUnsteady)) {
      published.removeIf(key -> isUnsteady.test(directory.partitionOf(key)));
    }
  }

  /// Follows exactly the nodes that vote in the current map.
  private void follow(WatchTurn turn) {
    if (directory.partitions() == 0) {
      return;
    }
    if (epoch == 0) {
      begunNanos = turn.nanos();
    }
    epoch = directory.epoch();
    coverage.changed();
    renewal.restart(turn.nanos());
    List<NodeId> voters = coverage.voters(Coverage.ALL);
    feeds.keySet().retainAll(voters);
    voters.forEach(
        voter -> feeds.computeIfAbsent(voter, _ -> new Feed(voter, interests, turn.nanos())));
    raiseBarrier(Coverage.ALL, turn);
  }

  /// Sends a barrier to the voters of some keys, to learn where their logs end now.
  private void raiseBarrier(WatchedKeys keys, WatchTurn turn) {
    long number = barrier;
    for (NodeId voter : coverage.voters(keys)) {
      if (feeds.get(voter).barriers.await(number)) {
        askSoon(voter, turn);
      }
    }
  }

  /// Asks a voter now, or, if several watchers are pending, after the inputs that are queued.
  ///
  /// When a node dies, thousands of its watchers may arrive here at once, and they must share their
  /// questions. This node's own log answers before the next input, so it would otherwise be read
  /// again for each of them, and each answer would be tried on all that are pending.
  private void askSoon(NodeId node, WatchTurn turn) {
    if (pending.size() > 1) {
      turn.wake(new RepeatDue(node), Duration.ZERO);
    } else {
      ask(node, turn);
    }
  }

  private void ask(NodeId node, WatchTurn turn) {
    Follow question = feeds.get(node).nextRequest();
    barrier = Math.max(barrier, question.barrier() + 1);
    turn.send(directory.peer(node), question);
    turn.wake(new RepeatDue(node), REPEAT);
  }

  /// Asks a voter that has not answered in time, or whose question was put off by [#askSoon].
  public void repeatDue(NodeId node, WatchTurn turn) {
    if (feeds.containsKey(node)) {
      ask(node, turn);
    }
  }

  /// Handles a voter's answer: counts its changes towards their quorums, tells the watchers of
  /// those that took effect, and asks for the next changes.
  public void heard(Peer from, Changes answer, WatchTurn turn) {
    Feed feed = feeds.get(from.id());
    if (feed == null || feed.isOutdated(answer)) {
      return;
    }
    boolean isAwaited = feed.isAwaited(answer);
    follow(feed, answer, turn);
    read(feed, answer, turn);
    if (isAwaited) {
      ask(from.id(), turn);
    }
    // Too many changes wait for a quorum. To bound the memory, drop them all and start over.
    if (!makeRoom()) {
      resync((_, _) -> true, turn);
      forgetAll();
      follow(turn);
    }
    watchers.tell(turn);
    if (bytesSinceProgress >= logBytes) {
      tellProgress(turn);
    }
    admit(turn);
  }

  /// Takes all but the changes from an answer. Watchers are reviewed before the changes are read,
  /// because they would otherwise get positions that hide a gap.
  private void follow(Feed feed, Changes answer, WatchTurn turn) {
    boolean isContinued = feed.cursor.goesOnWith(answer);
    boolean goesOn = isContinued && !feed.isTooLate(answer);
    boolean isReviewNeeded =
        !goesOn
            || answer.run() != feed.cursor.run()
            || feed.hasNewGap(answer)
            || feed.beginsBackfill(answer)
                && watchers.anyMatch(origin -> origin.ahead().containsKey(feed.node));
    if (!isContinued && feed.cursor.run() != 0) {
      open.ignoreWhatIsOnlyIn(feed);
    }
    if (feed.follow(answer, turn.nanos()) || !goesOn) {
      coverage.changed();
      renewal.restart(turn.nanos());
      isReviewDue = true;
    }
    if (isReviewNeeded) {
      review(node -> goesOn || !node.equals(feed.node), turn);
    }
  }

  /// Counts the changes of an answer towards their quorums, and queues those that took effect.
  private void read(Feed feed, Changes answer, WatchTurn turn) {
    Excerpt excerpt = answer.excerpt();
    for (int i = 0; i < excerpt.changes().size(); i++) {
      long number = excerpt.numbers().get(i);
      HeldKey held = excerpt.changes().get(i);
      List<WatchedKeys> wanting = interests.containing(held.key());
      if (!feed.isUnread(number, interests.versionOf(wanting), answer)) {
        continue;
      }
      if (published.isKnown(held)) {
        published.reportedAlso(feed.node, new Place(feed.cursor.logId(), number), held);
      } else {
        open.add(feed, number, held, wanting, turn.nanos())
            .ifPresent(chosen -> publish(chosen, wanting));
      }
    }
    bytesSinceProgress += excerpt.to() > feed.cursor.offset() ? excerpt.bytes() : 0;
    if (feed.advance(answer)) {
      open.takeDeferred().forEach(each -> publish(each, interests.containing(each.held().key())));
    }
  }

  private void publish(Chosen chosen, List<WatchedKeys> wanting) {
    published.add(chosen).ifPresent(change -> watchers.add(change, wanting));
  }

  /// Forgets the oldest changes until the others fit into the memory. The published ones keep a
  /// quarter of it, because late reports would otherwise look like new changes.
  ///
  /// @return false if that is impossible, because running watchers wait for too many changes
  private boolean makeRoom() {
    while (!memory.resize(open.bytes() + published.bytes())) {
      Optional<Ballot> oldest = open.oldestUnneeded();
      if (published.bytes() > (memory.used() + memory.room()) / 4
          && oldest.filter(published.oldest()::above).isEmpty()) {
        published.forgetOldest();
      } else if (oldest.isPresent()) {
        open.forgetOldestUnneeded();
      } else {
        return false;
      }
    }
    return true;
  }

  private void tellProgress(WatchTurn turn) {
    bytesSinceProgress = 0;
    progressNanos = turn.nanos();
    watchers.tellPositions(turn);
  }

  private void forget(NodeId node, Place place) {
    Feed feed = feeds.get(node);
    if (feed != null) {
      feed.cursor.forget(place.run(), place.number());
    }
  }

  /// The position of a watcher that has been told everything that is decided so far.
  private String position(WatchedKeys keys, Origin origin) {
    Map<NodeId, Mark> marks = new LinkedHashMap<>();
    for (Feed feed : feeds.values()) {
      if (origin.ahead().get(feed.node) instanceof Mark mark && feed.isBehind(mark, keys)) {
        marks.put(feed.node, mark);
      } else if (feed.cursor.run() != 0) {
        marks.put(
            feed.node,
            new Mark(
                feed.cursor.run(), open.decided(feed, keys), origin.whole().contains(feed.node)));
      }
    }
    return new WatchPosition(origin.epoch(), origin.joined(), marks).toString();
  }

  /// Lets pending watchers start. A watcher relies only on the logs that have answered when it
  /// starts. So the first watchers wait until all logs are read, but no longer than [#CHECK],
  /// because a voter may be down.
  private void admit(WatchTurn turn) {
    if (pending.isEmpty() || epoch == 0) {
      return;
    }
    if (isReady
        || turn.nanos() >= begunNanos + CHECK.toNanos()
        || feeds.values().stream().allMatch(feed -> feed.cursor.isCaughtUp())) {
      pending.admit(isHeard(turn), turn);
      isReady |= !watchers.isEmpty();
    }
  }

  private static Predicate<Feed> isHeard(WatchTurn turn) {
    return feed -> !feed.isSilent(turn.nanos() - SILENCE.toNanos());
  }

  /// Removes the logs with gaps from each watcher's [Origin], adds those that have turned up, and
  /// resyncs the watchers that have too few logs left.
  ///
  /// A watcher with no log for some partition resyncs at once. If it still has a minority of the
  /// logs, it keeps running until a fresh start would have a majority. Resyncing earlier would not
  /// help, because it would have to resync a second time.
  ///
  /// @param goesOn whether a voter's log continues without lost or skipped changes
  private void review(Predicate<NodeId> goesOn, WatchTurn turn) {
    isReviewDue = false;
    watchers.revise(
        (keys, origin) -> coverage.withoutGaps(keys, caughtUp(keys, origin.keeping(goesOn), turn)));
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

  /// Lets a resumed watcher rely on the logs that turn out to continue from its marks. Some changes
  /// after such a mark may have been read for another interest, and taken for old ones.
  private Origin caughtUp(WatchedKeys keys, Origin origin, WatchTurn turn) {
    return coverage.caughtUp(
        keys,
        origin,
        (feed, mark) -> {
          feed.need(mark, keys);
          open.resolveAfter(feed, mark.after(), keys, turn.nanos());
        });
  }

  /// Makes running watchers pending again, without a position, so that they list their keys again.
  private void resync(BiPredicate<WatchedKeys, Origin> which, WatchTurn turn) {
    watchers
        .take(which)
        .forEach((number, keys) -> pending.add(number, Wish.fresh(keys), SILENCE, turn.nanos()));
  }

  /// The periodic check. It settles undecided changes, ends the watches that have timed out or lost
  /// their quorum, sends new positions, and stops following when no watcher has come for a while.
  public void checkDue(WatchTurn turn) {
    sweep(turn);
    open.check(pending.unconfirmed(), turn.nanos());
    if (isReviewDue || watchers.anyMatch(origin -> !origin.ahead().isEmpty())) {
      review(_ -> true, turn);
    }
    admit(turn);
    if (epoch != 0) {
      renew(turn);
    }
    pending.expire(turn);
    endWithoutQuorum(turn);
    if (bytesSinceProgress > 0 && turn.nanos() >= progressNanos + PROGRESS.toNanos()) {
      tellProgress(turn);
    }
    boolean isNeeded = !pending.isEmpty() || !watchers.isEmpty();
    if (isNeeded || turn.nanos() < leftNanos + LINGER.toNanos()) {
      turn.wake(new CheckDue(), CHECK);
    } else {
      stop(turn);
    }
  }

  /// Drops the interests that nobody has any more, and what is known of their keys. That would
  /// become outdated, and an undecided change would never get its quorum.
  private void sweep(WatchTurn turn) {
    Set<WatchedKeys> awaited = pending.keys();
    if (interests.sweep(keys -> watchers.contains(keys) || awaited.contains(keys), turn.nanos())) {
      Predicate<Key> isUnwanted = key -> interests.containing(key).isEmpty();
      open.removeIf(isUnwanted);
      published.removeIf(isUnwanted);
    }
  }

  /// Lets the watchers that lack a log rely on all logs again, once that is safe. They get their
  /// new position at once, because this node may be the next to restart.
  private void renew(WatchTurn turn) {
    Origin complete = coverage.complete();
    if (renewal.proceed(barrier, epoch, turn.nanos())) {
      raiseBarrier(Coverage.ALL, turn);
    } else if (renewal.isDone() && watchers.anyMatch(origin -> !origin.equals(complete))) {
      watchers.revise(
          (keys, origin) ->
              coverage.isSure(keys, origin) && coverage.isRead(keys) ? complete : origin);
      tellProgress(turn);
    }
  }

  private void stop(WatchTurn turn) {
    feeds.keySet().forEach(node -> turn.cancel(new RepeatDue(node)));
    forgetAll();
  }

  private void forgetAll() {
    feeds.clear();
    open.removeIf(_ -> true);
    published.removeIf(_ -> true);
    memory.resize(0);
    epoch = 0;
    isReady = false;
  }

  /// Fails the watches for which too few voters still answer. Otherwise their clients would take
  /// the silence to mean that nothing changes.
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
