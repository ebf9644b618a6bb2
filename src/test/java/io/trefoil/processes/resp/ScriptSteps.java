package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.function.Executable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/// Scripts at several nodes, and with several tokens.
record ScriptSteps(RespCluster cluster) {

  private static final String COUNT = "return redis.call('incr', KEYS[1])";
  private static final String READ = "return redis.call('get', KEYS[1])";
  private static final String COUNT_SHA = DigestUtils.sha1Hex(COUNT);

  void atEveryNode() {
    try (Jedis first = cluster.jedis(1, RespCluster.SCRIPTER);
        Jedis second = cluster.jedis(2, RespCluster.SCRIPTER);
        Jedis operator = cluster.jedis(3, RespCluster.OPERATOR)) {
      assertEquals(1L, first.eval(COUNT, 1, "shop/n"));
      // After a stall EVAL may have run the script without storing it.
      Awaitility.await()
          .pollInSameThread()
          .until(
              () -> first.eval(COUNT, 1, "shop/other") != null && second.scriptExists(COUNT_SHA));
      assertEquals(2L, second.evalsha(COUNT_SHA.toUpperCase(Locale.ROOT), 1, "shop/n"));
      assertEquals("2", operator.evalsha(second.scriptLoad(READ), 1, "shop/n"));
      assertEquals("[\"a\"]", first.eval("return cjson.encode(ARGV)", 0, "a"));
      assertRefused("ERR Error compiling", () -> first.scriptLoad("return +"));
      String move =
          "redis.call('incr', 'shop/m') return pcall(redis.call, 'rename', 'shop/m', ARGV[1])";
      assertRefused("NOPERM", () -> first.eval(move, 0, "public/m"));
      assertRefused("NOPERM", () -> first.eval(move, 0, "secret/m"));
      assertEquals(1L, first.eval(move, 0, "shop/moved"));
      assertEquals("1", second.get("shop/moved"));
      assertRefused(
          "ERR The script passed",
          () -> first.eval("redis.call('del', KEYS[1]) while 1 do end", 1, "shop/n"));

      var transaction = second.multi();
      transaction.evalsha(COUNT_SHA, 1, "shop/n");
      transaction.eval("return 7");
      transaction.get("shop/n");
      assertEquals(List.of(3L, 7L, "3"), transaction.exec());

      operator.scriptFlush();
      assertRefused("NOSCRIPT", () -> operator.evalsha(DigestUtils.sha1Hex(READ), 1, "shop/n"));
      assertFalse(first.scriptExists(COUNT_SHA));
    }
  }

  void rights() {
    try (Jedis writer = cluster.jedis(1, RespCluster.WRITER);
        Jedis scripter = cluster.jedis(1, RespCluster.SCRIPTER)) {
      assertRefused("NOPERM", () -> writer.eval(COUNT, 1, "n"));
      assertRefused("NOPERM", () -> writer.eval("return 1"));
      assertRefused("NOPERM", () -> writer.scriptLoad(COUNT));
      writer.set("public/n", "1");
      assertEquals("1", scripter.evalReadonly(READ, List.of("public/n"), List.of()));
      assertRefused("NOPERM", () -> scripter.eval(COUNT, 1, "public/n"));
      assertRefused(
          "ERR Write commands", () -> scripter.evalReadonly(COUNT, List.of("public/n"), List.of()));
      assertRefused("NOPERM", () -> scripter.evalReadonly(READ, List.of("n"), List.of()));
      assertRefused("NOPERM", scripter::scriptFlush);
    }
  }

  void limits() {
    List<String> ofOneList =
        Stream.iterate(0, i -> i + 1)
            .map(i -> "return " + i + " ".repeat(65_000))
            .filter(script -> DigestUtils.sha1Hex(script).hashCode() % 64 == 0)
            .limit(8)
            .toList();
    try (Jedis jedis = cluster.jedis(1, RespCluster.OPERATOR)) {
      jedis.scriptFlush();
      List<String> hashes = ofOneList.stream().map(jedis::scriptLoad).toList();
      assertEquals(List.of(false, true), jedis.scriptExists(hashes.get(0), hashes.get(1)));

      var transaction = jedis.multi();
      IntStream.range(0, 100).forEach(_ -> transaction.evalsha(hashes.getLast(), 1, "n"));
      assertRefused("ERR", transaction::exec);
    }
  }

  private static void assertRefused(String error, Executable command) {
    String message = assertThrows(JedisDataException.class, command).getMessage();
    assertTrue(message.startsWith(error), message);
  }
}
