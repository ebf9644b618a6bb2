package io.trefoil.api.proxy;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trefoil.Programs;
import io.trefoil.WaitLimit;
import io.trefoil.api.proxy.RunningProxy.Kind;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The HAProxy configurations of the manual close the connections to a node that is frozen by
/// SIGSTOP, and take the next ones to another node.
class FrozenNodeIT {

  /// So many connections raise the ids that node 1 gives above those of the other nodes.
  private static final int MARK = 200;

  private static RunningCluster cluster;

  @TempDir private Path folder;

  @BeforeAll
  static void start(@TempDir Path nodes) throws IOException {
    Programs.require("haproxy", Kind.HAPROXY.program().isPresent());
    cluster =
        RunningCluster.start(
            3, nodes, "trefoil.cluster.partitions=64", "trefoil.eviction-delay=1h");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void aRedisClientMovesOn() throws IOException {
    String example = RunningProxy.documented(Kind.HAPROXY, "guides/redis.md");
    for (int node = 1; node <= 3; node++) {
      example =
          example.replace(
              ":%d check port %d".formatted(6378 + node, 8079 + node),
              ":%d check port %d".formatted(cluster.respPort(node), httpPort(node)));
    }
    for (int i = 0; i < MARK; i++) {
      try (var direct = new RawResp(cluster.respPort(1))) {
        direct.ask("PING");
      }
    }
    try (var proxy = new RunningProxy(Kind.HAPROXY, example, folder);
        RawResp client = await().until(() -> atNodeOne(proxy), Optional::isPresent).orElseThrow()) {
      cluster.signal(1, "STOP");
      try {
        assertEquals(RawResp.CLOSED, ask(client, "GET a"));
        await()
            .until(
                () -> {
                  try (var again = new RawResp(proxy.port())) {
                    return ask(again, "SET a 1").equals("+OK");
                  }
                });
      } finally {
        cluster.signal(1, "CONT");
      }
    }
  }

  /// The timeouts of the configuration are raised, so that only the health check can end the wait.
  @Test
  void aWatcherMovesOn() throws IOException {
    String example =
        RunningProxy.documented(Kind.HAPROXY, "operations/proxies.md").replace("65s", "1d");
    for (int node = 1; node <= 3; node++) {
      example = example.replace("10.0.0." + node + ":8080", "127.0.0.1:" + httpPort(node));
    }
    try (var proxy = new RunningProxy(Kind.HAPROXY, example, folder)) {
      HttpURLConnection watch = watch(proxy);
      int node = cluster.number(watch.getHeaderField("Trefoil-Coordinator"));
      cluster.signal(node, "STOP");
      try {
        awaitEnd(watch);
        watch(proxy).disconnect();
      } finally {
        cluster.signal(node, "CONT");
      }
    }
  }

  private static int httpPort(int node) {
    return URI.create(cluster.endpoints(node)).getPort();
  }

  private static Optional<RawResp> atNodeOne(RunningProxy proxy) throws IOException {
    var client = new RawResp(proxy.port());
    String id = ask(client, "CLIENT ID");
    if (id.startsWith(":") && Long.parseLong(id.substring(1)) > MARK) {
      return Optional.of(client);
    }
    client.close();
    return Optional.empty();
  }

  /// HAProxy may close a connection with a reset.
  private static String ask(RawResp client, String command) throws IOException {
    try {
      return client.ask(command);
    } catch (SocketException _) {
      return RawResp.CLOSED;
    }
  }

  private static HttpURLConnection watch(RunningProxy proxy) {
    return await()
        .ignoreException(SocketException.class)
        .until(
            () -> {
              URI uri = URI.create(proxy.url() + "/v1/watch?key=a");
              var watch = (HttpURLConnection) uri.toURL().openConnection();
              watch.setReadTimeout((int) WaitLimit.MAX_WAIT.toMillis());
              return Optional.of(watch.getResponseCode())
                  .filter(code -> code == 200)
                  .map(_ -> watch);
            },
            Optional::isPresent)
        .orElseThrow();
  }

  private static void awaitEnd(HttpURLConnection watch) throws SocketTimeoutException {
    try (InputStream events = watch.getInputStream()) {
      events.readAllBytes();
    } catch (SocketTimeoutException stillOpen) {
      throw stillOpen;
    } catch (IOException _) {
      // The stream was cut off.
    }
  }
}
