package io.trefoil.core.stabilization.client;

import io.trefoil.core.model.NodeId;
import io.trefoil.core.model.Peer;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.stabilization.copy.SyncState;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.BatchDue;
import io.trefoil.core.stabilization.protocol.StabilizationMessage;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.CompareMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.ComparedMany;
import io.trefoil.core.stabilization.protocol.StabilizationMessage.Fingerprint;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/// Compares the replicas that are waiting for a session, hundreds in one message, and takes the
/// equal ones out of the [WorkQueue]. After a restart or a move, most replicas are equal, so only a
/// few sessions remain.
///
/// This is only a shortcut. A partition keeps its place in the queue while its batch is under way,
/// so a lost message needs no repetition. Batches use only the checksums in memory, and are
/// therefore not paced.
///
/// An equal fingerprint proves the same as a session whose first comparison finds no difference:
/// everything that the source had when it answered was durable here when the batch was sent.
public final class BatchComparer {

  /// The minimum time between two rounds of batches, in which more partitions can gather.
  private static final Duration GATHERING = Duration.ofMillis(100);

  /// A batch that has had no answer for this long is forgotten in the next round.
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final long run;
  private final ClusterDirectory directory;
  private final SyncTable table;
  private final WorkQueue queue;
  private final SyncSessions sessions;
  private final Map<Long, Batch> unanswered = new LinkedHashMap<>();
  private boolean isGathering;

  /// @param states the replicas in the request, by partition
  /// @param sentNanos when their fingerprints were taken, on the monotonic clock
  private record Batch(NodeId source, Map<Integer, SyncState> states, long sentNanos) {}

  /// @param run the number of this node's run
  public BatchComparer(
      long run,
      ClusterDirectory directory,
      SyncTable table,
      WorkQueue queue,
      SyncSessions sessions) {
    this.run = run;
    this.directory = directory;
    this.table = table;
    this.queue = queue;
    this.sessions = sessions;
  }

  /// Sends the fingerprints of the partitions that have newly joined the queue to all voters with
  /// which a comparison is due. Called after every input, once the sessions have been opened.
  public void fill(StabilizationTurn turn) {
    if (isGathering || !queue.hasFresh()) {
      return;
    }
    isGathering = true;
    turn.wake(new BatchDue(), GATHERING);
    unanswered.values().removeIf(batch -> turn.nanos() - batch.sentNanos > TIMEOUT.toNanos());
    Map<NodeId, List<Fingerprint>> bySource = new TreeMap<>();
    for (int partition : queue.takeFresh()) {
      SyncState state = table.find(partition).orElseThrow();
      Optional<Fingerprint> fingerprint = table.fingerprintOf(state);
      if (fingerprint.isPresent() && !state.isSoleVoter()) {
        for (NodeId source : state.dueSources()) {
          bySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(fingerprint.get());
        }
      }
    }
    bySource.keySet().removeIf(source -> !directory.isReachable(source));
    bySource.forEach(
        (source, all) ->
            all.stream()
                .gather(Gatherers.windowFixed(StabilizationMessage.MAX_REPLICAS))
                .forEach(replicas -> send(source, replicas, turn)));
  }

  private void send(NodeId source, List<Fingerprint> replicas, StabilizationTurn turn) {
    Map<Integer, SyncState> states = new LinkedHashMap<>();
    replicas.forEach(
        each -> states.put(each.partition(), table.find(each.partition()).orElseThrow()));
    long number = sessions.nextNumber();
    unanswered.put(number, new Batch(source, states, turn.nanos()));
    turn.send(directory.peer(source), new CompareMany(number, run, replicas));
  }

  /// Allows the next round of batches.
  public void batchDue() {
    isGathering = false;
  }

  /// Records the replicas that the source has found equal, unless their epoch has changed since. An
  /// answer that no batch is waiting for is ignored.
  public void compared(Peer from, ComparedMany answer, StabilizationTurn turn) {
    Batch batch = unanswered.get(answer.number());
    if (batch == null || !batch.source.equals(from.id())) {
      return;
    }
    unanswered.remove(answer.number());
    for (int partition : answer.equal()) {
      SyncState state = batch.states.get(partition);
      if (state != null && table.isCurrent(state)) {
        sessions.foundEqual(state, batch.source, batch.sentNanos);
        sessions.synced(state, batch.source, answer.run(), turn);
      }
    }
  }
}
