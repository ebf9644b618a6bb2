package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.CheckingClients;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.PauseLog;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.SplitCluster;
import io.trefoil.processes.cluster.SplitNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// With packaged processes: a network split that lasts longer than the lease and the eviction
/// delay. Each test continues where the last one ended. They are skipped on machines without
/// network namespaces.
///
/// The two nodes of the minority are in one zone, so no partition has two of its three voters
/// there. Otherwise such a partition would be unavailable during the split. With the zones, the
/// majority serves every key, and the minority may not acknowledge any write during the split.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NetworkSplitIT {

  private static final List<Integer> MAJORITY = List.of(1, 2, 3);
  private static final List<Integer> MINORITY = List.of(4, 5);
  private static final List<Integer> ALL = List.of(1, 2, 3, 4, 5);
  private static final List<String> ZONES = List.of("elm", "fir", "oak", "yew", "yew");

  /// The node that cannot send in the second test. It is the steward.
  private static final int MUTE = 1;

  private static final List<Integer> OTHERS = List.of(2, 3, 4, 5);

  /// The sides of the split in the third test.
  private static final List<Integer> SMALL = List.of(1, 2);

  private static final List<Integer> LARGE = List.of(3, 4, 5);

  private static final int KEYS_OF_EACH = 20;
  private static final int CONTESTED = 20;
  private static final Duration SOON = WaitLimit.MAX_WAIT;
  private static final Duration EVICTION = Duration.ofSeconds(5);
  private static final Duration SPLIT = Duration.ofSeconds(20);
  private static final Duration SILENCE = Duration.ofSeconds(15);

  private static final String SKIP_REASON = SplitNetwork.skipReason();

  @TempDir private static Path folder;

  private static SplitCluster cluster;
  private static ClusterObserver observer;
  private static CheckingClients majority;
  private static CheckingClients minority;

  @BeforeAll
  static void start() throws IOException {
    if (!SKIP_REASON.isEmpty()) {
      return;
    }
    cluster =
        SplitCluster.start(
            ZONES,
            folder,
            "trefoil.eviction-delay=" + EVICTION.toSeconds() + "s",
            "trefoil.lease=2s",
            "trefoil.cluster.partitions=64");
    observer = new ClusterObserver(node -> cluster.endpoints(List.of(node)));
    ALL.forEach(node -> observer.awaitReady(node, true));
    majority = new CheckingClients("majority", KEYS_OF_EACH, cluster.endpoints(MAJORITY));
    minority = new CheckingClients("minority", KEYS_OF_EACH, cluster.endpoints(MINORITY));
    majority.fill();
    minority.fill();
    observer.awaitStable(ALL);
  }

  /// Skips each test with a reason. If the class were skipped instead, the report would not show
  /// it.
  @BeforeEach
  void skipWhereTheNetworkCannotBeSplit() {
    Assumptions.assumeTrue(SKIP_REASON.isEmpty(), SKIP_REASON);
  }

  @AfterAll
  static void stop() {
    for (CheckingClients clients : new CheckingClients[] {majority, minority}) {
      if (clients != null) {
        clients.close();
      }
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void aSplitHasOneSideThatWorksAndHealsToOneClusterThatHasLostNothing() throws IOException {
    assertEquals(List.of(), partitionsWithMajorityIn(MINORITY));
    majority.start();
    minority.start();
    majority.awaitProgress();
    minority.awaitProgress();

    cluster.network().split(MAJORITY, MINORITY);
    final int underWay = minority.done();
    final long end = System.nanoTime() + SPLIT.toNanos();
    var created = CompletableFuture.supplyAsync(() -> create(MAJORITY, WaitLimit.OPTION));
    var createdByMinority = CompletableFuture.supplyAsync(() -> create(MINORITY));
    MINORITY.forEach(NetworkSplitIT::awaitSilence);
    assertEquals(Map.of(), createdByMinority.join(), "acknowledged by a side without quorum");
    observer.awaitStable(MAJORITY);
    majority.awaitProgress();
    Awaitility.await().atMost(SOON).until(() -> System.nanoTime() > end);
    MINORITY.forEach(NetworkSplitIT::awaitSilence);
    int more = minority.done() - underWay;
    assertTrue(
        more <= CheckingClients.CLIENTS, more + " requests were answered by a side without quorum");
    assertFalse(created.join().isEmpty());

    healsWithoutLoss();
    ALL.forEach(node -> assertEquals(created.join(), read(node, created.join())));
  }

  @Test
  @Order(2)
  void aNodeThatHearsAndIsNotHeardIsHeldDeadAndNobodyElseIs() {
    majority.start();
    minority.start();
    cluster.network().lose(List.of(MUTE), OTHERS);
    awaitTheEndOfTheSilence();
    majority.awaitProgress();
    minority.awaitProgress();
    healsWithoutLoss();
  }

  /// Some partitions have two of their voters on the small side. It acknowledges writes until its
  /// lease ends. The large side evicts both voters, and must not go on with the third: it lacks the
  /// last of these writes.
  @Test
  @Order(3)
  void partitionsWhoseVotersAreOnTheSmallSideWaitForThem() {
    assertNotEquals(List.of(), partitionsWithMajorityIn(SMALL));
    majority.start();
    minority.start();
    majority.awaitProgress();
    cluster.network().split(SMALL, LARGE);
    final long end = System.nanoTime() + SPLIT.toNanos();
    SMALL.forEach(NetworkSplitIT::awaitSilence);
    Awaitility.await()
        .atMost(SOON)
        .until(
            () ->
                System.nanoTime() > end
                    && SMALL.stream()
                        .allMatch(lost -> status(LARGE.getFirst(), lost).equals("evicted")));
    healsWithoutLoss();
  }

  /// The nodes are open and have no tokens. This test reaches them from another network namespace.
  @Test
  @Order(4)
  void anAdminCommandFromAnotherMachineIsRefused() {
    var console = new TestConsole();
    String node = cluster.endpoints(List.of(1));
    assertNotEquals(0, console.run("decommission", "node-5", "-e", node));
    assertTrue(console.err().contains("does not have the role operator"), console.err());
    assertEquals("active", status(1, 5));
  }

  /// Checks repeatedly that no node considers one of these nodes dead, unless it paused.
  private static void awaitTheEndOfTheSilence() {
    Map<Integer, PauseLog> pauses = new HashMap<>();
    OTHERS.forEach(node -> pauses.put(node, new PauseLog(() -> cluster.log(node))));
    long end = System.nanoTime() + SILENCE.toNanos();
    Awaitility.await()
        .alias("node " + MUTE + " is evicted")
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(500))
        .until(
            () -> {
              for (int of : OTHERS) {
                ALL.forEach(asked -> assertNotHeldDead(asked, of, pauses.get(of)));
              }
              return System.nanoTime() > end
                  && OTHERS.stream().allMatch(asked -> status(asked, MUTE).equals("evicted"));
            });
  }

  /// Only a node that has paused may be considered dead. Its eviction needs a long pause.
  private static void assertNotHeldDead(int asked, int of, PauseLog pauses) {
    JsonNode member = observer.member(asked, "node-" + of).orElse(MissingNode.getInstance());
    boolean isActive = member.path("status").asText().equals("active");
    if (!isActive || !List.of("alive", "suspect").contains(member.path("state").asText())) {
      observer.view(of); // Waits until the node runs again.
      pauses.assertPaused(
          isActive ? PauseLog.MIN_PAUSE : EVICTION.minus(PauseLog.MIN_PAUSE),
          "node-%d says of node-%d: %s".formatted(asked, of, member));
    }
  }

  private static String status(int asked, int of) {
    return observer
        .member(asked, "node-" + of)
        .map(it -> it.path("status").asText())
        .orElse("evicted");
  }

  /// Waits until a node has no lease, is not ready, and reports the reason.
  private static void awaitSilence(int node) {
    observer.awaitReady(node, false);
    Awaitility.await()
        .alias("node " + node + " has no lease")
        .atMost(SOON)
        .until(() -> !observer.readiness(node).orElseThrow().path("lease").asBoolean(true));
    String reason = observer.readiness(node).orElseThrow().path("reason").asText();
    assertTrue(reason.matches("The node (is isolated|has no lease): .*"), reason);
  }

  /// The partitions with at least two voters among these nodes.
  private static List<Integer> partitionsWithMajorityIn(List<Integer> nodes) {
    JsonNode ring = observer.ring(1);
    List<Integer> found = new ArrayList<>();
    for (int partition = 0; partition < ring.path("replicas").size(); partition++) {
      long voters =
          ring.path("replicas")
              .path(partition)
              .valueStream()
              .map(place -> ring.path("members").path(place.asInt()).path("name").asText())
              .filter(name -> nodes.contains(Integer.parseInt(name.substring("node-".length()))))
              .count();
      if (voters > 1) {
        found.add(partition);
      }
    }
    return found;
  }

  /// Creates the same keys through each of these nodes, all at the same time.
  ///
  /// @return the acknowledged ones, with their values
  private static Map<String, String> create(List<Integer> nodes, String... options) {
    Map<String, String> acknowledged = new ConcurrentSkipListMap<>();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < CONTESTED; i++) {
        String at = cluster.endpoints(List.of(nodes.get(i % nodes.size())));
        List<String> line = new ArrayList<>(List.of("put", "contested " + i, "by " + nodes));
        line.addAll(List.of("--if-none-match", "*", "-e", at));
        line.addAll(List.of(options));
        String[] put = line.toArray(String[]::new);
        clients.submit(
            () -> new TestConsole().run(put) == 0 ? acknowledged.put(put[1], put[2]) : "");
      }
    }
    return acknowledged;
  }

  private static Map<String, String> read(int node, Map<String, String> keys) {
    Map<String, String> values = new ConcurrentSkipListMap<>();
    for (String key : keys.keySet()) {
      TestConsole captured = new TestConsole();
      Retrying.run(captured, "get", key, "-e", cluster.endpoints(List.of(node)));
      values.put(key, captured.out() + captured.err());
    }
    return values;
  }

  /// Ends the faults and the clients. All nodes then work and have every acknowledged value, and no
  /// partition went on with a survivor.
  private static void healsWithoutLoss() {
    cluster.network().heal();
    observer.awaitStable(ALL);
    majority.awaitProgress();
    minority.awaitProgress();
    assertEquals(List.of(), majority.stop());
    assertEquals(List.of(), minority.stop());
    for (int node : ALL) {
      assertEquals(0, observer.view(node).at("/partitions/forced").asInt(-1));
      String endpoint = cluster.endpoints(List.of(node));
      assertEquals(List.of(), majority.readAllThrough(endpoint), endpoint);
      assertEquals(List.of(), minority.readAllThrough(endpoint), endpoint);
    }
  }
}
