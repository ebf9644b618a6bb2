package io.trefoil.core.snapshot.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;

/// The handling of one input by the snapshot machine. This class only binds the type parameters of
/// [Turn].
public final class SnapshotTurn extends Turn<SnapshotMessage, SnapshotAlarm, SnapshotWrite> {

  public SnapshotTurn(Now now, Sink<SnapshotMessage, SnapshotAlarm, SnapshotWrite> out) {
    super(now, out);
  }
}
