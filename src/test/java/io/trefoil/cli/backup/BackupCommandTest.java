package io.trefoil.cli.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.api.RealNode;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backup and restore against a real node, from the command line to its store and back.
@QuarkusTest
@TestProfile(RealNode.class)
@Tag("slow")
class BackupCommandTest {

  private static final int FILES = 4;
  private static final int KEYS = 25;

  private final TestConsole captured = new TestConsole();

  @TempDir private Path folder;
  private Path saved;

  @BeforeEach
  void ready() throws IOException {
    saved = folder.resolve("saved");
    assertEquals(0, run("await-stable"), captured.err());
    emptyStore();
  }

  @Test
  void whatIsSavedComesBackByteByByteWithItsMediaType() throws IOException {
    byte[] value = new byte[1 << 20];
    new Random(1).nextBytes(value);
    Path file = Files.write(folder.resolve("value"), value);
    assertEquals(0, run("put", "big/☘", "--file", file.toString(), "--content-type", "image/x"));
    assertEquals(0, run("put", "..", "dots"));
    assertEquals(0, run("put", "a//b\u0000", ""));
    assertEquals(0, run("backup", saved.toString(), "--json"), captured.err());
    assertTrue(json().path("records").asInt() >= 3);
    for (String key : List.of("big/☘", "..", "a//b\u0000")) {
      assertEquals(0, run("delete", key), captured.err());
    }
    assertEquals(0, run("restore", saved.toString(), "--verify", "--json"), captured.err());
    assertEquals(0, json().path("missing").asInt() + json().path("different").asInt());

    assertEquals(0, run("get", "big/☘"));
    assertArrayEquals(value, captured.outBytes());
    assertEquals(0, run("get", "big/☘", "--json"));
    assertEquals("image/x", json().path("contentType").asText());
    assertEquals(0, run("get", "a//b\u0000"));
    assertEquals("", captured.out());
  }

  @Test
  void aBackupAndItsRestoreAreOnTheTimelineWithTheBackupsPrefix() {
    assertEquals(0, run("put", "audited/a", "1"));
    assertEquals(0, run("backup", saved.toString(), "--prefix", "audited/"), captured.err());
    assertEquals(0, run("restore", saved.toString()), captured.err());

    assertEquals(
        List.of("backup", "restore"),
        RealNode.request()
            .get("/v1/cluster/timeline")
            .path("events.findAll { it.prefix == 'audited/' }.command"));
  }

  @Test
  void aFinishedBackupIsLeftAlone() throws IOException {
    assertEquals(0, run("backup", saved.toString()), captured.err());
    FileTime before = Files.getLastModifiedTime(saved.resolve("manifest.json"));
    assertEquals(0, run("put", "later", "1"));
    assertEquals(1, run("backup", saved.toString()));
    assertTrue(captured.err().contains("name another folder"), captured.err());
    assertEquals(0, run("backup", saved.toString(), "--resume"), captured.err());
    assertTrue(captured.out().contains("already holds a finished backup"), captured.out());
    assertEquals(before, Files.getLastModifiedTime(saved.resolve("manifest.json")));
    assertFalse(Files.exists(saved.resolve("begun.json")));
  }

  @Test
  void anInterruptedBackupGoesOnWithWhatIsMissingOrDamaged() throws IOException {
    load(300, i -> "resumed " + i + "\tv" + i);
    assertEquals(0, run("backup", saved.toString()), captured.err());
    List<Path> files = recordFiles();
    assertEquals(FILES, files.size());
    interrupt();
    emptyStore();
    Files.delete(files.get(1));
    byte[] bytes = Files.readAllBytes(files.get(2));
    Files.write(files.get(2), Arrays.copyOf(bytes, bytes.length - 1));
    FileTime old = FileTime.fromMillis(1_000_000);
    Files.setLastModifiedTime(files.get(0), old);
    Files.setLastModifiedTime(files.get(2), old);

    assertEquals(0, run("backup", saved.toString(), "--resume"), captured.err());
    assertEquals(old, Files.getLastModifiedTime(files.get(0)), "what is whole stays");
    assertTrue(Files.getLastModifiedTime(files.get(2)).compareTo(old) > 0);
    assertEquals(0, run("restore", saved.toString(), "--check"), captured.err());
    assertEquals(0, run("restore", saved.toString(), "--verify", "--json"), captured.out());
    assertEquals(300, json().path("written").asInt(), "all are from before the interruption");
  }

  @Test
  void aBackupWhoseSnapshotIsGoneStartsOver() throws IOException {
    assertEquals(0, run("backup", saved.toString()), captured.err());
    RestAssured.delete("/v1/snapshots/" + interrupt()).then().statusCode(204);
    Files.delete(recordFiles().getLast());
    load(KEYS, i -> "later " + i + "\tv");

    assertEquals(0, run("backup", saved.toString(), "--resume", "--json"), captured.err());

    assertEquals(KEYS, json().path("records").asInt());
    assertTrue(captured.err().contains("must start over"), captured.err());
  }

  @Test
  void aBackupAfterAnInterruptedOneHasTheValuesOfToday() throws IOException {
    assertEquals(0, run("backup", saved.toString()), captured.err());
    interrupt();
    assertEquals(0, run("put", "later", "1"));
    assertEquals(0, run("backup", saved.toString(), "--json"), captured.err());
    assertEquals(1, json().path("records").asInt());
  }

  @Test
  void theBeginningOfAnotherClustersBackupIsNotGoneOnWith() throws IOException {
    assertEquals(0, run("backup", saved.toString()), captured.err());
    interrupt();
    Path begun = saved.resolve("begun.json");
    Files.writeString(begun, Files.readString(begun).replace("\"small\"", "\"other\""));

    assertEquals(1, run("backup", saved.toString()));
    assertTrue(captured.err().contains("'other'"), captured.err());
  }

  @Test
  void aBackupUnderWritesHoldsValuesThatWereThere() throws Exception {
    load(KEYS, i -> "moving " + i + "\t0");
    load(KEYS, i -> "still " + i + "\ts" + i);
    AtomicBoolean stop = new AtomicBoolean();
    List<Integer> counts = new ArrayList<>();
    Thread writer =
        Thread.ofVirtual()
            .start(
                () -> {
                  TestConsole own = new TestConsole();
                  for (int round = 1; !stop.get(); round++) {
                    String at = endpoint();
                    own.run("put", "moving " + round % KEYS, "" + round, "-e", at);
                    own.run("put", "come and gone", "x", "-e", at);
                    own.run("delete", "come and gone", "-e", at);
                    counts.add(round);
                  }
                });
    assertEquals(0, run("backup", saved.toString()), captured.err());
    stop.set(true);
    writer.join();
    for (int i = 0; i < KEYS; i++) {
      assertEquals(0, run("delete", "still " + i));
      assertEquals(0, run("delete", "moving " + i));
    }
    assertEquals(0, run("restore", saved.toString()), captured.err());

    for (int i = 0; i < KEYS; i++) {
      assertEquals(0, run("get", "still " + i), "there from beginning to end");
      assertEquals("s" + i, captured.out());
      assertEquals(0, run("get", "moving " + i));
      int value = Integer.parseInt(captured.out());
      assertTrue(value == 0 || value % KEYS == i && value <= counts.getLast() + 1);
    }
  }

  @Test
  void whatHasAValueKeepsItUnlessItShallBeOverwritten() throws IOException {
    assertEquals(0, run("put", "changed", "old"));
    assertEquals(0, run("put", "same", "same"));
    assertEquals(0, run("put", "missing", "missing"));
    assertEquals(0, run("backup", saved.toString()), captured.err());
    assertEquals(0, run("put", "changed", "new"));
    assertEquals(0, run("delete", "missing"));

    assertEquals(1, run("restore", saved.toString(), "--existing", "refuse"));
    assertTrue(captured.err().contains("'changed' has a different value"), captured.err());
    assertEquals(1, run("get", "missing"), "nothing was written");
    assertEquals(0, run("put", "missing", "missing"));
    forget();
    assertEquals(1, run("restore", saved.toString(), "--verify", "--json"), captured.err());
    assertEquals(1, json().path("different").asInt());
    assertEquals(0, run("get", "changed"));
    assertEquals("new", captured.out());

    assertEquals(0, run("restore", saved.toString()), captured.err());
    assertTrue(captured.out().startsWith("0 records written"), captured.out());
    assertEquals(0, run("restore", saved.toString(), "--existing", "overwrite", "--verify"));
    assertEquals(0, run("get", "changed"));
    assertEquals("old", captured.out());
  }

  @Test
  void aDeletedKeyComesBackAndOneWithAnotherValueFailsTheVerification() throws IOException {
    assertEquals(0, run("put", "first", "1"));
    assertEquals(0, run("put", "second", "2"));
    assertEquals(0, run("backup", saved.toString()), captured.err());
    assertEquals(0, run("delete", "first"));
    assertEquals(0, run("delete", "second"));
    assertEquals(0, run("restore", saved.toString(), "--verify"), captured.err());

    assertEquals(0, run("put", "first", "other"));
    assertEquals(1, run("restore", saved.toString(), "--verify", "--json"));
    assertEquals(1, json().path("different").asInt());
    assertEquals(0, run("put", "first", "1"));
    assertEquals(0, run("delete", "second"));
    assertEquals(0, run("restore", saved.toString(), "--verify", "--json"));
    assertEquals(1, json().path("written").asInt());
    assertEquals(0, run("get", "second"));
  }

  @Test
  void aDeletedKeyDoesNotComeBackUnlessItIsInTheBackup() {
    assertEquals(0, run("put", "gone", "x"));
    assertEquals(0, run("delete", "gone"));
    assertEquals(0, run("backup", saved.toString()), captured.err());
    assertEquals(0, run("restore", saved.toString()), captured.err());

    assertEquals(1, run("get", "gone"));
  }

  @Test
  void aDamagedBackupIsRefusedWithThePlaceBeforeAnythingIsWritten() throws IOException {
    load(KEYS, i -> "held " + i + "\tv");
    assertEquals(0, run("backup", saved.toString()), captured.err());
    Path last = recordFiles().getLast();
    byte[] bytes = Files.readAllBytes(last);
    bytes[bytes.length / 2] ^= 1;
    Files.write(last, bytes);
    for (int i = 0; i < KEYS; i++) {
      assertEquals(0, run("delete", "held " + i));
    }

    for (String check : List.of("--check", "--verify")) {
      assertEquals(1, run("restore", saved.toString(), check));
      assertTrue(captured.err().contains(last + " is damaged at byte "), captured.err());
    }
    assertEquals(1, run("get", "held 0"));
    Files.delete(last);
    assertEquals(1, run("restore", saved.toString()));
    assertTrue(captured.err().contains(last + " is missing"), captured.err());
  }

  @Test
  void aFileOfAnotherBackupIsSeen() throws IOException {
    assertEquals(0, run("backup", saved.toString()), captured.err());
    assertEquals(0, run("put", "one more " + saved, "x"));
    Path other = folder.resolve("other");
    assertEquals(0, run("backup", other.toString()), captured.err());
    int differing = 0;
    for (Path file : recordFiles()) {
      byte[] mine = Files.readAllBytes(file);
      byte[] theirs = Files.readAllBytes(other.resolve(file.getFileName()));
      if (!Arrays.equals(mine, theirs)) {
        Files.write(file, theirs);
        differing++;
      }
    }

    assertEquals(1, differing);
    assertEquals(1, run("restore", saved.toString(), "--check"));
    assertTrue(captured.err().contains("does not match the manifest"));
  }

  @Test
  void whatIsNoFinishedBackupIsRefused() throws IOException {
    assertEquals(2, run("restore", saved.toString()));
    assertTrue(captured.err().contains("no finished backup"), captured.err());
    Files.createDirectories(saved);
    Files.writeString(saved.resolve("manifest.json"), "{\"format\": 2}");
    assertEquals(2, run("restore", saved.toString()));
    assertTrue(captured.err().contains("format 2"), captured.err());
    Files.writeString(saved.resolve("manifest.json"), "{");
    assertEquals(1, run("restore", saved.toString()));
    assertTrue(captured.err().contains("is not JSON"), captured.err());
    Files.writeString(saved.resolve("manifest.json"), "{\"format\": 1}");
    assertEquals(1, run("restore", saved.toString()));
    assertTrue(captured.err().contains("was changed after the backup"), captured.err());
  }

  @Test
  void aFolderOfOtherThingsIsNotWrittenInto() throws IOException {
    Files.createDirectories(saved);
    Files.writeString(saved.resolve("notes.txt"), "mine");
    assertEquals(2, run("backup", saved.toString()));
    assertTrue(captured.err().contains("is not empty and holds no backup"), captured.err());
    assertEquals(2, run("backup", saved.resolve("notes.txt").toString()), captured.err());
  }

  @Test
  void aClusterOfAnotherNameIsRefusedUnlessAskedFor() throws IOException {
    Files.createDirectories(saved);
    ForeignBackup.write(saved, "elsewhere", "from elsewhere");
    assertEquals(1, run("restore", saved.toString()));
    assertTrue(captured.err().contains("of cluster 'elsewhere'"), captured.err());
    assertEquals(0, run("restore", saved.toString(), "--other-cluster"), captured.err());
    assertEquals(0, run("get", "from elsewhere"));
  }

  @Test
  void nobodyThereIsNotDone() {
    assertEquals(
        3,
        captured.run(
            "backup", saved.toString(), "-e", "http://localhost:1", "--retry-timeout", "0"));
    assertTrue(captured.err().contains("cannot be reached"), captured.err());
  }

  /// Writes many keys by one command.
  ///
  /// @param line a key, a tab and a value
  private void load(int count, IntFunction<String> line) throws IOException {
    Path records = folder.resolve("records.tsv");
    Files.write(records, IntStream.range(0, count).mapToObj(line).toList());
    assertEquals(0, run("load", records.toString()), captured.err());
  }

  /// Other tests leave keys. Each backup and each restore would copy them.
  private void emptyStore() {
    assertEquals(0, run("delete", "--all"), captured.err());
  }

  /// Makes a finished backup look unfinished, and returns the id of a snapshot with the same keys.
  private String interrupt() throws IOException {
    String snapshot = RestAssured.post("/v1/snapshots").path("id");
    JsonNode manifest = new ObjectMapper().readTree(saved.resolve("manifest.json").toFile());
    Files.delete(saved.resolve("manifest.json"));
    Files.writeString(
        saved.resolve("begun.json"),
        """
        {"cluster": "small", "clusterId": "%s", "partitions": 256, "epoch": 1, "begun": "%s",
         "snapshot": "%s"}
        """
            .formatted(
                manifest.path("clusterId").asText(), manifest.path("begun").asText(), snapshot));
    return snapshot;
  }

  private List<Path> recordFiles() throws IOException {
    return list(".records");
  }

  /// Lets a restore start over.
  private void forget() throws IOException {
    for (Path file : list(".json")) {
      if (file.getFileName().toString().startsWith("restore-")) {
        Files.delete(file);
      }
    }
  }

  private List<Path> list(String ending) throws IOException {
    try (Stream<Path> all = Files.list(saved)) {
      return List.copyOf(
          new TreeSet<>(all.filter(file -> file.toString().endsWith(ending)).toList()));
    }
  }

  private int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--timeout=300", "-e", endpoint()));
    return captured.run(all.toArray(String[]::new));
  }

  private static String endpoint() {
    return "http://localhost:" + RestAssured.port;
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(captured.out().getBytes(StandardCharsets.UTF_8));
  }
}
