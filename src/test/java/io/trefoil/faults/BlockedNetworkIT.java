package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.SplitCluster;
import io.trefoil.processes.cluster.SplitNetwork;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With packaged processes: nodes that the network keeps from serving say so. The tests are skipped
/// on machines without network namespaces.
class BlockedNetworkIT {

  private static final List<Integer> ALL = List.of(1, 2, 3);
  private static final int PEER = 7400;
  private static final int REDIS = 6379;
  private static final String SKIP_REASON = SplitNetwork.skipReason();

  @TempDir private static Path folder;
  private static SplitCluster cluster;
  private static ClusterObserver observer;

  @BeforeAll
  static void start() throws IOException {
    if (SKIP_REASON.isEmpty()) {
      cluster =
          SplitCluster.start(
              List.of("elm", "fir", "oak"),
              folder,
              "trefoil.eviction-delay=1h",
              "trefoil.cluster.partitions=64",
              "trefoil.resp.port=" + REDIS);
      observer = new ClusterObserver(node -> cluster.endpoints(List.of(node)));
    }
  }

  @BeforeEach
  void theClusterIsWhole() {
    Assumptions.assumeTrue(SKIP_REASON.isEmpty(), SKIP_REASON);
    cluster.network().heal();
    ALL.forEach(node -> observer.awaitReady(node, true));
    observer.awaitStable(ALL);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /// Only the path from node 2 to node 1 keeps working. No client writes anything.
  @Test
  void pathsThatLoseTcpOrLargeSegmentsAreNamedUntilTheyWorkAgain() throws IOException {
    cluster.network().loseTcp(1, 2, PEER);
    cluster.network().loseLargePackets(3);

    for (int asked : List.of(1, 2)) {
      eventually(
          () ->
              assertEquals(
                  "TCP is blocked from node-1 to node-2 and node-3, from node-3 to node-1 and node-2, from node-2 to node-3",
                  observer.view(asked).at("/summary/message").asText().split(";")[0]));
    }
    eventually(() -> assertTrue(cluster.log(3).contains("TCP is blocked to node-1 at ")));
    assertFalse(cluster.log(2).contains("TCP is blocked to node-1"));
    assertTrue(metrics(1).contains("trefoil_peer_blocked{peer=\"node-2\",protocol=\"tcp\"} 1.0"));

    cluster.network().heal();

    for (int asked : ALL) {
      eventually(
          () -> {
            JsonNode view = observer.view(asked);
            assertEquals("[]", view.path("blocked").toString());
            assertEquals("ok", view.at("/summary/level").asText());
          });
    }
    eventually(
        () -> assertTrue(cluster.log(3).contains("TCP to node-1 no longer counts as blocked")));
    assertTrue(metrics(1).contains("trefoil_peer_blocked{peer=\"node-2\",protocol=\"tcp\"} 0.0"));
  }

  @Test
  void aNodeThatIsCutOffClosesItsRedisConnections() throws IOException {
    try (var client = new RawResp(new Socket(cluster.network().address(3), REDIS))) {
      client.expect("PING", "+PONG");

      cluster.network().split(List.of(1, 2), List.of(3));

      assertEquals(RawResp.CLOSED, client.read());
    }
    eventually(
        () -> assertTrue(cluster.log(3).contains("Connections of the Redis protocol are closed")));
  }

  private static void eventually(ThrowingRunnable assertion) {
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(assertion);
  }

  private static String metrics(int node) throws IOException {
    URI uri = URI.create("http://" + cluster.endpoints(List.of(node)) + "/q/metrics");
    try (var text = uri.toURL().openStream()) {
      return new String(text.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
