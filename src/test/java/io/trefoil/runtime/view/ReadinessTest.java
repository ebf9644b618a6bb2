package io.trefoil.runtime.view;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.core.machine.Notice;
import io.trefoil.core.model.NodeId;
import io.trefoil.runtime.NodeStatus;
import io.trefoil.runtime.TestCluster;
import io.trefoil.runtime.health.LoopCheck;
import io.trefoil.runtime.health.RingStabilizationCheck;
import io.trefoil.runtime.health.SocketsCheck;
import io.trefoil.runtime.settings.TrefoilSettings.Engine;
import io.trefoil.simulation.Cluster;
import io.trefoil.simulation.world.WorldSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the health checks answer. A node is unready only for a problem of its own, which it names.
/// The tests mostly wait, so they do it at the same time.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ReadinessTest {

  /// Longer than the lease, and longer than it takes to declare a silent node dead.
  private static final Duration LONG = Duration.ofSeconds(13);

  private static final Duration STEP = Duration.ofMillis(20);

  /// Runs in virtual time, because in real time a stall of one survivor makes the other unready.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anotherNodesEndMakesNobodyUnready(boolean isAnnounced) {
    Cluster cluster = Cluster.ready(WorldSettings.of(1, 3));
    if (isAnnounced) {
      cluster.world.tell(cluster.world.host(2), new Notice.Restarting(Duration.ofMinutes(1)));
      cluster.run(STEP);
    }
    cluster.crash(2);

    for (long step = 0; step < LONG.dividedBy(STEP); step++) {
      cluster.run(STEP);
      for (int host : List.of(0, 1)) {
        Readiness readiness = Readiness.of(cluster.node(host), Optional.empty());
        assertTrue(readiness.ready(), readiness::reason);
      }
    }
  }

  @Test
  void theHealthChecksOfTheOthersStayUpAfterANodesEnd(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();
      cluster.stop("c");

      await()
          .during(LONG)
          .atMost(WaitLimit.MAX_WAIT)
          .until(() -> check(cluster, "a") == Status.UP && check(cluster, "b") == Status.UP);
    }
  }

  @Test
  void aNodeLeftAloneSaysWhyItIsUnreadyAndStaysLive(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();
      cluster.stop("b");
      cluster.stop("c");
      await().atMost(WaitLimit.MAX_WAIT).until(() -> check(cluster, "a") == Status.DOWN);

      Readiness readiness = cluster.facade("a").readiness();
      assertTrue(
          readiness.reason().startsWith("The node has no lease")
              || readiness.reason().startsWith("The node is isolated"),
          readiness::reason);
      assertEquals(Status.UP, new LoopCheck(cluster.statuses.get("a")).call().getStatus());
      assertEquals(Status.UP, new SocketsCheck(cluster.statuses.get("a")).call().getStatus());
    }
  }

  @Test
  void aNodeWhoseNameIsTakenSaysSo(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a", "b", "c")) {
      cluster.startAll();
      cluster.stop("c");
      cluster.rename("c", "a");
      cluster.start("c");

      String reason = "another member has its name";
      await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(() -> cluster.facade("c").readiness().reason().contains(reason));
    }
  }

  @Test
  void aReadyNodeTellsWhatStandsBehindIt(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a")) {
      cluster.startAll();
      HealthCheckResponse told = new RingStabilizationCheck(cluster.statuses.get("a")).call();

      assertEquals("ring-stabilization", told.getName());
      var data = told.getData().orElseThrow();
      assertEquals(1L, data.get("epoch"));
      assertEquals(0L, data.get("partitionsToCopy"));
      assertEquals(0L, data.get("bytesLeft"));
      assertEquals(0L, data.get("diskUsePercent"));
      assertEquals(true, data.get("lease"));
      assertTrue(
          data.keySet().containsAll(List.of("reason", "bytesCopied")), () -> data.toString());
    }
  }

  @Test
  void whatIsHereTellsHowMuchIsMissing() {
    assertEquals(OptionalLong.of(1_000), Readiness.bytesLeft(10, 5, 500));
    assertEquals(OptionalLong.of(2), Readiness.bytesLeft(1, 2, 3), "rounded");
    assertEquals(OptionalLong.empty(), Readiness.bytesLeft(10, 0, 0));
  }

  @Test
  void aDrainingNodeIsUnreadyForThatWhateverIsReportedLater(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = new TestCluster(Engine.MEMORY, folder, "a")) {
      cluster.startAll();
      NodeStatus status = cluster.statuses.get("a");
      Readiness before = status.readiness();
      status.startDraining();
      status.setReadiness(before);
      HealthCheckResponse told = new RingStabilizationCheck(status).call();

      assertEquals(Status.DOWN, told.getStatus());
      assertEquals(true, told.getData().orElseThrow().get("draining"));
      assertTrue(told.getData().orElseThrow().get("reason").toString().contains("draining"));
      assertEquals(Status.UP, new LoopCheck(status).call().getStatus());
    }
  }

  @Test
  void aNodeWhoseStorageFailsIsNeitherReadyNorLiveAndSaysWhich() {
    NodeStatus status = new NodeStatus();
    status.setBound(NodeId.NONE);
    status.fail("The store cannot be written: no space left");

    for (HealthCheckResponse told :
        List.of(new RingStabilizationCheck(status).call(), new LoopCheck(status).call())) {
      assertEquals(Status.DOWN, told.getStatus());
      assertEquals(
          "The store cannot be written: no space left", told.getData().orElseThrow().get("reason"));
    }
  }

  private static Status check(TestCluster cluster, String node) {
    return new RingStabilizationCheck(cluster.statuses.get(node)).call().getStatus();
  }
}
