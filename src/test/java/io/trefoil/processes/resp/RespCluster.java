package io.trefoil.processes.resp;

import io.trefoil.WaitLimit;
import io.trefoil.client.Trefoil;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/// Three packaged nodes with tokens. They allow FLUSHALL.
record RespCluster(RunningCluster nodes) implements AutoCloseable {

  static final String OPERATOR = "token-of-the-operator";
  static final String WRITER = "token-of-a-writer";
  static final String READER = "token-of-a-reader";
  static final String SCRIPTER = "token-of-a-scripter";
  static final String SHOP = "token-of-the-shop";

  private static final Map<String, String> ROLES =
      Map.of(
          OPERATOR,
          "operator operator",
          WRITER,
          "writer writer",
          READER,
          "reader reader",
          SCRIPTER,
          "scripts writer:shop/,reader:public/,scripter",
          SHOP,
          "shop writer:shop/,writer:trefoil/resp/7/");

  private static final Pattern STALL = Pattern.compile("(^|<|: )(NOTDONE|UNKNOWN) ");

  static RespCluster start(Path folder) throws IOException {
    List<String> lines =
        ROLES.keySet().stream().map(each -> ROLES.get(each) + " " + TokenTable.hash(each)).toList();
    return new RespCluster(
        RunningCluster.start(
            3,
            folder,
            "trefoil.security.tokens=" + Files.write(folder.resolve("tokens"), lines),
            "trefoil.cluster.partitions=64",
            "trefoil.eviction-delay=1h",
            "trefoil.lease=60s",
            "trefoil.resp.flush-all=true",
            "trefoil.resp.timeout=" + WaitLimit.DEADLINE));
  }

  /// A new connection to a node, from 1.
  Jedis jedis(int node, String token) {
    int millis = (int) WaitLimit.MAX_WAIT.toMillis();
    return new Jedis(
        new HostAndPort("127.0.0.1", nodes.respPort(node)),
        DefaultJedisClientConfig.builder().resp3().password(token).timeoutMillis(millis).build());
  }

  /// A new Redisson client of a node. It has default settings, except that it waits longer.
  RedissonClient redisson(int node) {
    int millis = (int) WaitLimit.MAX_WAIT.toMillis();
    var config = new Config().setPassword(OPERATOR);
    config
        .useSingleServer()
        .setAddress("redis://127.0.0.1:" + nodes.respPort(node))
        .setTimeout(millis)
        .setConnectTimeout(millis)
        .setSubscriptionTimeout(millis)
        .setPingConnectionInterval(millis);
    return Redisson.create(config);
  }

  /// A node's address, with the operator's token.
  String url(int node) {
    return "redis://:" + OPERATOR + "@127.0.0.1:" + nodes.respPort(node);
  }

  /// A new HTTP client with the operator's token.
  Trefoil http() {
    return Trefoil.builder()
        .endpoints(List.of(nodes.endpoints(1, 2, 3).split(",")))
        .token(OPERATOR)
        .timeout(WaitLimit.MAX_WAIT)
        .build();
  }

  /// Runs steps on an empty store. They begin again if a node that has stalled refuses a command.
  void fromEmpty(ThrowingRunnable steps) {
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsMatching(thrown -> STALL.matcher(thrown.toString()).find())
        .until(
            () -> {
              try (Jedis jedis = jedis(1, OPERATOR)) {
                jedis.flushAll();
                steps.run();
                return true;
              } catch (Throwable thrown) {
                throw new IllegalStateException(thrown);
              }
            });
  }

  @Override
  public void close() {
    nodes.close();
  }
}
