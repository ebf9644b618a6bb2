package io.trefoil.simulation.members;

import io.trefoil.core.map.protocol.ClusterMap;
import io.trefoil.core.model.NodeId;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.Seeds;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Two members are evicted, and all others are replaced by nodes with other disks. Then the two
/// come back together. Each knows only the other one from its old map.
@Tag("simulation")
class ReturningMembersTest {

  private static final Duration LONG = Duration.ofMinutes(3);
  private static final List<Integer> AWAY = List.of(3, 4);

  static LongStream seeds() {
    return Seeds.some(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theyGetIntoTheMapAgain(long seed) {
    Cluster cluster = Cluster.ready(WorldSettings.of(seed, 5));
    for (int host : AWAY) {
      cluster.crash(host);
      cluster.await(LONG, "it is evicted", () -> !isIn(host, cluster));
    }
    for (int host = 0; host < 3; host++) {
      int other = (host + 1) % 3;
      NodeId before = cluster.world.host(host).id();
      cluster.world.apply(new Fault.Wipe(host));
      int replaced = host;
      cluster.await(
          LONG,
          "it is replaced",
          () ->
              !map(other, cluster).contains(before)
                  && isIn(replaced, cluster)
                  && DataLossGuard.isStable(cluster.world));
    }

    cluster.world.apply(new Fault.Split(List.of(List.of(0, 1, 2), AWAY)));
    AWAY.forEach(host -> cluster.world.start(cluster.world.host(host)));
    cluster.await(
        LONG, "they see each other", () -> cluster.isAlive(3, 4) && cluster.isAlive(4, 3));
    cluster.world.apply(new Fault.Reconnect());

    cluster.await(
        LONG,
        "they are ready",
        () -> AWAY.stream().allMatch(n -> isIn(n, cluster) && cluster.node(n).isReady()));
    cluster.assertClean();
  }

  /// All nodes were stopped, and the only seed stays away. The two others know each other's
  /// addresses from the map alone.
  @ParameterizedTest
  @MethodSource("seeds")
  void theyFindEachOtherWithoutTheOnlySeed(long seed) {
    WorldSettings usual = WorldSettings.of(seed, 3);
    Cluster cluster = Cluster.ready(usual.withSeeds(1));
    cluster.await(LONG, "it is stable", () -> DataLossGuard.isStable(cluster.world));
    List.of(0, 1, 2).forEach(cluster::crash);
    List.of(1, 2).forEach(host -> cluster.world.start(cluster.world.host(host)));

    cluster.await(
        Duration.ofSeconds(20),
        "they are ready",
        () -> cluster.node(1).isReady() && cluster.node(2).isReady());
    cluster.assertClean();
  }

  private static boolean isIn(int host, Cluster cluster) {
    NodeId id = cluster.world.host(host).id();
    return map(0, cluster).contains(id) || map(1, cluster).contains(id);
  }

  private static ClusterMap map(int host, Cluster cluster) {
    return cluster.node(host).map().orElse(cluster.node((host + 1) % 3).map().orElseThrow());
  }
}
