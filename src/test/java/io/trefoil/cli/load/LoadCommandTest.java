package io.trefoil.cli.load;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.cli.FakeStore;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.Main;
import io.trefoil.cli.TestConsole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LoadCommandTest {

  private final TestConsole captured = new TestConsole();
  private FakeStore store;

  @TempDir private Path folder;

  @BeforeEach
  void start() throws IOException {
    store = new FakeStore();
    store.clusterId("one");
    store.listKeys();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void everyRecordIsWrittenAndReadBackEqual() throws IOException {
    Path file = records(500);
    assertEquals(0, run(file, "--verify", "--json"), captured.err());
    assertEquals(500, json().path("written").path("written").asInt());
    assertEquals(500, json().path("equal").path("equal").asInt());
    assertEquals(500, store.values().size());
    assertArrayEquals(bytes("value 499"), store.values().get("/v1/kv/key%20499"));
    assertEquals("", captured.err());
  }

  @Test
  void recordsMayComeOnStandardInput() {
    TestConsole piped = new TestConsole(bytes("a\t1\nb\t2\n"));
    assertEquals(0, piped.run("load", "-", "--verify", "-e", store.endpoint()), piped.err());
    assertEquals(Set.of("/v1/kv/a", "/v1/kv/b"), store.values().keySet());
  }

  @Test
  void anEmptyInputHasNoRecords() {
    assertEquals(2, captured.run("load", "-", "-e", store.endpoint()));
    assertTrue(captured.err().contains("standard input is empty"), captured.err());
  }

  @Test
  void recordsAreSpreadOverTheNodes() throws IOException {
    try (FakeStore second = new FakeStore()) {
      second.clusterId("one");
      Path file = records(10);
      String both = store.endpoint() + "," + second.endpoint();
      assertEquals(0, captured.run("load", file.toString(), "-e", both, "--batch", "1"));
      assertEquals(5, store.values().size());
      assertEquals(5, second.values().size());
    }
  }

  @Test
  void aNodeThatIsAwayIsPassedOver() throws IOException {
    String away = FakeStore.unusedEndpoint();
    Path file = records(20);
    String both = away + "," + store.endpoint();
    assertEquals(
        0,
        captured.run("load", file.toString(), "-e", both, "--batch", "1", "--json"),
        captured.err());
    assertEquals(20, store.values().size());
    // Half of the records begin there, until the client knows better.
    assertTrue(json().path("written").path("repetitions").asInt() < 10, captured.out());
  }

  @Test
  void whatWasNotDoneIsTriedAgainAfterAPause() throws IOException {
    store.next(Reply.problem(503, "quorum-unavailable", "none", "No quorum."));
    store.next(Reply.problem(429, "overloaded", "none", "Too much."));
    assertEquals(0, run(records(1), "--json"), captured.err());
    assertEquals(2, json().path("written").path("repetitions").asInt());
  }

  @Test
  void batchesStartSmallAndNeverExceedTheOption() throws IOException {
    assertEquals(0, run(records(1_000), "--clients=1", "--batch=70"));
    assertEquals(32, store.batchSizes().getFirst());
    assertTrue(store.batchSizes().stream().allMatch(size -> size <= 70));
    assertEquals(1_000, store.values().size());
  }

  @Test
  void anOverloadedClusterGetsSmallerBatchesAndEveryRecord() throws IOException {
    store.overload();
    // The second batch is formed while the first is in flight, so only the third is smaller.
    assertEquals(0, run(records(32 + 32 + 25), "--clients=1"), captured.out());
    assertEquals(89, store.values().size());
    assertTrue(store.batchSizes().get(4) <= 24, store.batchSizes().toString());
  }

  @Test
  void theProgressBarShowsFailuresAndOverload() throws IOException {
    store.overload();
    store.failingOperations().put("PUT key 1", Reply.problem(403, "forbidden", "none", "No."));
    TestConsole terminal = TestConsole.terminal();
    assertEquals(1, terminal.run("load", records(3).toString(), "-e", store.endpoint()));
    assertTrue(terminal.err().contains("overloaded, 1 failed, "), terminal.err());
    assertTrue(terminal.err().contains("1 failed, 2 records, "), terminal.err());
  }

  @Test
  void whatIsNeverDoneIsReportedWithItsReasonAfterTheRetryTimeout() throws IOException {
    for (int i = 0; i < 3; i++) {
      store.next(Reply.problem(503, "quorum-unavailable", "none", "No quorum."));
    }
    assertEquals(3, run(records(3), "--retry-timeout", "0", "--clients", "1"));
    assertTrue(captured.out().contains("3 none:\n  line 1 (key 0): No quorum.\n"), captured.out());
  }

  @Test
  void whatMayHaveBeenDoneIsRepeated() throws IOException {
    store.next(Reply.none());
    assertEquals(0, run(records(1)), captured.out());
    assertEquals(2, store.requests().size());
  }

  @Test
  void whatMayHaveBeenDoneIsReportedAfterTheRetryTimeout() throws IOException {
    store.next(Reply.problem(520, "outcome-unknown", "unknown", "Nobody knows."));
    assertEquals(4, run(records(1), "--retry-timeout", "0"));
    assertTrue(captured.out().contains("1 unknown:\n  line 1 (key 0): Nobody knows.\n"));
    assertEquals(1, store.requests().size());
    store.next(Reply.none());
    assertEquals(0, run(records(1), "--repeat-unknown"));
    assertEquals(3, store.requests().size());
  }

  @Test
  void whatANodeRefusesIsNotTriedAgain() throws IOException {
    store.next(Reply.problem(413, "value-too-large", "none", "Too large."));
    assertEquals(1, run(records(1)));
    assertTrue(captured.out().contains("1 refused:\n  line 1 (key 0): Too large.\n"));
    assertEquals(1, store.requests().size());
  }

  @Test
  void malformedLinesAreToldAndTheOthersWritten() throws IOException {
    Path file = Files.writeString(folder.resolve("f"), "a\t1\nno tab here\nb\t2\n");
    assertEquals(1, run(file));
    assertEquals(Set.of("/v1/kv/a", "/v1/kv/b"), store.values().keySet());
    assertTrue(captured.out().startsWith("2 records written in "), captured.out());
    assertTrue(captured.out().contains("1 malformed:\n  line 2: there is no tab"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      overwrite | 0 | 2 replaced:  | new | true
      keep      | 0 | 2 kept:      | old | true
      refuse    | 1 | 1 different: | old | false
      """)
  void aDryRunTellsWhatALoadDoesWithExistingKeys(
      String policy, int code, String count, String value, boolean isCreated) throws IOException {
    Path file = Files.writeString(folder.resolve("f"), "a\tnew\nb\tsame\nc\tnew\n");
    store.values().put("/v1/kv/p-a", bytes("old"));
    store.values().put("/v1/kv/p-b", bytes("same"));
    String told = "\n" + count + "\n  line 1 (p-a): ";

    assertEquals(code, run(file, "--prefix=p-", "--existing=" + policy, "--dry-run", "--verify"));
    assertTrue(captured.out().contains(told), captured.out());
    assertArrayEquals(bytes("old"), store.values().get("/v1/kv/p-a"));
    assertEquals(2, store.values().size());

    assertEquals(code, run(file, "--prefix=p-", "--existing=" + policy));
    assertTrue(captured.out().contains(told), captured.out());
    assertArrayEquals(bytes(value), store.values().get("/v1/kv/p-a"));
    assertEquals(isCreated, store.values().containsKey("/v1/kv/p-c"));
  }

  @Test
  void equalValuesAreNoConflictAndEachReplacedKeyIsCounted() throws IOException {
    assertEquals(0, run(records(7)));
    assertEquals(0, run(records(9), "--existing=refuse", "--verify", "--json"), captured.out());
    assertEquals(7, json().path("written").path("kept").asInt());
    assertEquals(0, run(records(12), "--json"));
    assertEquals(12, json().path("written").path("written").asInt());
    assertEquals(9, json().path("written").path("replaced").asInt());
  }

  @Test
  void aKeyThatCannotBeComparedStopsALoadThatRefusesConflicts() throws IOException {
    store.next(Reply.problem(503, "quorum-unavailable", "none", "No quorum."));
    assertEquals(3, run(records(2), "--existing=refuse", "--retry-timeout=0"));
    assertEquals(Set.of(), store.values().keySet());
  }

  @Test
  void anExportGetsThePrefixUnlessItsKeyBecomesTooLong() throws IOException {
    String export = "[{\"key\":\"a\"},{\"key\":\"" + "k".repeat(512) + "\"}]";
    Path file = Files.writeString(folder.resolve("f"), export);
    assertEquals(1, run(file, "--format=consul", "--prefix=p-"));
    assertEquals(Set.of("/v1/kv/p-a"), store.values().keySet());
    assertTrue(captured.out().contains("with --prefix, the key has 514 bytes"), captured.out());
  }

  @Test
  void verifyingTellsWhatIsMissingAndWhatDiffers() throws IOException {
    Path file = Files.writeString(folder.resolve("f"), "a\tone\nb\ttwo\nc\tthree\n");
    store.values().put("/v1/kv/a", bytes("one"));
    store.values().put("/v1/kv/b", bytes("tWo"));
    assertEquals(1, run(file, "--verify-only"));
    assertTrue(captured.out().startsWith("1 records equal in "), captured.out());
    assertTrue(captured.out().contains("1 missing:\n  line 3 (c): the key has no value\n"));
    assertTrue(
        captured.out().contains("has 3 bytes, the file has 3; the first difference is at byte 1"));
    assertEquals(
        List.of("GET /v1/kv?prefix=&limit=1000"),
        store.requests().stream().filter(each -> !each.startsWith("POST /v1/kv:batch")).toList());
  }

  @Test
  void verifyingTellsOfTheKeysUnderThePrefixThatOnlyTheClusterHas() throws IOException {
    for (String key : List.of("p-revoked", "other")) {
      store.values().put("/v1/kv/" + key, bytes("old"));
    }
    assertEquals(0, run(records(2), "--prefix=p-", "--verify"), captured.err());
    assertTrue(captured.out().endsWith("1 keys only in Trefoil:\n  p-revoked\n"), captured.out());

    assertEquals(0, run(records(1), "--prefix=p-", "--verify-only", "--json"), captured.err());
    assertEquals(
        "{\"count\":2,\"examples\":[\"p-key 1\",\"p-revoked\"]}",
        json().path("onlyInTrefoil").toString());
  }

  @Test
  void aTokenThatMayNotListStillVerifies() throws IOException {
    store
        .failingOperations()
        .put("GET /v1/kv?prefix=&limit=1000", Reply.problem(403, "forbidden", "none", "No."));
    assertEquals(0, run(records(2), "--verify"), captured.err());
    assertTrue(captured.err().contains("only Trefoil has were not looked for"), captured.err());
  }

  @Test
  void everyRecordThatIsLeftOutIsNamedOnce() throws IOException {
    Path file = Files.writeString(folder.resolve("f"), "a\t1\n" + "no tab\n".repeat(7));
    assertEquals(1, run(file, "--verify"));
    assertTrue(captured.out().contains("line 6: there is no tab"), captured.out());
    assertEquals(
        List.of(
            "trefoil: malformed: line 7: there is no tab after the key",
            "trefoil: malformed: line 8: there is no tab after the key"),
        captured.err().lines().toList());
  }

  @Test
  void anExportWithoutValuesEmptiesNoKeyUnlessThatIsAccepted() throws IOException {
    store.values().put("/v1/kv/a", bytes("1"));
    Path file =
        Files.writeString(folder.resolve("f"), "{\"count\":0} {\"kvs\":[{\"key\":\"YQ==\"}]}");
    assertEquals(2, run(file, "--format=etcd"));
    assertTrue(captured.err().contains("--keys-only"), captured.err());
    assertArrayEquals(bytes("1"), store.values().get("/v1/kv/a"));

    assertEquals(0, run(file, "--format=etcd", "--lossy"));
    assertArrayEquals(bytes(""), store.values().get("/v1/kv/a"));
  }

  @Test
  void theKeysAcknowledgedAreWrittenDownAndCanBeVerifiedAlone() throws IOException {
    store.next(Reply.problem(520, "outcome-unknown", "unknown", "Nobody knows."));
    Path file = records(10);
    Path keys = folder.resolve("acknowledged");
    assertEquals(
        4,
        run(
            file,
            "--clients",
            "1",
            "--batch",
            "1",
            "--retry-timeout",
            "0",
            "--acknowledged",
            keys.toString()));
    List<String> expected = new ArrayList<>();
    for (int i = 1; i < 10; i++) {
      expected.add("key " + i);
    }
    assertEquals(new TreeSet<>(expected), new TreeSet<>(Files.readAllLines(keys)));
    assertEquals(0, run(file, "--verify-only", "--only", keys.toString()));
    assertTrue(captured.out().startsWith("9 records equal in "), captured.out());
  }

  @Test
  void anInterruptedLoadContinuesAndAFinishedOneStartsOver() throws IOException {
    Path file = records(10);
    Path keys = folder.resolve("acknowledged");
    interrupt(file, "--acknowledged=" + keys);
    assertTrue(captured.err().contains("to continue, run the command again"), captured.err());
    assertEquals(0, run(file, "--acknowledged=" + keys), captured.err());
    assertTrue(captured.err().contains("9 records are not written again"), captured.err());
    assertEquals(Set.of("/v1/kv/key%204"), store.values().keySet());
    assertEquals(10, Files.readAllLines(keys).size());
    assertFalse(Files.exists(folder.resolve("records.load-one.json")));
    assertEquals(0, run(file, "--acknowledged=" + keys));
    assertEquals(10, store.values().size());
    assertEquals(10, Files.readAllLines(keys).size());
  }

  @Test
  void aContinuedLoadVerifiesAllRecords() throws IOException {
    Path file = records(10);
    interrupt(file);
    assertEquals(1, run(file, "--verify"));
    assertTrue(captured.out().contains("9 missing"), captured.out());
  }

  @Test
  void aChangedFileIsNoticedDespiteTheSameSizeAndTime() throws IOException {
    Path file = records(10);
    interrupt(file);
    FileTime time = Files.getLastModifiedTime(file);
    Files.writeString(file, Files.readString(file).replace("value 0", "other 0"));
    Files.setLastModifiedTime(file, time);
    assertEquals(0, run(file));
    assertTrue(captured.err().contains("starting from the beginning"), captured.err());
    assertEquals(10, store.values().size());
  }

  @Test
  void otherOptionsOrAnotherClusterGetAllRecords() throws IOException {
    Path file = records(10);
    interrupt(file);
    assertEquals(0, run(file, "--ttl=1h"));
    assertEquals(10, store.values().size());
    interrupt(file);
    store.clusterId("another");
    assertEquals(0, run(file));
    assertEquals(10, store.values().size());
  }

  @Test
  void aLoadOfStandardInputSaysThatItStartsOver() {
    store.next(Reply.problem(503, "quorum-unavailable", "none", "No quorum."));
    TestConsole piped = new TestConsole(bytes("a\t1\n"));
    assertEquals(3, piped.run("load", "-", "--retry-timeout=0", "-e", store.endpoint()));
    assertTrue(piped.err().contains("another run starts from the beginning"), piped.err());
  }

  @Test
  void aLoadStopsWhenTheClusterIsLost() throws IOException {
    String file = records(5_000).toString();
    String away = FakeStore.unusedEndpoint();
    captured.run(
        "load", file, "--retry-timeout=1", "--timeout=1", "--batch=1", "--json", "-e", away);
    assertTrue(captured.err().contains("no record has succeeded for 1 s"), captured.err());
    assertTrue(json().path("written").path("none").asInt() < 5_000, captured.out());
  }

  /// Loads a file without its fifth record, and empties the store to show what the next run writes.
  private void interrupt(Path file, String... options) {
    store
        .failingOperations()
        .put("PUT key 4", Reply.problem(503, "quorum-unavailable", "none", "No quorum."));
    String[] all =
        Stream.concat(Stream.of(options), Stream.of("--retry-timeout=0")).toArray(String[]::new);
    assertEquals(3, run(file, all));
    store.failingOperations().clear();
    store.values().clear();
  }

  /// A list with other keys, or an empty file, would select nothing and succeed.
  @Test
  void listedKeysThatNoRecordHasAreTold() throws IOException {
    Path keys = Files.writeString(folder.resolve("keys"), "\uFEFFkey 1\nkey 22\n");
    assertEquals(1, run(records(10), "--only", keys.toString()));
    assertTrue(captured.err().contains("1 lines of " + keys + " are the key of no record"));
    Files.writeString(keys, "");
    assertEquals(2, run(records(10), "--only", keys.toString()));
  }

  @Test
  void aRefusedLoadKeepsTheKeysOfTheLastOne() throws IOException {
    Path keys = Files.writeString(folder.resolve("acknowledged"), "key 1\n");
    Path wide = Files.write(folder.resolve("wide"), "a\t1\n".getBytes(StandardCharsets.UTF_16LE));
    assertEquals(2, run(wide, "--acknowledged", keys.toString()));
    assertEquals("key 1\n", Files.readString(keys));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      etcd   | lease     | {"kvs":[{"key":"YQ==","value":"MQ==","lease":7587869}]}
      etcd   | lease     | {"kvs":[{"key":"YQ==","value":"MQ==","lease":"-7"}]}
      consul | flags     | [{"key":"a","value":"MQ==","flags":18446744073709551615}]
      consul | namespace | [{"key":"a","value":"MQ==","flags":0,"namespace":"shop"}]
      consul | Value     | [{"key":"a","Value":"MQ=="}]
      """)
  void whatCannotBeCarriedOverIsRefusedOrCounted(String format, String field, String export)
      throws IOException {
    Path file = Files.writeString(folder.resolve("f"), export);
    assertEquals(2, run(file));
    assertTrue(captured.err().contains("add --format " + format), captured.err());
    assertEquals(1, run(file, "--format", format));
    assertTrue(captured.out().contains("its '" + field + "' cannot be carried"), captured.out());
    assertEquals(Set.of(), store.values().keySet());
    assertEquals(0, run(file, "--format", format, "--lossy", "--json"));
    assertEquals(1, json().path("written").path("lost").path(field).asInt());
    assertEquals(Set.of("/v1/kv/a"), store.values().keySet());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      etcd   | 1 | has more keys   | {"kvs":[{"key":"YQ==","value":""}],"more":true}
      etcd   | 1 | has more keys   | {"more":true,"kvs":[{"key":"YQ==","value":""}]}
      etcd   | 1 | cut off         | {"kvs":[{"key":"YQ==","value":""}]
      etcd   | 2 | -w json         | /app/a
      consul | 2 | cut off         | [{"key":
      consul | 2 | Duplicate field | [{"key":"a","key":"b"}]
      tsv    | 1 | with --values   | {"key":"a","version":"1"}
      tsv    | 1 | --delimiter     | {"prefix":"a/"}
      tsv    | 1 | not complete    | {"next":"a"}
      tsv    | 1 | not complete    | {"next":null,"unavailable":{}}
      tsv    | 0 | 0 records       | {"next":null}
      tsv    | 1 | field 'ttl'     | {"key":"a","value":"1","ttl":"1h"}
      tsv    | 1 | not a string    | {"key":"a","value":{}}
      tsv    | 1 | both            | {"key":"a","value":"1","base64":"MQ=="}
      tsv    | 1 | surrogate       | {"key":"a","value":"\\ud800"}
      tsv    | 1 | not valid JSON  | {"key":"a","value":"1"}{"key":"b","value":"1"}
      tsv    | 1 | not a time      | {"key":"a","value":"1","expires":"soon"}
      tsv    | 0 | has expired     | {"key":"a","value":"1","expires":"2001-01-01T00:00:00Z"}
      tsv    | 0 | is a lock       | {"key":"locks/a","value":"","expires":"2999-01-01T00:00:00Z"}
      """)
  void whatAFileLacksIsTold(String format, int code, String cause, String text) throws IOException {
    assertEquals(code, run(Files.writeString(folder.resolve("f"), text), "--format", format));
    String told = captured.out() + captured.err();
    assertTrue(told.contains(cause), told);
  }

  @Test
  void aDirectoryIsNamed() {
    assertEquals(2, run(folder));
    assertTrue(captured.err().contains(folder + " is a directory"), captured.err());
  }

  @Test
  void ifTheKeysAcknowledgedCannotBeWrittenTheResultIsNotComplete() throws IOException {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.exists(full));
    assertEquals(4, run(records(300), "--clients", "1", "--acknowledged", full.toString()));
    assertTrue(captured.err().contains("some records may not be written"), captured.err());
  }

  @Test
  void theReplicaOfStandardInputIsPrivateAndDeletedAfterAnInterrupt()
      throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djava.io.tmpdir=" + folder,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "load",
                "-")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    // A client command must get past a variable that it does not know.
    command.environment().put("TREFOIL_VERSION", "0.1");
    Process process = command.start();
    process.getOutputStream().write(bytes("a\t1\n"));
    process.getOutputStream().flush();
    // While the copy is empty, the command may not yet have arranged to delete it.
    while (process.isAlive() && copies().stream().allMatch(copy -> copy.toFile().length() == 0)) {
      Thread.sleep(10);
    }
    assertEquals(1, copies().size());
    var permissions = Files.getPosixFilePermissions(copies().getFirst());
    process.destroy();
    process.waitFor();
    assertEquals(List.of(), copies());
    assertEquals("rw-------", PosixFilePermissions.toString(permissions));
  }

  private List<Path> copies() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(".tsv")).toList();
    }
  }

  private int run(Path file, String... more) {
    List<String> arguments = new ArrayList<>(List.of("load", file.toString()));
    arguments.addAll(List.of("--endpoint", store.endpoint()));
    arguments.addAll(List.of(more));
    return captured.run(arguments.toArray(String[]::new));
  }

  private Path records(int count) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      lines.add("key " + i + "\tvalue " + i);
    }
    return Files.write(folder.resolve("records"), lines);
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(captured.out());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
