package io.trefoil.simulation.invariant;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.World;

/// A register's promise is never below its accepted ballot, and neither ever decreases.
final class PromisesAreKept implements Observer {

  private static final String RULE = "promises are kept";

  private final World world;

  PromisesAreKept(World world) {
    this.world = world;
  }

  @Override
  public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
    if (effect instanceof Effect.Persist(_, Write.OfRegister(RegisterWrite write))) {
      for (RegisterWrite.Changed each : write.registers()) {
        check(host, each.key(), host.disk().latest(each.partition(), each.key()), each.register());
      }
    }
  }

  private void check(Host host, Key key, Register before, Register next) {
    if (next.accepted().above(next.promised())) {
      violated(host, key, "accepted " + next.accepted() + " above its promise " + next.promised());
    }
    if (before.promised().above(next.promised())) {
      violated(
          host, key, "takes back its promise " + before.promised() + " for " + next.promised());
    }
    if (before.accepted().above(next.accepted())) {
      violated(host, key, "accepts " + next.accepted() + " after " + before.accepted());
    }
    if (before.accepted().equals(next.accepted()) && !before.record().equals(next.record())) {
      violated(host, key, "changes the record that it accepted under " + before.accepted());
    }
  }

  private void violated(Host host, Key key, String what) {
    world.violated(RULE, host + ", key " + key + ", " + what);
  }
}
