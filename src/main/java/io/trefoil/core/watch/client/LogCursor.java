package io.trefoil.core.watch.client;

import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.watch.client.OpenChanges.Place;
import io.trefoil.core.watch.protocol.WatchMessage.Changes;
import io.trefoil.core.watch.protocol.WatchPosition.Mark;
import java.util.List;

/// Which change log of a voter this node reads, and how far. The number of a change in its log is
/// its *offset*. Each boot of the voter is a new *run*, which usually continues the same log.
final class LogCursor {

  /// The voter's latest run; 0 until the voter has responded.
  private long run;

  /// The earlier runs whose log that run continues.
  private List<EarlierRun> earlierRuns = List.of();

  /// Identifies the log in a [Place]: the run in which this node first read it.
  private long logId;

  /// The offset of the last change that was read.
  private long offset;

  /// This node has read all changes after this offset, and has forgotten none of them. So it can
  /// tell what a watcher has missed only if the watcher's mark is at least this offset.
  private long lowWaterMark;

  /// Where the log ended when this node started to read it.
  private long historyEnd;

  /// Whether a response is from a run that has ended, and whose log a later run continues.
  boolean isOutdated(Changes response) {
    return EarlierRun.isContinued(earlierRuns, response.run(), 0);
  }

  /// Whether a response is from the same log, and skips no change.
  boolean goesOnWith(Changes response) {
    return isSameLog(response) && response.first() <= offset + 1;
  }

  private boolean isSameLog(Changes response) {
    return response.run() == run || EarlierRun.isContinued(response.earlier(), run, offset);
  }

  /// Turns to the log of a response. If that skips changes, starts over there and returns false.
  boolean follow(Changes response) {
    boolean goesOn = goesOnWith(response);
    if (response.run() != run) {
      logId = isSameLog(response) ? logId : response.run();
      run = response.run();
      earlierRuns = response.earlier();
    }
    if (!goesOn) {
      lowWaterMark = response.first() - 1;
      offset = lowWaterMark;
      historyEnd = response.end();
    }
    return goesOn;
  }

  void advance(long to) {
    offset = Math.max(offset, to);
  }

  /// Notes that this node has dropped a change from its memory, or can no longer read it. A watcher
  /// whose mark is before that change can no longer rely on this log.
  void forget(long log, long change) {
    if (log == logId) {
      lowWaterMark = Math.max(lowWaterMark, change);
    }
  }

  /// Whether this node has read the log from a change on, and has skipped and forgotten nothing.
  boolean isReadSince(Place place) {
    return place.run() == logId && place.number() > lowWaterMark;
  }

  /// Whether the voter has responded, and the log has been read up to [#historyEnd].
  boolean isCaughtUp() {
    return run != 0 && offset >= historyEnd;
  }

  /// Whether a mark lies in this log.
  boolean contains(Mark mark) {
    return mark.run() == run || EarlierRun.isContinued(earlierRuns, mark.run(), mark.after());
  }

  /// Translates a watcher's mark so that it can be compared with [Place]s, which name this log by
  /// [#logId]. A mark within this log gets that number as its run. A mark outside of it keeps its
  /// run, or gets 0 if it would otherwise look like one within.
  Mark comparable(Mark mark) {
    long other = mark.run() == logId ? 0 : mark.run();
    return new Mark(contains(mark) ? logId : other, mark.after(), mark.isWhole());
  }

  long run() {
    return run;
  }

  long logId() {
    return logId;
  }

  long offset() {
    return offset;
  }

  long lowWaterMark() {
    return lowWaterMark;
  }

  long historyEnd() {
    return historyEnd;
  }
}
