package io.trefoil.core.watch.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;

/// This node's progress in reading the change log of one voter. If the voter restarts without its
/// log, or the log drops changes before this node has read them, the feed starts over at the oldest
/// change that the voter still has.
final class Feed {

  final NodeId node;

  /// The voter's latest run; 0 until the voter has answered.
  private long run;

  /// The earlier runs whose log that run continues.
  private List<EarlierRun> earlier = List.of();

  /// Identifies the log in a [Place]: the run in which this node first read it.
  private long log;

  /// The number of the last change that was read.
  private long position;

  /// This node has read all changes after this number, and has forgotten none of them. So it can
  /// tell what a watcher has missed only if the watcher's mark is at least this number.
  private long start;

  /// Where the log ended when this node started to read it. The changes up to here are the log's
  /// history.
  private long history;

  /// The changes up to this number are older than all watchers that rely on the log.
  private long old;

  /// The partitions for which the log may lack changes, according to the voter's latest answer.
  private BitSet gaps = new BitSet();

  /// The epoch of the voter's map in that answer.
  private long epoch;

  /// The first barrier that this feed has waited for. An answer with a lower one belongs to a
  /// question from before this feed existed, and proves nothing.
  private long firstBarrier;

  /// The latest barrier that this feed was told to wait for.
  private long awaited;

  /// The latest barrier for which the log was read to its end.
  private long passed;

  /// [Changes#settledMillis] of the answer that passed that barrier.
  private OptionalLong settledMillis = OptionalLong.empty();

  /// The numbers of the changes in this log that still wait for a quorum.
  private final TreeSet<Long> open = new TreeSet<>();

  private long heardNanos;

  Feed(NodeId node, long nowNanos) {
    this.node = node;
    this.heardNanos = nowNanos;
  }

  /// Whether an answer is from a run that has ended, and whose log a later run continues.
  boolean isOutdated(Changes answer) {
    return EarlierRun.isContinued(earlier, answer.run(), 0);
  }

  /// Whether an answer continues the log without a gap: it is from the same log, and skips no
  /// change.
  boolean goesOnWith(Changes answer) {
    return isSameLog(answer) && answer.first() <= position + 1;
  }

  private boolean isSameLog(Changes answer) {
    return answer.run() == run || EarlierRun.isContinued(answer.earlier(), run, position);
  }

  /// Whether an answer reports a gap in a partition that had none before.
  boolean hasNewGap(Changes answer) {
    return !answer.gaps().stream().allMatch(gaps::get);
  }

  /// Takes the run, barrier, gaps and epoch from an answer. The caller reads the changes
  /// afterwards, with [#advance].
  ///
  /// @return whether the gaps of the log may have changed, so that [Coverage] must be computed
  ///   again
  boolean follow(Changes answer, long nowNanos) {
    heardNanos = nowNanos;
    boolean goesOn = goesOnWith(answer);
    if (answer.run() != run) {
      log = isSameLog(answer) ? log : answer.run();
      run = answer.run();
      earlier = answer.earlier();
    }
    if (!goesOn) {
      start = answer.first() - 1;
      position = start;
      history = answer.end();
      old = history;
      passed = 0;
      epoch = 0;
      open.clear();
    }
    boolean isAtEnd = answer.first() + answer.changes().size() > answer.end();
    if (isAtEnd
        && answer.barrier() >= Math.max(firstBarrier, passed)
        && answer.barrier() <= awaited) {
      passed = answer.barrier();
      settledMillis = answer.settledMillis();
    }
    // A delayed answer must not replace the gaps that a newer answer has reported.
    if (answer.epoch() < epoch) {
      return false;
    }
    BitSet before = gaps;
    gaps = new BitSet();
    answer.gaps().forEach(gaps::set);
    boolean isSame = goesOn && epoch == answer.epoch() && gaps.equals(before);
    epoch = answer.epoch();
    return !isSame;
  }

  /// Makes the next question carry a barrier.
  ///
  /// @return whether the caller must send that question now. If false, an earlier barrier is still
  ///   open. The voter answers that one at once, and the question after it carries the new barrier
  boolean await(long barrier) {
    boolean isIdle = passed == awaited;
    firstBarrier = firstBarrier == 0 ? barrier : firstBarrier;
    awaited = barrier;
    return isIdle;
  }

  /// Whether the log was read up to where it ended when the voter saw a barrier. A voter with a
  /// newer map than `knownEpoch` does not count: its partitions may have moved to voters that this
  /// node does not follow yet, and their changes would be missed.
  boolean hasPassed(long barrier, long knownEpoch) {
    return passed >= barrier && epoch <= knownEpoch;
  }

  /// Whether all that the voter had accepted some time before it saw the last passed barrier is on
  /// all voters.
  ///
  /// @param millis how long before
  boolean isSettled(long millis) {
    return settledMillis.orElse(Long.MAX_VALUE) <= millis;
  }

  /// The next question for the voter. It carries the awaited barrier until that is passed.
  Follow question() {
    return new Follow(run, position, passed == awaited ? 0 : awaited);
  }

  /// Moves the feed's position to a change.
  ///
  /// @return false if the change was read before, as happens when an answer is duplicated
  boolean advance(long number) {
    boolean isNew = number > position;
    position = Math.max(position, number);
    return isNew;
  }

  /// Notes that this node has dropped a change from its memory. A watcher whose mark is before that
  /// change can no longer rely on this log.
  void forget(Place place) {
    if (place.run() == log) {
      start = Math.max(start, place.number());
    }
  }

  /// Whether no watcher needs a change, because it was in the log before this node started to read
  /// it, and lies before the marks of all resumed watchers.
  boolean isOld(long number) {
    return number <= old;
  }

  /// Notes that a resumed watcher relies on the changes after its mark, which may not be read yet.
  void need(Mark mark) {
    old = Math.min(old, mark.after());
  }

  /// Whether the voter has answered, and the log's history has been read.
  boolean isCaughtUp() {
    return run != 0 && position >= history;
  }

  /// Whether the voter has not answered since a time on the monotonic clock.
  boolean isSilent(long sinceNanos) {
    return heardNanos < sinceNanos;
  }

  /// Whether the log may lack changes of a partition that the voter joined in epoch `since`. A
  /// voter with an older map does not know of its new replica yet, and so cannot report the gap.
  boolean hasGap(int partition, long since) {
    return gaps.get(partition) || epoch < since;
  }

  /// Whether this node knows every change in the log after a watcher's mark, and the watcher had no
  /// gap before it. Gaps in single partitions are checked by [Coverage].
  boolean goesOnFrom(Mark mark) {
    return mark.isWhole() && contains(mark) && start <= mark.after();
  }

  private boolean contains(Mark mark) {
    return mark.run() == run || EarlierRun.isContinued(earlier, mark.run(), mark.after());
  }

  /// Whether this node has yet to reach a watcher's mark. That is the case if the mark names a run
  /// of the voter that this node has not heard of, or a change in this log that is not decided
  /// here.
  boolean isBehind(Mark mark) {
    return mark.isWhole() && run < mark.run() || goesOnFrom(mark) && decided() < mark.after();
  }

  /// Translates a watcher's mark so that it can be compared with [Place]s, which name this log by
  /// [#log]. A mark within this log gets that number as its run. A mark outside of it keeps its
  /// run, or gets 0 if it would otherwise look like one within.
  Mark comparable(Mark mark) {
    long other = mark.run() == log ? 0 : mark.run();
    return new Mark(contains(mark) ? log : other, mark.after(), mark.isWhole());
  }

  /// The highest number up to which no change of this log waits for a quorum.
  long decided() {
    return open.isEmpty() ? position : Math.min(position, open.first() - 1);
  }

  long run() {
    return run;
  }

  long log() {
    return log;
  }

  long position() {
    return position;
  }

  /// Notes that a change waits for a quorum, which keeps [#decided] before it.
  void opened(long number) {
    open.add(number);
  }

  /// Notes that a change no longer waits.
  void closed(long number) {
    open.remove(number);
  }
}
