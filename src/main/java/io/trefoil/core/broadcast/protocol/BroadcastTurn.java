package io.trefoil.core.broadcast.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;

/// The handling of one input by the broadcast machine.
public final class BroadcastTurn extends Turn<BroadcastMessage, BroadcastAlarm, Void> {

  public BroadcastTurn(Now now, Sink<BroadcastMessage, BroadcastAlarm, Void> out) {
    super(now, out);
  }
}
