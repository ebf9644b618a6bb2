package io.trefoil.core.watch.server;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.core.register.protocol.ChangeRecorder;
import io.trefoil.core.watch.protocol.KeyFilter;
import io.trefoil.core.watch.protocol.ReplicaStatus;
import io.trefoil.core.watch.protocol.WatchAlarm.AnswerDue;
import io.trefoil.core.watch.protocol.WatchMemory;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Excerpt;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchMessage.Wanted;
import io.trefoil.core.watch.protocol.WatchSettings;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Sends this node's changes to the nodes that follow its log, and to each only those that pass its
/// filter. A [Follow] is a long poll. Under load the server holds it back for a moment, so that one
/// answer carries many changes.
public final class ChangeServer {

  /// How long a busy follower's answer is held back after a change, to collect further changes.
  private static final Duration GATHER = Duration.ofMillis(10);

  /// A follower is busy if it gets more than one change in this time: 250 a second.
  private static final Duration BUSY_INTERVAL = Duration.ofMillis(4);

  /// How long an answer is held back if nothing changes. The empty answer shows the follower that
  /// this node still works.
  private static final Duration SILENCE = Duration.ofSeconds(1);

  /// The maximum number of changes in one answer.
  private static final int MAX_CHANGES = 1_000;

  /// How many followers there may be, which is more than a cluster has nodes. Further questions are
  /// dropped, and their senders repeat them.
  private static final int MAX_FOLLOWERS = 1_000;

  /// A follower also gets an answer when this share of the log has passed it by. Its watchers could
  /// otherwise not resume, because their positions would fall behind the oldest change.
  private static final int PASSED_SHARE = 8;

  /// How long a follower's filter is kept after its last question.
  private static final Duration FILTER_KEPT = Duration.ofSeconds(10);

  /// How long after the last question the log keeps its full length, and stays on disk.
  private static final Duration FOLLOWED = Duration.ofMinutes(2);

  /// How long [#settled] is reused. Computing it looks at every pending key.
  private static final Duration SETTLED_FOR = Duration.ofMillis(100);

  private final ReplicaStatus replicas;
  private final LongSupplier epoch;
  private final LogKeeper keeper;
  private final long maxPassedBytes;
  private final Map<Peer, Follower> followers = new LinkedHashMap<>();

  private static final class Follower {
    final FollowerFilter filter = new FollowerFilter();

    /// Its question, if that waits for an answer.
    Optional<Follow> waiting = Optional.empty();

    long askedNanos;

    /// The memory of the changes since those that it has read.
    long passedBytes;

    /// When its question is answered.
    long dueNanos;

    /// Whether that is for changes, and not only to show that this node works.
    boolean isUrgent;

    /// Until when it counts as busy, because of the changes in its last answer.
    long busyUntilNanos = Long.MIN_VALUE;
  }

  /// When the last question came; long ago if there was none.
  private long askedNanos = -FOLLOWED.toNanos();

  /// When the next waiting questions are answered; `Long.MAX_VALUE` if no alarm is set.
  private long dueNanos = Long.MAX_VALUE;

  /// The last result of [ReplicaStatus#settledUntilNanos], and until when it is reused.
  private OptionalLong settled = OptionalLong.empty();

  private long settledDueNanos = Long.MIN_VALUE;

  /// @param epoch the epoch of this node's map
  public ChangeServer(WatchSettings settings, ReplicaStatus replicas, LongSupplier epoch) {
    this.epoch = epoch;
    this.replicas = replicas;
    this.keeper = new LogKeeper(settings, replicas);
    this.maxPassedBytes = settings.logBytes() / PASSED_SHARE;
  }

  /// Numbers the changes when their writes begin. Each must later be passed to [#changed].
  public ChangeRecorder recorder() {
    return keeper;
  }

  /// Passes the keys that any follower wants now, and a few others. Any thread may use the result.
  public Predicate<Key> watchedKeys() {
    var union = new KeyFilter();
    followers.values().forEach(follower -> follower.filter.addTo(union));
    return union::passes;
  }

  /// Continues the log of the previous run. Call this before [#started].
  public void restore(StoredLog stored) {
    keeper.restore(stored, epoch.getAsLong());
  }

  /// Handles the start of the node. A log that was followed before the restart still counts as
  /// followed, because its followers have not had the time to ask.
  public void started(WatchTurn turn) {
    keeper.started(turn);
    if (keeper.isStored()) {
      askedNanos = turn.nanos();
    }
  }

  /// Takes the log off the disk if the node has got a new replica. After a restart, the old data
  /// that fills the replica would look like changes.
  public void mapAdopted(WatchTurn turn) {
    keeper.store(keeper.isStored() && keeper.gaps().isEmpty(), turn);
  }

  /// Logs a change that is on disk, and schedules the answer to the followers that want it.
  ///
  /// @param isMissed whether it was copied into a replica that is not complete
  public void changed(HeldKey change, boolean isMissed, WatchTurn turn) {
    boolean isFollowed = turn.nanos() - askedNanos < FOLLOWED.toNanos();
    keeper.store(keeper.isStored() && isFollowed, turn);
    keeper.add(change, isMissed, isFollowed, turn);
    for (Follower follower : followers.values()) {
      if (follower.waiting.isPresent() && !follower.isUrgent) {
        follower.passedBytes += WatchMemory.bytesOf(change.key());
        schedule(follower, follower.filter.passes(change.key()), turn);
      }
    }
  }

  /// Handles a follower's question. It is answered at once if the follower does not know this log
  /// yet, if it wants further keys, if a full answer is ready, or if it carries a barrier.
  /// Otherwise it waits.
  public void asked(Peer from, Follow question, WatchTurn turn) {
    askedNanos = turn.nanos();
    if (!followers.containsKey(from)) {
      forgetAbsent(turn);
      if (followers.size() >= MAX_FOLLOWERS) {
        return;
      }
    }
    Follower follower = followers.computeIfAbsent(from, _ -> new Follower());
    Wanted wanted = question.wanted();
    follower.askedNanos = askedNanos;
    follower.waiting = Optional.of(question);
    follower.filter.update(wanted);
    Excerpt excerpt = excerpt(follower, question);
    if (question.run() != keeper.run()
        || wanted.version() != wanted.known()
        || excerpt.changes().size() == MAX_CHANGES
        || question.barrier() != 0) {
      answer(from, follower, excerpt, turn);
    } else {
      follower.passedBytes = excerpt.bytes();
      schedule(follower, !excerpt.changes().isEmpty(), turn);
    }
  }

  private void schedule(Follower follower, boolean hasChanges, WatchTurn turn) {
    follower.isUrgent = hasChanges || follower.passedBytes >= maxPassedBytes;
    long gathering = turn.nanos() < follower.busyUntilNanos ? GATHER.toNanos() : 0;
    follower.dueNanos =
        follower.isUrgent ? turn.nanos() + gathering : follower.askedNanos + SILENCE.toNanos();
    answerBy(follower.dueNanos, turn);
  }

  private void forgetAbsent(WatchTurn turn) {
    followers
        .values()
        .removeIf(
            each ->
                each.waiting.isEmpty() && turn.nanos() - each.askedNanos > FILTER_KEPT.toNanos());
  }

  /// Answers the waiting questions that are due. Busy followers share their alarm.
  public void answerDue(WatchTurn turn) {
    dueNanos = Long.MAX_VALUE;
    forgetAbsent(turn);
    followers.forEach(
        (from, follower) -> {
          if (follower.waiting.isEmpty()) {
            return;
          }
          if (follower.dueNanos <= turn.nanos() + GATHER.toNanos()) {
            answer(from, follower, excerpt(follower, follower.waiting.get()), turn);
          } else {
            answerBy(follower.dueNanos, turn);
          }
        });
  }

  private void answerBy(long nanos, WatchTurn turn) {
    if (nanos < dueNanos) {
      dueNanos = nanos;
      turn.wakeAt(new AnswerDue(), nanos);
    }
  }

  private boolean goesOn(Follow question) {
    return question.run() == keeper.run()
        || EarlierRun.isContinued(keeper.earlier(), question.run(), question.after());
  }

  private Excerpt excerpt(Follower follower, Follow question) {
    boolean goesOn = goesOn(question);
    return keeper
        .log()
        .excerpt(
            goesOn ? question.from() : 0,
            goesOn ? question.after() : 0,
            question.wanted().added(),
            follower.filter::passes,
            MAX_CHANGES);
  }

  private void answer(Peer from, Follower follower, Excerpt excerpt, WatchTurn turn) {
    Follow question = follower.waiting.orElseThrow();
    follower.waiting = Optional.empty();
    follower.busyUntilNanos = turn.nanos() + excerpt.changes().size() * BUSY_INTERVAL.toNanos();
    ChangeLog log = keeper.log();
    List<Integer> gaps = keeper.gaps();
    keeper.store(gaps.isEmpty(), turn);
    boolean isSameRun = question.run() == keeper.run();
    turn.send(
        from,
        new Changes(
            keeper.run(),
            goesOn(question) ? Math.max(question.after() + 1, log.first()) : log.first(),
            excerpt,
            follower.filter.generation(),
            question.wanted().version(),
            log.end(),
            gaps,
            epoch.getAsLong(),
            question.barrier(),
            isSameRun ? List.of() : keeper.earlier(),
            question.barrier() == 0 ? OptionalLong.empty() : settledMillis(turn)));
  }

  private OptionalLong settledMillis(WatchTurn turn) {
    if (turn.nanos() >= settledDueNanos) {
      settled = replicas.settledUntilNanos(turn.now());
      settledDueNanos = turn.nanos() + SETTLED_FOR.toNanos();
    }
    return settled.isPresent()
        ? OptionalLong.of(Duration.ofNanos(turn.nanos() - settled.getAsLong()).toMillis() + 1)
        : settled;
  }
}
