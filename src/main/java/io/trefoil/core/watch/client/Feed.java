package io.trefoil.core.watch.client;

import io.trefoil.core.model.Check;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchMessage.Follow;
import io.trefoil.core.watch.protocol.WatchMessage.Wanted;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/// This node's progress in reading the change log of one voter. If the voter restarts without its
/// log, or the log drops changes before this node has read them, the feed starts over at the oldest
/// change that the voter still has.
///
/// The voter sends only the changes of this node's [Interests]. So for a new interest, the part of
/// the log that was read already is read again: a *catch-up*. The [State] says how far that is, and
/// [#checkInvariants] how the fields depend on it.
final class Feed {

  private static final long NONE = Long.MAX_VALUE;

  /// A catch-up leads through these states, and back to the first.
  private enum State {
    /// The log is read from [Feed#position] on, for the interests up to [Feed#known].
    FOLLOWING,

    /// The voter was asked for the interests up to [Feed#asked]. It has not told yet how far its
    /// log reaches back, so [Feed#start] does not hold for them.
    PROBING,

    /// The log is read again for these interests, from [Feed#caughtUpTo] to [Feed#position].
    CATCHING_UP
  }

  final NodeId node;
  private final Interests interests;
  private State state = State.FOLLOWING;

  /// The log has been read up to [#position] for the interests up to this version.
  private long known;

  /// The version of the latest interest that the voter was asked for.
  private long asked;

  /// During a catch-up: the number of the last change that was read for its interests.
  private long caughtUpTo;

  /// During a catch-up: its watchers need the changes after this number, so no mark passes it.
  /// Otherwise [#NONE].
  private long neededAfter = NONE;

  /// [#neededAfter] of the next catch-up; [#NONE] if no interest waits for one.
  private long nextNeededAfter = NONE;

  /// The generation of the voter's filter, according to its latest answer.
  private long generation;

  /// The voter's latest run; 0 until the voter has answered.
  private long run;

  /// The earlier runs whose log that run continues.
  private List<EarlierRun> earlier = List.of();

  /// Identifies the log in a [Place]: the run in which this node first read it.
  private long log;

  /// The number of the last change that was read.
  private long position;

  /// This node has read all changes after this number, and has forgotten none of them. So it can
  /// tell what a watcher has missed only if the watcher's mark is at least this number.
  private long start;

  /// Where the log ended when this node started to read it. The changes up to here are the log's
  /// history.
  private long history;

  /// The changes up to this number are older than all watchers that rely on the log.
  private long old;

  /// The partitions for which the log may lack changes, according to the voter's latest answer.
  private BitSet gaps = new BitSet();

  /// The epoch of the voter's map in that answer.
  private long epoch;

  /// The first barrier that this feed has waited for. An answer with a lower one belongs to a
  /// question from before this feed existed, and proves nothing.
  private long firstBarrier;

  /// The latest barrier that this feed was told to wait for.
  private long awaited;

  /// The latest barrier for which the log was read to its end.
  private long passed;

  /// [Changes#settledMillis] of the answer that passed that barrier.
  private OptionalLong settledMillis = OptionalLong.empty();

  /// The numbers of the changes in this log that still wait for a quorum.
  private final TreeSet<Long> open = new TreeSet<>();

  private long heardNanos;

  Feed(NodeId node, Interests interests, long nowNanos) {
    this.node = node;
    this.interests = interests;
    this.known = interests.version();
    this.asked = known;
    this.heardNanos = nowNanos;
  }

  /// These hold whatever the voter answers.
  private void checkInvariants() {
    boolean isFollowing = state == State.FOLLOWING;
    Check.that(isFollowing ? known == asked : known < asked, "a catch-up is for new interests");
    Check.that(isFollowing == (neededAfter == NONE), "only a catch-up holds the marks back");
    Check.that(
        nextNeededAfter == NONE ? asked == interests.version() : asked < interests.version(),
        "each interest was asked for, or waits for the next catch-up");
    Check.that(old <= history, "only the history of a log is old");
    Check.that(passed == 0 || firstBarrier <= passed, "earlier barriers prove nothing");
    Check.that(passed <= awaited, "only a barrier that was raised can be passed");
    Check.that(open.isEmpty() || run != 0, "a voter reports nothing before it has answered");
  }

  /// Whether an answer is from a run that has ended, and whose log a later run continues; or if it
  /// was made for fewer interests than the log has been read for.
  boolean isOutdated(Changes answer) {
    return EarlierRun.isContinued(earlier, answer.run(), 0)
        || answer.version() != known && !isCatchUp(answer);
  }

  private boolean isCatchUp(Changes answer) {
    return state != State.FOLLOWING && answer.version() == asked;
  }

  /// Whether an answer is to the question that was sent last, as far as its interests go.
  boolean isAwaited(Changes answer) {
    return answer.version() == asked;
  }

  /// Whether an answer is the first of a catch-up.
  boolean beginsCatchUp(Changes answer) {
    return isCatchUp(answer) && state == State.PROBING;
  }

  /// Whether the log has dropped changes that the watchers of new interests need.
  boolean isTooLate(Changes answer) {
    return isCatchUp(answer) && answer.excerpt().from() > Math.max(caughtUpTo, neededAfter);
  }

  /// Notes that there is a new interest. The next question that can will ask for it.
  void widen() {
    nextNeededAfter = Math.min(nextNeededAfter, Math.max(position, history));
  }

  /// Whether the next question would begin a catch-up.
  boolean canCatchUp() {
    return state == State.FOLLOWING && nextNeededAfter != NONE;
  }

  /// Whether an answer continues the log without a gap: it is from the same log, and skips no
  /// change.
  boolean goesOnWith(Changes answer) {
    return isSameLog(answer) && answer.first() <= position + 1;
  }

  private boolean isSameLog(Changes answer) {
    return answer.run() == run || EarlierRun.isContinued(answer.earlier(), run, position);
  }

  /// Whether an answer reports a gap in a partition that had none before.
  boolean hasNewGap(Changes answer) {
    return !answer.gaps().stream().allMatch(gaps::get);
  }

  /// Takes the run, gaps and epoch from an answer. The caller reads the changes afterwards, and
  /// then calls [#advance].
  ///
  /// @return whether the gaps of the log may have changed, so that [Coverage] must be computed
  ///   again
  boolean follow(Changes answer, long nowNanos) {
    heardNanos = nowNanos;
    boolean goesOn = goesOnWith(answer);
    if (answer.run() != run) {
      log = isSameLog(answer) ? log : answer.run();
      run = answer.run();
      earlier = answer.earlier();
    }
    if (!goesOn) {
      start = answer.first() - 1;
      position = start;
      history = answer.end();
      old = history;
      passed = 0;
      epoch = 0;
      open.clear();
      if (isAwaited(answer)) {
        endCatchUp();
      } else {
        beginCatchUp(start, old);
      }
      nextNeededAfter = nextNeededAfter == NONE ? NONE : old;
    } else if (isCatchUp(answer)) {
      state = State.CATCHING_UP;
      if (answer.excerpt().from() > caughtUpTo) {
        caughtUpTo = answer.excerpt().from();
        start = Math.max(start, caughtUpTo);
      }
    }
    generation = answer.generation();
    // A delayed answer must not replace the gaps that a newer answer has reported.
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

  private void beginCatchUp(long from, long needed) {
    state = State.PROBING;
    caughtUpTo = from;
    neededAfter = needed;
  }

  private void endCatchUp() {
    state = State.FOLLOWING;
    known = asked;
    neededAfter = NONE;
  }

  /// Makes the next question carry a barrier.
  ///
  /// @return whether the caller must send that question now. If false, an earlier barrier is still
  ///   open. The voter answers that one at once, and the question after it carries the new barrier
  boolean await(long barrier) {
    boolean isIdle = passed == awaited;
    firstBarrier = firstBarrier == 0 ? barrier : firstBarrier;
    awaited = barrier;
    return isIdle;
  }

  /// Whether the log was read up to where it ended when the voter saw a barrier. A voter with a
  /// newer map than `knownEpoch` does not count: its partitions may have moved to voters that this
  /// node does not follow yet, and their changes would be missed.
  boolean hasPassed(long barrier, long knownEpoch) {
    return passed >= barrier && epoch <= knownEpoch;
  }

  /// The latest barrier that was passed for the interests up to a version; 0 if there is none.
  long passedFor(long version) {
    return version <= known ? passed : 0;
  }

  /// Whether all that the voter had accepted some time before it saw the last passed barrier is on
  /// all voters.
  ///
  /// @param millis how long before
  boolean isSettled(long millis) {
    return settledMillis.orElse(Long.MAX_VALUE) <= millis;
  }

  /// Makes the next question for the voter, and begins a catch-up if one is due. The question
  /// carries the awaited barrier until that is passed.
  Follow nextQuestion() {
    if (canCatchUp()) {
      asked = interests.version();
      beginCatchUp(Math.min(start, nextNeededAfter), nextNeededAfter);
      nextNeededAfter = NONE;
    }
    checkInvariants();
    var wanted =
        new Wanted(
            interests.generation(),
            known,
            asked,
            state == State.FOLLOWING ? List.of() : interests.entriesAfter(known),
            generation == interests.generation()
                ? Optional.empty()
                : Optional.of(interests.entriesAfter(0)));
    long from = state == State.FOLLOWING ? position : Math.min(position, caughtUpTo);
    return new Follow(run, position, passed == awaited ? 0 : awaited, from, wanted);
  }

  /// Whether a change in an answer must be read now. It need not if it was read before, or if the
  /// answer was not made for its key, and so may lack other changes of that key.
  ///
  /// @param version the lowest version of the interests that contain its key
  boolean isUnread(long number, long version, Changes answer) {
    return version <= known
        ? number > position
        : version <= answer.version() && number > caughtUpTo;
  }

  /// Moves behind the changes of an answer, and so perhaps past a barrier.
  ///
  /// @return whether [#passedFor] has changed for some interests
  boolean advance(Changes answer) {
    long knownBefore = known;
    long passedBefore = passed;
    position = Math.max(position, answer.excerpt().to());
    if (isCatchUp(answer)) {
      caughtUpTo = Math.max(caughtUpTo, answer.excerpt().to());
      if (caughtUpTo >= position) {
        endCatchUp();
      }
    }
    if (answer.excerpt().to() >= answer.end()
        && answer.barrier() >= Math.max(firstBarrier, passed)
        && answer.barrier() <= awaited) {
      passed = answer.barrier();
      settledMillis = answer.settledMillis();
    }
    checkInvariants();
    return known != knownBefore || passed != passedBefore;
  }

  /// Notes that this node has dropped a change from its memory. A watcher whose mark is before that
  /// change can no longer rely on this log.
  void forget(Place place) {
    if (place.run() == log) {
      start = Math.max(start, place.number());
    }
  }

  /// Whether this node has read the log from a change on, and has skipped and forgotten nothing.
  boolean isReadSince(Place place) {
    return place.run() == log && place.number() > start;
  }

  /// Whether no watcher needs an unread change, because it was in the log before this node started
  /// to read it for its key, and lies before the marks of all resumed watchers.
  boolean isOld(long number) {
    return number <= (number > position ? old : neededAfter);
  }

  /// Notes that a resumed watcher relies on the changes after its mark, which may not be read yet.
  void need(Mark mark, WatchedKeys keys) {
    old = Math.min(old, mark.after());
    if (!hasRead(keys)) {
      neededAfter = Math.min(neededAfter, mark.after());
    }
  }

  /// Whether the log has been read for an interest as far as for the earlier ones.
  boolean hasRead(WatchedKeys keys) {
    return interests.versionOf(keys) <= known;
  }

  /// Whether the voter has begun to answer for an interest, so that [#start] holds for it too.
  private boolean isReading(WatchedKeys keys) {
    return hasRead(keys) || state == State.CATCHING_UP && interests.versionOf(keys) <= asked;
  }

  /// Whether the voter has answered, and the log's history has been read.
  boolean isCaughtUp() {
    return run != 0 && position >= history;
  }

  /// Whether the voter has not answered since a time on the monotonic clock.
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
    return mark.isWhole() && contains(mark) && start <= mark.after() && isReading(keys);
  }

  /// Whether the log goes on from a watcher's mark, and no later change was read for its keys.
  boolean isBefore(Mark mark, WatchedKeys keys) {
    return goesOnFrom(mark, keys) && (hasRead(keys) ? position : caughtUpTo) <= mark.after();
  }

  private boolean contains(Mark mark) {
    return mark.run() == run || EarlierRun.isContinued(earlier, mark.run(), mark.after());
  }

  /// Whether this node has yet to reach a watcher's mark. That is the case if the mark names a run
  /// of the voter that this node has not heard of, or a change in this log that is not decided
  /// here, or if the log has not been read for the watcher's keys.
  boolean isBehind(Mark mark, WatchedKeys keys) {
    return mark.isWhole() && (run < mark.run() || !hasRead(keys))
        || goesOnFrom(mark, keys) && decided() < mark.after();
  }

  /// Translates a watcher's mark so that it can be compared with [Place]s, which name this log by
  /// [#log]. A mark within this log gets that number as its run. A mark outside of it keeps its
  /// run, or gets 0 if it would otherwise look like one within.
  Mark comparable(Mark mark) {
    long other = mark.run() == log ? 0 : mark.run();
    return new Mark(contains(mark) ? log : other, mark.after(), mark.isWhole());
  }

  /// The highest number up to which no change of this log waits for a quorum.
  long decided() {
    return open.isEmpty() ? complete() : Math.min(complete(), open.first() - 1);
  }

  /// The highest number up to which all changes that watchers need have been read.
  long complete() {
    return Math.min(position, Math.min(neededAfter, nextNeededAfter));
  }

  long run() {
    return run;
  }

  long log() {
    return log;
  }

  long position() {
    return position;
  }

  /// Notes that a change waits for a quorum, which keeps [#decided] before it.
  void opened(long number) {
    open.add(number);
  }

  /// Notes that a change no longer waits.
  void closed(long number) {
    open.remove(number);
  }
}
