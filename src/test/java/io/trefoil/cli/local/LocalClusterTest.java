package io.trefoil.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.WaitLimit;
import io.trefoil.cli.console.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(900)
@Tag("slow")
class LocalClusterTest {

  private static final Duration LONG = WaitLimit.MAX_WAIT;

  private final LocalCluster cluster = new LocalCluster(Duration.ofSeconds(1));

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void allNodesRunUntilTheClusterIsClosed() throws IOException, InterruptedException {
    List<Integer> ready = new ArrayList<>();
    cluster.start(FakeClusters.plan(3, folder, "ready"), FakeClusters.program());
    cluster.awaitReady(LONG, ready::add);
    assertEquals(3, ready.getLast());
    assertTrue(cluster.children().stream().allMatch(ChildProcess::isAlive));
    cluster.close();
    assertTrue(cluster.children().stream().noneMatch(ChildProcess::isAlive));
    assertEquals("stand-in node-2\n", Files.readString(folder.resolve("node-2.log")));
  }

  @Test
  void onlyTheUserMayReadTheNodesData() throws IOException {
    cluster.start(FakeClusters.plan(1, folder, "ready"), FakeClusters.program());
    assertEquals(
        "rwx------",
        PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("node-1"))));
  }

  @Test
  void aNodeThatEndsBeforeItIsReadyIsToldWithTheEndOfItsLog() throws IOException {
    cluster.start(FakeClusters.plan(1, folder, "dies"), FakeClusters.program());
    var refused =
        assertThrows(CommandFailedException.class, () -> cluster.awaitReady(LONG, _ -> {}));
    String message = refused.getMessage();
    assertTrue(
        message.startsWith("node-1 ended before it was ready (exit code 7); the last lines of "),
        message);
    assertTrue(message.endsWith("\n  stand-in node-1\n  the disk is full"), message);
  }

  @Test
  void aNodeThatDoesNotGetReadyIsReportedAfterTheStartTimeout() throws IOException {
    cluster.start(FakeClusters.plan(1, folder, "unready"), FakeClusters.program());
    var refused =
        assertThrows(
            CommandFailedException.class, () -> cluster.awaitReady(Duration.ofSeconds(1), _ -> {}));
    assertTrue(refused.getMessage().startsWith("node-1 is not ready after 1 s without progress"));
  }

  @Test
  void aNodeThatDoesNotEndWhenAskedIsEndedByForce() throws IOException, InterruptedException {
    cluster.start(FakeClusters.plan(2, folder, "hangs"), FakeClusters.program());
    cluster.awaitReady(LONG, _ -> {});
    cluster.close();
    assertTrue(cluster.children().stream().noneMatch(ChildProcess::isAlive));
  }

  @Test
  void aNodeThatIsKilledIsToldAndTheOthersGoOn() throws IOException, InterruptedException {
    cluster.start(FakeClusters.plan(2, folder, "ready"), FakeClusters.program());
    cluster.awaitReady(LONG, _ -> {});
    List<String> told = Collections.synchronizedList(new ArrayList<>());
    var watch =
        cluster.watch((childProcess, code) -> told.add(childProcess.node().name() + " " + code));
    kill(cluster.children().getFirst());
    assertTrue(cluster.children().getLast().isAlive());
    kill(cluster.children().getLast());
    watch.join();
    assertEquals(List.of("node-1 137", "node-2 137"), told.stream().sorted().toList());
  }

  @Test
  void whatEndsBecauseTheClusterIsClosedIsNotTold() throws IOException, InterruptedException {
    cluster.start(FakeClusters.plan(1, folder, "ready"), FakeClusters.program());
    cluster.awaitReady(LONG, _ -> {});
    List<ChildProcess> told = Collections.synchronizedList(new ArrayList<>());
    var watch = cluster.watch((childProcess, _) -> told.add(childProcess));
    cluster.close();
    watch.join();
    assertEquals(List.of(), told);
  }

  @Test
  void theCommandToldStartsTheSameNodeWithoutTyingItToUs() throws IOException {
    LocalPlan plan = FakeClusters.plan(1, folder, "ready");
    cluster.start(plan, FakeClusters.program());
    List<String> command = cluster.children().getFirst().command();
    assertEquals(
        FakeClusters.program().serve(plan.settings(plan.nodes().getFirst(), true)), command);
    assertFalse(command.contains("--stop-with"));
  }

  @Test
  void aNodeThatStartsAgainMustGetReadyOnlyIfAllOthersRun() throws Exception {
    cluster.start(FakeClusters.plan(2, folder, "unready"), FakeClusters.program());
    cluster.kill("node-1");
    cluster.kill("node-2");
    assertEquals("node-1 has started; still down: node-2", cluster.startAgain("node-1", LONG));
    assertStartFails("node-2", Duration.ofSeconds(1), "node-2 is not ready after 1 s");
  }

  @Test
  void aNodeThatDiesAgainIsToldWithItsLog() throws IOException {
    cluster.start(FakeClusters.plan(1, folder, "dies"), FakeClusters.program());
    cluster.children().getFirst().ended().join();
    assertStartFails("node-1", LONG, "the disk is full");
  }

  @Test
  void aClosedClusterStartsNoNode() throws IOException {
    cluster.start(FakeClusters.plan(1, folder, "ready"), FakeClusters.program());
    cluster.close();
    assertStartFails("node-1", LONG, "the cluster is being stopped");
  }

  private void assertStartFails(String name, Duration timeout, String reason) {
    var refused =
        assertThrows(CommandFailedException.class, () -> cluster.startAgain(name, timeout));
    assertTrue(refused.getMessage().contains(reason), refused.getMessage());
  }

  private static void kill(ChildProcess childProcess) {
    ProcessHandle process = ProcessHandle.of(childProcess.pid()).orElseThrow();
    process.destroyForcibly();
    childProcess.ended().join();
  }
}
