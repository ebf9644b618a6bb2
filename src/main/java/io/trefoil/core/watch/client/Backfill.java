package io.trefoil.core.watch.client;

import io.trefoil.core.watch.protocol.WatchMessage.Changes;

/// A voter sends only the changes of this node's [Interests]. So for new interests, the part of its
/// log that was read already is read again: a *backfill*. It leads from [Idle] through [Requested]
/// and [Reading] back to [Idle].
///
/// Until a slower replica has caught up for the new key, these rules keep a watcher from relying on
/// a log that nobody has read for it:
///
/// - A response counts only for the keys that were in the filter when it was made.
/// - No mark passes the place where the log was when the key was added. If the log has dropped
///   changes since then, it has a gap.
/// - A resumed watcher keeps its own mark, and no watcher is renewed.
///
/// A change that was read for one watched key or prefix is not read again for another, or it could
/// take the place of a newer one. Changes from before a watch hold no mark back and cause no
/// rewrite, unless a resuming watcher may have missed them.
sealed interface Backfill {

  /// An offset after all changes, which therefore limits nothing.
  long NO_LIMIT = Long.MAX_VALUE;

  /// The log has been read up to the [LogCursor] for the interests up to this version.
  long coveredVersion();

  /// The version of the latest interest that was requested from the voter.
  default long requestedVersion() {
    return coveredVersion();
  }

  /// The offset of the last change that was read for the new interests.
  default long offset() {
    return NO_LIMIT;
  }

  /// The watchers of the new interests need the changes after this offset, so no mark passes it.
  default long neededAfter() {
    return NO_LIMIT;
  }

  /// The log has been read equally far for all interests that were requested.
  record Idle(long coveredVersion) implements Backfill {}

  /// The voter has not told yet how far its log reaches back, so [LogCursor#lowWaterMark] does not
  /// hold for the new interests.
  record Requested(long coveredVersion, long requestedVersion, long offset, long neededAfter)
      implements Backfill {}

  /// The log is read again for the new interests, until `offset` reaches the [LogCursor].
  record Reading(long coveredVersion, long requestedVersion, long offset, long neededAfter)
      implements Backfill {}

  /// Whether a backfill is under way, and a response was made for its interests.
  default boolean isServedBy(Changes response) {
    return !(this instanceof Idle) && response.version() == requestedVersion();
  }

  /// The same backfill, read at least up to an offset.
  default Reading readUpTo(long to) {
    return new Reading(coveredVersion(), requestedVersion(), Math.max(offset(), to), neededAfter());
  }
}
