package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilException;
import io.trefoil.core.operation.Operation;
import io.trefoil.processes.cluster.Retrying;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.function.Executable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.ScanParams;

/// The commands on several or all keys, beside HTTP clients and with limited rights.
record KeyspaceSteps(RespCluster cluster) {

  /// Not UTF-8.
  private static final byte[] BINARY = "shop/ÿ".getBytes(StandardCharsets.ISO_8859_1);

  void severalKeys() {
    try (Jedis redis = cluster.jedis(1, RespCluster.WRITER)) {
      redis.mset("a", "0", "b", "2", "a", "1");
      redis.hset("hash", "field", "value");
      assertEquals(
          Arrays.asList("1", null, "2", null, "1"), redis.mget("a", "none", "b", "hash", "a"));
      assertEquals(3, redis.exists("a", "a", "none", "hash"));
      assertEquals(List.of("hash"), redis.scan("0", new ScanParams(), "hash").getResult());

      redis.expire("hash", 3_600);
      redis.rename("hash", "moved");
      assertEquals("value", redis.hget("moved", "field"));
      assertTrue(redis.ttl("moved") > 0);
      assertError("ERR no such key", () -> redis.rename("hash", "other"));

      assertEquals(0, redis.renamenx("a", "b"));
      assertEquals("OK", redis.rename("a", "a"));

      assertError("ERR The key has 513", () -> redis.del("a", "k".repeat(513)));
      assertEquals(2, redis.del("a", "a", "none", "b"));
      var large = redis.multi();
      IntStream.rangeClosed(0, Operation.Transaction.MAX_SIZE).forEach(i -> large.incr("n" + i));
      assertError("ERR A transaction may use 1,000 keys", large::exec);
      assertEquals(Set.of("moved"), redis.keys("*"));
    }
  }

  /// The ticket is absent when the first client watches it, and again when that client spends it.
  void watchOfAnAbsentKey() {
    try (Jedis first = cluster.jedis(1, RespCluster.WRITER);
        Jedis second = cluster.jedis(2, RespCluster.WRITER)) {
      first.watch("ticket");
      second.set("ticket", "1");
      assertEquals("1", first.get("ticket"));
      assertEquals(1, second.del("ticket"));
      var spending = first.multi();
      spending.del("ticket");
      spending.incr("spent");
      assertNull(spending.exec());
      assertFalse(second.exists("spent"));
    }
  }

  void prefixes() {
    try (Jedis shop = cluster.jedis(2, RespCluster.SHOP)) {
      shop.set("shop/a", "1");
      shop.set(BINARY, BINARY);
      assertError("NOPERM", () -> shop.mset("shop/a", "2", "other", "2"));
      assertError("NOPERM", () -> shop.del("shop/a", "other"));
      assertError("NOPERM", () -> shop.rename("shop/a", "other"));
      assertError("NOPERM", () -> shop.get(new byte[] {-1}));
      assertError("NOPERM", () -> shop.scan("0"));
      assertError("NOPERM", shop::flushDB);
      shop.select(1);
      assertError("NOPERM", () -> shop.get("shop/a"));
      shop.select(7);
      shop.set("any", "1");
      assertError("NOPERM", shop::flushAll);
      assertEquals(1, shop.dbSize());
      shop.flushDB();
      assertEquals(0, shop.dbSize());
      shop.select(0);
      assertEquals("1", shop.get("shop/a"));
      assertEquals(2, shop.keys("shop/*").size());
    }
  }

  /// There are names before, among and behind the reserved keys, and pages end in each part.
  void scan() {
    List<String> names =
        Stream.of("a", "z", "trefoil/")
            .flatMap(prefix -> IntStream.range(100, 360).mapToObj(i -> prefix + i))
            .toList();
    List<String> changed = new CopyOnWriteArrayList<>();
    try (Jedis writer = cluster.jedis(1, RespCluster.WRITER);
        Trefoil http = cluster.http()) {
      names.stream()
          .flatMap(name -> Stream.of(name, "v"))
          .gather(Gatherers.windowFixed(2 * Operation.Transaction.MAX_SIZE))
          .forEach(pairs -> writer.mset(pairs.toArray(String[]::new)));
      try (var _ = http.watchPrefix("trefoil/h", change -> changed.add(change.key()))) {
        awaitChange(http, "trefoil/here-first", changed);
        assertEquals(names, scanAtEveryNode());
        awaitChange(http, "trefoil/here-last", changed);
      }
      assertEquals(Set.of("trefoil/here-first", "trefoil/here-last"), Set.copyOf(changed));
      assertEquals(names.size(), writer.dbSize());
      assertEquals(names.size() + 2, http.count(""));
      assertEquals(2, http.deletePrefix("trefoil/h"));
      var refusal = assertThrows(TrefoilException.class, () -> http.put("trefoil/hidden/a", "1"));
      assertTrue(refusal.getMessage().contains("belong to the store"), refusal::getMessage);

      String cursor = writer.scan("0").getCursor();
      try (Jedis shop = cluster.jedis(1, RespCluster.SHOP)) {
        assertError("ERR invalid cursor", () -> shop.scan(cursor));
      }
    }
  }

  private static void awaitChange(Trefoil http, String key, List<String> changed) {
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(
            () -> {
              http.put(key, "1");
              return changed.contains(key);
            });
  }

  private List<String> scanAtEveryNode() {
    List<String> found = new ArrayList<>();
    String cursor = "0";
    int pages = 0;
    do {
      try (Jedis reader = cluster.jedis(1 + pages++ % 3, RespCluster.READER)) {
        var page = reader.scan(cursor);
        found.addAll(page.getResult());
        cursor = page.getCursor();
        assertTrue(Long.parseLong(cursor) < 1L << 53);
      }
    } while (!cursor.equals("0"));
    assertTrue(pages > 3);
    return found;
  }

  void backup(Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, "attempt");
    String token =
        "--token-file=" + Files.writeString(folder.resolve("token"), RespCluster.OPERATOR);
    String backup = folder.resolve("backup").toString();
    String node = "--endpoint=" + cluster.nodes().endpoints(1);
    var console = new TestConsole();
    try (Jedis redis = cluster.jedis(1, RespCluster.WRITER)) {
      redis.select(5);
      redis.hset(BINARY, BINARY, BINARY);
      redis.set("", "empty");
      long end = Instant.now().plus(Duration.ofDays(3_650)).getEpochSecond();
      redis.expireAt("", end);
      assertEquals(0, Retrying.run(console, "backup", backup, node, token), console::err);
      redis.flushDB();
      assertEquals(
          0, Retrying.run(console, "restore", backup, node, token, Retrying.OPTION), console::err);

      assertArrayEquals(BINARY, redis.hget(BINARY, BINARY));
      assertEquals("empty", redis.get(""));
      assertEquals(end, redis.expireTime(""), 3_600.0);
    }
  }

  private static void assertError(String beginning, Executable command) {
    JedisDataException error = assertThrows(JedisDataException.class, command);
    if (!error.getMessage().startsWith(beginning)) {
      throw error;
    }
  }
}
