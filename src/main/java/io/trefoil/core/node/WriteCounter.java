package io.trefoil.core.node;

import io.trefoil.core.map.protocol.MapWrite;

/// Counts the writes that a store holds. Council members remember each node's count. If a node
/// returns with a lower count, its disk has been rolled back, for example from a snapshot, and it
/// must not vote (`Rule.REFUSE_OLD_DISKS`).
///
/// A process can run on such a disk for a while before the council has checked it. If its writes
/// were counted, it could soon reach the remembered count and hide the rollback. So the writes of a
/// run are counted only once they include [MapWrite.Confirmed].
public final class WriteCounter {

  private long held;
  private long counted;
  private boolean isConfirmed;

  /// A counter for one run of a process.
  ///
  /// @param counted the count when the process started
  public WriteCounter(long counted) {
    this.held = counted;
    this.counted = counted;
  }

  /// Records that the store holds one more write.
  public void add(Write write) {
    held += write.isCounted() ? 1 : 0;
    isConfirmed |= write instanceof Write.OfMap(MapWrite.Confirmed _);
    counted = isConfirmed ? held : counted;
  }

  /// The count, which the host must store atomically with the writes.
  public long counted() {
    return counted;
  }
}
