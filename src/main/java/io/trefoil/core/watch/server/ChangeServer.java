package io.trefoil.core.watch.server;

import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.core.register.protocol.ChangeRecorder;
import io.trefoil.core.watch.protocol.ReplicaStatus;
import io.trefoil.core.watch.protocol.WatchAlarm.AnswerDue;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchSettings;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/// Sends this node's changes to the nodes that follow its log. A [Follow] is a long poll: the
/// server holds it back for a moment, so that one answer carries many changes.
public final class ChangeServer {

  /// How long an answer is held back after a change, to collect further changes.
  private static final Duration GATHER = Duration.ofMillis(10);

  /// How long an answer is held back if nothing changes. The empty answer shows the follower that
  /// this node still works.
  private static final Duration SILENCE = Duration.ofSeconds(1);

  /// The maximum number of changes in one answer.
  private static final int MAX_CHANGES = 1_000;

  /// How many followers may wait, which is more than a cluster has nodes. Further questions are
  /// dropped, and their senders repeat them.
  private static final int MAX_WAITING = 1_000;

  /// How long after the last question the log keeps its full length, and stays on disk.
  private static final Duration FOLLOWED = Duration.ofMinutes(2);

  /// How long [#settled] is reused. Computing it looks at every pending key.
  private static final Duration SETTLED_FOR = Duration.ofMillis(100);

  private final ReplicaStatus replicas;
  private final LongSupplier epoch;
  private final LogKeeper keeper;
  private final Map<Peer, Follow> waiting = new LinkedHashMap<>();

  /// When the last question came; long ago if there was none.
  private long askedNanos = -FOLLOWED.toNanos();

  /// When all waiting questions are answered; `Long.MAX_VALUE` if no alarm is set.
  private long dueNanos = Long.MAX_VALUE;

  /// The last result of [ReplicaStatus#settledUntilNanos], and until when it is reused.
  private OptionalLong settled = OptionalLong.empty();

  private long settledDueNanos = Long.MIN_VALUE;

  /// @param epoch the epoch of this node's map
  public ChangeServer(WatchSettings settings, ReplicaStatus replicas, LongSupplier epoch) {
    this.epoch = epoch;
    this.replicas = replicas;
    this.keeper = new LogKeeper(settings, replicas);
  }

  /// Numbers the changes when their writes begin. Each must later be passed to [#changed].
  public ChangeRecorder recorder() {
    return keeper;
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

  /// Logs a change that is on disk, and schedules the answer to the waiting followers.
  ///
  /// @param isMissed whether it was copied into a replica that is not complete
  public void changed(HeldKey change, boolean isMissed, WatchTurn turn) {
    boolean isFollowed = turn.nanos() - askedNanos < FOLLOWED.toNanos();
    keeper.store(keeper.isStored() && isFollowed, turn);
    keeper.add(change, isMissed, isFollowed, turn);
    if (!waiting.isEmpty()) {
      answerWithin(GATHER, turn);
    }
  }

  /// Handles a follower's question. It is answered at once if the follower does not know this log
  /// yet, if a full answer is ready, or if it carries a barrier. Otherwise it waits.
  public void asked(Peer from, Follow question, WatchTurn turn) {
    askedNanos = turn.nanos();
    long behind = keeper.log().end() - question.after();
    if (question.run() != keeper.run() || behind >= MAX_CHANGES || question.barrier() != 0) {
      waiting.remove(from);
      answer(from, question, turn);
    } else if (waiting.size() < MAX_WAITING || waiting.containsKey(from)) {
      waiting.put(from, question);
      answerWithin(behind > 0 ? GATHER : SILENCE, turn);
    }
  }

  /// Answers all waiting questions, with or without changes.
  public void answerDue(WatchTurn turn) {
    dueNanos = Long.MAX_VALUE;
    Map<Peer, Follow> now = new LinkedHashMap<>(waiting);
    waiting.clear();
    now.forEach((from, question) -> answer(from, question, turn));
  }

  private void answerWithin(Duration time, WatchTurn turn) {
    long nanos = turn.nanos() + time.toNanos();
    if (nanos < dueNanos) {
      dueNanos = nanos;
      turn.wake(new AnswerDue(), time);
    }
  }

  private void answer(Peer from, Follow question, WatchTurn turn) {
    ChangeLog log = keeper.log();
    List<Integer> gaps = keeper.gaps();
    keeper.store(gaps.isEmpty(), turn);
    boolean isSameRun = question.run() == keeper.run();
    boolean goesOn =
        isSameRun || EarlierRun.isContinued(keeper.earlier(), question.run(), question.after());
    long next = goesOn ? Math.max(question.after() + 1, log.first()) : log.first();
    turn.send(
        from,
        new Changes(
            keeper.run(),
            next,
            log.from(next, MAX_CHANGES),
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
