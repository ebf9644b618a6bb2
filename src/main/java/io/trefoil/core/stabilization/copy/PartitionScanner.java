package io.trefoil.core.stabilization.copy;

import io.trefoil.core.machine.Event;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.StoredRegister;
import io.trefoil.core.model.table.Selection;
import io.trefoil.core.register.protocol.LocalReplicas;
import io.trefoil.core.stabilization.protocol.StabilizationTurn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads this node's replicas part by part, and draws the request ids under which the disk answers.
public final class PartitionScanner {

  private final int partBytes;
  private final LocalReplicas local;
  private final Map<Long, Reading> readings = new LinkedHashMap<>();
  private long requestIds;

  /// Receives the parts.
  public interface Listener {

    /// A part was read.
    ///
    /// @param last whether it is the partition's last part
    void read(List<StoredRegister> registers, boolean last, StabilizationTurn turn);
  }

  private record Reading(int partition, Listener listener, Consumer<StabilizationTurn> damaged) {}

  /// @param partBytes the approximate size of a part
  public PartitionScanner(int partBytes, LocalReplicas local) {
    this.local = local;
    this.partBytes = partBytes;
  }

  /// A request id that was never used before.
  public long requestId() {
    return ++requestIds;
  }

  /// Reads the first part of a selection, or tells that the replica is damaged.
  public void read(
      Selection.InPartition selection,
      Listener listener,
      Consumer<StabilizationTurn> damaged,
      StabilizationTurn turn) {
    long requestId = requestId();
    readings.put(requestId, new Reading(selection.partition(), listener, damaged));
    turn.scan(requestId, selection, partBytes);
  }

  /// The disk delivered a part.
  public void scanned(
      long requestId, List<StoredRegister> registers, boolean last, StabilizationTurn turn) {
    Reading reading = readings.remove(requestId);
    if (reading != null) {
      reading.listener().read(registers, last, turn);
    }
  }

  /// The disk could not read a part.
  public void unreadable(long requestId, StabilizationTurn turn) {
    Reading reading = readings.remove(requestId);
    if (reading != null) {
      if (local.damage(reading.partition())) {
        turn.announce(new Event.ReplicaDamaged(reading.partition()));
      }
      reading.damaged().accept(turn);
    }
  }

  /// The last key of a part, behind which the next one begins.
  public static Optional<Key> lastKey(List<StoredRegister> registers) {
    return registers.isEmpty() ? Optional.empty() : Optional.of(registers.getLast().key());
  }
}
