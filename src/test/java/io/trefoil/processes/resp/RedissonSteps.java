package io.trefoil.processes.resp;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.redisson.api.RLock;
import org.redisson.api.RMapCache;
import org.redisson.api.RReadWriteLock;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.Jedis;

/// Two Redisson clients at different nodes. Leases last a day, so only a message wakes a waiter.
record RedissonSteps(RespCluster cluster, RedissonClient first, RedissonClient second) {

  static void run(RespCluster cluster) throws Exception {
    var steps = new RedissonSteps(cluster, cluster.redisson(1), cluster.redisson(2));
    try {
      steps.locks();
      steps.readWriteLock();
      steps.semaphore();
      steps.rateLimiter();
      steps.mapWithExpiry();
    } finally {
      steps.first.shutdown();
      steps.second.shutdown();
    }
  }

  private void locks() throws Exception {
    handOver(first.getLock("plain"), second.getLock("plain"));
    handOver(first.getFairLock("fair"), second.getFairLock("fair"));
  }

  private void readWriteLock() throws Exception {
    RReadWriteLock here = first.getReadWriteLock("shared");
    RReadWriteLock there = second.getReadWriteLock("shared");
    assertTrue(here.readLock().tryLock(0, 1, DAYS));
    assertTrue(there.readLock().tryLock(0, 1, DAYS));
    here.readLock().unlock();
    assertFalse(here.writeLock().tryLock());
    there.readLock().unlock();
    handOver(here.readLock(), there.writeLock());
    handOver(there.writeLock(), here.readLock());
  }

  private void handOver(RLock held, RLock wanted) throws Exception {
    assertTrue(held.tryLock(0, 1, DAYS));
    assertFalse(wanted.tryLock());
    assertWaitsFor(held::unlock, wanted.lockAsync(1, DAYS), held.getName());
    assertTrue(wanted.isHeldByCurrentThread());
    wanted.unlock();
    assertFalse(wanted.isLocked());
  }

  private void semaphore() throws Exception {
    var here = first.getSemaphore("permits");
    var there = second.getSemaphore("permits");
    assertTrue(here.trySetPermits(2));
    assertTrue(here.tryAcquire(2));
    assertFalse(there.tryAcquire());
    assertWaitsFor(here::release, there.acquireAsync(), "permits");
    assertEquals(0, here.availablePermits());
  }

  private void assertWaitsFor(Runnable release, Future<?> waiter, String name) throws Exception {
    try (Jedis third = cluster.jedis(3, RespCluster.OPERATOR)) {
      Awaitility.await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(() -> waiter.isDone() || !third.pubsubChannels("*{" + name + "}*").isEmpty());
    }
    assertFalse(waiter.isDone() && waiter.get() == null, name + " was acquired before its release");
    release.run();
    waiter.get(WaitLimit.MAX_WAIT.toMillis(), MILLISECONDS);
  }

  private void rateLimiter() {
    var here = first.getRateLimiter("rate");
    var there = second.getRateLimiter("rate");
    assertTrue(here.trySetRate(RateType.OVERALL, 3, Duration.ofDays(1)));
    assertTrue(here.tryAcquire(2));
    assertFalse(there.tryAcquire(2));
    assertTrue(there.tryAcquire());
    assertEquals(0, here.availablePermits());
  }

  private void mapWithExpiry() {
    RMapCache<String, String> here = first.getMapCache("cache");
    RMapCache<String, String> there = second.getMapCache("cache");
    here.put("long", "old", 1, DAYS);
    here.put("short", "gone", 100, MILLISECONDS);
    assertEquals("old", there.put("long", "new", 1, DAYS, 1, DAYS));
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> there.get("short") == null);
    assertEquals(Map.of("long", "new"), here.readAllMap());
  }
}
