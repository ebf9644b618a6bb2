package io.trefoil.core.operation;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.Record;
import io.trefoil.core.model.table.KeyChange;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// What a node tells a watcher. A watch starts with [Began], and ends with [Failed] unless the
/// client ends it first. A position is an opaque text with which the watcher can resume at any
/// node.
public sealed interface WatchEvent {

  /// The watcher is told of every change from now on. This event comes again in the middle of a
  /// watch if the watcher must resync.
  ///
  /// @param isResumed true if the watcher misses nothing since the position that it came with. If
  ///   false, it may have missed changes, and should list the keys
  /// @param position where the watcher is now
  record Began(boolean isResumed, String position) implements WatchEvent {}

  /// Keys have changed. The changes of each key come in their order. A change that was soon
  /// followed by another may be left out, and a change may come twice.
  ///
  /// @param records the record of each put; empty if the watcher wants no values
  /// @param position where the watcher is after these changes; empty text if more of them follow
  record Changed(List<KeyChange> changes, Map<Key, Record> records, String position)
      implements WatchEvent {

    /// Changes without values.
    public Changed(List<KeyChange> changes, String position) {
      this(changes, Collections.emptyMap(), position);
    }
  }

  /// The watcher was told every change up to a position. This event follows the changes that a
  /// resumed watcher had missed, and comes again from time to time while only other keys change.
  record CaughtUp(String position) implements WatchEvent {}

  /// The watch has ended, and no event follows.
  record Failed(Outcome.Reason reason) implements WatchEvent {}
}
