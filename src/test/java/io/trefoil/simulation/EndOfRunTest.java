package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.core.register.protocol.RegisterSettings;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A run checks the replicas only when the cluster is at rest. Three nodes say that they are
/// stable.
class EndOfRunTest {

  private static final Key KEY = new Key("k");

  private final Simulation simulation = Simulation.of(SimulationSettings.of(1, 3, Scenario.CALM));
  private final World world = simulation.world();

  @BeforeEach
  void start() {
    world.startAll();
    world.run(Duration.ofSeconds(20));
  }

  @Test
  void theLastWriteReachesAllVotersBeforeTheEnd() {
    world.apply(new Fault.OneWay(0, 2));
    write(Cluster.put(KEY, "last", new Condition.Always()));
    world.apply(new Fault.Reconnect());
    assertTrue(DataLossGuard.isStable(world));

    simulation.awaitRest();

    assertEquals(List.of(), world.violations());
  }

  /// The disk is lost while the run waits for a tombstone to be forgotten.
  @Test
  void aLossThatShowsLateIsRepairedBeforeTheEnd() {
    write(Cluster.put(new Key("kept"), "v", new Condition.Always()));
    write(Cluster.put(KEY, "v", new Condition.Always()));
    write(Cluster.delete(KEY));
    NodeId lost = world.host(2).id();
    world.after(
        RegisterSettings.DEFAULT_COLLECT_AFTER.minusMillis(100),
        () -> world.apply(new Fault.Wipe(2)));

    simulation.awaitRest();

    assertNotEquals(lost, world.host(2).id());
    assertEquals(List.of(), world.violations());
  }

  private void write(Operation operation) {
    List<Outcome> outcomes = new ArrayList<>();
    world.ask(world.host(0), Request.of(operation), outcome -> outcome.ifPresent(outcomes::add));
    world.run(Duration.ofMillis(50));
    assertInstanceOf(Outcome.Done.class, outcomes.getFirst());
  }
}
