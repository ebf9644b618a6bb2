package io.trefoil.core.stabilization.client;

import io.trefoil.core.pacing.Pacer;
import io.trefoil.core.pacing.WorkKind;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.stabilization.copy.PartitionScanner;
import io.trefoil.core.stabilization.copy.SyncTable;
import io.trefoil.core.stabilization.protocol.StabilizationAlarm.PaceDue;
import io.trefoil.core.stabilization.protocol.StabilizationSettings;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/// Erases *surplus* replicas, which belong to partitions that this node no longer votes for. A
/// replica is erased only with the council's permission, because the partition may still need its
/// data.
///
/// The disk has to read a replica to erase it, and clients' writes wait behind that. So a further
/// erasure starts only while those in progress add up to less than one page.
public final class SurplusEraser {

  private record Erasure(long bytes, long beganNanos) {}

  private final StabilizationSettings settings;
  private final LocalReplicas local;
  private final SyncTable table;
  private final PartitionScanner scanner;
  private final Pacer pacer;
  private final Queue<Integer> allowed = new ArrayDeque<>();

  /// The erasures that are not durable yet, by request id.
  private final Map<Long, Erasure> erasing = new LinkedHashMap<>();

  /// Creates an eraser that has no permission to erase anything yet.
  public SurplusEraser(
      StabilizationSettings settings,
      LocalReplicas local,
      SyncTable table,
      PartitionScanner scanner,
      Pacer pacer) {
    this.settings = settings;
    this.local = local;
    this.table = table;
    this.scanner = scanner;
    this.pacer = pacer;
  }

  /// Replaces the list of the partitions whose replicas may be erased. Partitions that this node
  /// votes for, or has no replica of, are ignored.
  public void allow(List<Integer> partitions) {
    allowed.clear();
    if (partitions.isEmpty()) {
      return;
    }
    BitSet held = local.held();
    partitions.stream()
        .filter(partition -> held.get(partition) && table.find(partition).isEmpty())
        .forEach(allowed::add);
  }

  /// Withdraws all permissions, because the new map may need the replicas again. The council has to
  /// repeat its permission.
  public void mapAdopted() {
    allowed.clear();
  }

  /// Notes that a write is durable. A request id that does not belong to an erasure is ignored.
  public void persisted(long requestId, StabilizationTurn turn) {
    Erasure done = erasing.remove(requestId);
    if (done != null) {
      pacer.worked(WorkKind.ERASURE, done.beganNanos, turn.now());
    }
  }

  /// The number of replicas that may be erased and are not gone yet.
  public int backlog() {
    return allowed.size() + erasing.size();
  }

  /// Starts as many erasures as the limits and the pacer allow. Called after every input.
  public void fill(StabilizationTurn turn) {
    while (!allowed.isEmpty()
        && hasRoom()
        && pacer.mayWork(WorkKind.ERASURE, new PaceDue(WorkKind.ERASURE), turn)) {
      long requestId = scanner.requestId();
      int partition = allowed.remove();
      erasing.put(requestId, new Erasure(local.bytes(partition), turn.nanos()));
      local.drop(partition, requestId);
    }
  }

  private boolean hasRoom() {
    return erasing.size() < settings.policy().sessions()
        && erasing.values().stream().mapToLong(Erasure::bytes).sum() < settings.pageBytes();
  }
}
