package io.trefoil.core.watch.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;

/// The handling of one input by the watch machine. This class only binds the type parameters of
/// [Turn], because Java has no type aliases.
public final class WatchTurn extends Turn<WatchMessage, WatchAlarm, Void> {

  public WatchTurn(Now now, Sink<WatchMessage, WatchAlarm, Void> out) {
    super(now, out);
  }
}
