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

/// Sends this node's changes to the nodes that follow them. A question waits for a moment, so that
/// one answer carries many changes.
public final class ChangeServer {

  /// How long changes wait for more.
  private static final Duration GATHER = Duration.ofMillis(10);

  /// How long a question waits if nothing changes. The answer then shows that this node works.
  private static final Duration SILENCE = Duration.ofSeconds(1);

  private static final int MAX_CHANGES = 1_000;

  /// More than there are nodes. Further questions are dropped, and will be repeated.
  private static final int MAX_WAITING = 1_000;

  /// For how long after the last question all changes are kept.
  private static final Duration FOLLOWED = Duration.ofMinutes(2);

  private final long run;
  private final Supplier<List<Integer>> gaps;
  private final LongSupplier epoch;
  private final ChangeLog log = new ChangeLog();
  private final Map<Peer, Follow> waiting = new LinkedHashMap<>();

  /// When the last question came; long ago if there was none.
  private long askedNanos = -FOLLOWED.toNanos();

  /// When the waiting questions are answered.
  private long dueNanos = Long.MAX_VALUE;

  /// @param run as in [io.trefoil.core.watch.WatchMachine]
  /// @param gaps the partitions for which this node's log may lack changes
  /// @param epoch of this node's map
  public ChangeServer(long run, Supplier<List<Integer>> gaps, LongSupplier epoch) {
    this.epoch = epoch;
    this.run = run;
    this.gaps = gaps;
  }

  /// A register here has changed, and that is on disk.
  public void changed(HeldKey change, WatchTurn turn) {
    log.add(change, turn.nanos() - askedNanos < FOLLOWED.toNanos());
    if (!waiting.isEmpty()) {
      answerWithin(GATHER, turn);
    }
  }

  /// A node asks for the changes behind a position.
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

  /// The waiting questions are answered.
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
