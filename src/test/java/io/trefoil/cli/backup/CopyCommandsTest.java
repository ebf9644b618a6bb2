package io.trefoil.cli.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.TestConsole;
import io.trefoil.cli.backup.file.ForeignBackup;
import io.trefoil.service.proto.BackupProto.Saved;
import io.trefoil.service.proto.BackupProto.SavedPage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What backup and restore do with several clusters, and with folders that lack something.
class CopyCommandsTest {

  /// The id that a [ForeignBackup] has.
  private static final String ID = "00000000000000ff";

  private static final String SNAPSHOT = "0".repeat(32);
  private static final String PAGE = "/v1/snapshots/" + SNAPSHOT + "?prefix=&to=1&from=0";

  private static final String LISTING = "/v1/kv?prefix=&limit=1000";

  private final TestConsole captured = new TestConsole();
  private FakeStore store;
  private FakeStore other;

  @TempDir private Path folder;

  @BeforeEach
  void start() throws IOException {
    store = cluster(ID);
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

  @ParameterizedTest
  @CsvSource({
    "503, quorum-unavailable, none, 3",
    "520, outcome-unknown, unknown, 4",
    "413, value-too-large, none, 1"
  })
  void aRestoreStopsAtTheFirstFailureAndTheNextOneStartsOver(
      int status, String problem, String outcome, int exitCode) throws IOException {
    ForeignBackup.write(folder, "small", List.of("a", "b", "c"), 0);
    store.failingOperations().put("PUT b", Reply.problem(status, problem, outcome, "It failed."));
    assertEquals(exitCode, restore("--retry-timeout", "0"));
    assertTrue(captured.err().contains("key 'b': It failed. Missing: node-2"), captured.err());

    store.failingOperations().clear();
    store.values().keySet().removeIf(path -> path.startsWith("/v1/kv/"));
    assertEquals(0, restore(), captured.err());
    assertTrue(captured.out().startsWith("3 records written, 0 keys kept"), captured.out());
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
  }

  @ParameterizedTest
  @ValueSource(ints = {-48, 48})
  void valuesExpireByTheClustersTimeWhateverThisMachinesClockSays(int hours) throws IOException {
    Instant now = Instant.now().plus(Duration.ofHours(hours));
    long day = Duration.ofDays(1).toMillis();
    store.setTime(now);
    ForeignBackup.write(
        folder, "small", Map.of("live", now.toEpochMilli() + day, "over", now.toEpochMilli() - 1));

    assertEquals(0, restore(), captured.err());

    assertEquals(Set.of("live"), store.timesLeft().keySet());
    assertEquals(day, Long.parseLong(store.timesLeft().get("live").replace("ms", "")), day / 24.0);
    assertTrue(captured.err().contains("skipped (expired): over\n"), captured.err());
  }

  @Test
  void aRunningClusterTakesItsOwnBackupAndNotThatOfARehearsal() {
    Path saved = backUpWithRehearsal();

    assertEquals(0, captured.run("restore", saved.toString(), "-e", store.endpoint()));

    assertArrayEquals("real".getBytes(StandardCharsets.UTF_8), store.values().get("/v1/kv/k"));
  }

  @Test
  void aClosedClusterListsTheIdsWithCommandsThatAShellRuns() throws Exception {
    Path saved = backUpWithRehearsal();
    closeWith("k text/plain AA==");
    assertEquals(
        1, captured.run("restore", saved.toString(), "--key=k", "--json", "-e", store.endpoint()));
    assertFalse(store.values().containsKey("/v1/kv/k"));

    assertEquals(List.of("real", "test"), valuesAfterEachListedCommand());
  }

  @Test
  void aRunningClusterWithoutABackupListsTheOthers() throws Exception {
    Path saved = backUpWithRehearsal();
    answer(store, "/v1/cluster", view("00000000000000cc", 1));
    assertEquals(
        1,
        captured.run("restore", saved.toString(), "--existing=overwrite", "-e", store.endpoint()));

    assertEquals(List.of("real", "test"), valuesAfterEachListedCommand());
  }

  @Test
  void anIdChoosesAmongTheClustersOfATarget() {
    String saved = backUpWithRehearsal().toString();
    assertEquals(1, captured.run("restore", saved, "--check"));
    assertEquals(0, captured.run("restore", saved, "--check", "--cluster-id", ID));
    assertTrue(captured.out().contains("-" + ID + " is complete"), captured.out());

    String rehearsal = "--cluster-id=00000000000000bb";
    assertEquals(1, captured.run("restore", saved, rehearsal, "-e", store.endpoint()));
    assertEquals(1, captured.run("restore", saved, "--other-cluster", "-e", store.endpoint()));
    assertEquals(
        0, captured.run("restore", saved, rehearsal, "--other-cluster", "-e", store.endpoint()));
    assertArrayEquals("test".getBytes(StandardCharsets.UTF_8), store.values().get("/v1/kv/k"));
  }

  /// Backs up `k=real`, and then `k=test` from a cluster that was restored from that backup.
  @Test
  void aListedCommandMustBeConfirmedAgain() {
    String saved = backUpWithRehearsal().toString();

    assertEquals(
        1,
        captured.run(
            "restore", saved, "--other-cluster", "--exact", "--yes", "-e", store.endpoint()));

    assertTrue(captured.err().contains("--exact"), captured.err());
    assertFalse(captured.err().contains("--yes"), captured.err());
  }

  private Path backUpWithRehearsal() {
    Path saved = folder.resolve("it's $saved");
    page(store, "k", "a/b", "real".getBytes(StandardCharsets.UTF_8));
    page(other, "k", "a/b", "test".getBytes(StandardCharsets.UTF_8));
    answer(
        other,
        "/v1/cluster",
        view("00000000000000bb", 1).replace("\"epoch", "\"replaces\": \"" + ID + "\", \"epoch"));
    for (FakeStore cluster : List.of(store, other)) {
      assertEquals(
          0, captured.run("backup", saved.toString(), "-e", cluster.endpoint()), captured.err());
    }
    return saved;
  }

  private List<String> valuesAfterEachListedCommand() throws Exception {
    store.listKeys();
    List<String> values = new ArrayList<>();
    for (String line :
        captured.err().lines().filter(each -> each.contains("trefoil restore")).toList()) {
      String script = "trefoil() { printf '%s\\n' \"$@\"; }\n" + line;
      try (var words = new ProcessBuilder("sh", "-c", script).start().inputReader()) {
        assertEquals(0, captured.run(words.lines().toArray(String[]::new)), captured.err());
      }
      values.add(new String(store.values().get("/v1/kv/k"), StandardCharsets.UTF_8));
    }
    return values;
  }

  /// Such as a node of an earlier release.
  @Test
  void aBackupSucceedsAlthoughTheClusterDoesNotRecordIt() {
    store
        .failingOperations()
        .put("POST /v1/cluster/last-backup", Reply.problem(404, "no-such-path", "refused", "No."));
    assertEquals(0, backup(store), captured.err());
    assertTrue(captured.err().contains("the cluster has not recorded it"), captured.err());
  }

  @Test
  void aKeyThatCannotBeReadFailsTheVerification() throws IOException {
    ForeignBackup.write(folder, "small", "key");
    store.failingOperations().put("GET key", Reply.problem(503, "quorum-unavailable", "none", "-"));
    assertEquals(3, restore("--verify", "--retry-timeout", "0"));
  }

  /// The snapshot has the first column, and a read of the key finds nothing.
  @ParameterizedTest
  @CsvSource({
    "key text/plain AA==, 1 equal, 0 missing",
    "key text/plain AQ==, 0 equal, 1 missing",
    "key text/html AA==, 0 equal, 1 missing",
    "other text/plain AA==, 0 equal, 1 missing"
  })
  void aClosedClusterIsReadKeyByKeyOnlyIfItsSnapshotDiffers(
      String record, String equal, String missing) throws IOException {
    ForeignBackup.write(folder, "small", "key");
    closeWith(record);
    store.failingOperations().put("GET key", Reply.problem(404, "not-found", "refused", "-"));

    restore("--verify");

    assertTrue(captured.out().contains(equal + ", 0 different, " + missing), captured.out());
  }

  @Test
  void aValueThatExpiresIsReadAlthoughTheSnapshotIsEqual() throws IOException {
    ForeignBackup.write(folder, "small", Map.of("key", 0L, "session", Long.MAX_VALUE / 1_000_000));
    closeWith("key text/plain AA==");

    assertEquals(1, restore("--open"), captured.err());

    assertTrue(captured.out().contains("1 equal, 1 different"), captured.out());
  }

  @Test
  void aClosedClusterThatLacksANodeIsNeitherWrittenNorOpened() throws IOException {
    ForeignBackup.write(folder, "small", "key");
    String members =
        """
        "state": "closed", "stable": false,
        "members": [{"name": "a", "state": "alive"}, {"name": "c", "state": "dead"}], "epoch""";
    answer(store, "/v1/cluster", view(ID, 1).replace("\"epoch", members));

    assertEquals(3, restore("--open", "--retry-timeout", "1"), captured.err());

    assertTrue(captured.err().contains("the cluster lacks c, so"), captured.err());
    assertFalse(store.values().containsKey("/v1/kv/key"));
  }

  /// @param record what the snapshot has: a key, a media type and a value in Base64
  private void closeWith(String record) {
    String open = view(ID, 1);
    answer(
        store,
        "/v1/cluster",
        open.replace("\"epoch", "\"state\": \"closed\", \"stable\": true, \"epoch"));
    answer(store, LISTING, "{\"keys\": [], \"next\": null}");
    String[] fields = record.split(" ", -1);
    page(store, fields[0], fields[1], Base64.getDecoder().decode(fields[2]));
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
    assertEquals(0, restore("--verify"), captured.err());
    assertTrue(captured.out().startsWith("0 records written"), captured.out());
    assertTrue(captured.out().contains("0 missing, 1 have expired by now"), captured.out());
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
    assertFalse(Files.exists(folder.resolve("saved")));
  }

  @ParameterizedTest
  @CsvSource({
    "--open, --prefix=a",
    "--key=a, --prefix=a",
    "--exact, --existing=keep",
    "--dry-run, --verify",
    "--check, --open"
  })
  void optionsThatContradictEachOtherAreRefused(String one, String other) {
    assertEquals(2, restore(one, other));
    assertTrue(captured.err().contains("cannot be used with"), captured.err());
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
    store.joinCluster(id);
    answer(store, "/v1/cluster", view(id, 1));
    answer(
        store,
        "/v1/snapshots",
        "{\"id\": \"" + SNAPSHOT + "\", \"time\": \"2027-01-04T08:00:00Z\"}");
    store.values().put(PAGE, new byte[0]);
    store.setTime(Instant.now());
    return store;
  }

  private static String view(String id, int partitions) {
    return """
        {"name": "small", "id": "%s", "epoch": 1, "partitions": {"total": %d}}
        """
        .formatted(id, partitions);
  }

  private static void page(FakeStore store, String key, String contentType, byte[] value) {
    var record =
        Saved.newBuilder()
            .setKey(key)
            .setContentType(contentType)
            .setValue(ByteString.copyFrom(value));
    store.values().put(PAGE, SavedPage.newBuilder().addRecords(record).build().toByteArray());
  }

  private static void answer(FakeStore store, String path, String body) {
    store.values().put(path, body.getBytes(StandardCharsets.UTF_8));
  }
}
