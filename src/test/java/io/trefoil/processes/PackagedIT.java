package io.trefoil.processes;

import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.restassured.RestAssured;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.processes.cluster.SingleNode;
import io.trefoil.runtime.view.Release;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The packaged program as a process: its exit codes, and the files that it leaves.
@Timeout(900)
class PackagedIT {

  private static final Pattern PART_OF_PAGE = Pattern.compile("(?:href|src)=\"([a-z.-]+)\"");

  @TempDir private Path folder;

  @Test
  void aCommandEndsWithItsExitCodeAndSpeaksOnTheRightStreams() throws Exception {
    assertEquals(0, run("--version"));
    assertTrue(out().startsWith("trefoil " + Release.VERSION + "\n"), out());
    assertEquals(2, run("get"));
    assertEquals("", out());
    assertEquals(3, run("get", "a", "-e", "localhost:1", "--json"));
    assertEquals(
        "trefoil: http://localhost:1 cannot be reached: the connection was refused\n", err());
    assertTrue(out().contains("\"problem\":\"unreachable\""), out());
  }

  /// The simulator uses parts of the libraries that a node does not, and a native executable may
  /// lack them.
  @Test
  void theSimulatorRuns() throws Exception {
    assertEquals(0, run("simulate", "--seed=1", "--duration=10s"), out() + err());
    assertEquals(0, run("simulate", "--scenario=create", "--log=" + folder.resolve("log")), err());
  }

  @Test
  void aWrongSettingStopsTheStartWithOneMessageThatNamesIt() throws Exception {
    assertEquals(1, run(serve("-Dtrefoil.peer.port=70000")));
    assertEquals("trefoil: trefoil.peer.port is 70000; it must be between 0 and 65535.\n", err());
  }

  @Test
  void tooLittleMemoryStopsTheStart() throws Exception {
    assertEquals(1, run(serve("-Dtrefoil.memory=100M")));
    assertEquals("trefoil: trefoil.memory is 100 MiB; a node needs at least 384 MiB.\n", err());
  }

  /// The line would go on if the heap were not that of the plan.
  @Test
  void theHeapFollowsASettingInAFile() throws Exception {
    Path config = Files.createDirectory(folder.resolve("config"));
    Files.writeString(config.resolve("application.properties"), "trefoil.memory=700M");
    runIn("cd '" + folder + "'; exec \"$@\"", "serve", "--http-port=0", "--data=/dev/null/none");
    assertTrue(
        Pattern.compile("Memory: 700 MiB: .* store \\d+\n").matcher(out()).find(), out() + err());
  }

  /// The second value is wrong, so that the node stops once it has read the file.
  @Test
  void theSettingsMayBeInUtf16AndAWrongValueIsNamedWithItsLine() throws Exception {
    Path file = Files.createDirectory(folder.resolve("config")).resolve("application.properties");
    Files.writeString(
        file, "trefoil.memory=700M\r\ntrefoil.cluster.await-restore=ture", StandardCharsets.UTF_16);
    assertEquals(1, runIn("cd '" + folder + "'; exec \"$@\"", "serve", "--http-port=0"));
    assertTrue(
        err().contains("await-restore is \"ture\": it must be true or false (line 2"), err());
  }

  @Test
  void aMisspeltSettingOfQuarkusStopsTheStart() throws Exception {
    Path file = Files.createDirectory(folder.resolve("config")).resolve("application.properties");
    Files.writeString(file, "quarkus.log.level=ERROR\n%prod.quarkus.http.hots=127.0.0.1\n");
    assertEquals(1, runIn("cd '" + folder + "'; exec \"$@\"", "serve", "--http-port=0"));
    assertTrue(
        err().contains("quarkus.http.hots is not a setting; check its spelling (line 2"), err());
    assertFalse(Files.exists(folder.resolve("data")));
  }

  @Test
  void aMisspeltVariableStopsTheStart() throws Exception {
    var shell = "TREFOIL_LEESE=3s exec \"$@\"";
    assertEquals(1, runIn(shell, serve("-Dtrefoil.storage.engine=memory")));
    assertTrue(err().contains("TREFOIL_LEESE"), err());
  }

  /// Java would read one of its own files instead.
  @Test
  void aClosedInputIsNotRead() throws Exception {
    assertEquals(2, runIn("exec \"$@\" <&-", "load", "-", "-e", "localhost:1"));
    assertTrue(err().contains("standard input is empty"), err());
  }

  @Test
  void aTakenHttpPortStopsTheStartWithOneMessage() throws Exception {
    try (ServerSocket taken = new ServerSocket(0)) {
      int port = taken.getLocalPort();
      assertEquals(1, run(serve("-Dquarkus.http.port=" + port)));
      assertEquals(
          "trefoil: port "
              + port
              + " is used by another program; choose another port with --http-port"
              + " (quarkus.http.port)\n",
          err());
    }
  }

  @Test
  void aNodeNeedsNoTemporaryFolder() throws IOException {
    try (SingleNode node = new SingleNode(folder, "-Djava.io.tmpdir=/sys/missing")) {
      node.awaitReady();
    }
  }

  /// The packaged program finds these files in another way than tests do.
  @Test
  void theApiIsDescribed() throws IOException {
    try (SingleNode node = new SingleNode(folder, "-Djava.io.tmpdir=/sys/missing")) {
      node.awaitReady();
      String root = "http://" + node.endpoint();
      RestAssured.get(root + "/q/openapi").then().body(containsString("title: Trefoil"));
      RestAssured.get(root + "/q/openapi.json").then().body("info.title", equalTo("Trefoil"));
      String page = RestAssured.get(root + "/q/swagger-ui").asString();
      assertTrue(page.contains("'/q/openapi'"), page);
      List<MatchResult> parts = PART_OF_PAGE.matcher(page).results().toList();
      assertTrue(parts.size() > 3, page);
      for (MatchResult part : parts) {
        RestAssured.get(root + "/q/swagger-ui/" + part.group(1)).then().statusCode(200);
      }
      RestAssured.get(root + "/q/swagger-ui/none.js").then().statusCode(404);
    }
  }

  @Test
  void nodesDoNotOutliveAKilledLocal() throws IOException {
    try (RunningCluster cluster = RunningCluster.start(1, folder)) {
      ProcessHandle node = cluster.process(1);
      cluster.local().destroyForcibly();
      Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> !node.isAlive());
    }
  }

  private String[] serve(String setting) {
    return new String[] {
      "serve",
      "--name=solo",
      "--http-port=0",
      "--peer-port=0",
      "--data=" + folder.resolve("solo"),
      "-Dquarkus.log.level=WARN",
      setting
    };
  }

  private int run(String... arguments) throws IOException, InterruptedException {
    return runIn("exec \"$@\"", arguments);
  }

  private int runIn(String shell, String... arguments) throws IOException, InterruptedException {
    Process process =
        Packaged.startIn(shell, folder.resolve("out"), folder.resolve("err"), List.of(arguments));
    if (!process.waitFor(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
      process.destroyForcibly().waitFor();
    }
    return process.exitValue();
  }

  private String out() throws IOException {
    return Files.readString(folder.resolve("out"));
  }

  private String err() throws IOException {
    return Files.readString(folder.resolve("err"));
  }
}
