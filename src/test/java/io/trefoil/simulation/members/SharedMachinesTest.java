package io.trefoil.simulation.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.ClusterVersion;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.NodeId;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Outcome;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.Host.Release;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Several nodes run on each of three machines.
@Tag("simulation")
class SharedMachinesTest {

  private static final Duration SOON = Duration.ofSeconds(90);

  @ParameterizedTest
  @CsvSource({"aabbc, THIS", "aabbc, EARLIER", "aaaaabbcc, THIS"})
  void everyKeyIsServedWithoutAMachine(String machines, Release last) {
    int nodes = machines.length();
    var cluster = new Cluster(WorldSettings.of(Seeds.any(), nodes));
    for (Host host : cluster.world.hosts()) {
      cluster.world.setMachine(host, "" + machines.charAt(host.number()));
    }
    cluster.world.setRelease(cluster.world.host(nodes - 1), last);
    cluster.world.startAll();
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    cluster.world.apply(new Fault.Install(nodes - 1, Release.THIS));
    cluster.run(Duration.ofSeconds(10));
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));

    ClusterMap map = cluster.node(0).map().orElseThrow();
    assertEquals(ClusterVersion.NEWEST, map.version());
    map.replicaSets().forEach(set -> assertEquals(3, machinesOf(set.old(), map)));
    for (int host = 0; machines.charAt(host) == 'a'; host++) {
      cluster.crash(host);
    }
    cluster.run(Duration.ofSeconds(20));
    for (int key = 0; key < 20; key++) {
      var put = Cluster.put(new Key("k" + key), "v", new Condition.Always());
      assertInstanceOf(Outcome.Done.class, cluster.ask(nodes - 1, put));
    }
    cluster.assertClean();
  }

  private static long machinesOf(List<NodeId> nodes, ClusterMap map) {
    return nodes.stream().map(node -> map.member(node).orElseThrow().machine()).distinct().count();
  }
}
