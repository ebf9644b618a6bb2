package io.trefoil.processes.resp;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

/// One Redisson client at each node. They take the same lock again and again.
final class RedissonContenders implements AutoCloseable {

  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofMillis(200);

  /// A call that was under way when its node was killed may end only at Redisson's own timeout,
  /// which is as long as the test waits.
  private static final Duration PATIENCE = LEASE.multipliedBy(6);

  /// A time in which the client at a node had the lock, and its lease was certainly running.
  private record Hold(int node, long fromNanos, long toNanos) {}

  private final List<RedissonClient> clients = new ArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Hold> holds = new ConcurrentLinkedQueue<>();

  /// Each attempt has its own owner, so that a delayed unlock cannot release a later lock.
  private final AtomicLong owners = new AtomicLong();

  RedissonContenders(RespCluster cluster) {
    for (int node : List.of(1, 2, 3)) {
      clients.add(cluster.redisson(node));
      RLock lock = clients.getLast().getLock("contended");
      threads.submit(() -> contend(node, lock));
    }
  }

  /// Waits until the client at each of these nodes has had the lock three more times.
  void awaitTurns(int... nodes) {
    long now = System.nanoTime();
    for (int node : nodes) {
      Awaitility.await("the lock at node " + node)
          .atMost(WaitLimit.MAX_WAIT)
          .until(
              () -> holds.stream().filter(h -> h.node == node && h.fromNanos > now).count() >= 3);
    }
  }

  void assertOneHolderAtATime() {
    List<Hold> sorted = holds.stream().sorted(Comparator.comparingLong(Hold::fromNanos)).toList();
    for (int i = 1; i < sorted.size(); i++) {
      Hold earlier = sorted.get(i - 1);
      Hold later = sorted.get(i);
      assertTrue(earlier.toNanos <= later.fromNanos, earlier + " overlaps " + later);
    }
  }

  private Void contend(int node, RLock lock) throws InterruptedException {
    while (true) {
      try {
        hold(node, lock, owners.incrementAndGet());
      } catch (ExecutionException | TimeoutException failure) {
        // The node is down or the lease is over. A lock that is left behind expires.
        System.out.println("the client at node " + node + ": " + failure.getMessage());
      }
      Thread.sleep(PAUSE);
    }
  }

  private void hold(int node, RLock lock, long owner)
      throws ExecutionException, InterruptedException, TimeoutException {
    long earliestExpiry = System.nanoTime() + LEASE.toNanos();
    lock.lockAsync(LEASE.toNanos(), NANOSECONDS, owner).get(PATIENCE.toNanos(), NANOSECONDS);
    long from = System.nanoTime();
    Thread.sleep(PAUSE);
    // The cluster's time is not exactly that of this process.
    long to = Math.min(System.nanoTime(), earliestExpiry - LEASE.toNanos() / 10);
    if (from < to) {
      holds.add(new Hold(node, from, to));
    }
    lock.unlockAsync(owner).get(PATIENCE.toNanos(), NANOSECONDS);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    clients.forEach(RedissonClient::shutdown);
  }
}
