package io.trefoil.core.register.protocol;

import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;

/// The [Turn] of the register machine. This class only binds the type parameters, because Java has
/// no type aliases.
public final class RegisterTurn extends Turn<RegisterMessage, RegisterAlarm, RegisterWrite> {

  public RegisterTurn(Now now, Sink<RegisterMessage, RegisterAlarm, RegisterWrite> out) {
    super(now, out);
  }
}
