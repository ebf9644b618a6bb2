package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import java.util.List;
import java.util.OptionalLong;

/// The messages by which nodes follow each other's changes.
public sealed interface WatchMessage {

  /// A long poll for the next changes in a voter's log. The voter answers shortly after it has a
  /// change, or after one second if it has none.
  ///
  /// @param run the run whose log the follower has read so far; 0 if it has read none
  /// @param after the number of the last change that the follower has read
  /// @param barrier 0 for an ordinary poll. Otherwise the voter answers at once and repeats this
  ///   number, which proves to the follower that the answer is not older than the question
  record Follow(long run, long after, long barrier) implements WatchMessage {}

  /// The answer to a [Follow].
  ///
  /// @param run the voter's run
  /// @param first the number of the first change in `changes`. It is higher than the follower asked
  ///   for if the log has already dropped the changes in between
  /// @param changes consecutive changes, the oldest first; may be empty
  /// @param end the number of the last change in the log
  /// @param gaps the partitions for which the log may lack changes, because the voter's replica is
  ///   damaged or was never complete
  /// @param epoch the epoch of the voter's map
  /// @param barrier the barrier of the question
  /// @param earlier the earlier runs whose log this run continues; empty if the question named this
  ///   run
  /// @param settledMillis all that the voter accepted longer ago than this is on all voters. Empty
  ///   without a barrier, or while one of the voter's replicas is not fully replicated
  record Changes(
      long run,
      long first,
      List<HeldKey> changes,
      long end,
      List<Integer> gaps,
      long epoch,
      long barrier,
      List<EarlierRun> earlier,
      OptionalLong settledMillis)
      implements WatchMessage {}
}
