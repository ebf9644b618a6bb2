package io.trefoil.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.MemberStatus;
import io.trefoil.core.operation.Condition;
import io.trefoil.simulation.hardware.LinkQuality;
import io.trefoil.simulation.world.Fault;
import io.trefoil.simulation.world.WorldSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `stable` says what is true: for a script that asks only once, and within a bound.
@Tag("simulation")
class StableTest {

  private static final Duration SOON = Duration.ofSeconds(30);

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void healthyNodesStayStableWhileTheyAreUsedAndAPacketIsLostNowAndThen(long seed) {
    var cluster = Cluster.ready(WorldSettings.of(seed, 3));
    awaitStable(cluster);
    cluster.world.apply(new Fault.Links(LinkQuality.GOOD.losing(0.001)));
    for (int operation = 0; operation < 40 * 60; operation++) {
      var key = new Key("key-" + cluster.random.nextInt(100));
      var put = Cluster.put(key, "value " + operation, new Condition.Always());
      cluster.begin(cluster.random.nextInt(3), put, new ArrayList<>());
      cluster.run(Duration.ofMillis(25));
      assertTrue(DataLossGuard.isStable(cluster.world), "after operation " + operation);
    }
    assertEquals(0, cluster.world.violations().size());
  }

  /// Some of its replicas are not deleted yet, and its last report comes after the map without it.
  @ParameterizedTest
  @ValueSource(longs = {750, 1_000})
  void theLastReportOfAMemberThatLeftSaysNothing(long stopMillis) {
    var cluster = Cluster.ready(WorldSettings.of(Seeds.any(), 4).withSeeds(3));
    awaitStable(cluster);
    cluster.world.apply(new Fault.ChangeStatus(3, MemberStatus.LEAVING));
    cluster.await(SOON, "it votes for nothing", () -> !votes(cluster, 3));
    cluster.world.tell(cluster.world.host(3), new Notice.Leaving());
    cluster.run(Duration.ofMillis(stopMillis));
    cluster.crash(3);
    cluster.run(Duration.ofSeconds(2));
    assertTrue(DataLossGuard.isStable(cluster.world), () -> "" + cluster.node(0).maps().summary());
  }

  /// Every key, there is none, has its three replicas.
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void nothingIsMissingInAClusterThatWasJustFounded(long seed) {
    var cluster = new Cluster(WorldSettings.of(seed, 3));
    cluster.world.startAll();
    for (int moment = 0; moment < 200; moment++) {
      cluster.run(Duration.ofMillis(50));
      for (int host = 0; host < 3; host++) {
        assertEquals(0, cluster.node(host).maps().summary().underReplicated());
      }
    }
    assertTrue(DataLossGuard.isStable(cluster.world));
  }

  /// It cannot tell any more, whether it sits on the council or not.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeThatIsCutOffDoesNotCallTheClusterStable(boolean seated) {
    var cluster = Cluster.ready(WorldSettings.of(1, 7));
    awaitStable(cluster);
    var council = cluster.node(0).map().orElseThrow().council();
    int host = cluster.anyRunning(h -> council.contains(cluster.world.host(h).id()) == seated);
    cluster.world.apply(new Fault.Split(List.of(List.of(host))));
    cluster.run(Duration.ofSeconds(12));
    var maps = cluster.node(host).maps();
    assertFalse(maps.summary().isStableIn(maps.epoch()), () -> "" + maps.summary());
  }

  /// Others still hold the member alive, so membership alone does not notice.
  @Test
  void aStewardThatGetsNoReportsFromAMemberDoesNotCallTheClusterStable() {
    var cluster = Cluster.ready(WorldSettings.of(1, 5));
    awaitStable(cluster);
    var steward = cluster.node(0).maps().steward().orElseThrow();
    int host = cluster.anyRunning(h -> cluster.world.host(h).id().equals(steward));
    int member = (host + 1) % 5;
    cluster.world.apply(new Fault.OneWay(member, host));
    cluster.run(Duration.ofSeconds(12));
    var maps = cluster.node(host).maps();
    assertTrue(cluster.isAlive(host, member));
    assertFalse(maps.summary().isStableIn(maps.epoch()), () -> "" + maps.summary());
  }

  /// The voter compares its replicas, but the keys are still pending at the two others.
  @Test
  void aClusterIsStableSoonAfterAVoterThatCrashedIsBack() {
    missManyWrites(new Fault.Crash(2), new Fault.Restart(2));
  }

  /// The voter compares nothing. Only repairs bring it the keys.
  @Test
  void aClusterIsStableSoonAfterAVoterThatWasCutOffIsBack() {
    missManyWrites(new Fault.Split(List.of(List.of(2))), new Fault.Reconnect());
  }

  private static void missManyWrites(Fault away, Fault back) {
    var cluster = Cluster.ready(WorldSettings.of(1, 3));
    awaitStable(cluster);
    cluster.world.apply(away);
    for (int key = 0; key < 4_000; key++) {
      var put = Cluster.put(new Key("key-" + key), "value", new Condition.Always());
      cluster.begin(key % 2, put, new ArrayList<>());
      cluster.run(Duration.ofMillis(2));
    }
    cluster.run(Duration.ofSeconds(5));
    assertFalse(DataLossGuard.isStable(cluster.world));

    cluster.world.apply(back);

    cluster.await(
        Duration.ofSeconds(15), "it is stable", () -> DataLossGuard.isStable(cluster.world));
    cluster.assertClean();
  }

  private static boolean votes(Cluster cluster, int host) {
    var id = cluster.world.host(host).id();
    return cluster.node(0).map().orElseThrow().replicaSets().stream()
        .anyMatch(set -> set.contains(id));
  }

  private static void awaitStable(Cluster cluster) {
    cluster.await(SOON, "it is stable", () -> DataLossGuard.isStable(cluster.world));
  }
}
