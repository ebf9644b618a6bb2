package io.trefoil.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trefoil.cli.FakeStore;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What backup and restore do with several clusters, and with folders that lack something.
class CopyCommandsTest {

  private static final String STATE = "restore-00000000000000aa.json";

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

  private int backup(FakeStore cluster) {
    return captured.run("backup", folder.resolve("saved").toString(), "-e", cluster.endpoint());
  }

  private int restore() {
    return captured.run("restore", folder.toString(), "-e", store.endpoint());
  }

  private static FakeStore cluster(String id) throws IOException {
    FakeStore store = new FakeStore();
    String view =
        """
        {"name": "small", "id": "%s", "epoch": 1, "partitions": {"total": 1}}
        """;
    store.values().put("/v1/cluster", view.formatted(id).getBytes(StandardCharsets.UTF_8));
    store
        .values()
        .put("/v1/cluster/partitions/0/keys", "{\"keys\": []}".getBytes(StandardCharsets.UTF_8));
    return store;
  }
}
