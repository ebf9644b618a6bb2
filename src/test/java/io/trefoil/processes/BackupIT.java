package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.Retrying;
import io.trefoil.processes.cluster.RunningCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Makes a backup of three packaged processes while clients write and one node is dead. The first
/// backup process is killed, and the next one continues. Then a new cluster is restored from the
/// backup.
class BackupIT {

  private static final int RECORDS = 2_000;

  /// Smaller than a file of this backup.
  private static final int LIMIT_KIB = 64;

  /// Between two writes, because the machine has other work.
  private static final Duration PAUSE = Duration.ofMillis(20);

  private static final int PARTITION_COUNT = 512;
  private static final String PARTITIONS = "trefoil.cluster.partitions=" + PARTITION_COUNT;

  /// A restore repeats a write only while the nodes remember it, whatever its retry timeout.
  private static final String REPEATS =
      "trefoil.idempotency-time=" + WaitLimit.MAX_WAIT.toSeconds() + "s";

  @TempDir private Path folder;

  private final TestConsole captured = new TestConsole();

  @Test
  void aFreshClusterGetsBackWhatWasSavedByABackupThatWasKilledHalfway() throws Exception {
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
      killHalfway(saved, cluster.endpoints(2));
      Map<Path, FileTime> before = times(saved);
      assertFalse(Files.exists(saved.resolve("manifest.json")));

      assertEquals(0, run("backup", saved, cluster.endpoints(1, 2, 3), "--resume"), captured.err());
      writer.interrupt();
      writer.join();
      for (Map.Entry<Path, FileTime> file : before.entrySet()) {
        assertEquals(file.getValue(), Files.getLastModifiedTime(file.getKey()), "done only once");
      }
    }
    try (RunningCluster cluster = RunningCluster.start(3, home("second"), PARTITIONS, REPEATS)) {
      String all = cluster.endpoints(1, 2, 3);
      assertEquals(0, run("restore", saved, all, "--verify", "--json"), captured.err());
      JsonNode told = new ObjectMapper().readTree(captured.out());
      assertTrue(told.path("equal").asInt() >= RECORDS, captured.out());
      assertEquals(0, told.path("missing").asInt() + told.path("different").asInt());
      assertEquals(0, run("load", records, all, "--verify-only"), captured.out());
      assertEquals(1, Retrying.run(captured, "get", "deleted before", "-e", cluster.endpoints(1)));
    }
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
    String told = Files.readString(err);
    assertTrue(told.startsWith("trefoil: " + full) && told.lines().count() == 1, told);
    assertFalse(Files.exists(full.resolve("manifest.json")));
    try (Stream<Path> left = Files.list(full)) {
      assertEquals(0, left.filter(file -> file.toString().endsWith(".part")).count());
    }
  }

  private void killHalfway(Path saved, String endpoint) throws IOException {
    Process backup =
        Packaged.start(
            folder.resolve("backup.out"),
            folder.resolve("backup.err"),
            List.of("backup", saved.toString(), "-e", endpoint, "--clients", "1"));
    try {
      Awaitility.await()
          .pollInterval(Duration.ofMillis(10))
          .atMost(WaitLimit.MAX_WAIT)
          .until(() -> !backup.isAlive() || times(saved).size() >= 2);
      assertTrue(backup.isAlive(), () -> "it ended before it was killed");
    } finally {
      backup.destroyForcibly();
      backup.onExit().join();
    }
  }

  private static Map<Path, FileTime> times(Path saved) throws IOException {
    Map<Path, FileTime> times = new LinkedHashMap<>();
    if (Files.exists(saved)) {
      try (Stream<Path> files = Files.list(saved)) {
        for (Path file : files.filter(f -> f.toString().endsWith(".records")).toList()) {
          times.put(file, Files.getLastModifiedTime(file));
        }
      }
    }
    return times;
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
