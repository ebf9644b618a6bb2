package org.acme.caches;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.cache.Cache;
import io.quarkus.cache.CacheName;
import io.quarkus.test.junit.QuarkusTest;
import io.trefoil.client.Operation;
import io.trefoil.client.Outcome;
import io.trefoil.client.Trefoil;
import io.trefoil.client.Value;
import jakarta.inject.Inject;
import java.net.URI;
import java.time.Duration;
import java.util.stream.IntStream;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

@QuarkusTest
class CachesTest {
  private static final int ENTRIES = 20_000;
  private static final Duration LONG = Duration.ofMinutes(5);

  @Inject Trefoil store;

  @Inject
  @CacheName("prices")
  Cache prices;

  @Test
  void quarkusInvalidatesAllEntries() {
    prices.get("0", key -> "old").await().atMost(LONG);
    multiply("cache:prices:");
    assertEquals("old", prices.get("19999", key -> "new").await().atMost(LONG));

    prices.invalidateAll().await().atMost(LONG);

    assertEquals(0, store.count("cache:prices:"));
    assertEquals("new", prices.get("19999", key -> "new").await().atMost(LONG));
  }

  @Test
  void springInvalidatesAllEntries() {
    URI node = URI.create(ConfigProvider.getConfig().getValue("trefoil.redis-url", String.class));
    var connections =
        new JedisConnectionFactory(
            new RedisStandaloneConfiguration(node.getHost(), node.getPort()),
            JedisClientConfiguration.builder().readTimeout(LONG).build());
    connections.afterPropertiesSet();
    try {
      var names = RedisCacheManager.create(connections).getCache("names");
      names.put("0", "old");
      multiply("names::");
      assertEquals("old", names.get("19999", String.class));

      assertTrue(names.invalidate());

      assertEquals(0, store.count("names::"));
      assertNull(names.get("19999"));
    } finally {
      connections.destroy();
    }
  }

  /** Copies a cache's entry 0 to all other numbers. */
  private void multiply(String prefix) {
    Value entry = store.get(prefix + 0).orElseThrow().value();
    store
        .withTimeout(LONG)
        .batch(IntStream.range(1, ENTRIES).mapToObj(i -> Operation.put(prefix + i, entry)).toList())
        .forEach(Outcome::orThrow);
  }
}
