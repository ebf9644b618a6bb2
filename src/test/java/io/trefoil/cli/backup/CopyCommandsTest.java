package io.trefoil.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What backup and restore do with several clusters, and with folders that lack something.
class CopyCommandsTest {

  private static final String STATE = "restore-00000000000000aa.json";
  private static final String SNAPSHOT = "0".repeat(32);
  private static final String PAGE = "/v1/snapshots/" + SNAPSHOT + "?prefix=&to=1&from=0";

  private final TestConsole captured = new TestConsole();
  private FakeStore store;
  private FakeStore other;

  @TempDir private Path folder;

  @BeforeEach
  void start() throws IOException {
    store = cluster("00000000000000aa");
    other = cluster("00000000000000bb");
  }

  @AfterEach
  void stop() {
    store.close();
    other.close();
  }

  @Test
  void nodesOfTwoClustersAreRefused() throws IOException {
    String both = store.endpoint() + "," + other.endpoint();
    assertEquals(1, captured.run("backup", folder.resolve("new").toString(), "-e", both));
    assertTrue(captured.err().contains("belong to different clusters: " + store.endpoint()));

    ForeignBackup.write(folder, "small", "key");
    assertEquals(1, captured.run("restore", folder.toString(), "-e", both));
    assertTrue(captured.err().contains("belong to different clusters"), captured.err());
    assertFalse(store.values().containsKey("/v1/kv/key"));
  }

  @Test
  void aFinishedBackupOfAnotherClusterIsNoSuccess() {
    assertEquals(0, backup(store), captured.err());
    assertEquals(1, backup(other));
    assertTrue(captured.err().contains("holds a finished backup of cluster"), captured.err());
  }

  @Test
  void aFinishedBackupWithoutOneOfItsFilesIsNoSuccess() throws IOException {
    assertEquals(0, backup(store), captured.err());
    Path records;
    try (var files = Files.list(folder.resolve("saved"))) {
      records = files.filter(file -> file.toString().endsWith(".records")).findAny().orElseThrow();
    }
    Files.delete(records);
    assertEquals(1, backup(store));
    assertTrue(captured.err().contains(records + " is missing"), captured.err());
  }

  @Test
  void aFolderThatCannotBeWrittenIsRestoredAndTheUserIsTold() throws IOException {
    ForeignBackup.write(folder, "small", "key");
    // The progress cannot be written, whoever runs this test.
    Files.createDirectory(folder.resolve(STATE + ".part"));
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("r-xr-xr-x"));
    try {
      assertEquals(0, restore(), captured.err());
    } finally {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    assertTrue(captured.err().contains("cannot be written: if this restore"), captured.err());
    assertTrue(store.values().containsKey("/v1/kv/key"));
  }

  @Test
  void aContinuedRestoreCountsWhatItWroteBefore() throws IOException {
    ForeignBackup.write(folder, "small", "key");
    assertEquals(0, restore(), captured.err());
    assertEquals(0, restore(), captured.err());
    assertTrue(captured.out().startsWith("0 records written, 1 keys kept"), captured.out());

    Files.writeString(
        folder.resolve(STATE),
        """
        {"backup": "00000000000000ff 2026-11-23T00:00:00Z", "existing": "keep", "done": []}
        """);
    assertEquals(0, restore(), captured.err());
    assertTrue(captured.out().startsWith("1 records written, 0 keys kept"), captured.out());
  }

  @ParameterizedTest
  @CsvSource({
    "503, quorum-unavailable, none, 3",
    "503, outcome-unknown, unknown, 4",
    "413, value-too-large, none, 1"
  })
  void aRestoreStopsAtTheFirstFailureAndTheNextOneContinuesThere(
      int status, String problem, String outcome, int exitCode) throws IOException {
    ForeignBackup.write(folder, "small", List.of("a", "b", "c"), 0);
    store.failingOperations().put("PUT b", Reply.problem(status, problem, outcome, "It failed."));
    assertEquals(exitCode, restore("--retry-timeout", "0"));
    assertTrue(captured.err().contains("key 'b': It failed. Missing: node-2"), captured.err());
    assertFalse(store.values().containsKey("/v1/kv/c"));

    store.failingOperations().clear();
    store
        .failingOperations()
        .put("PUT a", Reply.problem(403, "forbidden", "none", "It was sent again."));
    store.values().put("/v1/kv/c", new byte[] {'x'});
    assertEquals(0, restore(), captured.err());
    assertTrue(captured.out().startsWith("2 records written, 1 keys kept"), captured.out());
    assertFalse(Files.exists(folder.resolve(STATE)));
  }

  @Test
  void aConflictInTheLastFileIsFoundBeforeTheFirstFileIsWritten() throws IOException {
    ForeignBackup.write(folder, "small", List.of("a", "b"), 0);
    store.values().put("/v1/kv/b", new byte[] {'x'});
    assertEquals(1, restore("--existing", "refuse"));
    assertTrue(captured.err().contains("key 'b' has a different value"), captured.err());
    assertFalse(store.values().containsKey("/v1/kv/a"));

    store.values().put("/v1/kv/b", new byte[1]);
    assertEquals(0, restore("--existing", "refuse"), captured.err());
    assertTrue(captured.out().startsWith("1 records written, 1 keys kept"), captured.out());
  }

  /// The write finds a value that the comparison before it did not find: another client was faster.
  @Test
  void aConflictThatArisesDuringARestoreStopsIt() throws IOException {
    ForeignBackup.write(folder, "small", List.of("a", "b"), 0);
    store
        .failingOperations()
        .put("PUT a", Reply.problem(412, "precondition-failed", "refused", "-"));
    assertEquals(1, restore("--existing", "refuse"));
    assertTrue(captured.err().contains("key 'a' has a different value"), captured.err());
    assertFalse(store.values().containsKey("/v1/kv/b"));
  }

  @Test
  void aKeyThatCannotBeReadFailsTheVerification() throws IOException {
    ForeignBackup.write(folder, "small", "key");
    store.failingOperations().put("GET key", Reply.problem(503, "quorum-unavailable", "none", "-"));
    assertEquals(3, restore("--verify", "--retry-timeout", "0"));
  }

  @Test
  void aKeptValueIsEqualWhateverItsExpiry() throws IOException {
    ForeignBackup.write(folder, "small", "key", System.currentTimeMillis() + 3_600_000);
    store.values().put("/v1/kv/key", new byte[1]);
    assertEquals(0, restore("--existing", "refuse", "--verify"), captured.err());
    assertTrue(captured.out().endsWith("1 equal, 0 different, 0 missing\n"), captured.out());
  }

  @Test
  void aLockIsNotRestored() throws IOException {
    ForeignBackup.write(folder, "small", "locks/job", System.currentTimeMillis() + 3_600_000);
    assertEquals(0, restore(), captured.err());
    assertTrue(captured.out().startsWith("0 records written"), captured.out());
    assertTrue(captured.out().contains("1 had expired or were locks"), captured.out());
  }

  @Test
  void aValueThatNeverExpiresIsNoLock() throws IOException {
    ForeignBackup.write(folder, "small", "locks/door");
    assertEquals(0, restore(), captured.err());
    assertTrue(captured.out().startsWith("1 records written"), captured.out());
  }

  @Test
  void aCheckNeedsNoToken() throws IOException {
    ForeignBackup.write(folder, "small", "key");
    String missing = folder.resolve("missing").toString();
    assertEquals(0, captured.run("restore", folder.toString(), "--check", "--token-file", missing));
  }

  @Test
  void aBackupWhoseSnapshotsAreAllLostEndsAsNotDone() {
    store
        .failingOperations()
        .put("GET " + PAGE, Reply.problem(410, "snapshot-gone", "refused", "-"));

    assertEquals(3, backup(store));

    assertTrue(captured.err().contains("5 snapshots were lost"), captured.err());
    assertFalse(Files.exists(folder.resolve("saved/manifest.json")));
  }

  private int backup(FakeStore cluster) {
    return captured.run("backup", folder.resolve("saved").toString(), "-e", cluster.endpoint());
  }

  private int restore(String... options) {
    Stream<String> command = Stream.of("restore", folder.toString(), "-e", store.endpoint());
    return captured.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }

  private static FakeStore cluster(String id) throws IOException {
    FakeStore store = new FakeStore();
    answer(store, "/v1/cluster", view(id, 1));
    answer(store, "/v1/snapshots", "{\"id\": \"" + SNAPSHOT + "\", \"time\": \"now\"}");
    answer(store, PAGE, "{\"records\": [], \"next\": null}");
    return store;
  }

  private static String view(String id, int partitions) {
    return """
        {"name": "small", "id": "%s", "epoch": 1, "partitions": {"total": %d}}
        """
        .formatted(id, partitions);
  }

  private static void answer(FakeStore store, String path, String body) {
    store.values().put(path, body.getBytes(StandardCharsets.UTF_8));
  }
}
