package io.trefoil.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.trefoil.cli.FakeStore.Reply;
import io.trefoil.cli.console.Console;
import io.trefoil.cli.console.ResultStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyCommandsTest {

  private static final byte[] NO_TEXT = {0, (byte) 0xff, '\n', (byte) 0xc3};

  /// Java's client itself sends a read again when a connection breaks.
  private static final int MORE_THAN_JAVA_REPEATS_A_READ = 10;

  private final TestConsole captured = new TestConsole();
  private FakeStore store;

  @BeforeEach
  void start() throws IOException {
    store = new FakeStore();
  }

  @AfterEach
  void stop() {
    store.close();
  }

  @Test
  void putSendsTheTextGiven() {
    assertEquals(0, run("put", "a", "grüße"));
    assertArrayEquals("grüße".getBytes(StandardCharsets.UTF_8), store.values().get("/v1/kv/a"));
    assertEquals("written a, ETag v1\n", captured.out());
  }

  @Test
  void putSendsAFileByteForByte(@TempDir Path folder) throws IOException {
    Path file = Files.write(folder.resolve("value"), NO_TEXT);
    assertEquals(0, run("put", "a", "--file", file.toString()));
    assertArrayEquals(NO_TEXT, store.values().get("/v1/kv/a"));
  }

  @Test
  void putTakesStandardInputWhenNoValueIsNamed() {
    TestConsole typed = new TestConsole(NO_TEXT);
    assertEquals(0, typed.run("put", "a", "-e", store.endpoint()));
    assertArrayEquals(NO_TEXT, store.values().get("/v1/kv/a"));
  }

  @Test
  void anEmptyValueIsAValue() {
    assertEquals(0, run("put", "a", ""));
    assertEquals(0, store.values().get("/v1/kv/a").length);
    assertEquals(0, run("get", "a"));
    assertEquals("", captured.out());
  }

  @Test
  void anEmptyInputIsNoValue() {
    assertEquals(2, run("put", "a"));
    assertTrue(captured.err().contains("standard input is empty"), captured.err());
    assertTrue(store.values().isEmpty());
  }

  @Test
  void aFileThatIsMuchTooLargeIsNotReadToItsEnd() {
    assertEquals(2, run("put", "a", "--file", "/dev/zero"));
    assertTrue(captured.err().contains("the value is too large"), captured.err());
  }

  @Test
  void noArgumentIsTheNameOfAFile(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("team"), "live");
    store.values().put("/v1/kv/live", NO_TEXT);
    assertEquals(0, run("put", "@" + file, "1"));
    assertEquals(0, run("delete", "@" + file));
    assertEquals(Set.of("/v1/kv/live"), store.values().keySet());
  }

  @Test
  void aValueMayBeginWithADash() {
    assertEquals(2, run("put", "offset", "-x"));
    assertTrue(captured.err().contains("write '--'"), captured.err());
    assertEquals(0, captured.run("put", "-e", store.endpoint(), "offset", "--", "-x"));
    assertArrayEquals(new byte[] {'-', 'x'}, store.values().get("/v1/kv/offset"));
  }

  @ParameterizedTest
  @CsvSource({"No space left on device, 74, true", "Broken pipe, 0, false"})
  void onlyAnOutputThatSomebodyWantedIsLost(String reason, int code, boolean isTold) {
    store.values().put("/v1/kv/a", NO_TEXT);
    OutputStream closed =
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException(reason);
          }
        };
    var console =
        new Console(
            InputStream.nullInputStream(),
            new ResultStream(closed),
            captured.console().err(),
            false,
            false);
    assertEquals(code, CommandRunner.run(console, "get", "a", "-e", store.endpoint()));
    assertEquals(isTold, captured.err().contains("standard output"), captured.err());
  }

  @Test
  void conditionsAndMediaTypeTravelAsHeaders() {
    run("put", "a", "1", "--if-none-match", "*", "--content-type", "text/plain");
    assertEquals("created a, ETag v1\n", captured.out());
    run("put", "a", "2", "--if-match", "v1");
    run("delete", "a", "--if-match", "\"v1\"");
    assertEquals(
        List.of(
            "PUT /v1/kv/a If-None-Match=* Content-Type=text/plain",
            "PUT /v1/kv/a If-Match=\"v1\"",
            "DELETE /v1/kv/a If-Match=\"v1\""),
        store.requests());
  }

  @Test
  void getPrintsTheBytesAndNothingElse() {
    store.values().put("/v1/kv/a", NO_TEXT);
    assertEquals(0, run("get", "a"));
    assertArrayEquals(NO_TEXT, captured.outBytes());
    assertEquals("", captured.err());
  }

  @Test
  void getAsksForTheNearestReplicaWhenTold() {
    store.values().put("/v1/kv/a?consistency=one", NO_TEXT);
    store.values().put("/v1/kv?key=..&consistency=one", NO_TEXT);
    assertEquals(0, run("get", "a", "--consistency", "one"));
    assertEquals(0, run("get", "..", "--consistency", "ONE"));
  }

  @Test
  void getTellsProgramsTheVersionAndTheText() throws IOException {
    store.values().put("/v1/kv/a", "x\ny".getBytes(StandardCharsets.UTF_8));
    assertEquals(0, run("get", "a", "--json"));
    JsonNode json = json();
    assertEquals("x\ny", json.path("value").asText());
    assertEquals("v1", json.path("etag").asText());
    assertEquals("text/plain", json.path("contentType").asText());
    assertEquals("node-1", json.path("coordinator").asText());
  }

  @Test
  void getTellsProgramsBytesThatAreNoTextInBase64() throws IOException {
    store.values().put("/v1/kv/a", NO_TEXT);
    assertEquals(0, run("get", "a", "--json"));
    assertArrayEquals(NO_TEXT, json().path("valueBase64").binaryValue());
    assertTrue(json().path("value").isMissingNode());
  }

  @Test
  void anExportThatBreaksOffCannotBeLoadedAsIfItWereComplete(@TempDir Path folder)
      throws IOException {
    String page =
        """
        {"keys":[{"key":"a","version":"1","size":1,"contentType":"text/plain","value":"1"}],"next":"a"}""";
    store
        .values()
        .put("/v1/kv?prefix=&limit=100&values=true", page.getBytes(StandardCharsets.UTF_8));
    assertTrue(run("list", "--values") != 0);
    String export = captured.out();
    assertEquals(2, export.lines().count(), export + store.requests());

    // The second is what a killed process leaves.
    for (String text : List.of(export, export.substring(0, export.indexOf('\n') + 2))) {
      Path file = Files.writeString(folder.resolve("export"), text);
      assertEquals(1, run("load", file.toString()), captured.err());
      assertTrue(captured.out().contains("not complete"), captured.out());
    }
  }

  @Test
  void whatFollowsTheFirstPageIsCountedInOneRequest() {
    String first = "/v1/kv?count=true&limit=2000";
    String rest = "/v1/kv?count=true&after=k";
    store.values().put(first, "{\"count\":7,\"next\":\"k\"}".getBytes(StandardCharsets.UTF_8));
    store.values().put(rest, "{\"count\":5}".getBytes(StandardCharsets.UTF_8));
    assertEquals(0, run("count"), captured.err());
    assertEquals("12\n", captured.out());
    assertEquals(List.of("GET " + first, "GET " + rest + " Trefoil-Timeout=10s"), store.requests());
  }

  @ParameterizedTest
  @CsvSource({"put a 1, 60, 52s", "get a, 11, 3s", "delete a, 60, 52s", "get a, 300, 60s"})
  void aLongTimeoutRaisesTheDeadlineOfTheNode(String line, int timeout, String deadline) {
    store.values().put("/v1/kv/a", NO_TEXT);
    assertEquals(0, run((line + " --timeout=" + timeout).split(" ")), captured.err());
    String request = store.requests().getFirst();
    assertTrue(request.endsWith(" Trefoil-Timeout=" + deadline), request);
  }

  @ParameterizedTest
  @CsvSource({"get a", "get a --timeout=10", "get a --timeout=8"})
  void withAShortTimeoutTheNodeKeepsItsDeadline(String line) {
    store.values().put("/v1/kv/a", NO_TEXT);
    assertEquals(0, run(line.split(" ")), captured.err());
    assertEquals(List.of("GET /v1/kv/a"), store.requests());
  }

  /// A node refuses a request that has the header twice.
  @Test
  void aDeadlineOfTheHeaderFileStays(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("headers"), "trefoil-timeout: 7s");
    store.values().put("/v1/kv/a", NO_TEXT);
    assertEquals(0, run("get", "a", "--timeout=60", "--header-file=" + file), captured.err());
    assertEquals(List.of("GET /v1/kv/a Trefoil-Timeout=7s"), store.requests());
  }

  @Test
  void deleteSaysWhatItDid() {
    store.values().put("/v1/kv/a/b", NO_TEXT);
    assertEquals(0, run("delete", "a/b"));
    assertEquals("deleted a/b\n", captured.out());
    assertTrue(store.values().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "404, not-found,           refused, 1",
    "412, precondition-failed, refused, 1",
    "400, bad-key,             none,    2",
    "413, value-too-large,     none,    2",
    "429, overloaded,          none,    3",
    "503, quorum-unavailable,  none,    3",
    "520, outcome-unknown,     unknown, 4"
  })
  void aProblemIsShownAsItsMessageAndDecidesTheExitCode(
      int status, String name, String outcome, int exitCode) throws IOException {
    store.next(Reply.problem(status, name, outcome, "It is so."));
    assertEquals(exitCode, run("put", "a", "1", "--json"));
    assertEquals("trefoil: It is so. Missing: node-2 node-3.\n", captured.err());
    assertEquals(1, captured.out().lines().count(), captured.out());
    assertEquals(outcome, json().path("outcome").asText());
    assertEquals(name, json().path("problem").asText());
    assertEquals(status, json().path("status").asInt());
    assertEquals("node-3", json().path("missing").path(1).asText());
  }

  @Test
  void aBrokenWriteIsUnknownAndABrokenReadIsNotDone() {
    store.next(Reply.none());
    assertEquals(4, run("put", "a", "1"));
    assertTrue(captured.err().contains("closed the connection before it answered"), captured.err());
    for (int i = 0; i < MORE_THAN_JAVA_REPEATS_A_READ; i++) {
      store.next(Reply.none());
    }
    assertEquals(3, run("get", "a"));
  }

  @Test
  void whatIsNoAnswerOfANodeIsSaidToBeSo() {
    store.next(new Reply(502, "text/html", "<h1>Bad gateway</h1>"));
    assertEquals(4, run("put", "a", "1"));
    assertTrue(captured.err().contains("answered with status 502, but not like a Trefoil node"));
    store.next(new Reply(404, "text/html", "<h1>Not here</h1>"));
    assertEquals(2, run("get", "a"));
  }

  @Test
  void aNodeThatIsAwayIsPassedOver() throws IOException {
    String away = FakeStore.unusedEndpoint();
    assertEquals(0, captured.run("put", "a", "1", "-e", away + "," + store.endpoint()));
    assertEquals(3, captured.run("get", "a", "-e", away));
    assertEquals(
        "trefoil: " + away + " cannot be reached: the connection was refused\n", captured.err());
  }

  @Test
  void theNextNodeIsAskedUnlessTheWriteWasRefused() throws IOException {
    assertEquals(0, putAfter(Reply.problem(503, "quorum-unavailable", "none", "No quorum.")));
    assertEquals(0, putAfter(Reply.problem(520, "outcome-unknown", "unknown", "Nobody knows.")));
    // On a busy machine the first node may seem frozen.
    Reply refused = Reply.problem(412, "precondition-failed", "refused", "Another version.");
    await().until(() -> putAfter(refused) == 1);
  }

  private int putAfter(Reply reply) throws IOException {
    try (FakeStore first = new FakeStore()) {
      first.next(reply);
      return captured.run("put", "a", "1", "-e", first.endpoint() + "," + store.endpoint());
    }
  }

  private int run(String... arguments) {
    String[] all = java.util.Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--endpoint";
    all[arguments.length + 1] = store.endpoint();
    return captured.run(all);
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(captured.out());
  }
}
