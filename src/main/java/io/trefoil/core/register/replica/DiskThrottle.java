package io.trefoil.core.register.replica;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Value;
import io.trefoil.core.register.protocol.ClusterDirectory;
import io.trefoil.core.ring.Quorum;
import io.trefoil.core.ring.ReplicaSet;

/// Decides whether a replica whose disk is nearly full stores a new value.
///
/// An exhausted disk leaves new values to the other voters. If no quorum has space, coordinators
/// refuse new values, and what still arrives is needed to read or delete a key, or makes room. So
/// the disk takes it, unless it is critical, but slowly enough that the next measurement comes in
/// time. Tombstones and expired values are never refused, because they lead to free space.
public final class DiskThrottle {

  /// An exhausted disk takes 8 MB of values in a second at most.
  private static final long NANOS_PER_BYTE = 125;

  private final ClusterDirectory directory;
  private Notice.DiskMeasured disk = new Notice.DiskMeasured(0, false);
  private long nextValueNanos = Long.MIN_VALUE;

  public DiskThrottle(ClusterDirectory directory) {
    this.directory = directory;
  }

  /// Sets how full the disk is.
  public void measured(Notice.DiskMeasured measured) {
    disk = measured;
  }

  boolean refusesValues(int partition, long nanos) {
    return disk.isCritical()
        || disk.isExhausted()
            && (nanos < nextValueNanos
                || directory.replicaSet(partition).filter(this::hasSpace).isPresent());
  }

  private boolean hasSpace(ReplicaSet set) {
    return Quorum.isMet(set, set.where(n -> directory.isReachable(n) && !directory.isFull(n)));
  }

  /// Counts a stored value against the rate, which allows a burst of one largest value.
  void charge(long bytes, long nanos) {
    if (disk.isExhausted()) {
      long burstNanos = Value.MAX_BYTES * NANOS_PER_BYTE;
      nextValueNanos = Math.max(nextValueNanos, nanos - burstNanos) + bytes * NANOS_PER_BYTE;
    }
  }
}
