package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Command;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.NodeId;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Some links between nodes are cut. Others reach the steward, so everybody holds it alive.
@Tag("simulation")
class PartialSplitsTest {

  private static final int NODES = 5;

  /// With most links cut, the steward has no majority, and another member takes over. With one link
  /// cut, two members hold themselves for the steward, and agree all the same.
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void theMapChangesAlthoughTheStewardIsPartlyCutOff(int cuts) {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, NODES));
    List<Host> council = map(cluster, 0).council().stream().map(id -> host(cluster, id)).toList();
    Host steward = council.getFirst();
    for (Host other : council.subList(1, 1 + cuts)) {
      cluster.world.apply(new Fault.OneWay(steward.number(), other.number()));
      cluster.world.apply(new Fault.OneWay(other.number(), steward.number()));
    }
    cluster.run(Duration.ofSeconds(20));
    assertTrue(cluster.isAlive(council.get(1).number(), steward.number()));

    Host leaver = council.getLast();
    int asked = council.get(1).number();
    var command = new Command.Decommission(1, leaver.name());
    cluster.world.tell(cluster.world.host(asked), new Notice.Commanded(command));
    cluster.run(Duration.ofSeconds(40));

    ClusterMap map = map(cluster, asked);
    assertEquals(MemberStatus.LEAVING, map.member(leaver.id()).orElseThrow().status());
    assertTrue(map.epoch() < 10, () -> "too many maps: " + map.epoch());
    cluster.assertClean();
  }

  private static ClusterMap map(Cluster cluster, int host) {
    return cluster.node(host).map().orElseThrow();
  }

  private static Host host(Cluster cluster, NodeId id) {
    return cluster.world.hosts().stream().filter(h -> h.id().equals(id)).findFirst().orElseThrow();
  }
}
