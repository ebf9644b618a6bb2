package io.trefoil.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.AddingClients;
import io.trefoil.processes.cluster.CheckingClients;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.PauseLog;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// With packaged processes: three nodes are restarted one after the other, one is frozen, proposers
/// fail, and two are lost for good. Each test continues where the last one ended.
/// `-Dtrefoil.rounds=2` freezes for 30 s instead of 12.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RestartsIT {

  private static final Duration SOON = WaitLimit.MAX_WAIT;
  private static final List<Integer> ALL = List.of(1, 2, 3);

  /// Long enough for a node to be declared dead, and too short for its eviction.
  private static final Duration FREEZE =
      Duration.ofSeconds(Integer.getInteger("trefoil.rounds", 1) > 1 ? 30 : 12);

  private static final Duration EVICTION = FREEZE.plusSeconds(30);

  @TempDir private static Path folder;

  private static RunningCluster cluster;
  private static ClusterObserver observer;
  private static CheckingClients clients;

  private final TestConsole captured = new TestConsole();

  @BeforeAll
  static void start() throws IOException {
    cluster =
        RunningCluster.start(
            3,
            folder,
            "trefoil.eviction-delay=" + EVICTION.toSeconds() + "s",
            "trefoil.lease=2s",
            "trefoil.cluster.partitions=64");
    observer = new ClusterObserver(node -> cluster.endpoints(node));
    clients = new CheckingClients(cluster.endpoints(1, 2, 3));
    clients.fill();
    observer.awaitStable(ALL);
  }

  @AfterAll
  static void stop() {
    if (clients != null) {
      clients.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void restartingAllNodesOneAfterTheOtherUnderLoadFailsNoRequestAndMovesNothing()
      throws IOException {
    final long epoch = epoch(1);
    clients.start();
    for (int node : ALL) {
      String prepare = "/v1/cluster/members/node-" + node + ":prepare-stop?timeout=60s";
      int other = node % 3 + 1;
      Awaitility.await().atMost(SOON).until(() -> observer.status(other, "POST", prepare) == 204);
      clients.awaitProgress();
      cluster.stop(node);
      Awaitility.await()
          .until(
              () -> observer.member(other, "node-" + node).orElseThrow().path("state").asText(),
              "restarting"::equals);
      clients.awaitProgress();
      cluster.restart(node);
      observer.awaitReady(node, true);
    }
    clients.awaitProgress();
    assertEquals(List.of(), clients.stop());
    observer.awaitStable(ALL);
    assertEquals(epoch, epoch(2));
    assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(3)));
  }

  @Test
  @Order(2)
  void onlyAFrozenNodeIsHeldDeadAndItComesBackWithoutALease() throws IOException {
    final long epoch = epoch(1);
    int before = leasesLost(2);
    final PauseLog frozen = pauses(2);
    clients.start();
    cluster.signal(2, "STOP");
    awaitTheEndOfTheFreeze();
    clients.awaitProgress();
    cluster.signal(2, "CONT");
    Awaitility.await()
        .alias("node-2 says that its lease has ended")
        .atMost(SOON)
        .until(() -> leasesLost(2) > before);
    frozen.assertPaused(FREEZE.minus(PauseLog.MIN_PAUSE), "node-2 was frozen");
    observer.awaitStable(ALL);
    clients.awaitProgress();
    assertEquals(List.of(), clients.stop());
    assertEquals(epoch, epoch(2));
    Awaitility.await().until(() -> state(1, 2), "alive"::equals);
    assertEquals(List.of(), clients.readAllThrough(cluster.endpoints(2)));
  }

  /// The recipe of docs/guides/locks.md.
  @Test
  @Order(3)
  void aRateLimitLetsExactlyAHundredRequestsPass() {
    try (var adding = new AddingClients(cluster.endpoints(1, 2, 3), "rate/alice")) {
      adding.awaitProgress();

      assertEquals(100, adding.stop().stream().filter(sum -> sum <= 100).count());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"STOP", "KILL"})
  @Order(4)
  void theLossOfAProposerFailsNoAdditionAndTheSumIsExact(String signal) throws IOException {
    String key = "sum-" + signal;
    assertEquals(0, Retrying.run(captured, "explain", key, "--json", "-e", cluster.endpoints(1)));
    int proposer =
        cluster.number(new ObjectMapper().readTree(captured.out()).at("/replicas/0/name").asText());
    String others = cluster.endpoints(proposer % 3 + 1, (proposer + 1) % 3 + 1);

    try (var adding = new AddingClients(others, key)) {
      adding.awaitProgress();
      cluster.signal(proposer, signal);
      adding.awaitProgress();
      if (signal.equals("STOP")) {
        cluster.signal(proposer, "CONT");
      } else {
        cluster.process(proposer).onExit().join();
        cluster.restart(proposer);
      }
      observer.awaitReady(proposer, true);
      adding.awaitProgress();

      List<Long> sums = adding.stop();
      assertEquals(LongStream.rangeClosed(1, sums.size()).boxed().toList(), sums);
      assertEquals(0, Retrying.run(captured, "get", key, "-e", cluster.endpoints(proposer)));
      assertEquals(Integer.toString(sums.size()), captured.out());
    }
    observer.awaitStable(ALL);
  }

  @Test
  @Order(5)
  void aCouncilWithoutAMajorityIsForcedByNamingTheLostAndTheRequestIsLogged() throws IOException {
    String[] force = {
      "council", "force", "--give-up=node-2,node-3", "--yes", "--json", "-e", cluster.endpoints(1)
    };
    assertEquals(1, captured.run(force), captured.err());
    assertTrue(captured.out().contains("council-not-lost"), captured.out());

    cluster.kill(List.of(2, 3));
    Awaitility.await().atMost(SOON).until(() -> captured.run(force) == 0);
    JsonNode view = observer.view(1);
    assertTrue(view.path("forcedEpoch").asLong() > 0, view.toString());
    assertEquals(1, view.path("council").size(), view.toString());
    Awaitility.await()
        .until(() -> cluster.log(1).contains("Forced recovery: an operator made cluster map"));
    Awaitility.await()
        .alias("it is told who asked")
        .until(() -> cluster.log(1).contains("giving up [node-2, node-3]. Outcome: done"));
    String[] put = {"put", "alone", "works", "-e", cluster.endpoints(1)};
    Awaitility.await().atMost(SOON).until(() -> captured.run(put) == 0);
  }

  /// Checks repeatedly that the nodes that are not frozen do not consider each other dead, unless
  /// they paused.
  private static void awaitTheEndOfTheFreeze() {
    PauseLog first = pauses(1);
    PauseLog third = pauses(3);
    long end = System.nanoTime() + FREEZE.toNanos();
    Awaitility.await()
        .atMost(FREEZE.plus(SOON))
        .pollInterval(Duration.ofMillis(500))
        .until(
            () -> {
              assertNotHeldDead(1, 3, third);
              assertNotHeldDead(3, 1, first);
              return System.nanoTime() > end && state(1, 2).equals("dead");
            });
  }

  /// Only a node that has paused may be considered dead.
  private static void assertNotHeldDead(int asked, int of, PauseLog pauses) {
    String state = state(asked, of);
    if (!List.of("alive", "suspect").contains(state)) {
      observer.view(of); // Waits until the node runs again.
      pauses.assertPaused(
          PauseLog.MIN_PAUSE, "node-%d says that node-%d is %s".formatted(asked, of, state));
    }
  }

  private static PauseLog pauses(int node) {
    return new PauseLog(() -> cluster.log(node));
  }

  private static String state(int asked, int of) {
    return observer.member(asked, "node-" + of).orElseThrow().path("state").asText();
  }

  private static long epoch(int asked) {
    return observer.view(asked).path("epoch").asLong();
  }

  /// How often a node has logged that it may not vote.
  private static int leasesLost(int node) throws IOException {
    return cluster.log(node).split("The node has no lease", -1).length;
  }
}
