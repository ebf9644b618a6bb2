package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.HybridTimestamp;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Version;
import io.trefoil.core.register.protocol.OperationHistory;
import io.trefoil.core.register.protocol.OperationInfo;
import java.util.Optional;

/// The versions that one replica accepted in the last minute. With it a coordinator can tell a
/// write that never happened from one that happened and was overwritten. It is lost at a restart.
/// Every answer states how far back it reaches, as a duration, so that no clocks are compared.
public final class AcceptHistory {

  /// How long a version is remembered, in nanoseconds: a minute.
  static final long RETENTION_NANOS = 60_000_000_000L;

  /// About what one version takes: while the queue grows, it has room for three times its rows.
  private static final int ENTRY_BYTES = 250;

  // A row has a version, the ballot under which it was accepted, and the time in nanoseconds.
  private static final int BALLOT_WIDTH = 4;
  private static final int TIME = 2 * BALLOT_WIDTH;

  private final RowQueue entries = new RowQueue(BALLOT_WIDTH, TIME + 1);
  private final int capacity;
  private boolean forgotten;
  private long completeSinceNanos = Long.MIN_VALUE;

  /// @param forgetful whether an earlier run may have accepted versions that are missing here
  /// @param capacityBytes about how much memory it may take. When it is full, it reaches less far
  ///   back
  public AcceptHistory(boolean forgetful, long capacityBytes) {
    this.capacity = Math.toIntExact(capacityBytes / ENTRY_BYTES);
    this.forgotten = forgetful;
  }

  /// The run begins: the history is complete from now on.
  public void begin(Now now) {
    completeSinceNanos = now.nanos();
  }

  /// Remembers an accepted record by its version.
  public void remember(Version accepted, Ballot ballot, Now now) {
    forget(now);
    long[] row = new long[TIME + 1];
    write(accepted.ballot(), row, 0);
    write(ballot, row, BALLOT_WIDTH);
    row[TIME] = now.nanos();
    entries.add(row);
  }

  /// What is remembered of an operation.
  OperationHistory of(OperationInfo operationInfo, Now now) {
    forget(now);
    long[] version = new long[BALLOT_WIDTH];
    write(operationInfo.version().ballot(), version, 0);
    Optional<Ballot> accepted =
        entries.find(version).stream().map(row -> read(row, BALLOT_WIDTH)).reduce(Ballot::max);
    return new OperationHistory(accepted, spanMillis(now));
  }

  private long spanMillis(Now now) {
    return forgotten ? (now.nanos() - completeSinceNanos) / 1_000_000 : Long.MAX_VALUE;
  }

  private void forget(Now now) {
    while (entries.size() > capacity
        || entries.size() > 0 && entries.oldest(TIME) < now.nanos() - RETENTION_NANOS) {
      forgotten = true;
      completeSinceNanos = Math.max(completeSinceNanos, entries.oldest(TIME) + 1);
      entries.removeOldest();
    }
  }

  private static void write(Ballot ballot, long[] row, int at) {
    row[at] = ballot.epoch();
    row[at + 1] = ballot.at().bits();
    row[at + 2] = ballot.node().bits();
    row[at + 3] = ballot.draw();
  }

  private static Ballot read(long[] row, int at) {
    return new Ballot(
        row[at], new HybridTimestamp(row[at + 1]), new NodeId(row[at + 2]), row[at + 3]);
  }
}
