package io.trefoil.processes;

import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restassured.RestAssured;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.backup.file.ForeignBackup;
import io.trefoil.files.Folders;
import io.trefoil.processes.cluster.ClusterObserver;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The drill for a lost cluster. Three packaged processes are backed up while clients write and one
/// node is dead. A new cluster stays closed through a restart and a failed restore, and then opens.
class BackupIT {

  private static final int RECORDS = 2_000;

  /// Smaller than a file of this backup.
  private static final int LIMIT_KIB = 16;

  /// Between two writes, because the machine has other work.
  private static final Duration PAUSE = Duration.ofMillis(20);

  private static final int PARTITION_COUNT = 512;
  private static final String PARTITIONS = "trefoil.cluster.partitions=" + PARTITION_COUNT;

  private static final String WAITS = "cluster waits for its restore";
  private static final String AWAIT = "trefoil.cluster.await-restore=true";

  /// A restore repeats a write only while the nodes remember it, whatever its retry timeout.
  private static final String REPEATS =
      "trefoil.idempotency-time=" + WaitLimit.MAX_WAIT.toSeconds() + "s";

  @TempDir private Path folder;

  private final TestConsole captured = new TestConsole();

  @Test
  void aClosedClusterGetsBackWhatWasSavedAndServesNobodyBefore() throws Exception {
    Path records = records();
    Path saved = folder.resolve("saved");
    try (RunningCluster cluster = RunningCluster.start(3, home("first"), PARTITIONS)) {
      String all = cluster.endpoints(1, 2, 3);
      assertEquals(0, run("load", records, all, "--repeat-unknown"), captured.out());
      String second = cluster.endpoints(2);
      assertEquals(0, Retrying.run(captured, "put", "deleted before", "x", once(), "-e", second));
      assertEquals(0, Retrying.run(captured, "delete", "deleted before", once(), "-e", second));
      fillDisk(cluster.endpoints(2));
      Thread writer = Thread.ofVirtual().start(() -> write(cluster.endpoints(3)));
      cluster.kill(1);

      assertEquals(0, run("backup", saved, cluster.endpoints(1, 2, 3)), captured.err());
      writer.interrupt();
      writer.join();
    }
    try (RunningCluster cluster =
        RunningCluster.start(
            3, home("second"), PARTITIONS, REPEATS, AWAIT, "trefoil.resp.flush-all=true")) {
      String all = cluster.endpoints(1, 2, 3);
      assertClosed(cluster, 1);
      Path other = folder.resolve("other");
      ForeignBackup.write(other, "local", List.of("of another backup", "and one more"), 0);
      cluster.type("await-stable --wait 600");
      assertEquals(0, run("restore", other, all), captured.err());
      assertFalse(captured.err().contains("one by one"), "an empty cluster takes pages");
      Files.delete(other.resolve("1.records.gz"));
      assertEquals(1, run("restore", other, all, "--open"), captured.err());
      cluster.kill(2);
      cluster.restart(2);
      // The other nodes may not have noticed the kill yet, so their view proves nothing.
      new ClusterObserver(cluster::endpoints).awaitReady(2, true);
      cluster.type("await-stable --wait 600");
      assertClosed(cluster, 2);

      assertEquals(0, run("restore", saved, all, "--open", "--json"), captured.err());
      JsonNode told = new ObjectMapper().readTree(captured.out());
      assertTrue(told.path("equal").asInt() >= RECORDS, captured.out());
      assertEquals(0, told.path("missing").asInt() + told.path("different").asInt());
      assertEquals(2, told.path("deleted").asInt(), "the keys of the other backup");
      String view = cluster.type("cluster --json");
      assertTrue(
          view.contains("\"opened\"") && view.contains(told.path("replaces").asText()), view);
      cluster.type("put newer value");
      assertEquals(0, run("restore", saved, all, "--open"), captured.err());
      assertEquals("value", cluster.type("get newer"));
      assertEquals(0, run("load", records, all, "--verify-only"), captured.out());
      assertEquals(1, Retrying.run(captured, "get", "deleted before", "-e", cluster.endpoints(1)));
    }
  }

  private void assertClosed(RunningCluster cluster, int node) throws IOException {
    String url = cluster.endpoints(node);
    for (String path : List.of("kv/key", "kv?prefix=", "kv?count=true", "watch?prefix=a")) {
      RestAssured.get(url + "/v1/" + path)
          .then()
          .statusCode(503)
          .body("detail", containsString(WAITS));
    }
    for (String path : List.of("kv:batch", "kv:transaction", "snapshots", "kv/key")) {
      RestAssured.given()
          .contentType("application/x-ndjson")
          .body(
              path.contains(":")
                  ? "{\"method\":\"GET\",\"key\":\"a\"}".getBytes(StandardCharsets.UTF_8)
                  : new byte[0])
          .urlEncodingEnabled(false)
          .post(url + "/v1/" + path)
          .then()
          .body("detail", containsString(WAITS));
    }
    try (var redis = new RawResp(cluster.respPort(node))) {
      for (String command :
          List.of(
              "GET a",
              "SET a 1",
              "MGET a b",
              "INCR a",
              "DBSIZE",
              "SCAN 0",
              "KEYS *",
              "FLUSHALL",
              "PUBLISH a b",
              "SUBSCRIBE a",
              "PING")) {
        String reply = redis.ask(command);
        assertTrue(reply.contains(WAITS), command + ": " + reply);
      }
    }
    RestAssured.get(url + "/q/health/ready").then().statusCode(200).body(containsString(WAITS));
    RestAssured.get(url + "/v1/cluster").then().body("summary.message", containsString(WAITS));
    assertEquals(1, run("backup", folder.resolve("empty"), url));
    assertTrue(captured.err().contains(WAITS), captured.err());
  }

  /// An option with which a write is done once and has one outcome, however often it is repeated.
  private String once() throws IOException {
    Path file = Files.createTempFile(folder, "headers", "");
    return "--header-file=" + Files.writeString(file, "Idempotency-Key: " + UUID.randomUUID());
  }

  /// A full disk is reported in one message, and no incomplete file is left.
  private void fillDisk(String endpoint) throws Exception {
    Path full = folder.resolve("full");
    Path err = folder.resolve("full.err");
    Process backup =
        Packaged.startIn(
            "ulimit -f " + LIMIT_KIB + "; exec \"$@\"",
            folder.resolve("full.out"),
            err,
            List.of("backup", full.toString(), "-e", endpoint));
    assertEquals(1, backup.waitFor(), () -> "full disk");
    // A slow backup shows its progress first.
    String told = Files.readString(err).replaceAll("(?m)^trefoil: Saving .*\\R", "");
    assertTrue(told.startsWith("trefoil: " + full) && told.lines().count() == 1, told);
    assertTrue(Folders.isEmpty(full));
  }

  /// Writes other keys until the thread is interrupted.
  private static void write(String endpoint) {
    TestConsole own = new TestConsole();
    try {
      for (int i = 0; true; i++) {
        own.run("put", "meanwhile " + i % 500, "round " + i, "-e", endpoint);
        Thread.sleep(PAUSE);
      }
    } catch (InterruptedException _) {
      // The backup is complete.
    }
  }

  private Path records() throws IOException {
    Random random = new Random(5);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < RECORDS; i++) {
      lines.add("key/" + i + "\t" + "v".repeat(random.nextInt(2_000)) + i);
    }
    return Files.write(folder.resolve("records.tsv"), lines);
  }

  private Path home(String name) throws IOException {
    return Files.createDirectories(folder.resolve(name));
  }

  private int run(String command, Path path, String endpoints, String... more) {
    List<String> arguments = new ArrayList<>(List.of(command, path.toString(), "-e", endpoints));
    arguments.add(Retrying.OPTION);
    arguments.addAll(List.of(more));
    return captured.run(arguments.toArray(String[]::new));
  }
}
