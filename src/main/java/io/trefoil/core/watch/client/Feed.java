package io.trefoil.core.watch.client;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchMessage.Wanted;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/// This node's subscription to the change log of one voter. It makes the requests, and tells from
/// the responses what a watcher can rely on. The [LogCursor] says how far the log has been read,
/// the [Backfill] for which [Interests], and the [BarrierProgress] how recently.
///
/// One poll is [#nextRequest], then [#follow] with the response, [#isUnread] for each change in it,
/// and [#advance]. If the voter restarts without its log, or the log drops changes before this node
/// has read them, the feed starts over at the oldest change that the voter still has.
final class Feed {

  final NodeId node;
  final LogCursor cursor = new LogCursor();
  final BarrierProgress barriers = new BarrierProgress();
  private final Interests interests;
  private Backfill backfill;

  /// The changes up to this offset are older than all watchers that rely on the log.
  private long neededAfter;

  /// [Backfill#neededAfter] of the next backfill; no limit if no interest waits for one.
  private long nextNeededAfter = Backfill.NO_LIMIT;

  /// The generation of the voter's filter, according to its latest response.
  private long generation;

  /// The partitions for which the log may lack changes, according to the voter's latest response.
  private BitSet gaps = new BitSet();

  /// The epoch of the voter's map in that response.
  private long epoch;

  /// The offsets of the changes in this log that still wait for a quorum.
  private final TreeSet<Long> open = new TreeSet<>();

  private long heardNanos;

  Feed(NodeId node, Interests interests, long nowNanos) {
    this.node = node;
    this.interests = interests;
    this.backfill = new Backfill.Idle(interests.version());
    this.heardNanos = nowNanos;
  }

  /// Notes that there is a new interest. It is requested as soon as no backfill is under way.
  void widen() {
    nextNeededAfter = Math.min(nextNeededAfter, Math.max(cursor.offset(), cursor.historyEnd()));
  }

  /// Whether the next request would begin a backfill.
  boolean isBackfillDue() {
    return backfill instanceof Backfill.Idle && nextNeededAfter != Backfill.NO_LIMIT;
  }

  /// Makes the next request for the voter, and begins a backfill if one is due.
  Follow nextRequest() {
    long covered = backfill.coveredVersion();
    if (isBackfillDue()) {
      long from = Math.min(cursor.lowWaterMark(), nextNeededAfter);
      backfill = new Backfill.Requested(covered, interests.version(), from, nextNeededAfter);
      nextNeededAfter = Backfill.NO_LIMIT;
    }
    checkInvariants();
    var wanted =
        new Wanted(
            interests.generation(),
            covered,
            backfill.requestedVersion(),
            backfill instanceof Backfill.Idle ? List.of() : interests.entriesAfter(covered),
            generation == interests.generation()
                ? Optional.empty()
                : Optional.of(interests.entriesAfter(0)));
    long from = Math.min(cursor.offset(), backfill.offset());
    return new Follow(cursor.run(), cursor.offset(), barriers.outstanding(), from, wanted);
  }

  /// These hold whatever the voter responds.
  private void checkInvariants() {
    Check.that(
        (nextNeededAfter == Backfill.NO_LIMIT)
            == (backfill.requestedVersion() == interests.version()),
        "each interest was requested, or waits for the next backfill");
    Check.that(open.isEmpty() || cursor.run() != 0, "a voter reports nothing before it responds");
  }

  /// Whether a response must be ignored: it is from an earlier run, or was made for fewer interests
  /// than the log has been read for.
  boolean isOutdated(Changes response) {
    return cursor.isOutdated(response)
        || response.version() != backfill.coveredVersion() && !backfill.isServedBy(response);
  }

  /// Whether a response is to the request that was sent last, as far as its interests go.
  boolean isAwaited(Changes response) {
    return response.version() == backfill.requestedVersion();
  }

  /// Whether a response is the first of a backfill.
  boolean beginsBackfill(Changes response) {
    return backfill instanceof Backfill.Requested && backfill.isServedBy(response);
  }

  /// Whether the log has dropped changes that the watchers of new interests need.
  boolean isTooLate(Changes response) {
    return backfill.isServedBy(response)
        && response.excerpt().from() > Math.max(backfill.offset(), backfill.neededAfter());
  }

  /// Whether a response reports a gap in a partition that had none before.
  boolean hasNewGap(Changes response) {
    return !response.gaps().stream().allMatch(gaps::get);
  }

  /// Takes all but the changes from a response, and returns whether the gaps of the log may have
  /// changed, so that [Coverage] must be computed again.
  boolean follow(Changes response, long nowNanos) {
    heardNanos = nowNanos;
    boolean goesOn = cursor.follow(response);
    if (!goesOn) {
      startOver(response);
    } else if (backfill.isServedBy(response)) {
      if (response.excerpt().from() > backfill.offset()) {
        cursor.forget(cursor.logId(), response.excerpt().from());
      }
      backfill = backfill.readUpTo(response.excerpt().from());
    }
    generation = response.generation();
    // A delayed response must not replace the gaps that a newer one has reported.
    if (response.epoch() < epoch) {
      return false;
    }
    BitSet before = gaps;
    gaps = new BitSet();
    response.gaps().forEach(gaps::set);
    boolean isSame = goesOn && epoch == response.epoch() && gaps.equals(before);
    epoch = response.epoch();
    return !isSame;
  }

  /// The log is read anew for the interests of the response. Only later ones need a backfill.
  private void startOver(Changes response) {
    barriers.reset();
    epoch = 0;
    open.clear();
    neededAfter = cursor.historyEnd();
    long requested = backfill.requestedVersion();
    backfill =
        isAwaited(response)
            ? new Backfill.Idle(requested)
            : new Backfill.Requested(response.version(), requested, cursor.offset(), neededAfter);
    nextNeededAfter = nextNeededAfter == Backfill.NO_LIMIT ? Backfill.NO_LIMIT : neededAfter;
  }

  /// Whether a change in a response must be read now. It need not if it was read before, or if the
  /// response was not made for its key, and so may lack other changes of that key.
  ///
  /// @param version the lowest version of the interests that contain its key
  boolean isUnread(long offset, long version, Changes response) {
    return version <= backfill.coveredVersion()
        ? offset > cursor.offset()
        : version <= response.version() && offset > backfill.offset();
  }

  /// Whether no watcher needs an unread change, because it was in the log before this node started
  /// to read it for its key, and lies before the marks of all resumed watchers.
  boolean isOld(long offset) {
    return offset <= (offset > cursor.offset() ? neededAfter : backfill.neededAfter());
  }

  /// Moves behind the changes of a response, and so perhaps past a barrier.
  ///
  /// @return whether [#passedFor] has changed for some interests
  boolean advance(Changes response) {
    long coveredBefore = backfill.coveredVersion();
    long passedBefore = barriers.passed();
    cursor.advance(response.excerpt().to());
    if (backfill.isServedBy(response)) {
      var read = backfill.readUpTo(response.excerpt().to());
      backfill = read.offset() < cursor.offset() ? read : new Backfill.Idle(response.version());
    }
    barriers.advance(response);
    checkInvariants();
    return backfill.coveredVersion() != coveredBefore || barriers.passed() != passedBefore;
  }

  /// Whether the log was read up to where it ended when the voter saw a barrier. A voter with a
  /// newer map than `knownEpoch` does not count: its partitions may have moved to voters that this
  /// node does not follow yet, and their changes would be missed.
  boolean hasPassed(long barrier, long knownEpoch) {
    return barriers.passed() >= barrier && epoch <= knownEpoch;
  }

  /// The latest barrier that was passed for the interests up to a version; 0 if there is none.
  long passedFor(long version) {
    return version <= backfill.coveredVersion() ? barriers.passed() : 0;
  }

  /// Notes that a resumed watcher relies on the changes after its mark, which may not be read yet.
  /// The log must [go on from][#goesOnFrom] that mark.
  void need(Mark mark, WatchedKeys keys) {
    neededAfter = Math.min(neededAfter, mark.after());
    if (!hasRead(keys)
        && backfill instanceof Backfill.Reading(long covered, long requested, long at, long needed)
        && mark.after() < needed) {
      backfill = new Backfill.Reading(covered, requested, at, mark.after());
    }
  }

  /// Whether the log has been read for an interest as far as for the earlier ones.
  boolean hasRead(WatchedKeys keys) {
    return interests.versionOf(keys) <= backfill.coveredVersion();
  }

  /// Whether the voter has begun to respond for an interest, so that the low-water mark holds.
  private boolean isReading(WatchedKeys keys) {
    return hasRead(keys)
        || backfill instanceof Backfill.Reading
            && interests.versionOf(keys) <= backfill.requestedVersion();
  }

  /// Whether the voter has not responded since a time on the monotonic clock.
  boolean isSilent(long sinceNanos) {
    return heardNanos < sinceNanos;
  }

  /// Whether the log may lack changes of a partition that the voter joined in epoch `since`. A
  /// voter with an older map does not know of its new replica yet, and so cannot report the gap.
  boolean hasGap(int partition, long since) {
    return gaps.get(partition) || epoch < since;
  }

  /// Whether this node knows or is reading every change of a watcher's keys after its mark, and the
  /// watcher had no gap before it. Gaps in single partitions are checked by [Coverage].
  boolean goesOnFrom(Mark mark, WatchedKeys keys) {
    return mark.isWhole()
        && cursor.contains(mark)
        && cursor.lowWaterMark() <= mark.after()
        && isReading(keys);
  }

  /// Whether the log goes on from a watcher's mark, and no later change was read for its keys.
  boolean isBefore(Mark mark, WatchedKeys keys) {
    return goesOnFrom(mark, keys)
        && (hasRead(keys) ? cursor.offset() : backfill.offset()) <= mark.after();
  }

  /// Whether this node has yet to reach a watcher's mark. That is the case if the mark names a run
  /// of the voter that this node has not heard of, or a change in this log that is not decided
  /// here, or if the log has not been read for the watcher's keys.
  boolean isBehind(Mark mark, WatchedKeys keys) {
    return mark.isWhole() && (cursor.run() < mark.run() || !hasRead(keys))
        || goesOnFrom(mark, keys) && decided() < mark.after();
  }

  /// The highest offset up to which no change of this log waits for a quorum.
  long decided() {
    return open.isEmpty() ? complete() : Math.min(complete(), open.first() - 1);
  }

  /// The highest offset up to which all changes that watchers need have been read.
  long complete() {
    return Math.min(cursor.offset(), Math.min(backfill.neededAfter(), nextNeededAfter));
  }

  /// Notes that a change waits for a quorum, which keeps [#decided] before it.
  void opened(long offset) {
    open.add(offset);
  }

  /// Notes that a change no longer waits.
  void closed(long offset) {
    open.remove(offset);
  }
}
