package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.api.RealNode;
import io.trefoil.cli.backup.ForeignBackup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands that work with many keys, against a real node.
@QuarkusTest
@TestProfile(RealNode.class)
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
  }

  @Test
  void valuesAreListedOnOneLineEach() throws IOException {
    done("put", "shown/a\nb", "one\ntwo");
    Path bytes = Files.write(folder.resolve("bytes"), new byte[] {-1});
    done("put", "shown/c", "--file", bytes.toString());
    done("list", "shown/", "--values");
    assertEquals("shown/a\\nb\tone\\ntwo\nshown/c\tbase64:/w==\n", captured.out());
    done("list", "shown/", "--values", "--json");
    JsonNode first = json(captured.out().lines().toList().getFirst());
    assertEquals("one\ntwo", first.path("value").asText());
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
    done("restore", saved.toString(), "--verify");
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
  void archivedOutcomesAreRememberedButAreNoKeys() throws IOException {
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
