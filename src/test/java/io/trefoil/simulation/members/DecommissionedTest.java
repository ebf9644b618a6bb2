package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Event;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that has left after a decommission starts again.
@Tag("simulation")
class DecommissionedTest {

  private static final Duration LONG = Duration.ofMinutes(3);
  private static final int OUT = 3;

  /// A node that was dead at its decommission cannot know of it.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itStaysOutUntilItIsRecommissioned(boolean wasDead) {
    Cluster cluster = withOneOut(wasDead);
    startAndWait(cluster);
    List.of(0, 1, 2, OUT).forEach(cluster::crash);
    cluster.world.startAll();
    cluster.run(Duration.ofMinutes(1));
    assertFalse(map(cluster).contains(cluster.node(OUT).id()));
    assertFalse(cluster.node(OUT).isReady());
    assertTrue(cluster.node(0).maps().summary().isStableIn(map(cluster).epoch()));

    recommission(cluster);
    awaitBack(cluster);
  }

  /// As the chart does before it starts a pod on the volume of before.
  @Test
  void itMayBeRecommissionedBeforeItStarts() {
    Cluster cluster = withOneOut(false);
    recommission(cluster);
    cluster.world.startAll();
    awaitBack(cluster);
  }

  @Test
  void aNewNodeMayHaveItsName() {
    Cluster cluster = withOneOut(false);
    cluster.world.apply(new Fault.Wipe(OUT));
    cluster.world.startAll();
    awaitBack(cluster);
  }

  private static Cluster withOneOut(boolean wasDead) {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 4));
    cluster.await(LONG, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    NodeId id = cluster.node(OUT).id();
    if (wasDead) {
      cluster.crash(OUT);
    }
    cluster.world.apply(new Fault.ChangeStatus(OUT, MemberStatus.LEAVING));
    cluster.await(LONG, "it holds nothing", () -> !map(cluster).hasVote(id));
    if (!wasDead) {
      cluster.world.apply(new Fault.Stop(OUT, true));
    }
    cluster.await(LONG, "it has left", () -> !map(cluster).contains(id));
    cluster.run(Duration.ofSeconds(10));
    return cluster;
  }

  private static void startAndWait(Cluster cluster) {
    cluster.world.startAll();
    cluster.run(Duration.ofMinutes(1));
    assertFalse(map(cluster).contains(cluster.node(OUT).id()));
    assertTrue(cluster.node(OUT).map().orElseThrow().isDecommissioned(cluster.node(OUT).id()));
  }

  private static void recommission(Cluster cluster) {
    cluster.said.clear();
    cluster.world.apply(new Fault.ChangeStatus(OUT, MemberStatus.ACTIVE));
    cluster.run(Duration.ofSeconds(10));
    assertEquals(
        List.of(Optional.empty()),
        cluster.said.stream()
            .filter(said -> said.event() instanceof Event.CommandAnswered)
            .map(said -> ((Event.CommandAnswered) said.event()).refusal())
            .toList());
  }

  private static void awaitBack(Cluster cluster) {
    cluster.await(
        LONG,
        "it has its share",
        () -> cluster.node(OUT).isReady() && map(cluster).hasVote(cluster.node(OUT).id()));
    assertEquals(List.of(), map(cluster).decommissioned());
    cluster.assertClean();
  }

  private static ClusterMap map(Cluster cluster) {
    return cluster.node(0).map().orElseThrow();
  }
}
