package io.trefoil.processes.resp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.client.Trefoil;
import io.trefoil.processes.cluster.ClusterObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/// Clients count and lock at all nodes while each node is killed once, so also the proposers of the
/// two keys. After an error a client goes to the next node, and repeats nothing.
final class FailoverSteps {

  private static final int CLIENTS = 6;

  private final RespCluster cluster;
  private final AtomicLong sent = new AtomicLong();
  private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicLong holders = new AtomicLong();
  private final AtomicLong releases = new AtomicLong();

  /// Values of the lock whose clients got an error. Others release them, in place of the expiry,
  /// which could also hit a holder that stalls.
  private final Set<String> abandoned = ConcurrentHashMap.newKeySet();

  private final List<Future<?>> clients = new ArrayList<>();
  private volatile boolean isOver;

  FailoverSteps(RespCluster cluster) {
    this.cluster = cluster;
  }

  void run() throws Exception {
    try (var threads = Executors.newCachedThreadPool()) {
      IntStream.range(0, CLIENTS).forEach(i -> clients.add(threads.submit(() -> work(i))));
      try {
        killEachNode();
      } finally {
        isOver = true;
      }
    }
    for (Future<?> client : clients) {
      client.get();
    }
    try (Trefoil http = cluster.http()) {
      long counter = Long.parseLong(http.get("failover-counter").orElseThrow().text());
      String sums =
          "acknowledged %d, counted %d, sent %s".formatted(acknowledged.size(), counter, sent);
      assertTrue(acknowledged.size() <= counter && counter <= sent.get(), sums);
      System.out.println(sums + "; the lock was held " + releases + " times");
    }
  }

  private void killEachNode() throws IOException {
    var observer = new ClusterObserver(cluster.nodes()::endpoints);
    for (int node = 1; node <= 3; node++) {
      awaitProgress();
      cluster.nodes().kill(node);
      awaitProgress();
      if (node < 3) {
        cluster.nodes().restart(node);
        observer.awaitReady(node, true);
      }
    }
  }

  private void awaitProgress() {
    long goal = releases.get() + 10;
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> releases.get() >= goal || clients.stream().anyMatch(Future::isDone));
  }

  private void work(int first) {
    for (int attempt = first; !isOver; attempt++) {
      try (Jedis redis = cluster.jedis(1 + attempt % 3, RespCluster.OPERATOR)) {
        for (int i = 0; i < 20 && !isOver; i++) {
          count(redis);
          lock(redis, UUID.randomUUID().toString());
        }
      } catch (JedisConnectionException _) {
        // The node is down.
      } catch (JedisDataException error) {
        assertTrue(error.getMessage().matches("(NOTDONE|UNKNOWN) .*"), error::getMessage);
      }
    }
  }

  private void count(Jedis redis) {
    sent.incrementAndGet();
    assertTrue(acknowledged.add(redis.incr("failover-counter")), "two clients got the same sum");
  }

  private void lock(Jedis redis, String value) {
    try {
      if (redis.set("failover-lock", value, SetParams.setParams().nx().px(86_400_000)) != null) {
        hold(redis);
        assertEquals(1L, release(redis, value), "the holder has lost its lock");
        releases.incrementAndGet();
      } else if (redis.get("failover-lock") instanceof String other && abandoned.contains(other)) {
        release(redis, other);
      }
    } catch (JedisException error) {
      abandoned.add(value);
      throw error;
    }
  }

  private void hold(Jedis redis) {
    try {
      assertEquals(1, holders.incrementAndGet(), "holders of the lock");
      count(redis);
    } finally {
      holders.decrementAndGet();
    }
  }

  private static Object release(Jedis redis, String value) {
    return redis.eval(LibrarySteps.RELEASE, 1, "failover-lock", value);
  }
}
