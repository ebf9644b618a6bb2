package io.trefoil.runtime;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.trefoil.core.model.HiddenKeys;
import io.trefoil.core.model.Record;
import io.trefoil.core.node.Node;
import io.trefoil.core.operation.Consistency;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.view.ClusterView.LastBackup;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads [HiddenKeys#LAST_BACKUP], for the view of the cluster and for a metric. While the key has
/// no quorum, what was read last counts. Used on the node's event loop.
public final class BackupWatch {

  /// Short, because the view of the cluster waits for the read.
  private static final long READ_MILLIS = 500;

  private static final long UNKNOWN = -1;
  private static final long NONE = 0;

  private final Node node;
  private final RunningNode host;
  private final List<Runnable> waiting = new ArrayList<>();
  private volatile long finishedMillis = UNKNOWN;

  public BackupWatch(Node node, RunningNode host, MeterRegistry meters) {
    this.node = node;
    this.host = host;
    Gauge.builder("trefoil.last.backup.seconds", () -> Math.max(NONE, finishedMillis) / 1_000)
        .description("When the last backup of all keys finished; 0 if none is known")
        .register(meters);
  }

  /// Reads the key if the cluster serves keys, and then runs `then`.
  public void refresh(Runnable then) {
    if (!node.mayVote() || node.map().orElseThrow().restoreState().isClosed()) {
      then.run();
      return;
    }
    waiting.add(then);
    if (waiting.size() == 1) {
      var read = new Operation.Get(HiddenKeys.LAST_BACKUP, Consistency.LINEARIZABLE);
      host.execute(Request.of(read).within(READ_MILLIS), this::read);
    }
  }

  private void read(Outcome outcome) {
    if (outcome instanceof Outcome.Found(var record, _)) {
      finishedMillis =
          record
              .flatMap(Record::value)
              .filter(value -> value.bytes().length == Long.BYTES)
              .map(value -> ByteBuffer.wrap(value.bytes()).getLong())
              .orElse(NONE);
    }
    List<Runnable> due = List.copyOf(waiting);
    waiting.clear();
    due.forEach(Runnable::run);
  }

  /// The last backup; empty until the key has been read.
  Optional<LastBackup> lastBackup() {
    long nowMillis = System.currentTimeMillis() - node.clock().skewMillis();
    Optional<Long> finished = Optional.of(finishedMillis).filter(millis -> millis > NONE);
    return finishedMillis == UNKNOWN
        ? Optional.empty()
        : Optional.of(
            new LastBackup(
                finished.map(millis -> Instant.ofEpochMilli(millis).toString()),
                finished.map(millis -> Math.max(0, nowMillis - millis) / 1_000)));
  }
}
