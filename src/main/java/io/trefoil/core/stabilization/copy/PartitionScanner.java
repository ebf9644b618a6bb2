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

/// Reads this node's replicas from disk, one part at a time, and passes each result to the code
/// that asked for it. It also issues all request ids of the stabilization machine.
public final class PartitionScanner {

  private final int partBytes;
  private final LocalReplicas local;
  private final Map<Long, Reading> readings = new LinkedHashMap<>();
  private long requestIds;

  /// Receives the result of one read.
  public interface Listener {

    /// Called when the disk has read a part.
    ///
    /// @param registers in the order of their keys
    /// @param last whether the selection ends with this part. If not, the listener must ask for the
    ///   next part itself
    void read(List<StoredRegister> registers, boolean last, StabilizationTurn turn);
  }

  private record Reading(int partition, Listener listener, Consumer<StabilizationTurn> damaged) {}

  /// @param partBytes the approximate size of one part
  public PartitionScanner(int partBytes, LocalReplicas local) {
    this.local = local;
    this.partBytes = partBytes;
  }

  /// A request id that has not been used in this run.
  public long requestId() {
    return ++requestIds;
  }

  /// Starts reading the first part of a selection. Exactly one of the callbacks is called, in a
  /// later turn.
  ///
  /// @param damaged called instead of `listener` if the data is unreadable
  public void read(
      Selection.InPartition selection,
      Listener listener,
      Consumer<StabilizationTurn> damaged,
      StabilizationTurn turn) {
    long requestId = requestId();
    readings.put(requestId, new Reading(selection.partition(), listener, damaged));
    turn.scan(requestId, selection, partBytes);
  }

  /// Passes a part that the disk has read to its listener.
  public void scanned(
      long requestId, List<StoredRegister> registers, boolean last, StabilizationTurn turn) {
    Reading reading = readings.remove(requestId);
    if (reading != null) {
      reading.listener().read(registers, last, turn);
    }
  }

  /// Handles a failed read: marks the replica as damaged, and tells the code that asked.
  public void unreadable(long requestId, StabilizationTurn turn) {
    Reading reading = readings.remove(requestId);
    if (reading != null) {
      if (local.damage(reading.partition())) {
        turn.announce(new Event.ReplicaDamaged(reading.partition()));
      }
      reading.damaged().accept(turn);
    }
  }

  /// The last key of a part, after which the next part begins; empty if the part is empty.
  public static Optional<Key> lastKey(List<StoredRegister> registers) {
    return registers.isEmpty() ? Optional.empty() : Optional.of(registers.getLast().key());
  }
}
