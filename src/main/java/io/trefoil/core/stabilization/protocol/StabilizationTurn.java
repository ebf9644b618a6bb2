package io.trefoil.core.stabilization.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;

/// The [Turn] of the stabilization machine. This class only binds the type parameters, because Java
/// has no type aliases.
public final class StabilizationTurn extends Turn<StabilizationMessage, StabilizationAlarm, Void> {

  public StabilizationTurn(Now now, Sink<StabilizationMessage, StabilizationAlarm, Void> out) {
    super(now, out);
  }
}
