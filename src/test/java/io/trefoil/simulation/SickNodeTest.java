package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.simulation.workload.SickNodeProbe;
import io.trefoil.simulation.world.WorldSettings;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each node takes its turn, so the sick one is the proposer of the shared key in one of the runs.
@Tag("simulation")
class SickNodeTest {
  @ParameterizedTest
  @EnumSource
  void clientsAtTheOtherNodesMakeProgress(SickNodeProbe.Sickness sickness) {
    long seed = Seeds.any();
    for (int sick = 0; sick < 3; sick++) {
      Cluster cluster = Cluster.ready(WorldSettings.of(seed, 3));
      var probe = new SickNodeProbe(cluster.world, sick, sickness);
      cluster.run(SickNodeProbe.DURATION);
      assertEquals(Optional.empty(), probe.check());
    }
  }
}
