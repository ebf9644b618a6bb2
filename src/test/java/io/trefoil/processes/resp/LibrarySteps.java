package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.ScriptOutputType;
import io.quarkus.redis.datasource.RedisDataSource;
import io.quarkus.redis.datasource.keys.KeyScanArgs;
import io.quarkus.redis.runtime.datasource.BlockingRedisDataSourceImpl;
import io.trefoil.WaitLimit;
import io.trefoil.client.Trefoil;
import io.vertx.mutiny.core.Vertx;
import io.vertx.mutiny.redis.client.Redis;
import io.vertx.mutiny.redis.client.RedisAPI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/// What applications do with three client libraries.
record LibrarySteps(RespCluster cluster) {

  /// Deletes a lock if it still has its holder's value.
  static final String RELEASE =
      "if redis.call('get', KEYS[1]) == ARGV[1] then"
          + " return redis.call('del', KEYS[1]) end return 0";

  private static final int HOUR = 3_600;

  void jedis() {
    try (Jedis one = cluster.jedis(1, RespCluster.OPERATOR);
        Jedis other = cluster.jedis(2, RespCluster.OPERATOR);
        Trefoil http = cluster.http()) {
      one.set("grüße", "hello");
      assertEquals("hello", http.get("grüße").orElseThrow().text());
      http.add("visits", 41);
      assertEquals(42, other.incr("visits"));

      assertEquals("OK", one.set("lock", "a", SetParams.setParams().nx().ex(HOUR)));
      assertNull(other.set("lock", "b", SetParams.setParams().nx().ex(HOUR)));
      String release = one.scriptLoad(RELEASE);
      assertEquals(0L, other.evalsha(release, 1, "lock", "b"));
      assertEquals(1L, other.evalsha(release, 1, "lock", "a"));

      one.watch("visits");
      other.incr("visits");
      try (var transaction = one.multi()) {
        transaction.del("visits");
        assertNull(transaction.exec());
      }
      assertEquals("43", one.get("visits"));
    }
  }

  void lettuce() throws Exception {
    RedisURI uri = RedisURI.create(cluster.url(2) + "/3");
    uri.setTimeout(WaitLimit.MAX_WAIT);
    try (RedisClient client = RedisClient.create(uri);
        var connection = client.connect()) {
      var redis = connection.sync();
      redis.hset("session", Map.of("user", "ada", "cart", "3"));
      assertTrue(redis.expire("session", HOUR));
      assertEquals(Map.of("user", "ada", "cart", "3"), redis.hgetall("session"));
      redis.zadd("scores", 1.5, "ada");
      assertEquals(1.5, redis.zrangeWithScores("scores", 0, -1).getFirst().getScore());

      var sums = IntStream.range(0, 100).mapToObj(_ -> connection.async().incr("hits")).toList();
      for (int i = 0; i < sums.size(); i++) {
        assertEquals(i + 1, sums.get(i).get());
      }
      String[] hits = {"hits"};
      assertEquals(1L, redis.<Long>eval(RELEASE, ScriptOutputType.INTEGER, hits, "100"));
      assertEquals(List.of("scores", "session"), redis.keys("*"));
    }
  }

  /// The data source is the one that Quarkus injects, made without an application.
  void quarkus() {
    Vertx vertx = Vertx.vertx();
    Redis client = Redis.createClient(vertx, cluster.url(3));
    try {
      RedisDataSource redis =
          new BlockingRedisDataSourceImpl(vertx, client, RedisAPI.api(client), WaitLimit.MAX_WAIT);
      var values = redis.value(String.class);
      values.setex("cache:a", HOUR, "1");
      assertFalse(
          redis
              .withTransaction(each -> each.value(String.class).set("cache:b", "2"), "cache:b")
              .discarded());
      assertEquals(Map.of("cache:a", "1", "cache:b", "2"), values.mget("cache:a", "cache:b"));
      redis.hash(String.class).hset("session", "user", "ada");
      assertEquals(Map.of("user", "ada"), redis.hash(String.class).hgetall("session"));

      Set<String> found = new HashSet<>();
      redis
          .key()
          .scan(new KeyScanArgs().match("cache:*").count(1))
          .toIterable()
          .forEach(found::add);
      assertEquals(Set.of("cache:a", "cache:b"), found);
      assertEquals(2, redis.key().del("cache:a", "cache:b"));
    } finally {
      client.close();
      vertx.closeAndAwait();
    }
  }
}
