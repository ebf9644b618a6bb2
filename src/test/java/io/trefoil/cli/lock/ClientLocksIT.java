package io.trefoil.cli.lock;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.backup.file.ForeignBackup;
import io.trefoil.client.Election;
import io.trefoil.client.HeldLock;
import io.trefoil.client.ListOptions;
import io.trefoil.client.Lock;
import io.trefoil.client.NotDoneException;
import io.trefoil.client.RefusedException;
import io.trefoil.client.Trefoil;
import io.trefoil.client.WriteOptions;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The locks and elections of the Java client, against a real node.
class ClientLocksIT {

  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir private static Path home;
  private static RunningCluster cluster;
  private static Trefoil store;

  @BeforeAll
  static void start() throws IOException {
    cluster = RunningCluster.start(1, home);
    store = withLongTimeout(cluster.endpoints(1));
    store.put("ready", "");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
      store.close();
    }
  }

  @Test
  void eachOf200WaitersHoldsTheLockAloneWithARisingFencingToken() {
    List<Long> log = new CopyOnWriteArrayList<>();
    HeldLock first = lock("crowd").acquire();
    var waiters =
        Stream.generate(() -> lock("crowd").acquireAsync().thenAccept(held -> work(held, log)))
            .limit(200)
            .toArray(CompletableFuture<?>[]::new);
    Set<String> places = ConcurrentHashMap.newKeySet();
    try (var _ = store.watchPrefix("locks/crowd/.queue/0", change -> places.add(change.key()))) {
      await().until(() -> places.size() >= 200);
    }
    assertEquals(List.of(), log);
    first.close();
    result(CompletableFuture.allOf(waiters));
    assertEquals(200, log.stream().distinct().count());
    assertEquals(log.stream().sorted().toList(), log);
  }

  private static void work(HeldLock held, List<Long> log) {
    try (held) {
      log.add(held.fencingToken());
      store.get("work");
      log.add(held.fencingToken());
    }
  }

  @Test
  void nobodyPassesAnEarlierWaiterUntilItsPlaceHasExpired() {
    String earlier = "locks/fair/.queue/0000000000000001";
    store.put(earlier, "");
    assertEquals(Optional.empty(), lock("fair").tryAcquire(Duration.ZERO));
    var later = lock("fair").acquireAsync();
    await().until(() -> waiters("fair") == 2);
    store.put("locks/fair/.queue/7fffffffffffffff", "one that comes last");
    assertFalse(later.isDone());
    store.expire(earlier, Duration.ofMillis(100));
    result(later).close();
  }

  @Test
  void theRecipeForHttpAndTheClientExcludeEachOther() {
    long begun = System.nanoTime();
    store.create("locks/plain", "curl", WriteOptions.defaults().ttl(Duration.ofSeconds(2)));
    try (var _ = lock("plain").acquire()) {
      assertTrue(System.nanoTime() - begun >= Duration.ofSeconds(2).toNanos());
      assertThrows(RefusedException.class, () -> store.create("locks/plain", "curl"));
    }
  }

  @Test
  void aCancelledWaiterLeavesTheQueue() {
    try (var _ = lock("cancelled").acquire()) {
      var waiter = lock("cancelled").acquireAsync();
      await().until(() -> waiters("cancelled") == 1);
      waiter.cancel(false);
      await().until(() -> waiters("cancelled") == 0);
    }
  }

  @Test
  void aHolderLearnsOfItsLossAndLeavesTheNextOneAlone() {
    try (HeldLock held = store.lock("lost").ttl(Duration.ofSeconds(4)).acquire()) {
      store.put("locks/lost", "another");
      assertTrue(result(held.lost()).startsWith("the lock lost was lost: "));
      assertFalse(held.isHeld());
    }
    assertEquals("another", store.get("locks/lost").orElseThrow().text());
  }

  @Test
  void aLockIsFreedAfterARenewalWithoutAnAnswerAndOnAnInterruptedThread() {
    HeldLock held = lock("doubt").acquire();
    store.expire("locks/doubt", HOUR);
    Thread.currentThread().interrupt();
    held.close();
    assertTrue(Thread.interrupted());
    assertEquals(Optional.empty(), store.get("locks/doubt"));
    assertFalse(held.lost().isDone());
  }

  @Test
  void anObserverSeesEachLeaderOnce() {
    Election election = store.election("leader").ttl(HOUR);
    List<String> seen = new CopyOnWriteArrayList<>();
    HeldLock first = election.campaign("a");
    try (var _ = election.observe(leader -> seen.add(leader.orElse("nobody")))) {
      await().until(() -> seen.contains("a"));
      var second = election.campaignAsync("b");
      store.expire("locks/leader", HOUR);
      assertEquals(Optional.of("a"), result(election.leaderAsync()));
      first.close();
      await().until(() -> seen.contains("b"));
      result(result(second).closeAsync());
      await().until(() -> seen.getLast().equals("nobody"));
    }
    assertEquals(List.of("a", "b"), seen.stream().filter(each -> !each.equals("nobody")).toList());
  }

  @Test
  void aRestoreBringsNoLockBackAndFencingTokensGoOnRising(@TempDir Path backup) throws IOException {
    ForeignBackup.write(backup, "old", "locks/saved", System.currentTimeMillis() + HOUR.toMillis());
    HeldLock before = lock("saved").acquire();
    before.close();
    String restore = "restore %s --existing=overwrite --other-cluster --verify %s -e %s";
    assertEquals(
        0,
        new TestConsole()
            .run(restore.formatted(backup, WaitLimit.OPTION, cluster.endpoints(1)).split(" ")));
    try (HeldLock after = lock("saved").tryAcquire(Duration.ZERO).orElseThrow()) {
      assertTrue(after.fencingToken() > before.fencingToken());
    }
  }

  @Test
  void aLockWithoutAFencingTokenIsFreed() throws IOException {
    try (var proxy = new FakeStore();
        var client = withLongTimeout(proxy.endpoint())) {
      proxy.next(Reply.problem(404, "not-found", "refused", "The key has no value."));
      proxy.next(new Reply(200, "application/json", "{\"keys\":[],\"next\":null}"));
      proxy.next(Reply.problem(404, "not-found", "refused", "The key has no value."));
      proxy.next(new Reply(201, "text/plain", ""));
      Lock lock = client.lock("job").ttl(HOUR);
      assertThrows(NotDoneException.class, lock::acquire);
      assertTrue(proxy.requests().getLast().startsWith("DELETE /v1/kv/locks/job"));
    }
  }

  @Test
  void aWaiterDoesNotWriteToALockThatIsHeld() throws IOException {
    try (var node = new FakeStore();
        var client = withLongTimeout(node.endpoint())) {
      node.values().put("/v1/kv/locks/job", new byte[] {1});
      assertEquals(Optional.empty(), client.lock("job").tryAcquire(Duration.ZERO));
      assertTrue(node.requests().stream().allMatch(each -> each.startsWith("GET")));
    }
  }

  @Test
  void aNameLeavesRoomForTheQueue() {
    for (String name : List.of("", "a".repeat(481), "a/.queue", "a/.queue/1")) {
      assertThrows(IllegalArgumentException.class, () -> store.lock(name));
    }
  }

  private static Trefoil withLongTimeout(String endpoint) {
    return Trefoil.builder()
        .routing(false)
        .endpoints(endpoint)
        .timeout(WaitLimit.MAX_WAIT)
        .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
        .build();
  }

  private static Lock lock(String name) {
    return store.lock(name).ttl(HOUR);
  }

  private static long waiters(String name) {
    String queue = "locks/" + name + "/.queue/";
    return store.list(queue, ListOptions.defaults().after(queue)).count();
  }

  private static <T> T result(CompletableFuture<T> future) {
    await().until(future::isDone);
    return future.join();
  }
}
