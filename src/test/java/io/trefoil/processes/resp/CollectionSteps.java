package io.trefoil.processes.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.client.Trefoil;
import io.trefoil.processes.cluster.Retrying;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import redis.clients.jedis.Jedis;

/// The types of Redis, as the other tools see them.
record CollectionSteps(RespCluster cluster, Path folder) {
  private static final byte[] BINARY = {(byte) 0xac, (byte) 0xed, 0, 5};

  void watchGetBackupAndRestore() throws IOException {
    try (Jedis jedis = cluster.jedis(1, RespCluster.OPERATOR)) {
      fillWhileWatching(jedis);
      assertEquals("[[\"user\",\"ada\"]]", run("get", "all/hash", WaitLimit.OPTION));

      jedis.expire("all/list", 86_400);
      jedis.select(3);
      jedis.hset(BINARY, BINARY, BINARY);
      String backup = Files.createTempDirectory(folder, "backup").resolve("saved").toString();
      run("backup", backup, Retrying.OPTION);
      jedis.flushAll();
      assertFalse(jedis.exists(BINARY));
      run("restore", backup, "--verify", Retrying.OPTION);

      assertArrayEquals(BINARY, jedis.hget(BINARY, BINARY));
      jedis.select(0);
      assertEquals(Map.of("user", "ada"), jedis.hgetAll("all/hash"));
      assertEquals(3, jedis.rpush("all/list", "c"));
      assertEquals(86_400, jedis.ttl("all/list"), 3_600.0);
      assertArrayEquals(BINARY, jedis.spop("all/set".getBytes(UTF_8)));
      assertEquals(2.5, jedis.zincrby("all/zset", 1, "bob"));
    }
  }

  private void fillWhileWatching(Jedis jedis) {
    Map<String, String> seen = new ConcurrentHashMap<>();
    var expected =
        Map.of(
            "application/vnd.trefoil.hash+json", "[[\"user\",\"ada\"]]",
            "application/vnd.trefoil.list+json", "[\"a\",\"b\"]",
            "application/vnd.trefoil.set+json", "[{\"base64\":\"rO0ABQ==\"}]",
            "application/vnd.trefoil.zset+json", "[[\"bob\",\"1.5\"]]");
    try (Trefoil http = cluster.http();
        var _ =
            http.watchPrefix(
                "all/",
                change ->
                    change
                        .value()
                        .ifPresent(value -> seen.put(value.contentType(), value.text())))) {
      // After a stall, a watch may resync and miss a change. So the keys are written again.
      Awaitility.await()
          .pollInSameThread()
          .pollInterval(Duration.ofSeconds(1))
          .pollDelay(Duration.ZERO)
          .untilAsserted(
              () -> {
                fill(jedis);
                assertEquals(expected, seen);
              });
    }
  }

  private static void fill(Jedis jedis) {
    jedis.del("all/hash", "all/list", "all/set", "all/zset");
    jedis.hset("all/hash", "user", "ada");
    jedis.rpush("all/list", "a", "b");
    jedis.sadd("all/set".getBytes(UTF_8), BINARY);
    jedis.zadd("all/zset", 1.5, "bob");
  }

  private String run(String... command) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.add(
        "--token-file=" + Files.writeString(folder.resolve("token"), RespCluster.OPERATOR));
    arguments.addAll(List.of("-e", cluster.nodes().endpoints(1, 2, 3)));
    TestConsole console = new TestConsole();
    assertEquals(0, console.run(arguments.toArray(String[]::new)), console::err);
    return console.out();
  }
}
