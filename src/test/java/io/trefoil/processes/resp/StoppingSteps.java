package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.client.Trefoil;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.resp.RawResp;
import java.io.IOException;

/// A node is stopped while a client's pipeline is never empty. No increment without a reply counts.
record StoppingSteps(RespCluster cluster) {

  private static final String INCREMENT = RawResp.encode("INCR stopping-counter");

  void run() throws IOException {
    ProcessHandle node = cluster.nodes().process(3);
    long done = 0;
    long unknown = 0;
    try (var client = new RawResp(cluster.nodes().respPort(3))) {
      client.expect("AUTH " + RespCluster.WRITER, "+OK");
      client.send(INCREMENT.repeat(500));
      for (String reply = client.read(); !reply.equals(RawResp.CLOSED); reply = client.read()) {
        assertTrue(reply.matches("(:|-NOTDONE|-UNKNOWN).*"), reply);
        unknown += reply.startsWith("-UNKNOWN") ? 1 : 0;
        if (reply.startsWith(":") && ++done == 1) {
          node.destroy();
        }
        sendUnlessClosed(client);
      }
    }
    node.onExit().join();
    cluster.nodes().restart(3);
    new ClusterObserver(cluster.nodes()::endpoints).awaitReady(3, true);
    try (Trefoil http = cluster.http()) {
      long counter = Long.parseLong(http.get("stopping-counter").orElseThrow().text());
      assertTrue(
          done <= counter && counter <= done + unknown,
          "counted %d, done %d, unknown %d".formatted(counter, done, unknown));
    }
  }

  private static void sendUnlessClosed(RawResp client) {
    try {
      client.send(INCREMENT);
    } catch (IOException _) {
      // Replies may still wait to be read.
    }
  }
}
