package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.table.HeldKey;
import java.util.List;

/// The messages by which nodes follow each other's changes.
public sealed interface WatchMessage {

  /// Asks for the changes behind a position of the other's log. The answer comes when there are
  /// some, or after a second.
  ///
  /// @param run the run in which the log began; 0 if it is not known yet
  /// @param after the number of the last change that is known
  /// @param barrier unless it is 0, the answer comes at once, and repeats this number
  record Follow(long run, long after, long barrier) implements WatchMessage {}

  /// The next changes of a node.
  ///
  /// @param run the node's run; each has a log of its own
  /// @param first the number of the first change in the list; the others follow it
  /// @param end the number of the last change in the log
  /// @param gaps the partitions for which the log may lack changes, because the node's replica is
  ///   damaged or was never complete
  /// @param epoch of the node's map
  /// @param barrier as in the question
  record Changes(
      long run,
      long first,
      List<HeldKey> changes,
      long end,
      List<Integer> gaps,
      long epoch,
      long barrier)
      implements WatchMessage {}
}
