package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.CheckingClients;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.processes.cluster.WatchingClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// With packaged processes: five nodes are killed one by one until one is left; then the cluster
/// grows to six. All the time a client keeps a copy of the store by watching it. Each test
/// continues where the last one ended.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LossesIT {

  private static final Duration SOON = WaitLimit.MAX_WAIT;
  private static final int PARTITIONS = 256;

  @TempDir private static Path folder;

  private static RunningCluster cluster;
  private static ClusterObserver observer;
  private static CheckingClients clients;
  private static WatchingClient watcher;
  private static final List<Integer> left = new ArrayList<>(List.of(1, 2, 3, 4, 5));

  private final TestConsole captured = new TestConsole();

  @BeforeAll
  static void start() throws IOException {
    cluster =
        RunningCluster.start(
            5,
            folder,
            "trefoil.eviction-delay=5s",
            "trefoil.lease=2s",
            "trefoil.cluster.partitions=" + PARTITIONS);
    observer = new ClusterObserver(node -> cluster.endpoints(node));
    clients = new CheckingClients(cluster.endpoints(1, 2, 3, 4, 5));
    clients.fill();
    watcher = new WatchingClient(cluster.endpoints(1, 2, 3, 4, 5));
  }

  @AfterAll
  static void stop() {
    if (watcher != null) {
      watcher.close();
    }
    if (clients != null) {
      clients.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void aFirstReplicaKilledForGoodFailsNoRequestAndItsShareGoesToTheOthers() throws IOException {
    observer.awaitStable(left);
    int first = replicas("client 0 key 0").getFirst();
    clients.start();
    loseForGood(first);
    assertEquals(List.of(), clients.stop());
    for (int node : left) {
      assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(node)));
    }
  }

  @Test
  @Order(2)
  void fiveNodesThatShrinkToThreeWithRepairBetweenLoseNothing() throws IOException {
    clients.start();
    loseForGood(left.getLast());
    assertEquals(List.of(), clients.stop());
    assertEquals(3, left.size());
    for (int node : left) {
      assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(node)));
    }
    awaitEqualCopy();
  }

  @Test
  @Order(3)
  void twoOfThreeWork() {
    clients.start();
    cluster.kill(left.get(2));
    clients.awaitProgress();
    assertEquals(List.of(), clients.stop());
  }

  @Test
  @Order(4)
  void oneOfThreeDoesNothingAndSaysWhy() throws IOException {
    cluster.kill(left.get(1));
    String last = cluster.endpoints(left.get(0));
    assertEquals(
        3, Retrying.runUntilKnown(captured, "get", "client 0 key 0", "--json", "-e", last));
    assertEquals(503, json().path("status").asInt(), captured.out());
    assertEquals("quorum-unavailable", json().path("problem").asText(), captured.out());
    assertEquals(
        3, Retrying.runUntilKnown(captured, "put", "unheard of", "1", "--json", "-e", last));
    assertEquals(503, json().path("status").asInt(), captured.out());
    assertEquals("quorum-unavailable", json().path("problem").asText(), captured.out());
  }

  @Test
  @Order(5)
  void theDataIsBackWhenTheNodesAreBackWithTheirDisks() throws IOException {
    cluster.restart(left.get(1));
    cluster.restart(left.get(2));
    observer.awaitStable(left);
    for (int node : left) {
      assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(node)));
    }
    awaitEqualCopy();
  }

  @Test
  @Order(6)
  void evictedNodesThatReturnWithOldDisksBringNothingOldBack() throws IOException {
    clients.start();
    for (int node = 1; node <= 5; node++) {
      if (!left.contains(node)) {
        cluster.restart(node);
        left.add(node);
      }
    }
    observer.awaitStable(left);
    assertEquals(List.of(), clients.stop());
    for (int node : left) {
      assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(node)));
    }
    awaitEqualCopy();
  }

  @Test
  @Order(7)
  void anEmptyDiskUnderTheSameNameIsANewMemberThatTakesOver() throws IOException {
    String before = observer.member(left.getFirst(), "node-2").orElseThrow().path("id").asText();
    int asked = left.stream().filter(node -> node != 2).findFirst().orElseThrow();
    clients.start();
    cluster.kill(2);
    delete(cluster.data(2));
    cluster.restart(2);
    Awaitility.await()
        .atMost(SOON)
        .until(
            () ->
                observer
                    .member(asked, "node-2")
                    .filter(member -> member.path("status").asText().equals("active"))
                    .filter(member -> !member.path("id").asText().equals(before))
                    .isPresent());
    observer.awaitStable(left);
    assertEquals(List.of(), clients.stop());
    assertNotEquals(before, observer.member(2, "node-2").orElseThrow().path("id").asText());
    for (int node : left) {
      assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(node)));
    }
    awaitEqualCopy();
  }

  @Test
  @Order(8)
  void aNodeThatJoinsUnderLoadTakesItsShareAndTheSurplusReplicasGo() throws IOException {
    clients.start();
    left.add(cluster.join());
    observer.awaitStable(left);
    clients.awaitProgress();
    assertEquals(List.of(), clients.stop());
    assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(6)));

    int replicas = observer.member(1, "node-6").orElseThrow().path("replicas").asInt();
    int ideal = 3 * PARTITIONS / 6;
    assertTrue(Math.abs(replicas - ideal) <= ideal / 4, replicas + " of an ideal " + ideal);
    long expected = 3 * clients.values();
    Awaitility.await()
        .alias("the keys that the members report are three replicas of each")
        .atMost(SOON)
        .untilAsserted(() -> assertEquals(expected, reportedKeys()));
    awaitEqualCopy();
  }

  @Test
  @Order(9)
  void aNodeWhoseFolderGoesBackInTimeEndsAndStartsOver() throws Exception {
    cluster.kill(3);
    Path earlier = folder.resolve("earlier");
    copy(cluster.data(3), earlier);
    cluster.restart(3);
    observer.awaitStable(left);
    clients.start();
    clients.awaitProgress();
    assertEquals(List.of(), clients.stop());

    cluster.kill(3);
    delete(cluster.data(3));
    copy(earlier, cluster.data(3));
    cluster.restart(3);
    cluster.process(3).onExit().get(SOON.toSeconds(), TimeUnit.SECONDS);
    assertTrue(cluster.log(3).contains("its disk is an earlier copy"), cluster.log(3));

    cluster.restart(3);
    observer.awaitStable(left);
    for (int node : left) {
      assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(node)));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> walk = Files.walk(from)) {
      for (Path path : walk.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
  }

  /// Kills a node for good, and waits until the others have all replicas without it.
  private static void loseForGood(int node) {
    clients.awaitProgress();
    cluster.kill(node);
    left.remove(Integer.valueOf(node));
    observer.awaitStable(left);
    clients.awaitProgress();
  }

  private static void awaitEqualCopy() {
    Awaitility.await()
        .alias("the watching client has the keys and versions of the store")
        .atMost(SOON)
        .until(watcher::isEqualToTheStore);
  }

  private static long reportedKeys() {
    return observer
        .view(1)
        .path("members")
        .valueStream()
        .mapToLong(m -> m.path("keys").asLong())
        .sum();
  }

  private List<Integer> replicas(String key) throws IOException {
    assertEquals(0, Retrying.run(captured, "explain", key, "--json", "-e", cluster.endpoints(1)));
    List<Integer> nodes = new ArrayList<>();
    json().path("replicas").forEach(r -> nodes.add(cluster.number(r.path("name").asText())));
    assertFalse(nodes.isEmpty(), captured.out());
    return nodes;
  }

  private static void delete(Path data) throws IOException {
    try (Stream<Path> walk = Files.walk(data)) {
      for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(captured.out());
  }
}
