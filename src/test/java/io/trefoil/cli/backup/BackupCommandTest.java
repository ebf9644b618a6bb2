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
import io.trefoil.cli.backup.file.Backup;
import io.trefoil.cli.backup.file.ForeignBackup;
import io.trefoil.cli.load.RecordLine;
import io.trefoil.client.Trefoil;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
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
    Path last = recordFile(saved);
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
  void whatIsNoFinishedBackupIsRefused() throws IOException {
    assertEquals(2, run("restore", saved.toString()));
    assertTrue(captured.err().contains("no finished backup"), captured.err());
    Files.createDirectories(saved);
    Files.writeString(saved.resolve("manifest.json"), "{\"format\": 3}");
    assertEquals(2, run("restore", saved.toString()));
    assertTrue(captured.err().contains("format 3"), captured.err());
    Files.writeString(saved.resolve("manifest.json"), "{");
    assertEquals(1, run("restore", saved.toString()));
    assertTrue(captured.err().contains("is not JSON"), captured.err());
    Files.writeString(saved.resolve("manifest.json"), "{\"format\": 1}");
    assertEquals(1, run("restore", saved.toString()));
    assertTrue(captured.err().contains("was changed after the backup"), captured.err());
  }

  @Test
  void aPrefixThatNoKeyHasIsTold() {
    assertEquals(0, run("put", "orders/1", "x"));
    assertEquals(0, run("backup", saved.toString(), "--prefix=orders/*"));
    assertTrue(captured.err().contains("no key begins with 'orders/*'"), captured.err());
    assertEquals(0, run("backup", saved.toString(), "--prefix=orders/"));
    assertFalse(captured.err().contains("no key"), captured.err());
  }

  @Test
  void anotherClusterIsRefusedUnlessAskedForAlthoughItHasTheSameName() throws IOException {
    Files.createDirectories(saved);
    ForeignBackup.write(
        saved, RealNode.request().get("/v1/cluster").path("name"), "from elsewhere");
    assertEquals(1, run("restore", saved.toString()));
    assertTrue(captured.err().contains("cluster 00000000000000ff"), captured.err());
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

  @Test
  void eachRunMakesABackupOfItsOwnAndTheNewestIsRestored() throws IOException {
    for (String value : List.of("1", "2", "3")) {
      assertEquals(0, run("put", "key", value));
      assertEquals(0, run("backup", saved.toString(), "--keep", "2"), captured.err());
    }
    assertTrue(captured.err().contains("Deleted the backup " + saved), captured.err());
    assertEquals(0, run("restore", saved.toString(), "--list", "--json"));
    assertEquals(2, json().size());
    String older = saved.resolve(json().get(0).path("backup").asText()).toString();

    assertEquals(0, run("restore", older, "--existing", "overwrite"), captured.err());
    assertStore("key\t2");
    assertEquals(0, run("restore", saved.toString(), "--existing", "overwrite"), captured.err());
    assertStore("key\t3");

    assertEquals(0, run("restore", older, "--list", "--json"));
    assertEquals(1, json().path(0).path("records").asInt(), captured.out());
    assertEquals(2, run("backup", older));
    assertTrue(captured.err().contains("is itself a backup"), captured.err());
  }

  @Test
  void aFileOfAnotherBackupIsSeen() throws IOException {
    assertEquals(0, run("backup", saved.toString()), captured.err());
    assertEquals(0, run("put", "one more", "x"));
    Path other = folder.resolve("other");
    assertEquals(0, run("backup", other.toString()), captured.err());
    Files.write(recordFile(saved), Files.readAllBytes(recordFile(other)));

    assertEquals(1, run("restore", saved.toString(), "--check"));
    assertTrue(captured.err().contains("does not match the manifest"));
  }

  @Test
  void oneKeyIsRestoredAndTheVerificationNamesTheOthers() throws IOException {
    load(3, i -> "orders/" + List.of(17, 170, 18).get(i) + "\told");
    assertEquals(0, run("backup", saved.toString()), captured.err());
    load(2, i -> "orders/" + List.of(17, 170).get(i) + "\tnew");

    assertEquals(1, run("restore", saved.toString(), "--key=orders/17", "--key=orders/1"));
    assertTrue(captured.err().contains("the backup has no key 'orders/1'"), captured.err());
    assertEquals(0, run("restore", saved.toString(), "--key=orders/17", "--existing=overwrite"));
    assertStore("orders/17\told", "orders/170\tnew", "orders/18\told");

    assertEquals(1, run("restore", saved.toString(), "--verify"));
    assertTrue(captured.out().contains("\ndifferent orders/170\n"), captured.out());
    assertEquals(1, run("restore", saved.toString(), "--verify", "--json"));
    assertEquals("{\"different\":[\"orders/170\"]}", json().path("keys").toString());

    assertEquals(0, run("restore", saved.toString(), "--key=orders/1", "--exact", "--yes"));
    assertEquals(0, run("put", "orders/1", "new"));
    assertEquals(0, run("restore", saved.toString(), "--key=orders/1", "--exact", "--yes"));
    assertStore("orders/17\told", "orders/170\tnew", "orders/18\told");
  }

  @Test
  void aPrefixIsPreviewedAndComesBackExactly() throws IOException {
    load(
        5,
        i ->
            List.of("a/changed", "a/deleted", "a/expiring", "a/same", "b/changed").get(i)
                + "\told");
    assertEquals(0, run("backup", saved.toString()), captured.err());
    load(4, i -> List.of("a/added", "a/changed", "b/added", "b/changed").get(i) + "\tnew");
    assertEquals(0, run("delete", "a/deleted"));
    assertEquals(0, run("put", "a/expiring", "old", "--ttl=1h"));

    assertEquals(2, run("restore", saved.toString(), "--prefix=a/", "--exact"));
    assertEquals(0, run("restore", saved.toString(), "--prefix=a/", "--exact", "--dry-run"));
    assertEquals(
        List.of(
            "change a/changed",
            "change a/expiring",
            "create a/deleted",
            "delete a/added",
            "would create 1 keys, change 2 that differ, and delete 1; nothing was written"),
        captured.out().lines().sorted().toList());

    assertEquals(
        0,
        run("restore", saved.toString(), "--prefix=a/", "--exact", "--yes", "--verify"),
        captured.err());
    assertStore(
        "a/changed\told",
        "a/deleted\told",
        "a/expiring\told",
        "a/same\told",
        "b/added\tnew",
        "b/changed\tnew");
  }

  @Test
  void anExactRestoreSparesLocksAndWhatTheBackupDoesNotCover() throws IOException {
    assertEquals(0, run("backup", saved.toString(), "--prefix=locks/"), captured.err());
    load(2, i -> List.of("locks/door", "other").get(i) + "\tnew");
    assertEquals(0, run("put", "locks/held", "me", "--ttl=1h"));

    assertEquals(0, run("restore", saved.toString(), "--exact", "--yes"), captured.err());

    assertEquals(0, run("delete", "locks/held"), "it was still there");
    assertStore("other\tnew");
  }

  @Test
  void skippedKeysAreNamedAndOneThatIsNoLockComesBackByItsName() throws IOException {
    long soon = System.currentTimeMillis() + 3_600_000;
    ForeignBackup.write(saved, "small", Map.of("locks/door", soon, "login", 1L, "data", 0L));

    for (String option : List.of("--dry-run", "--verify")) {
      assertEquals(0, run("restore", saved.toString(), option, "--other-cluster"), captured.err());
      assertTrue(captured.err().contains("skipped (lock): locks/door"), captured.err());
      assertTrue(captured.err().contains("skipped (expired): login"), captured.err());
    }
    assertTrue(captured.err().contains("--key KEY restores"), captured.err());
    assertEquals(0, run("restore", saved.toString(), "--json", "--other-cluster"));
    assertEquals("[\"locks/door\"]", json().path("keys").path("lock").toString());
    assertEquals(1, run("get", "locks/door"));

    assertEquals(0, run("restore", saved.toString(), "--key=locks/door", "--other-cluster"));
    assertEquals(0, run("delete", "locks/door"), "it is there");
  }

  @Test
  void theViewTellsTheClustersTime() {
    Instant told = Instant.parse(RealNode.request().get("/v1/cluster").header("Trefoil-Time"));

    assertEquals(0, Duration.between(told, Instant.now()).toHours());
  }

  @Test
  void surplusKeysAreFoundInSeveralPasses() throws IOException {
    List<String> keys = IntStream.range(0, 200).mapToObj(i -> "key " + i).toList();
    load(keys.size(), i -> keys.get(i) + "\tv");
    Backup backup = ForeignBackup.write(saved, "small", keys.subList(0, 101), 0);
    List<String> found = new ArrayList<>();

    try (Trefoil store = Trefoil.builder().endpoints(List.of(URI.create(endpoint()))).build()) {
      var surplus =
          new SurplusKeys(
              backup, KeySelection.of("", List.of(), ""), 101, store, InstantSource.system(), 100);
      for (var next = surplus.next(); next.isPresent(); next = surplus.next()) {
        found.add(((RecordLine.Entry) next.get()).key().text());
      }
    }

    assertEquals(keys.subList(101, 200), found.stream().sorted().toList());
  }

  @Test
  void aClusterThatWasNeverClosedTakesNoRestoreThatWouldOpenIt() throws IOException {
    ForeignBackup.write(saved, "small", "key");

    assertEquals(1, run("restore", saved.toString(), "--open"));

    assertTrue(captured.err().contains("does not wait for a restore"), captured.err());
    // The description names this answer once, and not for each operation.
    RealNode.request()
        .noFilters()
        .header("Trefoil-Restore", "true")
        .put("/v1/kv/key")
        .then()
        .statusCode(409);
    assertStore();
  }

  private void assertStore(String... records) {
    assertEquals(0, run("list", "--values"), captured.err());
    assertEquals(List.of(records), captured.out().lines().toList());
  }

  private static Path recordFile(Path target) throws IOException {
    try (Stream<Path> all = Files.walk(target)) {
      return all.filter(file -> file.toString().endsWith(".records.gz")).findAny().orElseThrow();
    }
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
