package io.trefoil.processes.resp;

import static io.trefoil.processes.resp.RespCluster.OPERATOR;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.redis.compare.WireConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/// Redis libraries while nodes fail. The tests share one cluster, and leave all its nodes running.
class RedisFailoverIT {

  private static final String MASTER = "mymaster";
  private static final String HOST = "127.0.0.1";

  private static RespCluster cluster;

  @BeforeAll
  static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
    cluster = RespCluster.start(folder);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void aRedissonLockHasOneHolderAndReachesEveryWaiter() throws IOException {
    try (var contenders = new RedissonContenders(cluster)) {
      contenders.awaitTurns(1, 2, 3);
      cluster.nodes().kill(1);
      contenders.awaitTurns(2, 3);
      restart(1);
      contenders.awaitTurns(1, 2, 3);
      cluster.nodes().signal(2, "STOP");
      contenders.awaitTurns(1, 3);
      cluster.nodes().signal(2, "CONT");
      contenders.awaitTurns(1, 2, 3);
      contenders.assertOneHolderAtATime();
    }
  }

  @Test
  void aPipelineKeepsItsOrderAcrossKeys() throws IOException, InterruptedException {
    try (var checker = new ProgramOrderChecker("order/", () -> connect(1), () -> connect(2))) {
      checker.awaitProgress();
      cluster.nodes().signal(3, "STOP");
      checker.awaitProgress();
      cluster.nodes().signal(3, "CONT");
      checker.awaitProgress();
      cluster.nodes().kill(1);
      restart(1);
      checker.awaitProgress();
      cluster.nodes().kill(3);
      checker.awaitProgress();
      restart(3);
      checker.assertOrder();
    }
  }

  @Test
  void jedisAndLettuceFollowTheSentinelsThroughAKill() throws IOException {
    try (var jedis = retry(RedisFailoverIT::jedis);
        var client = lettuce()) {
      var lettuce = retry(client::connect).sync();
      retry(() -> jedis.set("before", "from Jedis"));
      retrying().until(() -> lettuce.get("before"), "from Jedis"::equals);

      int master = 1 + ports().indexOf(jedis.getCurrentMaster().getPort());
      cluster.nodes().kill(master);

      retry(() -> lettuce.set("after", "from Lettuce"));
      retrying().until(() -> jedis.get("after"), "from Lettuce"::equals);
      restart(master);
    }
  }

  private static WireConnection connect(int node) throws IOException {
    return new WireConnection(cluster.nodes().respPort(node), 2, OPERATOR);
  }

  private static RedisSentinelClient jedis() {
    var config = DefaultJedisClientConfig.builder().password(OPERATOR).build();
    return RedisSentinelClient.builder()
        .masterName(MASTER)
        .sentinels(
            ports().stream().map(at -> new HostAndPort(HOST, at)).collect(Collectors.toSet()))
        .sentinelClientConfig(config)
        .clientConfig(config)
        .build();
  }

  private static RedisClient lettuce() {
    var uri = RedisURI.builder().withSentinelMasterId(MASTER).withPassword(OPERATOR.toCharArray());
    ports().forEach(port -> uri.withSentinel(HOST, port, OPERATOR));
    return RedisClient.create(uri.build());
  }

  private static List<Integer> ports() {
    return Stream.of(1, 2, 3).map(cluster.nodes()::respPort).toList();
  }

  private static void restart(int node) throws IOException {
    cluster.nodes().restart(node);
    new ClusterObserver(cluster.nodes()::endpoints).awaitReady(node, true);
  }

  private static <T> T retry(Callable<T> call) {
    return retrying().until(call, _ -> true);
  }

  private static ConditionFactory retrying() {
    return Awaitility.await().atMost(WaitLimit.MAX_WAIT).ignoreExceptions();
  }
}
