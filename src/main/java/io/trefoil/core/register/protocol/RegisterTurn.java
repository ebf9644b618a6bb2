package io.trefoil.core.register.protocol;

import io.trefoil.core.machine.Event;
import io.trefoil.core.machine.Now;
import io.trefoil.core.machine.Sink;
import io.trefoil.core.machine.Turn;
import io.trefoil.core.model.Check;

/// The [Turn] of the register machine. This class only binds the type parameters, because Java has
/// no type aliases.
public final class RegisterTurn extends Turn<RegisterMessage, RegisterAlarm, RegisterWrite> {

  public RegisterTurn(Now now, Sink<RegisterMessage, RegisterAlarm, RegisterWrite> out) {
    super(now, out);
  }

  /// Reports what a client's program or transaction has thrown, for the log. A defect there fails
  /// only that request, because the run has changed nothing.
  ///
  /// @throws Check.Broken if that is the defect, because it shows that the node's own state is
  ///   wrong
  public void programFailed(Throwable defect) {
    if (defect instanceof Check.Broken broken) {
      throw broken;
    }
    announce(new Event.ProgramFailed(defect));
  }
}
