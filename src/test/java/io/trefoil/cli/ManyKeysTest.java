package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.api.RealNode;
import io.trefoil.cli.backup.file.ForeignBackup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands that work with many keys, against a real node.
@QuarkusTest
@TestProfile(RealNode.class)
@Tag("slow")
class ManyKeysTest {

  private final TestConsole captured = new TestConsole();

  @TempDir private Path folder;

  @BeforeEach
  void ready() {
    done("await-stable");
  }

  @Test
  void keysAreListedAndCountedInTheirOrder() throws IOException {
    load(IntStream.range(0, 2_500).mapToObj("listed/%04d\tv"::formatted).toList());
    done("count", "listed/");
    assertEquals("2500\n", captured.out());
    done("list", "listed/");
    assertEquals(
        IntStream.range(0, 2_500).mapToObj("listed/%04d"::formatted).toList(),
        captured.out().lines().toList());
    done("list", "listed/", "--after", "listed/0009", "--limit", "2");
    assertEquals("listed/0010\nlisted/0011\n", captured.out());
    done("list", "listed/", "--reverse", "--limit", "2");
    assertEquals("listed/2499\nlisted/2498\n", captured.out());
    done("count", "--start", "listed/0100", "--end", "listed/2400", "--reverse");
    assertEquals("2300\n", captured.out());
    assertEquals(2, run("list", "--start", "b", "--end", "a"));
    assertTrue(captured.err().contains("--start is greater than --end"), captured.err());
    done("delete", "--prefix", "listed/1", "--dry-run");
    assertTrue(captured.out().endsWith("listed/1999\nwould delete 1000 keys\n"));
    done("delete", "--prefix", "listed/1", "--json");
    assertEquals(1000, json(captured.out()).path("count").asInt());
    done("delete", "--prefix", "listed/");
    assertEquals("deleted 1500 keys\n", captured.out());
    done("delete", "--prefix", "listed/");
    assertEquals("deleted 0 keys\n", captured.out());
  }

  @Test
  void valuesAreListedOnOneLineEach() throws IOException {
    done("put", "shown/a\nb", "one\ntwo");
    Path bytes = Files.write(folder.resolve("bytes"), new byte[] {-1});
    done("put", "shown/c", "--file", bytes.toString());
    done("list", "shown/", "--values");
    assertEquals("/w==", json(captured.out().lines().toList().get(1)).path("base64").asText());
    done("list", "shown/", "--values", "--json");
    JsonNode first = json(captured.out().lines().toList().getFirst());
    assertEquals("one\ntwo", first.path("value").asText());
  }

  @Test
  void whatListPrintsLoadReadsBackExactly() throws IOException {
    List<String> texts =
        List.of(
            "",
            "k\nx",
            "k\\nx",
            "\"k\\nx\"",
            "a\tb",
            "end\r",
            " ",
            "\0",
            "base64:YQ==",
            "{\"key\":\"a\"}",
            "\uFEFF",
            "\u0085\u2028",
            "☘😀",
            "/../%0A+");
    for (String text : texts) {
      done("put", "\"trip/k" + text, "v");
      done("put", "\"trip/v" + texts.indexOf(text), text);
    }
    Path bytes = Files.write(folder.resolve("bytes"), new byte[] {-1, 0, '\n'});
    done("put", "\"trip/bytes", "--file", bytes.toString());
    done("put", "\"trip/typed", "{}", "--content-type", "application/json; a=\"b\"");
    done("put", "\"trip/ends", "x", "--ttl", "300d");
    List<JsonNode> before = records("\"trip/");
    done("list", "\"trip/");
    assertEquals(before.size(), captured.out().lines().distinct().count());
    Path keys = Files.write(folder.resolve("keys"), captured.outBytes());

    for (String form : List.of("--json=false", "--json")) {
      done("list", "\"trip/", "--values", form);
      Path listed = Files.write(folder.resolve("listed"), captured.outBytes());
      done("delete", "--prefix", "\"trip/");
      done("load", listed.toString(), "--verify", "--only", keys.toString());
      assertEquals(before, records("\"trip/"));
    }
    done("put", "\"trip/typed", "{}");
    done("put", "\"trip/ends", "x");
    assertEquals(1, run("load", folder.resolve("listed").toString(), "--verify-only"));
    assertTrue(captured.out().contains("2 different"), captured.out());
  }

  @Test
  void aDryRunFindsWhatTheNodeRefusesAndWritesNothing() throws IOException {
    done("put", "dry/old", "old");
    Path file =
        Files.write(
            folder.resolve("dry"),
            List.of(
                "dry/large\t" + "x".repeat(1_300_000),
                "trefoil/hidden/x\t1",
                "trefoil/outcomes/x\t1",
                "{\"key\":\"dry/type\",\"value\":\"\",\"contentType\":\"ä\"}",
                "dry/old\tnew",
                "dry/new\tnew"));

    assertEquals(1, run("load", file.toString(), "--dry-run", "--json"));
    assertEquals(4, json(captured.out()).at("/planned/refused").asInt(), captured.out());
    assertEquals(2, json(captured.out()).at("/planned/planned").asInt(), captured.out());
    assertEquals(1, run("load", file.toString(), "--dry-run", "--json", "--ttl=400d"));
    assertEquals(6, json(captured.out()).at("/planned/refused").asInt(), captured.out());

    done("list", "dry/", "--values");
    assertEquals("dry/old\told\n", captured.out());
  }

  /// Without their versions, and with the whole hours until they expire.
  private List<JsonNode> records(String prefix) throws IOException {
    done("list", prefix, "--values", "--json");
    List<JsonNode> records = new ArrayList<>();
    for (String line : captured.out().lines().toList()) {
      ObjectNode record = (ObjectNode) json(line);
      if (record.has("expires")) {
        Instant end = Instant.parse(record.get("expires").asText());
        record.put("expires", Duration.between(Instant.now(), end).plusMinutes(30).toHours());
      }
      records.add(record.without("version"));
    }
    return records;
  }

  @Test
  void oneLevelIsListedWithSizesAndMediaTypes() throws IOException {
    load(List.of("wood/a/1\t", "wood/a/2\t", "wood/c/d/e\t"));
    done("put", "wood/b", "four", "--content-type", "text/x");
    done("list", "wood/", "--delimiter", "/", "--long");
    assertEquals(
        " - folder - wood/a/\n 4 text/x - wood/b\n - folder - wood/c/\n",
        captured.out().replaceAll(" +", " "));
  }

  @Test
  void aPrefixIsSavedPrivatelyAndAPartOfItRestored() throws IOException {
    load(List.of("part\t0", "part/\t1", "part/a +\t2", "part/b\t3", "parts\t4"));
    String saved = folder.resolve("saved").toString();
    done("backup", saved, "--prefix", "part/");
    assertTrue(captured.out().startsWith("saved 3 records under 'part/'"), captured.out());
    try (var files = Files.walk(Path.of(saved))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertEquals(
            "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      }
    }
    done("delete", "--prefix", "part/");
    assertEquals(1, run("restore", saved, "--prefix", "parts"));
    done("restore", saved, "--prefix", "part/a +", "--verify", "--json");
    assertEquals(0, json(captured.out()).path("expired").asInt());
    done("list", "part/", "--values");
    assertEquals("part/a +\t2\n", captured.out());
  }

  @Test
  void eachOperationOfABatchHasItsOwnOutcome() throws IOException {
    Path file = folder.resolve("batch.ndjson");
    Files.writeString(
        file,
        """
        {"method": "PUT", "key": "batch/a", "value": "1"}
        no json

        {"method": "GET", "key": "batch/none"}
        {"method": "MOVE", "key": "batch/a"}
        """);
    assertEquals(1, run("batch", file.toString()), captured.err());
    List<String> lines = captured.out().lines().toList();
    assertEquals("done batch/a", lines.get(0));
    assertEquals("none: The line is not a JSON object.", lines.get(1));
    assertEquals("refused batch/none: The key has no value.", lines.get(2));
    assertTrue(lines.get(3).startsWith("none batch/a: The field method is 'MOVE'"), lines.get(3));
    Files.writeString(file, "{\"method\": \"GET\", \"key\": \"batch/a\"}");
    done("batch", file.toString(), "--json");
    assertEquals("1", json(captured.out()).path("value").asText());
  }

  @Test
  void aBackupKeepsWhenAValueExpires() throws IOException {
    done("put", "saved/long", "x", "--ttl", "1h");
    done("get", "saved/long", "--json");
    String expires = json(captured.out()).path("expires").asText();
    String saved = folder.resolve("saved").toString();
    done("backup", saved);
    done("delete", "saved/long");
    done("restore", saved, "--verify");
    done("get", "saved/long", "--json");
    String restored = json(captured.out()).path("expires").asText();
    long error = Duration.between(Instant.parse(expires), Instant.parse(restored)).toMillis();
    assertTrue(Math.abs(error) < 60_000, expires + " became " + restored);
  }

  @Test
  void whatHasExpiredIsNotRestored() throws IOException {
    Path saved = Files.createDirectories(folder.resolve("old"));
    ForeignBackup.write(saved, "small", "saved/short", Instant.EPOCH.plusSeconds(1).toEpochMilli());
    done("restore", saved.toString(), "--verify", "--other-cluster");
    assertTrue(captured.out().contains(", 1 had expired"), captured.out());
    assertEquals(1, run("get", "saved/short"));
  }

  @Test
  void aCounterIsChangedAndItsExpiryRemoved() throws IOException {
    String key = "counted//oddly";
    done("add", key, "--ttl", "1h");
    done("add", key, "-5", "--idempotency-key=a");
    done("add", key, "-5", "--idempotency-key=a");
    assertEquals("-4\n", captured.out());
    done("get", key, "--json");
    JsonNode before = json(captured.out());
    assertTrue(before.path("expires").isTextual());

    String ifMatch = "--if-match=" + before.path("etag").asText();
    done("expire", key, "never", ifMatch);
    assertEquals(1, run("expire", key, "1h", ifMatch));

    done("get", key, "--json");
    assertEquals("-4", json(captured.out()).path("value").asText());
    assertTrue(json(captured.out()).path("expires").isNull());
    assertEquals(1, run("expire", "counted/none", "1h"));
    assertEquals(2, run("expire", key, "soon"));
  }

  @Test
  void rowsOfTheIdempotencyTableAreRememberedButAreNoKeys() throws IOException {
    done("put", "archived", "0");
    done("count");
    String keys = captured.out();
    String add = "{\"method\":\"POST\",\"key\":\"archived\",\"add\":1,\"idempotencyKey\":\"%d\"}";
    Path file =
        Files.write(
            folder.resolve("adds"), IntStream.range(0, 300).mapToObj(add::formatted).toList());

    for (int run = 0; run < 2; run++) {
      done("batch", file.toString());
      assertEquals(
          IntStream.rangeClosed(1, 300).mapToObj("done archived: %d"::formatted).toList(),
          captured.out().lines().toList());
    }

    done("count");
    assertEquals(keys, captured.out());
    done("list", "trefoil/outcomes/");
    assertEquals("", captured.out());
    done("backup", folder.resolve("saved").toString(), "--json");
    assertEquals(keys.strip(), json(captured.out()).path("records").asText(), captured.out());
  }

  private void load(List<String> lines) throws IOException {
    Path records = Files.write(folder.resolve("records.tsv"), lines);
    done("load", records.toString());
  }

  private void done(String... arguments) {
    assertEquals(0, run(arguments), captured::err);
  }

  private int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--timeout=300", "-e", "http://localhost:" + RestAssured.port));
    return captured.run(all.toArray(String[]::new));
  }

  private static JsonNode json(String text) throws IOException {
    return new ObjectMapper().readTree(text.getBytes(StandardCharsets.UTF_8));
  }
}
