package io.trefoil.core.watch.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;
import io.trefoil.core.model.table.LogHead;

/// The handling of one input by the watch machine. This class only binds the type parameters of
/// [Turn], because Java has no type aliases.
public final class WatchTurn extends Turn<WatchMessage, WatchAlarm, LogHead> {

  public WatchTurn(Now now, Sink<WatchMessage, WatchAlarm, LogHead> out) {
    super(now, out);
  }
}
