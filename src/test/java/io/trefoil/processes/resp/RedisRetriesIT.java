package io.trefoil.processes.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.Ports;
import io.trefoil.Programs;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.exceptions.JedisConnectionException;

/// Real libraries, with their default retries. The rate limit keeps their pipelines waiting, so
/// that each fault comes in the middle of one.
@Timeout(900)
class RedisRetriesIT {
  private static final String SLOW = "trefoil.limits.operations-per-second=200";

  /// That many commands take longer than a stopping node waits.
  private static final int LONG = 8_000;

  /// A pipeline that was sent again has replies of 2, or has failed as a whole.
  private static final String WITH_ERRORS = "1=\\d+ error=\\d+";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  /// Of the keys of the last pipeline of redis-py.
  private String prefix = "";

  @Test
  void redisPyCountsOnceThroughAStopAndAMissingQuorum() throws Exception {
    Path python = Programs.onPath("python-with-redis");
    try (var cluster = RunningCluster.start(3, folder, SLOW)) {
      Process client = count(python, cluster, 1, 2);
      cluster.stop(1);
      String output = outputOf(client);
      assertTrue(output.contains("Protocol Error") || output.matches(WITH_ERRORS), output);
      try (var other = new RawResp(cluster.respPort(3))) {
        await().until(() -> other.ask("GET " + prefix + 0), "1"::equals);
      }

      client = count(python, cluster, 2);
      cluster.stop(3);
      output = outputOf(client);
      assertTrue(output.matches(WITH_ERRORS), output);
    }
  }

  @Test
  void aPipelineOfJedisThatOutlastsAStopThrows() throws IOException {
    try (var cluster =
            RunningCluster.start(3, folder, SLOW, "trefoil.resp.timeout=" + WaitLimit.DEADLINE);
        var jedis =
            new Jedis("127.0.0.1", cluster.respPort(1), (int) WaitLimit.MAX_WAIT.toMillis());
        var other = new RawResp(cluster.respPort(2))) {
      Pipeline pipeline = jedis.pipelined();
      IntStream.range(0, LONG).forEach(i -> pipeline.set("k" + i, "v"));
      await().until(() -> other.ask("GET k100"), "v"::equals);

      cluster.process(1).destroy();

      assertThrows(JedisConnectionException.class, pipeline::sync);
    }
  }

  @Test
  void ioredisBehindTheManualsProxyCountsOnceThroughARollingRestart() throws Exception {
    Path haproxy = Path.of("/usr/sbin/haproxy");
    Programs.require("haproxy", Files.isExecutable(haproxy));
    String node = Programs.onPath("node").toString();
    Programs.require("ioredis", start(node, "-e", "require('ioredis')").waitFor() == 0);
    try (var cluster = RunningCluster.start(3, folder, "trefoil.shutdown-delay=5s")) {
      int port = Ports.free(1, 1);
      Process proxy = start("" + haproxy, "-q", "-f", "" + proxyOfManual(cluster, port));
      Process client = start(node, "src/test/resources/counting.cjs", "" + port);
      try {
        assertEquals("counting", client.inputReader().readLine());
        for (int number = 1; number <= 3; number++) {
          cluster.stop(number);
          cluster.restart(number);
          new ClusterObserver(cluster::endpoints).awaitReady(number, true);
          Thread.sleep(3_000); // The proxy needs two good checks.
        }
        client.getOutputStream().close();
        assertEquals(List.of("each counted once"), client.inputReader().lines().toList());
      } finally {
        client.destroyForcibly();
        proxy.destroyForcibly();
      }
    }
  }

  private Path proxyOfManual(RunningCluster cluster, int port) throws IOException {
    String manual = Files.readString(Path.of("docs/guides/redis.md"));
    String config =
        manual.split("```haproxy\n", -1)[1].split("```", -1)[0].replace(":6400", ":" + port);
    for (int node = 1; node <= 3; node++) {
      config =
          config.replace(
              "%d check port %d".formatted(6378 + node, 8079 + node),
              "%d check port %d"
                  .formatted(
                      cluster.respPort(node), URI.create(cluster.endpoints(node)).getPort()));
    }
    return Files.writeString(folder.resolve("haproxy.cfg"), config);
  }

  private static Process start(String... command) throws IOException {
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  /// Starts a client, and waits until its pipeline has begun to count. On a busy machine, a
  /// pipeline may time out before that.
  private Process count(Path python, RunningCluster cluster, int... nodes) throws Exception {
    Process client = tryToCount(python, cluster, nodes);
    while (!client.isAlive()) {
      String output = outputOf(client);
      assertTrue(output.matches("(1=\\d+ )?error=\\d+"), output);
      client = tryToCount(python, cluster, nodes);
    }
    return client;
  }

  private Process tryToCount(Path python, RunningCluster cluster, int... nodes) throws IOException {
    prefix += "k/";
    List<String> command =
        new ArrayList<>(List.of("" + python, "src/test/resources/counting.py", prefix, "" + LONG));
    for (int node : nodes) {
      command.add(Integer.toString(cluster.respPort(node)));
    }
    Process client = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var other = new RawResp(cluster.respPort(3))) {
      await()
          .until(
              () ->
                  !client.isAlive()
                      || other.ask("EXISTS " + prefix + "100 " + prefix + "200").matches(":[12]"));
    }
    return client;
  }

  private static String outputOf(Process client) throws Exception {
    String output = new String(client.getInputStream().readAllBytes(), UTF_8).strip();
    assertEquals(0, client.waitFor(), output);
    return output;
  }
}
