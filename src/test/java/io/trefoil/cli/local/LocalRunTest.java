package io.trefoil.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.console.CommandFailedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(900)
@Tag("slow")
class LocalRunTest {

  private static final Duration LONG = WaitLimit.MAX_WAIT;

  private final TestConsole captured = new TestConsole();
  private final TestConsole other = new TestConsole();
  private final List<Thread> runs = new ArrayList<>();

  @TempDir private Path folder;
  @TempDir private Path state;

  @AfterEach
  void stop() throws InterruptedException {
    for (Thread run : runs) {
      run.interrupt();
      run.join();
    }
  }

  @Test
  void whenReadyItTellsWhereEverythingIsAndHowADeadNodeReturns() throws IOException {
    LocalPlan plan = FakeClusters.plan(2, folder, "ready");
    run(plan, false);
    Awaitility.await().atMost(LONG).until(() -> captured.out().contains("Ctrl-C"));
    for (var node : plan.nodes()) {
      assertTrue(captured.out().contains(node.name() + "  " + node.http() + "  " + node.peer()));
    }
    assertTrue(captured.out().contains("data     " + folder), captured.out());
    assertTrue(captured.out().contains(plan.nodes().getFirst().http() + "/q/swagger-ui"));
    assertTrue(captured.out().contains(plan.nodes().getFirst().http() + "/console/"));
    pids(captured.out()).forEach(pid -> ProcessHandle.of(pid).orElseThrow().destroyForcibly());
    Awaitility.await()
        .atMost(LONG)
        .until(() -> captured.err().contains("\n  trefoil local start node-1\n"));
    assertTrue(captured.err().contains("ended with exit code 137"));
  }

  @Test
  void programsAreToldTheSame() throws IOException {
    LocalPlan plan = FakeClusters.plan(1, folder, "ready");
    run(plan, true);
    Awaitility.await().atMost(LONG).until(() -> captured.out().endsWith("}\n"));
    JsonNode node = new ObjectMapper().readTree(captured.out()).path("nodes").path(0);
    assertEquals("node-1", node.path("name").asText());
    assertEquals(plan.nodes().getFirst().http(), node.path("http").asText());
    assertEquals("serve", node.path("command").path(5).asText());
  }

  @Test
  void nothingIsStartedWhenAPortIsTaken() throws IOException {
    LocalPlan plan = FakeClusters.plan(2, folder.resolve("new"), "ready");
    try (ServerSocket _ = new ServerSocket(plan.nodes().getLast().httpPort())) {
      LocalRun run = new LocalRun(captured.console(), false, link());
      assertThrows(
          CommandFailedException.class, () -> run.run(plan, FakeClusters.program(), false, LONG));
    }
    assertFalse(Files.exists(folder.resolve("new")));
  }

  /// Stand-in nodes never open their Redis ports, like nodes that are starting or down.
  @Test
  void redisPortsAvoidOtherProgramsAndOtherClusters() throws IOException {
    int taken = Ports.free(4, 1);
    try (var _ = new ServerSocket(taken, 0, InetAddress.getLoopbackAddress())) {
      run(FakeClusters.plan(2, folder, "ready").withRespPort(taken), false);
      Awaitility.await().until(() -> captured.out().contains("Ctrl-C"));
      assertTrue(captured.out().contains("redis-cli -p " + (taken + 1) + " get"), captured.out());
      assertTrue(captured.err().contains("Redis ports begin at " + (taken + 1)), captured.err());

      try (var next = RespPorts.claim(FakeClusters.plan(1, state, "ready").withRespPort(taken))) {
        assertEquals(taken + 3, next.first());
      }
    }
  }

  @Test
  void redisPortsAvoidTheOtherPortsOfTheirCluster() {
    int first = Ports.free(3, 1);
    try (var ports = RespPorts.claim(new LocalPlan(1, folder, first, first + 1, first, Map.of()))) {
      assertEquals(first + 2, ports.first());
    }
  }

  @Test
  void whenOneDiesDuringTheStartTheOthersAreEnded() throws IOException {
    LocalPlan plan = FakeClusters.plan(2, folder, "dies");
    LocalRun run = new LocalRun(captured.console(), false, link());
    assertThrows(
        CommandFailedException.class, () -> run.run(plan, FakeClusters.program(), false, LONG));
    assertEquals("", captured.out());
    assertEquals(0, processes());
  }

  @Test
  void evenTheLastNodeReturnsWithItsLogAndEndsWithTheCluster() throws Exception {
    ready(folder);
    assertAction("kill", "node-1", 0, "node-1 was killed");
    assertEquals(0, processes());
    assertAction("start", "node-1", 0, "node-1 is ready");
    assertEquals(1, processes());
    assertEquals("stand-in node-1\n".repeat(2), Files.readString(folder.resolve("node-1.log")));
    stop();
    assertEquals(0, processes());
  }

  @Test
  void aRefusedAdminCommandNamesItsCause() throws IOException {
    assertAction("kill", "node-1", 3, "found no running cluster of yours in " + folder);
    LocalPlan plan = ready(folder);
    assertAction("kill", "node-9", 1, "no node is named 'node-9'; the nodes are node-1");
    assertAction("start", "node-1", 1, "node-1 is already running");
    assertAction("kill", "node-1", 0, "node-1 was killed");
    assertAction("kill", "node-1", 1, "node-1 is not running");
    for (int port : List.of(plan.httpPort(), plan.respPort())) {
      try (var _ = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
        assertAction(
            "start", "node-1", 1, "port " + port + " of node-1 is used by another program");
      }
    }
    assertEquals(2, other.run("local", "--data=" + folder, "kill", "node-0"));
    assertTrue(other.err().contains("options must stand after 'kill'"), other.err());
  }

  @Test
  void aCommandNeedsTheSecretThatOnlyTheUserCanRead() throws IOException {
    ready(folder);
    var forged = new ClusterFile("", ClusterFile.read(folder).orElseThrow().port(), "guessed");
    assertThrows(
        CommandFailedException.class,
        () -> ControlPort.send(forged, ControlPort.Action.KILL, "node-1"));
    assertEquals(1, processes());
    assertEquals(
        PosixFilePermissions.fromString("rw-------"),
        Files.getPosixFilePermissions(folder.resolve(ClusterFile.NAME)));
  }

  @Test
  void theFirstClusterIsTheDefaultForAsLongAsItRuns() throws InterruptedException {
    LocalPlan first = ready(folder);
    LocalPlan second = ready(state.resolve("second"));
    assertEquals(first.endpoints(), ClusterFile.read(link()).orElseThrow().endpoints());
    Awaitility.await().atMost(LONG).until(() -> captured.out().contains("kill node-1 --data "));
    assertTrue(captured.out().contains("get greeting -e " + second.endpoints()), captured.out());
    stop();
    assertTrue(Files.exists(link().resolve(ClusterFile.NAME)));
    assertEquals(Optional.empty(), ClusterFile.read(link()));
    assertAction("kill", "node-1", 3, "found no running cluster");
    LocalPlan third = ready(second.folder());
    assertEquals(third.endpoints(), ClusterFile.read(link()).orElseThrow().endpoints());
  }

  @Test
  void inTheFolderOfASecondClusterACommandMustNameItsCluster() {
    LocalPlan first = ready(folder);
    LocalPlan second = ready(state.resolve("project/trefoil-data"));
    for (Path here : List.of(state.resolve("project"), second.folder().resolve("node-1"))) {
      var refusal =
          assertThrows(CommandFailedException.class, () -> ClusterFile.ofDefault(link(), here));
      assertTrue(refusal.getMessage().contains(second.endpoints()), refusal.getMessage());
    }
    for (Path here : List.of(folder, state)) {
      assertEquals(
          first.endpoints(), ClusterFile.ofDefault(link(), here).orElseThrow().endpoints());
    }
  }

  @Test
  void aClusterRunsWithoutAStateFolder() throws IOException {
    Files.createFile(link().getParent());
    ready(folder);
    assertTrue(captured.err().contains("other commands need --data"), captured.err());
    assertAction("kill", "node-1", 0, "node-1 was killed");
  }

  private void assertAction(String verb, String node, int code, String message) {
    assertEquals(code, other.run("local", verb, node, "--data=" + folder), other.err());
    String said = code == 0 ? other.out() : other.err();
    assertTrue(said.contains(message), said);
  }

  private long processes() {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains(folder.toString()))
        .count();
  }

  private Path link() {
    return ClusterFile.defaultLink(Map.of("XDG_STATE_HOME", state.toString()));
  }

  private LocalPlan ready(Path data) {
    LocalPlan plan = FakeClusters.plan(1, data, "ready");
    run(plan, false);
    Awaitility.await().atMost(LONG).until(() -> ClusterFile.read(data).isPresent());
    return plan;
  }

  private void run(LocalPlan plan, boolean json) {
    var run = new LocalRun(captured.console(), json, link());
    Runnable untilInterrupted =
        () -> {
          try {
            run.run(plan, FakeClusters.program(), false, LONG);
          } catch (IOException e) {
            throw new IllegalStateException(e);
          } catch (InterruptedException _) {
            // The test has stopped it.
          }
        };
    runs.add(Thread.ofPlatform().start(untilInterrupted));
  }

  private static List<Long> pids(String table) {
    return table
        .lines()
        .filter(line -> line.startsWith("node-"))
        .map(line -> Long.parseLong(line.split(" +")[4]))
        .toList();
  }
}
