package io.trefoil.core.watch.client;

import io.trefoil.core.watch.protocol.WatchMessage.Changes;

/// A voter sends only the changes of this node's [Interests]. So for new interests, the part of its
/// log that was read already is read again: a *backfill*. It leads from [Idle] through [Requested]
/// and [Reading] back to [Idle].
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
