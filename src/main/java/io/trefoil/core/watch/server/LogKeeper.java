package io.trefoil.core.watch.server;

import io.trefoil.core.model.table.EarlierRun;
import io.trefoil.core.model.table.HeldKey;
import io.trefoil.core.model.table.LogHead;
import io.trefoil.core.model.table.LogRow;
import io.trefoil.core.model.table.StoredLog;
import io.trefoil.core.register.protocol.ChangeRecorder;
import io.trefoil.core.watch.protocol.ReplicaStatus;
import io.trefoil.core.watch.protocol.WatchMemory;
import io.trefoil.core.watch.protocol.WatchSettings;
import io.trefoil.core.watch.protocol.WatchTurn;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Keeps this node's [ChangeLog] on disk while other nodes follow it, and continues it after a
/// restart (docs/internals/watch.md). To a follower, the restart then looks like a pause.
///
/// ## Why a continued log has no gap
///
/// Each change is stored in the same write as its register, from the write of a [LogHead] to the
/// write of [LogHead#NONE]. Writes become durable in order. So a log that is found at the start
/// ends with the last change of the registers, wherever the process was killed. What the node has
/// missed meanwhile is copied from other voters, and these copies are logged like any change.
///
/// A disk can still lose its last writes, or be replaced by an earlier copy. The next changes then
/// get numbers that followers already know. So each run has an id of its own, and tells followers
/// where it has continued the log of each [EarlierRun].
final class LogKeeper implements ChangeRecorder {

  /// How many earlier runs are remembered. A position from before that many restarts is too old.
  private static final int MAX_EARLIER = 16;

  /// The request id of all writes, because nobody waits for them.
  private static final long NOBODY_WAITS = 0;

  private final ReplicaStatus replicas;
  private final long maxBytes;
  private ChangeLog log;
  private long run;
  private List<EarlierRun> earlier = List.of();

  /// The number of the last change whose write has begun. The log gets it once it is durable.
  private long numbered;

  /// The number of the first change that was stored since the log has been on disk; 0 while it is
  /// not.
  private long storedFrom;

  /// The epoch of the map with which this run has continued a log; 0 if it has not. The replicas up
  /// to that epoch had been filled before the restart.
  private long continuedEpoch;

  /// The memory of the changes that were copied into those replicas before they were complete.
  private long missedBytes;

  LogKeeper(WatchSettings settings, ReplicaStatus replicas) {
    this.replicas = replicas;
    this.run = settings.run();
    this.maxBytes = settings.logBytes();
    this.log = new ChangeLog(maxBytes, 1);
  }

  /// Continues the log of the previous run. [#started] must follow before the first change.
  ///
  /// @param epoch the epoch of the map on disk
  void restore(StoredLog stored, long epoch) {
    LogHead head = stored.head();
    log = new ChangeLog(maxBytes, head.first());
    while (!stored.changes().isEmpty()) {
      log.add(stored.changes().remove(), true);
    }
    earlier =
        Stream.concat(head.earlier().stream(), Stream.of(new EarlierRun(head.run(), head.end())))
            .skip(Math.max(0, head.earlier().size() + 1 - MAX_EARLIER))
            .toList();
    numbered = head.end();
    storedFrom = head.first();
    continuedEpoch = epoch;
  }

  /// Notes on disk that this run continues the log, if it does.
  void started(WatchTurn turn) {
    if (isStored()) {
      turn.persist(NOBODY_WAITS, new LogHead(run, earlier, log.first(), numbered));
    }
  }

  /// Whether the log is on disk.
  boolean isStored() {
    return storedFrom != 0;
  }

  /// Begins or ends to keep the log on disk, unless that is the case already.
  void store(boolean isWanted, WatchTurn turn) {
    if (isWanted != isStored()) {
      storedFrom = isWanted ? numbered + 1 : 0;
      turn.persist(
          NOBODY_WAITS, isWanted ? new LogHead(run, earlier, storedFrom, numbered) : LogHead.NONE);
    }
  }

  @Override
  public boolean logsCopies(int partition) {
    return replicas.wasComplete(partition) || replicas.wasVoter(partition, continuedEpoch);
  }

  /// The partitions for which [#logsCopies] is false, so that the log may lack changes.
  List<Integer> gaps() {
    return replicas.neverComplete().stream()
        .filter(partition -> !replicas.wasVoter(partition, continuedEpoch))
        .toList();
  }

  @Override
  public Optional<LogRow> record(HeldKey change) {
    numbered++;
    if (!isStored()) {
      return Optional.empty();
    }
    long first = Math.max(Math.max(storedFrom, log.first()), numbered - LogHead.MAX_CHANGES + 1);
    return Optional.of(new LogRow(numbered, change, first));
  }

  /// Adds the oldest recorded change that has become durable.
  ///
  /// Followers recognize what a node has missed only while they remember it, and would have all
  /// other keys rewritten. So a node that has missed more than half a log gives its log up. It goes
  /// on like a node that found no log at its start: under another id, and with gaps until its
  /// replicas are complete.
  ///
  /// @param isMissed whether the change was copied into a replica that is not complete
  /// @param isFollowed whether other nodes follow the log
  void add(HeldKey change, boolean isMissed, boolean isFollowed, WatchTurn turn) {
    log.add(change, isFollowed);
    missedBytes += isMissed ? WatchMemory.bytesOf(change.key()) : 0;
    if (continuedEpoch != 0 && missedBytes > maxBytes / 2) {
      store(false, turn);
      continuedEpoch = 0;
      earlier = List.of();
      run++;
    }
  }

  /// The changes that are durable.
  ChangeLog log() {
    return log;
  }

  /// The id of this run.
  long run() {
    return run;
  }

  /// The earlier runs whose log this one continues, the oldest first.
  List<EarlierRun> earlier() {
    return earlier;
  }
}
