package io.trefoil.core.watch.protocol;

import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The messages by which nodes follow each other's changes.
public sealed interface WatchMessage {

  /// A long poll for the next changes in a voter's log. The voter answers shortly after it has a
  /// change that the follower wants, or after one second if it has none.
  ///
  /// @param run the run whose log the follower has read so far; 0 if it has read none
  /// @param after the number of the last change that the follower has read
  /// @param barrier 0 for an ordinary poll. Otherwise the voter answers at once and repeats this
  ///   number, which proves to the follower that the answer is not older than the question
  /// @param from at most `after`. The follower also wants the changes after this number for the
  ///   keys that [Wanted#added] names, because it has skipped them so far
  record Follow(long run, long after, long barrier, long from, Wanted wanted)
      implements WatchMessage {}

  /// The keys that a follower wants, as entries for a [KeyFilter]. The voter keeps the filter, so
  /// most questions carry no entry.
  ///
  /// @param generation identifies the filter; above 0
  /// @param known the version of the filter for which the follower has read the log
  /// @param version the version that the follower wants now; at least `known`
  /// @param added the entries between these two versions
  /// @param all all entries, if the voter may lack the filter
  record Wanted(
      long generation,
      long known,
      long version,
      List<Integer> added,
      Optional<List<Integer>> all) {}

  /// The changes that a follower wants from a part of a log.
  ///
  /// @param from the voter has looked at the changes after this number. It is higher than
  ///   [Follow#from] if the log has already dropped the changes in between
  /// @param to the voter has looked at the changes up to this number
  /// @param numbers the number of each of the `changes`, ascending
  /// @param bytes the memory of all changes in this part that lie after [Follow#after], wanted or
  ///   not. It tells the follower how fast the log drops its old changes
  record Excerpt(long from, long to, List<Long> numbers, List<HeldKey> changes, long bytes) {}

  /// The answer to a [Follow].
  ///
  /// @param run the voter's run
  /// @param first from this number on, the excerpt has the changes of all wanted keys, not only of
  ///   the added ones. It is higher than the follower asked for if the log has already dropped the
  ///   changes in between
  /// @param generation of the voter's filter; 0 if it has none, and so sends all changes
  /// @param version the version of the question's filter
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
      Excerpt excerpt,
      long generation,
      long version,
      long end,
      List<Integer> gaps,
      long epoch,
      long barrier,
      List<EarlierRun> earlier,
      OptionalLong settledMillis)
      implements WatchMessage {}
}
