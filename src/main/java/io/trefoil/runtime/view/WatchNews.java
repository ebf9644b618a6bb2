package io.trefoil.runtime.view;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.table.KeyChange;
import io.trefoil.core.operation.Outcome;
import java.util.List;
import java.util.Map;

/// What a watcher is told.
public sealed interface WatchNews {

  /// Every change is told from now on.
  ///
  /// @param isResumed whether nothing was missed since the watcher's position
  /// @param position where the watcher is now, for any node
  record Began(boolean isResumed, String position) implements WatchNews {}

  /// The watcher was told every change up to a position. This follows what a resumed watcher had
  /// missed, and comes again while only other keys change.
  record CaughtUp(String position) implements WatchNews {}

  /// Keys have changed.
  ///
  /// @param records what was read of the keys with a new value; empty if the watcher wants no
  ///   values
  /// @param position where the watcher is after these changes; empty text if more of them follow
  record Changed(List<KeyChange> changes, Map<Key, Record> records, String position)
      implements WatchNews {}

  /// Nothing more is told.
  record Failed(Outcome.Reason reason) implements WatchNews {}
}
