package io.trefoil.core.register;

import io.trefoil.core.MachineNetwork;
import io.trefoil.core.clock.FreezeDetector;
import io.trefoil.core.machine.Effect;
import io.trefoil.core.machine.Input;
import io.trefoil.core.machine.Now;
import io.trefoil.core.model.Address;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.register.protocol.RegisterAlarm;
import io.trefoil.core.register.protocol.RegisterMessage;
import io.trefoil.core.register.protocol.RegisterWrite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Register machines whose hosts give them what a node would: the pulse, and a detector of freezes.
abstract class PulsedNetwork
    extends MachineNetwork<RegisterMessage, RegisterAlarm, RegisterWrite, RegisterMachine> {

  PulsedNetwork(long seed) {
    super(seed);
  }

  abstract class PulsedHost extends Host {

    /// The detector of the process that runs here.
    FreezeDetector freezes;

    PulsedHost(NodeId id, Address address) {
      super(id, address);
    }

    @Override
    public void start() {
      freezes = new FreezeDetector();
      super.start();
      awaitPulse();
    }

    @Override
    public void take(Input<RegisterMessage, RegisterAlarm> input) {
      machine.ifPresent(_ -> observe());
      super.take(input);
    }

    /// What is asked at the instant of a thaw has waited.
    private void observe() {
      Now now = now();
      if (freezes.observe(now) > 0) {
        setTimer(Duration.ofMillis(1), _ -> caughtUp(now));
      }
    }

    private void caughtUp(Now thaw) {
      observe();
      freezes.caughtUp(thaw);
    }

    void awaitPulse() {
      setTimer(FreezeDetector.PULSE, this::pulse);
    }

    void pulse(long lateNanos) {
      RegisterMachine running = machine.orElseThrow();
      observe();
      awaitPulse();
      List<Effect<RegisterMessage, RegisterAlarm, RegisterWrite>> effects = new ArrayList<>();
      running.begin(now(), effects::add);
      running.pulse();
      performAll(effects);
    }
  }
}
