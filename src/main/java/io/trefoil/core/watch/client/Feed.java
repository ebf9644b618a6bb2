package io.trefoil.core.watch.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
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

  /// Whether no change was missed since all feeds began together.
  private boolean isWhole = true;

  /// Whether the node's copies were complete when it answered last.
  private boolean isComplete;

  /// The partitions for which the log lacked changes at some time since then.
  private final BitSet gaps = new BitSet();

  /// The same since [#start].
  private final BitSet gapsSinceStart = new BitSet();

  /// The numbers of the changes of which it is not known whether they took effect.
  private final TreeSet<Long> open = new TreeSet<>();

  private long heardNanos;

  Feed(NodeId node, long nowNanos) {
    this.node = node;
    this.heardNanos = nowNanos;
  }

  /// Takes note of an answer.
  ///
  /// @param isBeginning whether no watcher has begun yet. The first answer of a node that comes
  ///   later may be from a new run, whose log lacks what the node had accepted before
  /// @return whether nothing is missing that was not missing before
  boolean follow(Changes answer, boolean isBeginning, long nowNanos) {
    heardNanos = nowNanos;
    boolean isFirst = run == 0;
    boolean goesOn = answer.run() == run && answer.first() <= position + 1;
    if (!goesOn) {
      run = answer.run();
      start = answer.first() - 1;
      position = start;
      history = answer.end();
      open.clear();
      gapsSinceStart.clear();
      isWhole &= isFirst && isBeginning;
    }
    isComplete = answer.gaps().isEmpty();
    int before = gaps.cardinality();
    answer.gaps().forEach(gaps::set);
    answer.gaps().forEach(gapsSinceStart::set);
    return (goesOn || isFirst) && gaps.cardinality() == before;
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

  boolean isComplete() {
    return isComplete;
  }

  /// Whether every change of a partition since the beginning was seen, or will be.
  boolean covers(int partition) {
    return isWhole && run != 0 && !gaps.get(partition);
  }

  /// Whether the log lacked changes of a partition since this node follows it without a gap.
  boolean hasGapSinceStart(int partition) {
    return gapsSinceStart.get(partition);
  }

  /// Whether a watcher that has come to this mark can go on here, with all partitions without gaps.
  boolean goesOnFrom(Mark mark) {
    return mark.isWhole() && run == mark.run() && start <= mark.after();
  }

  /// Whether this node has not yet seen all that the watcher has.
  boolean isBehind(Mark mark) {
    return run == mark.run() && position < mark.seen();
  }

  /// Where a watcher is that was told everything so far.
  ///
  /// @param isLacking whether the watcher may lack an earlier change of this log
  Mark mark(boolean isLacking) {
    long after = open.isEmpty() ? position : Math.min(position, open.first() - 1);
    return new Mark(run, after, position, isWhole && gaps.isEmpty() && !isLacking);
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
