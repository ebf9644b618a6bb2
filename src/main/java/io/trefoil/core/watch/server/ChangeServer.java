package io.trefoil.core.watch.server;

import io.trefoil.core.model.Peer;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.watch.protocol.WatchAlarm.AnswerDue;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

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

  /// How long after the last question the log keeps its full length. Then it shrinks.
  private static final Duration FOLLOWED = Duration.ofMinutes(2);

  private final long run;
  private final Supplier<List<Integer>> gaps;
  private final LongSupplier epoch;
  private final ChangeLog log = new ChangeLog();
  private final Map<Peer, Follow> waiting = new LinkedHashMap<>();

  /// When the last question came; long ago if there was none.
  private long askedNanos = -FOLLOWED.toNanos();

  /// When all waiting questions are answered; `Long.MAX_VALUE` if no alarm is set.
  private long dueNanos = Long.MAX_VALUE;

  /// @param run identifies this run of the node, and so its log
  /// @param gaps the partitions for which this node's log may lack changes
  /// @param epoch the epoch of this node's map
  public ChangeServer(long run, Supplier<List<Integer>> gaps, LongSupplier epoch) {
    this.epoch = epoch;
    this.run = run;
    this.gaps = gaps;
  }

  /// Logs a change that is on disk, and schedules the answer to the waiting followers.
  public void changed(HeldKey change, WatchTurn turn) {
    log.add(change, turn.nanos() - askedNanos < FOLLOWED.toNanos());
    if (!waiting.isEmpty()) {
      answerWithin(GATHER, turn);
    }
  }

  /// Handles a follower's question. It is answered at once if the follower does not know this log
  /// yet, if a full answer is ready, or if it carries a barrier. Otherwise it waits.
  public void asked(Peer from, Follow question, WatchTurn turn) {
    askedNanos = turn.nanos();
    long behind = log.end() - question.after();
    if (question.run() != run || behind >= MAX_CHANGES || question.barrier() != 0) {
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
    long next = question.run() == run ? Math.max(question.after() + 1, log.first()) : log.first();
    turn.send(
        from,
        new Changes(
            run,
            next,
            log.from(next, MAX_CHANGES),
            log.end(),
            gaps.get(),
            epoch.getAsLong(),
            question.barrier()));
  }
}
