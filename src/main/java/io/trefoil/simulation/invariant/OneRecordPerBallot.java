package io.trefoil.simulation.invariant;

import io.trefoil.core.machine.Effect;
import io.trefoil.core.model.Ballot;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Register;
import io.trefoil.core.node.Alarm;
import io.trefoil.core.node.Envelope;
import io.trefoil.core.node.Write;
import io.trefoil.core.register.protocol.RegisterWrite;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Observer;
import io.trefoil.simulation.world.World;
import java.util.LinkedHashMap;
import java.util.Map;

/// All replicas that accept one ballot for a key accept the same record and dedup state.
final class OneRecordPerBallot implements Observer {

  private static final String RULE = "one record is accepted per ballot";

  private final World world;
  private final Map<Attempt, Register> accepted = new LinkedHashMap<>();

  private record Attempt(Key key, Ballot ballot) {}

  OneRecordPerBallot(World world) {
    this.world = world;
  }

  @Override
  public void emitted(Host host, Effect<Envelope, Alarm, Write> effect, long nanos) {
    if (effect instanceof Effect.Persist(_, Write.OfRegister(RegisterWrite write))) {
      for (RegisterWrite.Changed each : write.registers()) {
        check(host, each.key(), each.register().promising(each.register().accepted()));
      }
    }
  }

  private void check(Host host, Key key, Register register) {
    if (register.record().isEmpty()) {
      return;
    }
    Register first = accepted.putIfAbsent(new Attempt(key, register.accepted()), register);
    if (first != null && !first.equals(register)) {
      world.violated(RULE, host + ", key " + key + ": " + register + ", elsewhere " + first);
    }
  }
}
