package io.trefoil.simulation.invariant;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Event;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.World;

/// No program or transaction throws an exception. A node only logs such a defect, and the history
/// shows a request without effect, so nothing else would notice it.
record NoProgramFails(World world) implements Observer {

  @Override
  public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
    if (effect instanceof Effect.Announce<Envelope, Alarm, Write>(Event.ProgramFailed failed)) {
      world.violated("no program throws an exception", host + ": " + failed.defect());
    }
  }
}
