package io.trefoil.core.snapshot.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;
import io.trefoil.core.model.table.ViewWrite;

/// The handling of one input by the snapshot machine. This class only binds the type parameters of
/// [Turn].
public final class SnapshotTurn extends Turn<SnapshotMessage, SnapshotAlarm, ViewWrite> {

  public SnapshotTurn(Now now, Sink<SnapshotMessage, SnapshotAlarm, ViewWrite> out) {
    super(now, out);
  }
}
