package io.trefoil.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.client.Trefoil;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each fault is what it says, and a client works through all of them. */
@Timeout(1800)
class TrefoilClusterTest {
  /** On a busy machine, a write can be in doubt for longer than the usual minute. */
  @RegisterExtension
  static TrefoilCluster cluster =
      TrefoilCluster.of(3).withSetting("trefoil.idempotency-time", "5m");

  /** Each node is frozen once, so that the client's own is among them. */
  @Test
  void sumsAreExactThroughAKillFreezesAndARollingRestart() throws Exception {
    try (Trefoil other =
            Trefoil.builder().endpoints(cluster.endpoints()).timeout(cluster.timeout()).build();
        CountingThreads threads = new CountingThreads(cluster.client(), other)) {
      threads.report("start");
      threads.report("no fault");
      cluster.node(1).kill();
      assertThrows(ConnectException.class, () -> status(cluster.node(1), 0));
      assertThrows(IllegalStateException.class, cluster.node(1)::pause);
      threads.awaitProgress();
      cluster.node(1).restart();
      threads.report("kill");
      for (TrefoilNode node : cluster.nodes()) {
        node.pause();
        threads.awaitProgress();
        assertThrows(SocketTimeoutException.class, () -> status(node, 300));
        node.resume();
        assertEquals(200, status(node, 0));
      }
      threads.report("freezes");
      cluster.nodes().forEach(TrefoilNode::restart);
      threads.report("rolling restart");

      long rounds = threads.finish();
      assertEquals(rounds, threads.added());
      assertEquals(rounds, threads.updated());
    }
  }

  @Test
  void everyNodeSpeaksTheRedisProtocol() throws IOException {
    for (TrefoilNode node : cluster.nodes()) {
      URI url = URI.create(node.redisUrl());
      try (Socket socket = new Socket(url.getHost(), url.getPort())) {
        socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.UTF_8));
        byte[] reply = socket.getInputStream().readNBytes(7);
        assertEquals("+PONG\r\n", new String(reply, StandardCharsets.UTF_8));
      }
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
