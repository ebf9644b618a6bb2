package io.trefoil.core.register.protocol;

import io.trefoil.core.model.IdempotencyRow;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.ring.RingPosition;
import java.util.Optional;

/// The checksums that stabilization keeps of this node's replicas, as counts and snapshots see
/// them. Replicas with equal checksums hold the same ballot for every key, so one can answer for
/// all.
public interface ReplicaChecksums {

  /// The most partitions of which one message tells, so that it fits into a packet.
  int MAX_IN_MESSAGE = 1 << 16;

  /// The state of a replica with all writes that have begun, durable or not. A view that is frozen
  /// in the same turn has exactly these writes.
  ///
  /// @param hash the sum of [#hashOf] over all its registers
  /// @param epoch the partition's epoch, which the hash depends on
  record Checksum(long hash, long epoch, KeyTotals totals) {}

  /// The checksum of a replica. It is empty if the replica is damaged, if this node does not vote
  /// for it, or if it has not been read since a crash.
  Optional<Checksum> checksum(int partition);

  /// Reports that the disk does not hold what a checksum says. All checksums are discarded, and all
  /// replicas are read and compared again.
  void distrustDisk();

  /// What a register adds to a [Checksum]. Idempotency rows add nothing, because each voter removes
  /// them at its own time.
  static long hashOf(Key key, Register register, long epoch) {
    return IdempotencyRow.isRow(key) ? 0 : register.copiedIn(epoch).hashAt(RingPosition.of(key));
  }
}
