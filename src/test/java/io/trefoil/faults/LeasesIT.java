package io.trefoil.faults;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.client.Entry;
import io.trefoil.client.HeldLock;
import io.trefoil.client.Lease;
import io.trefoil.client.LiveMap;
import io.trefoil.client.Operation;
import io.trefoil.client.Trefoil;
import io.trefoil.client.TrefoilBuilder;
import io.trefoil.client.WriteOptions;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Services that register themselves with the Java client, while nodes are killed and join.
class LeasesIT {
  /// Long enough for a busy machine, where a lease must not be lost.
  private static final Duration TTL = Duration.ofSeconds(40);

  @TempDir private static Path folder;
  private static RunningCluster cluster;
  private static Trefoil store;

  public record Address(String host, int port) {}

  @BeforeAll
  static void start() throws IOException {
    cluster =
        RunningCluster.start(
            3, folder, "trefoil.cluster.partitions=32", "trefoil.eviction-delay=1h");
    store = client().build();
  }

  @AfterAll
  static void stop() {
    store.close();
    cluster.close();
  }

  @Test
  void aServiceStartsDuringAnOutageAndOutlastsAKillAndAJoin() throws IOException {
    var observer = new ClusterObserver(cluster::endpoints);
    var address = new Address("a", 80);
    cluster.kill(List.of(1, 2, 3));
    try (Trefoil early = client().timeout(Duration.ofSeconds(3)).awaitCluster(true).build()) {
      var starting = inBackground(() -> early.liveMap("services/", Address.class));
      var registering = inBackground(() -> early.keepAlive(Map.of("services/a", address), TTL));
      var campaigning = inBackground(() -> early.election("leader").ttl(TTL).campaign("a"));
      await().pollDelay(Duration.ofSeconds(4)).until(() -> true);
      assertFalse(starting.isDone() || registering.isDone() || campaigning.isDone());
      for (int node = 1; node <= 3; node++) {
        cluster.restart(node);
      }

      try (LiveMap<Address> services = starting.join();
          HeldLock leader = campaigning.join()) {
        Lease lease = registering.join();
        await().until(() -> services.equals(Map.of("services/a", address)));
        observer.awaitStable(List.of(1, 2, 3));
        String version = store.get("services/a").orElseThrow().version();
        cluster.kill(1);
        await().until(() -> !store.get("services/a").orElseThrow().version().equals(version));
        cluster.restart(1);
        observer.awaitReady(cluster.join(), true);
        store.put("report", "done", WriteOptions.defaults().fencedBy(leader));
        assertTrue(lease.isHeld());

        lease.close();
        assertEquals(Optional.empty(), store.get("services/a"));
        await().until(services::isEmpty);
        assertFalse(lease.isHeld() || lease.lost().isDone());
      }
    }
  }

  @Test
  void theKeysOfAProcessThatHasDiedEndTogether() {
    Lease lease;
    try (Trefoil dying = client().build()) {
      lease = dying.keepAlive(Map.of("dying/a", "1", "dying/b", new byte[] {2}), TTL);
      var both = store.transaction(List.of(Operation.get("dying/a"), Operation.get("dying/b")));
      assertEquals(both.get(0).orThrow().expires(), both.get(1).orThrow().expires());
    }
    String cause = lease.lost().join();
    assertTrue(cause.endsWith("the client was closed"), cause);
    await().until(() -> store.count("dying/") == 0);
  }

  @Test
  void aKeyThatAnotherHasTakenStaysItsOwnAndTheRestOfTheLeaseEnds() {
    Lease first = store.keepAlive(Map.of("taken/a", "first", "taken/b", "first"), TTL);
    Entry copied = store.get("taken/a").orElseThrow();
    try (Lease second = store.keepAlive(Map.of("taken/a", copied.value()), TTL)) {
      assertTrue(first.lost().join().endsWith("its key was deleted or overwritten"));
      first.close();

      assertEquals(Optional.empty(), store.get("taken/b"));
      assertNotEquals(copied.contentType(), store.get("taken/a").orElseThrow().contentType());
      assertTrue(second.isHeld());
    }
  }

  private static TrefoilBuilder client() {
    return Trefoil.builder().endpoints(cluster.endpoints(1, 2, 3)).timeout(WaitLimit.MAX_WAIT);
  }

  private static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
    return CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
  }
}
