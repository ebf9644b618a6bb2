package io.trefoil.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each fault is what it says, and a client works through all of them. */
@Timeout(1800)
class TrefoilClusterTest {
  @RegisterExtension static TrefoilCluster cluster = TrefoilCluster.of(3);

  @Test
  void aPausedNodeIsSilentAndAKilledOneRefuses() throws IOException {
    cluster.client().put("order-17", "paid");
    TrefoilNode node = cluster.node(1);

    node.pause();
    assertThrows(SocketTimeoutException.class, () -> status(node, 1_000));
    node.resume();
    assertEquals(200, status(node, 0));
    node.kill();
    assertThrows(ConnectException.class, () -> status(node, 0));
    assertEquals(
        "node-1 is not running",
        assertThrows(IllegalStateException.class, node::pause).getMessage());

    assertEquals("paid", cluster.client().get("order-17").orElseThrow().text());
  }

  /** Each node is frozen once, so that the client's own is among them. */
  @Test
  void sumsAreExactThroughAKillFreezesAndARollingRestart() throws Exception {
    try (CountingThreads threads = new CountingThreads(cluster.client())) {
      threads.report("start");
      threads.report("no fault");
      cluster.node(1).kill();
      threads.awaitProgress();
      cluster.node(1).restart();
      threads.report("kill");
      for (TrefoilNode node : cluster.nodes()) {
        node.pause();
        threads.awaitProgress();
        node.resume();
      }
      threads.report("freezes");
      cluster.nodes().forEach(TrefoilNode::restart);
      threads.report("rolling restart");

      long rounds = threads.finish();
      assertEquals(rounds, threads.added());
      assertEquals(rounds, threads.updated());
    }
  }

  private static int status(TrefoilNode node, int millis) throws IOException {
    HttpURLConnection http =
        (HttpURLConnection)
            URI.create(node.endpoint() + "/q/health/started").toURL().openConnection();
    http.setReadTimeout(millis);
    try {
      return http.getResponseCode();
    } finally {
      http.disconnect();
    }
  }
}
