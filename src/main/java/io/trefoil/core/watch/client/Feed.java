package io.trefoil.core.watch.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.BitSet;
import java.util.TreeSet;

/// The changes of one node, as far as this node has followed them.
final class Feed {

  final NodeId node;

  /// The run of the log; 0 until the node has answered.
  private long run;

  private long position;

  /// All changes behind this one were seen.
  private long start;

  /// The last change that the log had when this node began to follow it.
  private long history;

  /// The partitions for which the log lacked changes at the last answer.
  private BitSet gaps = new BitSet();

  /// The epoch of the node's map at that time.
  private long epoch;

  /// The first and the last barrier that were awaited, and the last one that was passed.
  private long firstBarrier;

  private long awaited;
  private long passed;

  /// The numbers of the changes of which it is not known whether they took effect.
  private final TreeSet<Long> open = new TreeSet<>();

  private long heardNanos;

  Feed(NodeId node, long nowNanos) {
    this.node = node;
    this.heardNanos = nowNanos;
  }

  /// Whether an answer continues what was followed so far.
  boolean goesOnWith(Changes answer) {
    return answer.run() == run && answer.first() <= position + 1;
  }

  boolean hasNewGap(Changes answer) {
    return !answer.gaps().stream().allMatch(gaps::get);
  }

  /// Takes note of an answer.
  ///
  /// @return whether the gaps of the log may have changed
  boolean follow(Changes answer, long nowNanos) {
    heardNanos = nowNanos;
    boolean goesOn = goesOnWith(answer);
    if (!goesOn) {
      run = answer.run();
      start = answer.first() - 1;
      position = start;
      history = answer.end();
      passed = 0;
      epoch = 0;
      open.clear();
    }
    boolean isAtEnd = answer.first() + answer.changes().size() > answer.end();
    if (isAtEnd && answer.barrier() >= firstBarrier && answer.barrier() <= awaited) {
      passed = Math.max(passed, answer.barrier());
    }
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

  /// Has the next question carry a barrier.
  ///
  /// @return whether to ask now. Otherwise an answer is due at once, and a question follows it
  boolean await(long barrier) {
    boolean isIdle = passed == awaited;
    firstBarrier = firstBarrier == 0 ? barrier : firstBarrier;
    awaited = barrier;
    return isIdle;
  }

  /// Whether the log was read up to where it ended at a barrier. That says nothing if the node has
  /// a later map than the known one: other voters may have taken over.
  boolean hasPassed(long barrier, long knownEpoch) {
    return passed >= barrier && epoch <= knownEpoch;
  }

  Follow question() {
    return new Follow(run, position, passed == awaited ? 0 : awaited);
  }

  /// Moves on to a change.
  ///
  /// @return whether it is new
  boolean advance(long number) {
    boolean isNew = number > position;
    position = Math.max(position, number);
    return isNew;
  }

  /// Forgets that a change was seen: a watcher that has not seen it cannot go on here.
  void forget(Place place) {
    if (place.run() == run) {
      start = Math.max(start, place.number());
    }
  }

  /// Whether a change was made before this node began to follow.
  boolean isHistory(long number) {
    return number <= history;
  }

  boolean isCaughtUp() {
    return run != 0 && position >= history;
  }

  boolean isSilent(long sinceNanos) {
    return heardNanos < sinceNanos;
  }

  /// Whether the log may lack changes of a partition that its node joined in some epoch.
  boolean hasGap(int partition, long since) {
    return gaps.get(partition) || epoch < since;
  }

  /// Whether a watcher that has come to this mark can go on here, with all partitions without gaps.
  boolean goesOnFrom(Mark mark) {
    return mark.isWhole() && run == mark.run() && start <= mark.after();
  }

  /// The last change up to which all are decided.
  long decided() {
    return open.isEmpty() ? position : Math.min(position, open.first() - 1);
  }

  long run() {
    return run;
  }

  long position() {
    return position;
  }

  void opened(long number) {
    open.add(number);
  }

  void closed(long number) {
    open.remove(number);
  }
}
