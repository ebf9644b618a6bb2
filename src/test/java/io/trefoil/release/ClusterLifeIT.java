package io.trefoil.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.files.Folders;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// The life of a cluster of `trefoil init`, by the steps of the manual. A machine is a loopback
/// address, and a folder to which a node's files are copied.
@EnabledOnOs(OS.LINUX)
class ClusterLifeIT {

  private static final String SETTINGS = "config/application.properties";
  private static final String TOKENS = " --file trefoil-cluster/tokens";
  private static final String CONTEXT = " --context trefoil " + WaitLimit.OPTION;
  private static final String AS_BACKUP = " --token-file backup.token" + CONTEXT;
  private static final String AWAIT_STABLE = "await-stable --wait 300 --context trefoil";
  private static final List<String> LATER = List.of("b", "c", "d");

  @TempDir private Path folder;

  private final Map<String, Process> nodes = new HashMap<>();
  private final int redisPort = Ports.free(1, 1);
  private final int healthPort = Ports.free(1, 1);

  @AfterEach
  void killAll() {
    nodes.values().forEach(node -> node.destroyForcibly().onExit().join());
  }

  @Test
  void theKeptFolderRecoversAClusterThatHasChanged() throws Exception {
    type(
        "init --hosts a=%s,b=%s,c=%s".formatted(address("a"), address("b"), address("c"))
            + " --set trefoil.cluster.partitions=64 --set trefoil.slow-start=0s"
            + " --set trefoil.resp.port=%d --set trefoil.health-port=%d"
                .formatted(redisPort, healthPort));
    copyAndStart(List.of("a", "b", "c"));
    type(AWAIT_STABLE);
    type("put greeting hello" + CONTEXT);

    type("init --add d=" + address("d"));
    copyAndStart(List.of("d"));
    awaitAnswer("d", "health/ready", "The node is ready");
    new Socket(address("d"), redisPort).close();

    removeASeed();
    String revoked = rotateTheToken();
    backUp();
    loseEverythingAndRecover();

    assertEquals("hello", type("get greeting" + CONTEXT).strip());
    assertNotEquals(0, run("get greeting --token-file " + revoked + CONTEXT));
    assertTrue(text("err").contains("token"), text("err"));
    new Socket(address("d"), redisPort).close();
  }

  private void removeASeed() throws Exception {
    type("decommission a --watch" + CONTEXT);
    assertTrue(text("err").contains("trefoil init --remove a"), text("err"));
    stop("a");
    Awaitility.await().until(() -> cluster().path("decommissioned").size() == 1);
    start("a");
    awaitAnswer("a", "health/ready", "bring it back with 'trefoil recommission a'");
    type(AWAIT_STABLE);
    assertTrue(
        type("cluster" + CONTEXT).matches("(?s).*\na +alive +decommissioned .*"), text("out"));

    type("recommission a" + CONTEXT);
    awaitAnswer("a", "health/ready", "The node is ready");
    type("decommission a --watch" + at("b"));
    stop("a");
    type("init --remove a");
    copyToAll(SETTINGS);
    assertFalse(text("trefoil/config").contains(address("a")));
    assertTrue(text("trefoil/config").contains(address("d")));
    assertTrue(
        type("cluster --events" + CONTEXT).contains("decommission a was accepted. (by admin)"),
        text("out"));
  }

  /// Returns the file with the old token of the operator.
  private String rotateTheToken() throws Exception {
    Files.copy(folder.resolve("trefoil-cluster/admin.token"), folder.resolve("old.token"));
    Files.writeString(folder.resolve("backup.token"), type("token saver --role backup" + TOKENS));
    String fresh = type("token admin --role operator" + TOKENS);
    Files.writeString(folder.resolve("trefoil-cluster/admin.token"), fresh);
    type("token revoke admin --hash " + TokenTable.hash(text("old.token").strip()) + TOKENS);
    copyToAll("tokens");
    for (String node : LATER) {
      Awaitility.await().until(() -> run("token whoami" + at(node)) == 0);
    }
    return "old.token";
  }

  private void backUp() throws Exception {
    type("backup some --prefix greet" + AS_BACKUP);
    Awaitility.await().until(() -> cluster().path("lastBackup").isObject());
    assertTrue(cluster().at("/lastBackup/finished").isNull());

    type("backup vault" + AS_BACKUP);
    Awaitility.await().until(() -> cluster().at("/lastBackup/finished").isTextual());
    long seconds = Instant.parse(cluster().at("/lastBackup/finished").asText()).getEpochSecond();
    awaitAnswer("d", "metrics", "\ntrefoil_last_backup_seconds " + (double) seconds);
    awaitAnswer("d", "metrics", "\nprocess_start_time_seconds ");
    for (String change : List.of("put greeting bye", "replication 3")) {
      assertNotEquals(0, run(change + AS_BACKUP));
      assertTrue(text("err").contains("does not have the role"), text("err"));
    }
  }

  private void loseEverythingAndRecover() throws Exception {
    killAll();
    Folders.delete(folder.resolve("machines"));
    type("init --set trefoil.cluster.await-restore=true");
    copyAndStart(LATER);
    type(AWAIT_STABLE);
    assertTrue(type("restore vault --open" + CONTEXT).contains("the cluster is open"), text("out"));
  }

  private JsonNode cluster() throws Exception {
    return new ObjectMapper().readTree(type("cluster --json" + at("b")));
  }

  private String at(String node) {
    return " -e " + address(node) + ":8443" + CONTEXT;
  }

  private void awaitAnswer(String node, String path, String part) {
    URI uri = URI.create("http://%s:%d/q/%s".formatted(address(node), healthPort, path));
    try (HttpClient http = HttpClient.newHttpClient()) {
      Awaitility.await()
          .ignoreExceptionsInstanceOf(IOException.class)
          .untilAsserted(
              () -> {
                var request = HttpRequest.newBuilder(uri).build();
                String body = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
                assertTrue(body.contains(part), body);
              });
    }
  }

  /// Each test process has its own addresses, because `init` chooses the ports.
  private static String address(String node) {
    return "127.9.%d.%d".formatted(Ports.block(), node.charAt(0) - 'a' + 1);
  }

  private void copyToAll(String file) throws IOException {
    for (String node : LATER) {
      Files.writeString(
          folder.resolve("machines/" + node + "/" + file),
          text("trefoil-cluster/nodes/" + node + "/" + file));
    }
  }

  private void copyAndStart(List<String> names) throws Exception {
    Files.createDirectories(folder.resolve("machines"));
    for (String node : names) {
      var copy = new ProcessBuilder("cp", "-R", "trefoil-cluster/nodes/" + node, "machines");
      assertEquals(0, copy.directory(folder.toFile()).start().waitFor());
      start(node);
    }
  }

  private void start(String node) throws IOException {
    String shell = "cd '%s/machines/%s' && exec \"$@\"".formatted(folder, node);
    Path log = folder.resolve(node + ".log");
    nodes.put(node, Packaged.startIn(shell, log, folder.resolve(node + ".err"), List.of("serve")));
  }

  private void stop(String node) {
    nodes.get(node).destroy();
    nodes.get(node).onExit().join();
  }

  private String type(String arguments) throws Exception {
    assertEquals(0, run(arguments), text("err"));
    return text("out");
  }

  private int run(String arguments) throws Exception {
    String shell = "cd '%s' && XDG_CONFIG_HOME=$PWD \"$@\" %s".formatted(folder, arguments);
    return Packaged.startIn(shell, folder.resolve("out"), folder.resolve("err"), List.of())
        .waitFor();
  }

  private String text(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }
}
