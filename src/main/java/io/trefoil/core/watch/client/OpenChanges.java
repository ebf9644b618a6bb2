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
import io.trefoil.core.watch.protocol.WatchMemory;
import io.trefoil.core.watch.protocol.WatchPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The undecided changes: some voters have reported them, but not a quorum of the key's voters.
/// Such a change may never take effect, so watchers must not be told of it yet
/// ([Rule#TELL_WHAT_IS_CHOSEN]).
///
/// Usually the other reports follow within milliseconds. If they do not, the proposer may have
/// failed halfway, or a voter may have died before it reported. Waiting cannot tell these cases
/// apart, so the key is rewritten, and the voters then report what holds ([Rule#FINISH_CHANGES]).
///
/// A change also stays undecided while a watcher might know a later one: see [#isLatest].
final class OpenChanges {

  /// How long the other voters may take to report a change, before the key is rewritten.
  private static final Duration REWRITE_DELAY = Duration.ofSeconds(1);

  /// How often the delay doubles if a rewrite does not settle the key.
  private static final int DOUBLINGS = 5;

  /// The maximum number of keys that one [#check] rewrites.
  private static final int MAX_REWRITES = 100;

  /// The approximate memory of an entry, apart from its change.
  private static final int ENTRY_BYTES = 600;

  private final ClusterDirectory directory;
  private final Interests interests;
  private final Coverage coverage;
  private final Set<Rule> rules;
  private final KeyRewriter rewriter;
  private final BiConsumer<NodeId, Place> forgotten;
  private final Map<Key, Open> open = new LinkedHashMap<>();

  /// The keys in state [State#IGNORED], sorted so that those with a prefix are found quickly.
  private final NavigableSet<Key> ignored = new TreeSet<>();

  /// The keys whose change has its quorum, and waits until a log has been read to a barrier.
  private final Set<Key> deferred = new LinkedHashSet<>();

  /// The entries that are not [State#NEW], by the ballot of their first report. The logs reach back
  /// to different times, so the order in which they are read says little about their age.
  private final NavigableSet<Open> unneeded =
      new TreeSet<>(
          Comparator.comparing((Open one) -> one.first).thenComparing(one -> one.newest.key()));

  private long bytes;

  /// @param forgotten is called with the voter and the log entry of each change that is dropped
  OpenChanges(
      ClusterDirectory directory,
      Interests interests,
      Coverage coverage,
      KeyRewriter rewriter,
      Set<Rule> rules,
      BiConsumer<NodeId, Place> forgotten) {
    this.rules = rules;
    this.directory = directory;
    this.interests = interests;
    this.coverage = coverage;
    this.rewriter = rewriter;
    this.forgotten = forgotten;
  }

  /// The latest change of a key that one voter has reported.
  ///
  /// @param since the number of the voter's first report of this key that is still undecided.
  ///   Positions stay before this number even when later reports follow. Otherwise a watcher could
  ///   resume after a change that it was never told
  /// @param passed the barrier that the log had passed before that first report
  private record ReportedChange(Feed feed, Place place, HeldKey held, long since, long passed) {

    /// The same voter's next report of the key, which keeps `since` and `passed`.
    ReportedChange next(long number, HeldKey later) {
      return new ReportedChange(feed, new Place(place.run, number), later, since, passed);
    }

    void open() {
      if (place.run == feed.cursor.logId()) {
        feed.opened(since);
      }
    }

    void close() {
      if (place.run == feed.cursor.logId()) {
        feed.closed(since);
      }
    }
  }

  /// How an undecided key is treated.
  private enum State {
    /// The change is from the history of a log, from before this node had watchers. The other
    /// voters get [OpenChanges#REWRITE_DELAY] to report it; then it is ignored.
    OLD,

    /// An old change that got no quorum, most likely because the other logs do not reach back so
    /// far. Rewriting all such keys would cost too much. The change is settled only if a watcher
    /// arrives that may have missed it.
    IGNORED,

    /// A watcher may need this change, so it holds back positions. The key is rewritten until a
    /// quorum reports the same ballot.
    NEW
  }

  /// The reports of one undecided key.
  private static final class Open {
    final Map<NodeId, ReportedChange> reports = new LinkedHashMap<>(4);
    final Ballot first;
    State state = State.OLD;
    long dueNanos;
    int rewrites;

    /// The report with the highest ballot.
    HeldKey newest;

    /// The report with the latest version. It differs from `newest` if that has no version.
    HeldKey written;

    Open(HeldKey first) {
      this.first = first.accepted();
      newest = first;
      written = first;
    }

    void note(HeldKey held) {
      newest = PublishedChanges.isLater(held, newest) ? held : newest;
      written = PublishedChanges.laterWrite(held, written);
    }

    void become(State next, long nanos) {
      reports.values().forEach(next == State.NEW ? ReportedChange::open : ReportedChange::close);
      state = next;
      dueNanos = nanos;
    }

    /// Where the newest change is in the log of each voter that reported it.
    Map<NodeId, Place> places() {
      return places(
          reports.values().stream()
              .map(report -> report.held.accepted())
              .max(Comparator.naturalOrder())
              .orElseThrow());
    }

    /// The same for the change with this ballot.
    Map<NodeId, Place> places(Ballot ballot) {
      Map<NodeId, Place> places = new LinkedHashMap<>(4);
      reports.forEach(
          (node, report) -> {
            if (report.held.accepted().equals(ballot)) {
              places.put(node, report.place);
            }
          });
      return places;
    }
  }

  /// The place of a change in a node's log.
  ///
  /// @param run identifies the log; see [LogCursor#logId]
  record Place(long run, long number) {}

  /// A change that took effect.
  ///
  /// @param written the report with the latest version of the key, from any voter
  /// @param places where the change is in the log of each voter that reported it
  /// @param quorum how many reports it took to show that
  record Chosen(HeldKey held, HeldKey written, Map<NodeId, Place> places, int quorum) {}

  /// Counts a voter's report of a change.
  ///
  /// @param number the number of the change in the voter's log
  /// @param wanting the interests that contain the key
  /// @return the change, if it may be told now
  Optional<Chosen> add(
      Feed feed, long number, HeldKey held, List<WatchedKeys> wanting, long nowNanos) {
    boolean isNew = !feed.isOld(number);
    Open one = open.get(held.key());
    if (one == null) {
      one = new Open(held);
      open.put(held.key(), one);
      bytes += bytesOf(held.key());
      if (!isNew) {
        unneeded.add(one);
      }
    }
    one.note(held);
    if (one.reports.isEmpty()) {
      one.dueNanos = nowNanos + REWRITE_DELAY.toNanos();
    }
    if (isNew && one.state != State.NEW) {
      become(held.key(), State.NEW, nowNanos + REWRITE_DELAY.toNanos());
    }
    ReportedChange before = one.reports.get(feed.node);
    if (before != null && before.feed == feed && before.place.run == feed.cursor.logId()) {
      one.reports.put(feed.node, before.next(number, held));
    } else {
      long passed = feed.passedFor(interests.versionOf(wanting));
      var first =
          new ReportedChange(feed, new Place(feed.cursor.logId(), number), held, number, passed);
      one.reports.put(feed.node, first);
      if (one.state == State.NEW) {
        first.open();
      }
    }
    return decide(one, held, wanting);
  }

  /// Takes the deferred changes that may be told now, because a log has passed a barrier.
  List<Chosen> takeDeferred() {
    List<Key> keys = List.copyOf(deferred);
    deferred.clear();
    List<Chosen> chosen = new ArrayList<>();
    for (Key key : keys) {
      Open one = open.get(key);
      List<WatchedKeys> wanting = interests.containing(key);
      List.copyOf(one.reports.values()).stream()
          .flatMap(report -> decide(one, report.held, wanting).stream())
          .findFirst()
          .ifPresent(chosen::add);
    }
    return chosen;
  }

  /// Closes a change and returns it, if it took effect and no watcher can know a later one.
  private Optional<Chosen> decide(Open one, HeldKey held, List<WatchedKeys> wanting) {
    Map<NodeId, Place> places = one.places(held.accepted());
    if (!isQuorum(held, places.keySet())) {
      return Optional.empty();
    }
    long barrier = interests.barrierOf(wanting);
    long version = interests.versionOf(wanting);
    if (barrier != 0 && !isLatest(held.key(), places, barrier, version)) {
      if (one.reports.values().stream().anyMatch(each -> !hasPassed(each.feed, barrier, version))) {
        deferred.add(held.key());
      }
      return Optional.empty();
    }
    closeUpTo(held);
    return Optional.of(new Chosen(held, one.written, places, places.size()));
  }

  /// The one rule for the order of events ([Rule#TELL_WHAT_IS_LATEST]): a change may be told only
  /// if **a majority of the logs has been read from that change to the watcher's barrier, without
  /// skipping a part, and has no later change of the key up to there**.
  ///
  /// Whatever the watcher knows from another node was on a quorum before the barrier. One voter of
  /// that quorum is in this majority, and has logged its changes in order. So the watcher knows no
  /// later change. `src/test/spin/resume.pml` is a model of this rule.
  ///
  /// @param places where the change is in the log of each voter that reported it
  /// @param version the lowest version of the interests that contain the key
  boolean isLatest(Key key, Map<NodeId, Place> places, long barrier, long version) {
    Open one = open.get(key);
    return !rules.contains(Rule.TELL_WHAT_IS_LATEST)
        || !rules.contains(Rule.TELL_WHAT_IS_CHOSEN) // A majority of reports would bring it back.
        || coverage.isInEveryQuorum(
            key,
            feed ->
                places.get(feed.node) instanceof Place place
                    && feed.cursor.isReadSince(place)
                    && hasPassed(feed, barrier, version)
                    && !(one != null
                        && one.reports.get(feed.node) instanceof ReportedChange later
                        && !later.place.equals(place)
                        && later.passed < barrier));
  }

  private boolean hasPassed(Feed feed, long barrier, long version) {
    return feed.passedFor(version) >= barrier && feed.hasPassed(barrier, directory.epoch());
  }

  /// Whether the voters that reported a change prove that it took effect. A ballot from before the
  /// last change of voters needed another quorum: while the partition moved, for example, a
  /// majority of today's voters was not enough. Such a change stays undecided, and the key is
  /// rewritten if a watcher needs it.
  private boolean isQuorum(HeldKey held, Set<NodeId> reporters) {
    ReplicaSet set = set(held.key());
    return !rules.contains(Rule.TELL_WHAT_IS_CHOSEN)
        || held.accepted().epoch() == set.epoch() && Quorum.isMet(set, reporters);
  }

  private ReplicaSet set(Key key) {
    return directory.replicaSet(directory.partitionOf(key)).orElseThrow();
  }

  /// Drops the reports of a change that took effect, and those of older changes of its key.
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
      remove(one);
    }
  }

  private void remove(Open one) {
    Key key = one.newest.key();
    open.remove(key);
    ignored.remove(key);
    deferred.remove(key);
    unneeded.remove(one);
    bytes -= bytesOf(key);
  }

  private static int bytesOf(Key key) {
    return ENTRY_BYTES + WatchMemory.bytesOf(key);
  }

  private void become(Key key, State next, long nanos) {
    Open one = open.get(key);
    one.become(next, nanos);
    if (next == State.IGNORED) {
      ignored.add(key);
      unneeded.add(one);
    } else {
      ignored.remove(key);
      unneeded.remove(one);
    }
  }

  /// Whether one of the keys has an old change that may still get its quorum. Until that change is
  /// published or ignored, it is too early to say what a resuming watcher has missed.
  boolean isUndecided(WatchedKeys keys) {
    return of(keys).anyMatch(one -> one.state == State.OLD);
  }

  private Stream<Open> of(WatchedKeys keys) {
    return keys instanceof WatchedKeys.One(Key key)
        ? Stream.ofNullable(open.get(key))
        : open.values().stream().filter(one -> keys.contains(one.newest.key()));
  }

  /// The number in a log up to which no change of the watched keys waits for a quorum. For a
  /// prefix, any undecided key holds this number back. The watcher of a single key does not wait
  /// for other keys, because their partitions may have no quorum.
  long decided(Feed feed, WatchedKeys keys) {
    if (keys instanceof WatchedKeys.WithPrefix) {
      return feed.decided();
    }
    return of(keys)
        .filter(one -> one.state == State.NEW)
        .flatMap(one -> Stream.ofNullable(one.reports.get(feed.node)))
        .filter(report -> report.place.run == feed.cursor.logId())
        .mapToLong(report -> report.since - 1)
        .reduce(feed.complete(), Math::min);
  }

  /// The ignored keys whose change a resuming watcher may have missed: the change is in a log that
  /// the watcher relies on, and its position does not show that it has seen the change.
  List<Key> ignoredSince(WatchPosition position, Origin origin, WatchedKeys keys) {
    return keys.in(ignored)
        .filter(
            key ->
                open.get(key).reports.values().stream()
                    .anyMatch(each -> origin.shows(each.feed.node, each.place, position)))
        .filter(
            key ->
                !PublishedChanges.isSeen(open.get(key).places(), Quorum.size(set(key)), position))
        .toList();
  }

  /// Has an old or ignored key rewritten at the next [#check], because a watcher needs its state.
  void resolve(Key key, long nowNanos) {
    if (open.get(key).state != State.NEW) {
      become(key, State.NEW, nowNanos);
    }
  }

  /// Does the same for the keys that a log has reported after a watcher's mark.
  void resolveAfter(Feed feed, long mark, WatchedKeys keys, long nowNanos) {
    of(keys)
        .filter(
            one ->
                one.reports.get(feed.node) instanceof ReportedChange report
                    && report.place.run == feed.cursor.logId()
                    && report.place.number > mark)
        .forEach(one -> resolve(one.newest.key(), nowNanos));
  }

  /// Handles the keys whose reports are overdue: old changes become ignored, and the keys of new
  /// changes are rewritten, with exponential backoff.
  ///
  /// @param further more keys to rewrite, as far as the limit allows
  void check(Set<Key> further, long nowNanos) {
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
    further.stream()
        .filter(key -> !open.containsKey(key) || open.get(key).state != State.NEW)
        .limit(MAX_REWRITES - undecided.size())
        .forEach(undecided::add);
    if (rules.contains(Rule.FINISH_CHANGES)) {
      undecided.forEach(rewriter::rewrite);
    }
  }

  /// Ignores the changes that only one log has reported, because that log has broken off. No
  /// watcher relies on it any more, and they may be thousands of old changes that its voter had
  /// missed.
  void ignoreWhatIsOnlyIn(Feed feed) {
    open.forEach(
        (key, one) -> {
          if (one.reports.size() == 1 && one.reports.containsKey(feed.node)) {
            become(key, State.IGNORED, 0);
          }
        });
  }

  /// The approximate memory of all entries.
  long bytes() {
    return bytes;
  }

  /// The lowest ballot among the old and ignored changes; empty if all changes are new. New changes
  /// must not be forgotten, because running watchers wait for them.
  Optional<Ballot> oldestUnneeded() {
    return unneeded.isEmpty() ? Optional.empty() : Optional.of(unneeded.first().first);
  }

  /// Drops that change. The feeds are told, so that a watcher whose mark is before it no longer
  /// relies on that log.
  void forgetOldestUnneeded() {
    Open one = unneeded.first();
    one.become(State.IGNORED, 0);
    one.reports.forEach((node, report) -> forgotten.accept(node, report.place));
    remove(one);
  }

  void removeIf(Predicate<Key> which) {
    for (Open one : List.copyOf(open.values())) {
      if (which.test(one.newest.key())) {
        one.become(State.IGNORED, 0);
        remove(one);
      }
    }
  }
}
