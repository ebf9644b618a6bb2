package io.trefoil.simulation.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.model.table.WatchedKeys;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Request;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.DataLossGuard;
import io.trefoil.simulation.hardware.VirtualClock;
import io.trefoil.simulation.invariant.Invariants;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.Host;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Watchers list their keys once, and miss nothing, while nodes are restarted under load. They
/// change their node now and then, and whenever it stops. Each key is written only a few times, so
/// no later write hides a missed change.
@Tag("simulation")
@Tag("slow")
class RollingRestartTest {

  private static final Duration SOON = Duration.ofSeconds(60);

  private final List<Mirror> mirrors = new ArrayList<>();
  private Cluster cluster;
  private boolean isLoaded = true;
  private int writes;

  @ParameterizedTest
  @CsvSource({
    "3, true, false",
    "3, false, false",
    "3, true, true",
    "5, true, false",
    "5, false, true"
  })
  void oneNodeAfterTheOther(int nodes, boolean isKilled, boolean waitsUntilStable) {
    cluster = Cluster.ready(WorldSettings.of(nodes, nodes));
    watch();

    for (int restart = 0; restart < 2 * nodes; restart++) {
      restart(restart % nodes, isKilled);
      if (waitsUntilStable) {
        awaitStable();
      }
    }

    assertListedOnce();
  }

  @ParameterizedTest
  @CsvSource({"1", "3"})
  void allNodesAtOnce(int nodes) {
    cluster = Cluster.ready(WorldSettings.of(1, nodes));
    watch();

    cluster.world.hosts().forEach(host -> cluster.crash(host.number()));
    cluster.world.startAll();
    cluster.run(Duration.ofSeconds(3));

    assertListedOnce();
  }

  /// In the end, most partitions have none or one of the voters that they had at first.
  @Test
  void nodesJoinAndLeaveBetweenRestarts() {
    cluster = new Cluster(WorldSettings.of(1, 5).withSeeds(3));
    cluster.world.startSeeds();
    awaitStable();
    watch();

    for (int host = 3; host < 5; host++) {
      cluster.world.start(cluster.world.host(host));
      awaitRenewal();
      restart(host - 2, true);
      cluster.world.apply(new Fault.ChangeStatus(host - 2, MemberStatus.LEAVING));
      awaitRenewal();
    }
    List.of(0, 3, 4).forEach(host -> restart(host, true));

    assertListedOnce();
  }

  @Test
  void aWatcherThatBeganWhileANodeWasDownReliesOnItLater() {
    cluster = Cluster.ready(WorldSettings.of(1, 3));
    cluster.crash(2);
    watch();
    cluster.world.startAll();
    awaitRenewal();

    List.of(0, 1, 2, 0).forEach(host -> restart(host, true));

    assertListedOnce();
  }

  private void watch() {
    for (String prefix : List.of("", "", "", "", "k1", "k2", "k12", "quiet")) {
      var checker = new ToldChanges(cluster.world, _ -> false);
      mirrors.add(new Mirror(cluster.world, cluster.history, new Random(mirrors.size()), checker));
      mirrors.getLast().connect(new WatchedKeys.WithPrefix(prefix));
    }
    write();
    cluster.run(Duration.ofSeconds(2));
  }

  private void write() {
    if (isLoaded) {
      Key key = new Key("k" + writes++ / 2);
      var operation =
          writes % 6 == 0
              ? Cluster.delete(key)
              : Cluster.put(key, "v" + writes, new Condition.Always());
      Host host = cluster.world.host(cluster.random.nextInt(cluster.world.hosts().size()));
      cluster.world.ask(host, Request.of(operation), _ -> {});
      cluster.world.after(Duration.ofMillis(25), this::write);
    }
  }

  private void restart(int host, boolean isKilled) {
    cluster.world.apply(isKilled ? new Fault.Crash(host) : new Fault.Stop(host, false));
    cluster.run(Duration.ofSeconds(3));
    cluster.world.apply(new Fault.Restart(host));
    cluster.await(SOON, "it is ready", () -> cluster.node(host).isReady());
  }

  private void awaitStable() {
    cluster.run(Duration.ofSeconds(1));
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
  }

  /// A stable cluster may still have keys that have been pending for five seconds.
  private void awaitRenewal() {
    awaitStable();
    cluster.run(Duration.ofSeconds(6));
  }

  private void assertListedOnce() {
    isLoaded = false;
    awaitStable();
    cluster.run(Duration.ofSeconds(10));
    var store = Invariants.records(cluster.world);
    long now = VirtualClock.trueMillis(cluster.world.nanos());
    for (Mirror mirror : mirrors) {
      assertEquals(1, mirror.beginnings());
      assertEquals(Optional.empty(), mirror.difference(store, now, 0));
    }
    assertEquals(List.of(), cluster.world.violations());
  }
}
