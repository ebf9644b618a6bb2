package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Three packaged processes, started like a user starts them. Nodes are killed and return. Each
/// test continues where the last one ended.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LocalClusterIT {

  private static final int RECORDS = 3_000;
  private static final Duration AGAIN = WaitLimit.MAX_WAIT;

  @TempDir private static Path folder;

  private static RunningCluster cluster;
  private static Path before;
  private static Path during;
  private static Path acknowledged;

  private final TestConsole captured = new TestConsole();

  @BeforeAll
  static void start() throws IOException {
    before = records("before", 300);
    during = records("during", RECORDS);
    acknowledged = folder.resolve("acknowledged");
    cluster = RunningCluster.start(3, folder);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  /// A comment in the example is the output of its line.
  @Test
  @Order(0)
  void theExampleOfTheReadmeKillsANodeAndTheValueIsStillThere() throws IOException {
    String readme = Files.readString(Path.of("README.md"));
    int begin = readme.indexOf("./trefoil put");
    String example = readme.substring(begin, readme.indexOf("```", begin));
    ProcessHandle killed = cluster.process(3);
    for (String line : example.lines().toList()) {
      String[] parts = line.substring("./trefoil ".length()).split(" +# ");
      String output = cluster.type(parts[0]);
      if (parts.length > 1) {
        assertEquals(parts[1], output.strip());
      }
    }
    assertFalse(killed.isAlive());
    cluster.noteNewProcess(3);
  }

  @Test
  @Order(1)
  void whatOneNodeWroteEveryOtherReads() {
    assertEquals(0, load(before, cluster.endpoints(1), "--repeat-unknown"), captured.out());
    assertEquals(0, load(before, cluster.endpoints(2), "--verify-only"), captured.out());
    assertEquals(0, load(before, cluster.endpoints(3), "--verify-only"), captured.out());
  }

  @Test
  @Order(2)
  void theClusterIsSeenByEachNode() throws IOException {
    for (int node = 1; node <= 3; node++) {
      assertEquals(3, awaitStable(cluster.endpoints(node)).path("members").size());
    }
    String second = cluster.endpoints(2);
    assertEquals(0, Retrying.run(captured, "explain", "before 7", "--json", "-e", second));
    assertEquals(3, json().path("replicas").size());
  }

  /// Long, because all replicas are compared after a start.
  private JsonNode awaitStable(String endpoint) {
    return Awaitility.await()
        .atMost(AGAIN)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> view(endpoint), view -> view.path("stable").asBoolean());
  }

  private JsonNode view(String endpoint) throws IOException {
    assertEquals(0, Retrying.run(captured, "cluster", "--json", "-e", endpoint));
    return json();
  }

  @Test
  @Order(3)
  void aKilledNodeCostsNoRecordAndTheOthersGoOn() throws IOException {
    CompletableFuture<Integer> loading =
        CompletableFuture.supplyAsync(
            () ->
                load(
                    during,
                    cluster.endpoints(1, 2, 3),
                    "--repeat-unknown",
                    "--acknowledged=" + acknowledged));
    Awaitility.await()
        .atMost(AGAIN)
        .pollInterval(Duration.ofMillis(10))
        .until(() -> acknowledgedSoFar() > RECORDS / 10);
    assertFalse(loading.isDone());
    cluster.kill(2);
    assertEquals(0, loading.join(), captured.out());
    assertEquals(RECORDS, acknowledgedSoFar());
    for (int node : List.of(1, 3)) {
      assertEquals(0, load(before, cluster.endpoints(node), "--verify-only"), captured.out());
      assertEquals(0, load(during, cluster.endpoints(node), "--verify-only"), captured.out());
    }
  }

  @Test
  @Order(4)
  void theDeathIsToldWithTheCommandThatStartsTheNodeAgain() {
    Awaitility.await()
        .atMost(AGAIN)
        .until(() -> cluster.remarks().contains("trefoil local start node-2"));
    assertTrue(cluster.local().isAlive());
  }

  @Test
  @Order(5)
  void withOneOfThreeLeftNothingIsDoneAndTheMissingNodesAreNamed() throws IOException {
    cluster.kill(3);
    assertEquals(3, captured.run("get", "before 7", "-e", cluster.endpoints(1)));
    String[] put = {"put", "a", "1", "--json", "-e", cluster.endpoints(1)};
    assertEquals(3, Retrying.runUntilKnown(captured, put), captured.out());
    JsonNode problem = json();
    assertEquals("quorum-unavailable", problem.path("problem").asText());
    assertEquals(503, problem.path("status").asInt());
    assertEquals("none", problem.path("outcome").asText());
    List<String> missing = new ArrayList<>();
    problem.path("missing").forEach(name -> missing.add(name.asText()));

    assertEquals(List.of("node-2", "node-3"), missing.stream().sorted().toList());
  }

  @Test
  @Order(6)
  void aRestartedNodeMakesItWorkAgainWithEverythingThere() throws IOException {
    cluster.restart(3);
    Awaitility.await()
        .atMost(AGAIN)
        .until(() -> captured.run("put", "a", "2", "-e", cluster.endpoints(1)) == 0);
    assertEquals(0, Retrying.run(captured, "get", "a", "-e", cluster.endpoints(3)), captured.err());
    assertEquals("2", captured.out());
    assertEquals(0, load(before, cluster.endpoints(3), "--verify-only"), captured.out());
    assertEquals(0, load(during, cluster.endpoints(3), "--verify-only"), captured.out());
  }

  /// The file of records that `-Dtrefoil.test.data=FILE` names, if any. The sources have none.
  static Stream<Path> largeFiles() {
    return Stream.ofNullable(System.getProperty("trefoil.test.data")).map(Path::of);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("largeFiles")
  @Order(7)
  void aLargeFileIsReadBackByteForByteThroughAnotherNode(Path data) {
    assertEquals(0, load(data, cluster.endpoints(1), "--repeat-unknown"), captured.out());
    assertEquals(0, load(data, cluster.endpoints(3), "--verify-only"), captured.out());
  }

  @Test
  @Order(8)
  void whenItIsToldToEndNoneOfItsProcessesIsLeft() {
    // This is node-1, which the example of the README has started again.
    ProcessHandle node = cluster.local().children().findAny().orElseThrow();
    cluster.local().destroy();
    Awaitility.await().atMost(AGAIN).until(() -> !cluster.local().isAlive());
    assertFalse(node.isAlive());
  }

  private int load(Path file, String endpoints, String... more) {
    List<String> arguments = new ArrayList<>(List.of("load", file.toString(), "-e", endpoints));
    arguments.add(Retrying.OPTION);
    arguments.addAll(List.of(more));
    return captured.run(arguments.toArray(String[]::new));
  }

  private static Path records(String name, int count) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      lines.add(name + " " + i + "\t" + "значение ".repeat(i % 50) + i);
    }
    return Files.write(folder.resolve(name + ".tsv"), lines);
  }

  private static long acknowledgedSoFar() throws IOException {
    if (!Files.exists(acknowledged)) {
      return 0;
    }
    try (var lines = Files.lines(acknowledged)) {
      return lines.count();
    }
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(captured.out());
  }
}
