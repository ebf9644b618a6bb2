package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Pod;
import io.trefoil.WaitLimit;
import io.trefoil.cli.FakeStore;
import io.trefoil.cli.TestConsole;
import io.trefoil.storage.DataDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The scripts that the chart and the runbooks run in pods. Stand-ins for `trefoil` and for the
/// names of services note what they are asked.
@Tag("external")
class ChartScriptsTest {

  private static final String CLUSTER =
      """
      {"name":"wood.oak","epoch":7,"stable":true,"replication":3,"members":[
        {"name":"oak-0","id":"a0","status":"active","state":"alive"},
        {"name":"oak-1","id":"a1","status":"leaving","state":"alive"},
        {"name":"oak-2","id":"a2","status":null,"state":"alive"},
        {"name":"oak-3","id":"a3","status":"active","state":"alive"},
        {"name":"oak-4","id":"a4","status":"leaving","state":"dead"},
        {"name":"oak-5","id":"a5","status":"evicted","state":"dead"},
        {"name":"oak-10","id":"b0","status":"active","state":"alive"},
        {"name":"oak-x","id":"a6","status":"active","state":"alive"},
        {"name":"old-oak-7","id":"a7","status":"active","state":"alive"}]}
      """;

  private static final String UNKNOWN =
      """
      {"name":"wood.oak","epoch":0,"stable":false,"members":[
        {"name":"oak-0","id":"a0","status":null,"state":"alive"},
        {"name":"oak-3","id":"a3","status":null,"state":"alive"}]}
      """;

  private static final String EVERY_NAME = "exit 0";

  @TempDir private Path folder;

  @BeforeEach
  void namesAreAnswered() throws IOException {
    standIn("getent", EVERY_NAME);
  }

  @Test
  void laterPodsHandOverAndAnEarlierOneIsTakenBackIn() throws Exception {
    Files.writeString(folder.resolve("members"), printed(CLUSTER));
    standIn("trefoil", "[ $1 != cluster ] || cat '" + folder.resolve("members") + "'");
    assertExit(0, script("hand-over", "oak", "3", "90"));
    assertEquals(
        """
        trefoil cluster --json
        trefoil recommission oak-1
        trefoil decommission oak-3
        trefoil decommission oak-4
        trefoil decommission oak-10
        trefoil decommission oak-3 --watch
        trefoil decommission oak-4 --watch
        trefoil decommission oak-10 --watch
        trefoil await-stable --wait 90
        """,
        calls());
  }

  @Test
  void podsThatWereTakenOutMayJoinAgainWhenTheyAreWanted() throws Exception {
    String cluster =
        """
        {"decommissioned":["oak-3","oak-40","old-oak-2","oak-5","oak-4"],"members":[{"name":"oak-0","status":"active"}]}
        """;
    Files.writeString(folder.resolve("members"), printed(cluster));
    standIn("trefoil", "[ $1 != cluster ] || cat '" + folder.resolve("members") + "'");
    assertExit(0, script("hand-over", "oak", "5", "90"));
    assertEquals(
        "trefoil cluster --json\ntrefoil recommission oak-3\ntrefoil recommission oak-4\n",
        calls());
  }

  @Test
  void aClusterWithTheRightPodsIsLeftAlone() throws Exception {
    standIn("trefoil", printing("oak-0"));
    assertExit(0, script("hand-over", "oak", "3", "90"));
    assertEquals("trefoil cluster --json\n", calls());
  }

  @Test
  void aClusterWithThreeReplicasDoesNotGetTheBudgetForFive() throws Exception {
    Files.writeString(folder.resolve("members"), printed(CLUSTER));
    standIn("trefoil", "cat '" + folder.resolve("members") + "'");
    assertExit(1, script("hand-over", "oak", "5", "90", "5"));
    assertEquals("trefoil cluster --json\n", calls());
  }

  @Test
  void aMemberThatMustStayEndsTheHandOver() throws Exception {
    standIn("trefoil", "[ $1 = cluster ] && " + printing("oak-3"));
    assertExit(1, script("hand-over", "oak", "3", "90"));
    assertEquals("trefoil cluster --json\ntrefoil decommission oak-3\n", calls());
  }

  @Test
  void withoutAnAnswerPodsAreKeptUnlessThereAreNoneToRemove() throws Exception {
    standIn("trefoil", "exit 3");
    assertExit(3, script("hand-over", "oak", "3", "90"));
    standIn("getent", "[ $2 != oak-3.oak-peers ]");
    assertExit(0, script("hand-over", "oak", "3", "90"));
    standIn("getent", "exit 2");
    assertExit(3, script("hand-over", "oak", "3", "90"));
  }

  @Test
  void aRefusedTokenFailsTheHandOverAlthoughNoPodIsRemoved() throws Exception {
    try (FakeStore store = new FakeStore()) {
      store.next(FakeStore.Reply.problem(401, "unauthenticated", "none", "The token is unknown."));
      standIn(
          "trefoil", "exit " + new TestConsole().run("cluster", "--json", "-e", store.endpoint()));
    }
    standIn("getent", "[ $2 != oak-3.oak-peers ]");
    assertExit(2, script("hand-over", "oak", "3", "90"));
  }

  /// Such as one that has just started on an empty volume.
  @Test
  void aNodeThatDoesNotKnowTheMembersIsNoAnswer() throws Exception {
    Files.writeString(folder.resolve("members"), printed(UNKNOWN));
    standIn("trefoil", "cat '" + folder.resolve("members") + "'");
    assertExit(3, script("hand-over", "oak", "3", "90"));
  }

  @Test
  void aStoppingPodWaitsUntilItCanBeSpared() throws Exception {
    Files.writeString(skipFile(), "of an earlier container");
    standIn("trefoil", "sleep 0.2; echo spared >> '" + folder.resolve("calls") + "'");
    assertExit(0, script("before-stop", "120", "oak-staying"));
    assertTrue(calls().contains("trefoil prepare-stop --wait 120\n"), calls());
    assertTrue(calls().contains("spared"), calls());
    assertEquals(0, Files.size(skipFile()));
  }

  @Test
  void aPodStopsAtOnceIfNoOtherStays() throws Exception {
    standIn("getent", "[ $2 != oak-staying ]");
    assertExit(0, script("before-stop", "120", "oak-staying"));
    assertTrue(Files.size(skipFile()) > 0);
  }

  @Test
  void aPodEndsItsWaitWhenTheOthersAreDeletedToo() throws Exception {
    standIn("trefoil", "exec sleep 86400");
    standIn("getent", "[ $2 != oak-staying ] || [ ! -e '%s' ]".formatted(folder.resolve("calls")));
    assertExit(0, script("before-stop", "120", "oak-staying"));
  }

  @Test
  void aPodWaitsWhileNoNameIsAnswered() throws Exception {
    standIn("trefoil", "exit 0");
    standIn("getent", "exit 2");
    assertExit(0, script("before-stop", "120", "oak-staying"));
    assertEquals("trefoil prepare-stop --wait 120\n", calls());
    assertEquals(0, Files.size(skipFile()));
  }

  @Test
  void theReadinessProbePrintsTheReason() throws Exception {
    String health =
        """
        {"status": "DOWN", "checks": [{"data": {"reason": "No \\"lease\\".", "epoch": 3}}]}
        """;
    try (FakeStore node = new FakeStore()) {
      String port = String.valueOf(URI.create(node.endpoint()).getPort());
      List<String> probe = script("ready", port, "" + WaitLimit.MAX_WAIT.toSeconds());
      probe.set(0, "bash");
      node.next(new FakeStore.Reply(503, "application/json", health));
      assertEquals("No \\\"lease\\\".\n", assertExit(1, probe));
      node.next(new FakeStore.Reply(200, "application/json", health));
      assertEquals("", assertExit(0, probe));
    }
  }

  @Test
  void theReadinessProbeFailsAtAFrozenNode() throws Exception {
    try (var frozen = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      List<String> probe = script("ready", "" + frozen.getLocalPort(), "1");
      probe.set(0, "bash");
      assertEquals("The node gives no answer within 1 s.\n", assertExit(1, probe));
    }
  }

  private Path skipFile() {
    return folder.resolve("skip");
  }

  /// The pod locks the directory while it checks. If it did so again and again, the node of a
  /// damaged volume could not start.
  @Test
  void aVolumeIsCheckedOnceWhenTheNodeHasLetGoOfIt() throws Exception {
    Path data = folder.resolve("data");
    TestConsole captured = new TestConsole();
    try (DataDirectory _ = DataDirectory.open(data)) {
      assertEquals(1, captured.run("check-disk", data.toString()));
    }
    Path inUse = Files.writeString(folder.resolve("in-use"), captured.err());
    standIn(
        "trefoil",
        "cat '%s' 2>/dev/null && rm '%1$s' || echo '2 problems'; exit 1".formatted(inUse));
    standIn("sleep", "exit 0");
    Pod pod = (Pod) DocumentedStepsTest.manifests().getFirst();
    assertEquals("Never", pod.getSpec().getRestartPolicy());
    assertExit(0, pod.getSpec().getContainers().getFirst().getCommand());
    assertEquals("trefoil check-disk /data\n".repeat(2), calls());
  }

  /// A command that prints a cluster of one active member.
  private static String printing(String member) throws IOException {
    String cluster = "{\"members\":[{\"name\":\"%s\",\"status\":\"active\"}]}";
    return "echo '" + printed(cluster.formatted(member)) + "'";
  }

  /// What `trefoil cluster --json` prints of a cluster.
  private static String printed(String cluster) throws IOException {
    try (FakeStore store = new FakeStore()) {
      store.next(new FakeStore.Reply(200, "application/json", cluster));
      TestConsole captured = new TestConsole();
      assertEquals(0, captured.run("cluster", "--json", "-e", store.endpoint()));
      return captured.out();
    }
  }

  private static List<String> script(String script, String... arguments) throws IOException {
    Path text = Chart.FOLDER.resolve("scripts", script + ".sh");
    List<String> line = new ArrayList<>(List.of("sh", "-c", Files.readString(text), script));
    line.addAll(List.of(arguments));
    return line;
  }

  /// Runs a command and checks its exit code. Returns what it printed.
  private String assertExit(int code, List<String> line) throws IOException, InterruptedException {
    Path output = Files.createTempFile(folder, "output", "");
    ProcessBuilder builder =
        new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().merge("PATH", folder + ":", (old, ours) -> ours + old);
    builder.environment().put("SKIP_SHUTDOWN_DELAY_FILE", skipFile().toString());
    Process process = builder.start();
    boolean hasEnded = process.waitFor(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
    String printed = Files.readString(output);
    assertTrue(hasEnded, "it does not end: " + printed);
    assertEquals(code, process.exitValue(), printed);
    return printed;
  }

  private void standIn(String program, String script) throws IOException {
    String note = program.equals("trefoil") ? "echo \"trefoil $*\" >> '%s'\n" : "";
    Path place = folder.resolve(program);
    Files.writeString(
        place, "#!/bin/sh\n" + note.formatted(folder.resolve("calls")) + script + "\n");
    assertTrue(place.toFile().setExecutable(true));
  }

  private String calls() throws IOException {
    return Files.readString(folder.resolve("calls"));
  }
}
