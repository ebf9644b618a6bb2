package io.trefoil.api.access;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.specification.RequestSpecification;
import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.RawHttp;
import io.trefoil.api.description.ExampleViews;
import io.trefoil.cli.TestConsole;
import io.trefoil.core.model.Key;
import io.trefoil.core.model.Value;
import io.trefoil.core.operation.Condition;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Request;
import io.trefoil.core.operation.Source;
import io.trefoil.resp.RawResp;
import io.trefoil.runtime.FakeFacade;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node with a token file. The token of each client is its name.
@QuarkusTest
@TestProfile(TokensTest.WithTokens.class)
class TokensTest extends ApiTest {

  static final Path FILE = Path.of("target/test-nodes/tokens");

  static final String LINES =
      line("reader", "reader")
          + line("writer", "writer")
          + line("greedy", "reader")
          + line("lister", "reader")
          + line("sharer", "reader")
          + line("operator", "operator")
          + line("shop", "writer:orders/,reader:products/");

  static String line(String name, String roles) {
    return name + " " + roles + " " + TokenTable.hash(name) + "\n";
  }

  static RequestSpecification as(String token) {
    return request().header("Authorization", "Bearer " + token);
  }

  @AfterEach
  void restore() throws IOException {
    if (!Files.readString(FILE).equals(LINES)) {
      Files.writeString(FILE, LINES);
      await("reader");
    }
  }

  /// Waits until the node has read the file again.
  private static void await(String added) {
    Awaitility.await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(() -> as(added).get("/v1/kv/k").statusCode() == 404);
  }

  @ParameterizedTest
  @CsvSource({
    "traffic,  operator, true,  true",
    "traffic,  reader,   true,  false",
    "traffic,  shop,     false, false",
    "timeline, operator, true,  true",
    "timeline, reader,   true,  false",
    "timeline, shop,     false, false"
  })
  void keysAreNamedToTheirReadersAndClientsToOperators(
      String view, String token, boolean seesKey, boolean seesClient) {
    String answer = as(token).get("/v1/cluster/" + view).asString();

    assertEquals(seesKey, answer.contains("customers/"), answer);
    assertEquals(seesClient, answer.contains("ann"), answer);
    assertEquals(seesClient, answer.contains("10.0.0.7"), answer);
    assertEquals(view.equals("traffic"), answer.contains("orders/1"), answer);
  }

  @Test
  void bulkOperationsOfBothProtocolsAreInTheAuditLog() throws IOException {
    try (var log = new LoggedAccess();
        var redis = new RawResp(ClientProtocol.respPort())) {
      as("shop").post("/v1/kv:announce?action=delete&prefix=orders/%0A").then().statusCode(204);
      redis.expect(
          "AUTH reader; SELECT 2; FLUSHDB; AUTH writer; FLUSHDB", "+OK; +OK; -NOPERM *; +OK; +OK");

      assertTrue(
          log.has("token 'shop' at 127.0.0.1:\\d+ begins to delete the keys under 'orders/\\?'"));
      assertTrue(log.has("token 'writer' at 127.0.0.1:\\d+ begins to flush database 2"));
      assertFalse(log.has("token 'reader' .* begins .*"));
    }
  }

  @Test
  void onlyOperatorsAreToldWhoGaveAnAdminCommand() {
    String path = "/v1/cluster/timeline";
    assertEquals("ann", as("operator").get(path).jsonPath().getString("events[0].by"));
    assertEquals("done", as("writer").get(path).jsonPath().getString("events[0].outcome"));
    assertEquals(-1, as("writer").get(path).asString().indexOf("ann"));
  }

  @ParameterizedTest
  @CsvSource({
    "PUT /v1/kv/k,        Content-Length: 100000",
    "PUT /v1/kv/k,        Transfer-Encoding: chunked",
    "POST /v1/kv/k?add=1, Content-Length: 100000"
  })
  void aLargeBodyIsRefusedBeforeItIsSent(String line, String framing) throws IOException {
    try (var http = new RawHttp()) {
      http.send(line + " HTTP/1.1\r\nHost: test\r\nAuthorization: Bearer reader\r\n");
      http.send(framing + "\r\n\r\n");
      assertEquals(403, http.receive().status());
    }
  }

  @Test
  void idempotencyKeysBelongToTheNameOfTheToken() throws IOException {
    as("writer").header("Idempotency-Key", "a").put("/v1/kv/once");
    as("operator").header("Idempotency-Key", "a").put("/v1/kv/once");
    long first = node.requests().getFirst().idempotency();
    assertNotEquals(first, node.requests().getLast().idempotency());

    Files.writeString(FILE, LINES.replace(TokenTable.hash("writer"), TokenTable.hash("new")));
    await("new");
    as("new")
        .body(
            "{\"operations\":[{\"method\":\"DELETE\",\"key\":\"once\",\"idempotencyKey\":\"a\"}]}")
        .post("/v1/kv:batch");
    assertEquals(first, node.requests().getLast().idempotency());

    Files.writeString(FILE, LINES);
    await("writer");
  }

  @ParameterizedTest
  @CsvSource({
    "reader,   GET,    /v1/kv/k,                                404",
    "reader,   PUT,    /v1/kv/k,                                403",
    "reader,   POST,   /v1/kv/k,                                403",
    "reader,   POST,   /v1/kv/k?add=1,                          403",
    "reader,   POST,   /v1/kv/k?expire=1s,                      403",
    "reader,   DELETE, /v1/kv/k,                                403",
    "reader,   GET,    /v1/kv,                                  200",
    "reader,   GET,    /v1/cluster,                             200",
    "writer,   POST,   /v1/kv:ingest?restore=1,                 403",
    "reader,   POST,   /v1/snapshots,                           403",
    "reader,   GET,    /v1/snapshots/0,                         403",
    "reader,   DELETE, /v1/snapshots/0,                         403",
    "reader,   POST,   /v1/cluster/members/node-b:decommission, 403",
    "writer,   GET,    /v1/kv/k,                                404",
    "writer,   PUT,    /v1/kv/k,                                204",
    "writer,   POST,   /v1/cluster/members/node-b:decommission, 403",
    "writer,   POST,   /v1/cluster/replication,                 403",
    "writer,   POST,   /v1/cluster/council:force,               403",
    "writer,   POST,   /v1/unheard-of,                          403",
    "operator, PUT,    /v1/kv/k,                                204",
    "operator, POST,   /v1/cluster/members/node-b:prepare-stop, 204",
    "shop,     PUT,    /v1/kv/orders/1,                         204",
    "shop,     PUT,    /v1/kv?key=orders/1,                     204",
    "shop,     PUT,    /v1/kv/orders,                           403",
    "shop,     PUT,    /v1/kv/products/1,                       403",
    "shop,     GET,    /v1/kv/products/1,                       404",
    "shop,     GET,    /v1/kv/customers/1,                      403",
    "shop,     GET,    /v1/kv?prefix=orders/2026,               200",
    "shop,     GET,    /v1/kv?prefix=ord,                       403",
    "shop,     GET,    /v1/kv?prefix=orders/&start=a&end=z,    200",
    "shop,     GET,    /v1/kv?start=orders/&reverse=true,      403",
    "shop,     GET,    /v1/kv,                                  403",
    "shop,     GET,    /v1/kv?key=orders/1&prefix=,             400",
    "shop,     GET,    /v1/kv?count=true,                       403",
    "shop,     GET,    /v1/watch?prefix=&wait=1s,               403",
    "shop,     GET,    /v1/watch?key=customers/1&wait=1s,       403",
    "shop,     GET,    /v1/watch?prefix=orders/&wait=1s,        200",
    "shop,     GET,    /v1/cluster/keys/customers/1,            403",
    "shop,     GET,    /v1/cluster/events,                      403",
    "shop,     GET,    /v1/cluster/events/,                     403",
    "shop,     GET,    /v1//snapshots/0,                        403",
    "shop,     GET,    /v1/./snapshots/0,                       403",
    "shop,     GET,    /v1/cluster/%70artitions/0/keys,         403",
    "shop,     GET,    /v1/cluster/partitions;/0/keys,          400",
    "shop,     POST,   /v1/kv:add?key=orders/n&add=1,           200",
    "shop,     POST,   /v1/kv:add?key=products/n&add=1,         403",
    "shop,     POST,   /v1/kv:expire?key=products/n&expire=1h,  403",
    "shop,     POST,   /v1/kv:announce?action=delete&prefix=orders/,   204",
    "shop,     POST,   /v1/kv:announce?action=delete&prefix=products/, 403",
    "shop,     POST,   /v1/kv:announce?action=restore,                 403",
    "writer,   POST,   /v1/kv:announce?action=restore,                 204",
    "writer,   POST,   /v1/kv:announce?action=backup,                  403",
    "operator, POST,   /v1/kv:announce?action=backup,                  204",
    "operator, POST,   /v1/kv:announce?action=flush,                   400",
    "shop,     GET,    /v1/cluster/stats,                       200",
    "shop,     GET,    /v1/cluster/timeline?after=7,            200",
    "shop,     GET,    /v1/cluster/timeline?after=x,            400",
    "shop,     GET,    /v1/cluster/ring/,                       403",
    "shop,     GET,    /v1/cluster,                             200"
  })
  void eachRoleDoesWhatItIsFor(String token, String method, String path, int status) {
    node.show(ExampleViews.CLUSTER);
    as(token).request(method, path).then().statusCode(status);
  }

  @ParameterizedTest
  @CsvSource({
    "GET, /v1/kv/k",
    "PUT, /v1/kv/k",
    "GET, /v1/kv",
    "GET, /v1/watch?prefix=",
    "POST, /v1/kv:batch",
    "GET, /v1/cluster",
    "POST, /v1/cluster/members/node-b:decommission",
    "POST, /v1;/kv:batch",
    "POST, /v1/kv:batch;a",
    "GET, /v1;/cluster",
    "GET, /q;/../v1/cluster",
    "GET, /q/..;/v1/cluster",
    "POST, /v1;/cluster/council:force",
    "GET, /q/../v1/kv/k",
    "GET, //v1/kv/k",
    "GET, /%761/kv/k",
    "GET, /v1/kv/../kv/k"
  })
  void nothingIsDoneWithoutAValidToken(String method, String path) {
    assertRefused(path, method, request());
    assertRefused(path, method, as("unknown"));
    assertRefused(path, method, request().header("Authorization", "Basic cmVhZGVyOg=="));
    assertEquals(0, node.requests().size());
    assertTrue(node.commands().isEmpty());
  }

  private static void assertRefused(String path, String method, RequestSpecification client) {
    int status = client.request(method, path).statusCode();
    assertTrue(status == 401 || status == 400 || status == 404, path + ": " + status);
  }

  @Test
  void theAnswerSaysWhatIsMissing() {
    assertProblem(request().get("/v1/kv/k").then(), 401, "unauthenticated", "none")
        .header("WWW-Authenticate", "Bearer")
        .body("detail", containsString("Authorization: Bearer TOKEN"));
    assertProblem(as("shop").put("/v1/kv/k").then(), 403, "forbidden", "none")
        .body("detail", equalTo("The token 'shop' does not have the role writer of 'k'."));
  }

  @Test
  void healthAndTheFirstPageNeedNone() {
    for (String path : new String[] {"/q/health/live", "/q/openapi", "/"}) {
      given().get(path).then().statusCode(200);
    }
  }

  @Test
  void healthAndMetricsCanHaveAPortThatServesNothingElse() {
    String url = healthPort();
    for (String path : new String[] {"/q/metrics", "/q/metrics/", "/q/./metrics", "/q/%6Detrics"}) {
      request().urlEncodingEnabled(false).get(path).then().statusCode(404);
    }
    given().get(url + "/q/health/live").then().statusCode(200);
    given().get(url + "/q/metrics").then().statusCode(200).body(containsString("trefoil_"));
    for (String path : new String[] {"/v1/kv/k", "/", "/q/health/../../v1/kv/k", "/q/openapi"}) {
      as("operator").get(url + path).then().statusCode(404).body(containsString("no-such-path"));
    }
  }

  static String healthPort() {
    return "http://localhost:"
        + ConfigProvider.getConfig().getValue("trefoil.health-port", String.class);
  }

  @Test
  void theCommandLineSaysWhoItIs(@TempDir Path folder) throws IOException {
    var console = new TestConsole();
    String token = "--token-file=" + Files.writeString(folder.resolve("token"), "reader");
    assertEquals(
        0,
        console.run(
            "token", "whoami", token, "-e", "localhost:" + RestAssured.port, WaitLimit.OPTION));
    assertEquals("reader: reader\n", console.out());
  }

  @ParameterizedTest
  @CsvSource({"/v1/kv:batch", "/v1/kv:unordered"})
  void aBatchFailsOnlyWhereTheTokenMayNot(String path) {
    as("shop")
        .body(
            """
            {"operations": [
              {"method": "PUT", "key": "orders/1", "value": "x"},
              {"method": "PUT", "key": "products/1", "value": "x"},
              {"method": "GET", "key": "customers/1"}]}
            """)
        .post(path)
        .then()
        .statusCode(200)
        .body("outcomes", hasSize(3))
        .body("outcomes[0].status", equalTo(204))
        .body("outcomes[1].status", equalTo(403))
        .body("outcomes[2].status", equalTo(403));
  }

  @Test
  void aTransactionNeedsTheRightForEveryKey() {
    String body =
"""
{"operations": [
  {"method": "PUT", "key": "orders/whole", "value": "x"},
  {"method": "GET", "key": "%s", "ifNoneMatch": "*"}]}
""";

    as("shop")
        .body(body.formatted("customers/none"))
        .post("/v1/kv:transaction")
        .then()
        .statusCode(403);
    as("shop").get("/v1/kv/orders/whole").then().statusCode(404);
    as("shop")
        .body(body.formatted("orders/none"))
        .post("/v1/kv:transaction")
        .then()
        .statusCode(200);
  }

  /// There is one such line a second at most.
  @Test
  void otherRefusalsHideNoRefusedAdminCommand() {
    try (var log = new LoggedAccess()) {
      for (String member : new String[] {"node-a", "node-b", "node-c"}) {
        String path = "/v1/cluster/members/" + member + ":decommission";
        request().get("/v1/kv/k").then().statusCode(401);
        as("shop").delete("/v1/kv/k").then().statusCode(403);
        as("shop").post(path).then().statusCode(403);
        assertTrue(log.has("Refused: POST " + path + " by .*: The token 'shop' .*"));
      }
    }
  }

  @Test
  void aFloodOfOneTokenHidesNoRefusedAdminCommandOfAnother() {
    String path = "/v1/cluster/members/node-a:decommission";
    String flood = "/v1/cluster/members/" + "z".repeat(3_000) + ":decommission";
    try (var log = new LoggedAccess()) {
      IntStream.range(0, 100).forEach(_ -> as("reader").post(flood).then().statusCode(403));
      as("shop").post(path).then().statusCode(403);

      assertTrue(log.has("Refused: POST " + path + " by .*: The token 'shop' .*"));
      assertFalse(log.has(".*z{300}.*"));
    }
  }

  @ParameterizedTest
  @CsvSource({"/v1/kv:batch, POST /v1/kv:batch", "/v1/kv:unordered, PUT /v1/kv/k"})
  void refusalsAreLoggedAlsoThoseInABatch(String path, String logged) {
    String batch = "{\"operations\": [{\"method\": \"PUT\", \"key\": \"k\", \"value\": \"x\"}]}";
    try (var log = new LoggedAccess()) {
      Awaitility.await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(
              () -> {
                as("shop").body(batch).post(path).then().statusCode(200);
                return log.has("Refused: " + logged + " by .*: The token 'shop' .* of 'k'.*");
              });
      as("operator").post("/v1/cluster/members/node-b:prepare-stop");
      assertTrue(log.has("token 'operator' at .* asks: prepare a stop of node-b"));
    }
  }

  @Test
  void aChangedFileCountsWithoutARestart() throws IOException {
    Files.writeString(FILE, LINES.replace(line("reader", "reader"), line("guest", "reader")));
    await("guest");
    as("reader").get("/v1/kv/k").then().statusCode(401);
  }

  @Test
  void aWatchEndsWhenItsTokenIsRevoked() throws Exception {
    var request =
        HttpRequest.newBuilder(
                URI.create("http://localhost:" + RestAssured.port + "/v1/watch?prefix="))
            .header("Authorization", "Bearer reader")
            .build();
    try (var http = HttpClient.newHttpClient();
        var lines = http.send(request, BodyHandlers.ofLines()).body()) {
      Files.writeString(FILE, LINES.replace(line("reader", "reader"), ""));
      assertTrue(lines.anyMatch(line -> line.contains("no longer has the rights")));
    }
  }

  /// One that begins while its client may read all keys, and ends when it may read some.
  @Test
  void aPollOfAClientWithFewerRightsNowGetsNoAnswer() throws Exception {
    for (int seconds = 4; !isPollRefused(seconds); seconds *= 2) {
      assertTrue(seconds < 32, "the node reads the file too late");
    }
  }

  /// False if the node may have read the file only after the poll's time: that proves nothing.
  private static boolean isPollRefused(int seconds) throws Exception {
    String others = LINES.replace(line("reader", "reader"), "");
    Files.writeString(FILE, others + line("guest", "reader") + "anyone reader -\n");
    await("guest");
    var request =
        HttpRequest.newBuilder(
                URI.create("http://localhost:" + RestAssured.port)
                    .resolve(
                        "/v1/watch?prefix=&since=1.1231d8071f18a553-1-13&wait=" + seconds + "s"))
            .build();
    try (var http = HttpClient.newHttpClient()) {
      long begun = System.nanoTime();
      var answer = http.sendAsync(request, BodyHandlers.ofString());
      Files.writeString(FILE, others + "anyone reader:public/ -\n");
      Awaitility.await().until(() -> request().get("/v1/kv/k").statusCode() != 404);
      boolean isInTime = System.nanoTime() - begun < TimeUnit.SECONDS.toNanos(seconds);
      int status = answer.get(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS).statusCode();
      if (isInTime) {
        assertEquals(401, status);
      }
      return isInTime;
    }
  }

  @Test
  void aFloodOfRequestsForMetricsIsRefused() {
    URI metrics = URI.create(healthPort() + "/q/metrics");
    HttpRequest scrape = HttpRequest.newBuilder(metrics).build();
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      Awaitility.await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(
              () -> {
                var answers =
                    Collections.nCopies(100, scrape).stream()
                        .map(each -> http.sendAsync(each, BodyHandlers.discarding()))
                        .toList();
                return answers.stream().anyMatch(each -> each.join().statusCode() == 429);
              });
    }
    request().get("/q/health/live").then().statusCode(200);
    given().get(healthPort() + "/q/metrics").then().body(containsString("scrapes-per-second"));
  }

  /// The node asks for the body when it has accepted the token.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    PUT /v1/kv/k                   | value
    POST /v1/kv:batch              | {"operations":[{"method":"GET","key":"k"}]}
    POST /v1/cluster/council:force | {"giveUp":["node-b"]}
    """)
  void aTokenThatIsRevokedDuringASlowBodyDoesNothing(String start, String body) throws IOException {
    try (var http = new RawHttp()) {
      http.send(start + " HTTP/1.1\r\nHost: test\r\nAuthorization: Bearer operator\r\n");
      http.send("Expect: 100-continue\r\nContent-Length: " + body.length() + "\r\n\r\n");
      assertEquals(100, http.receive().status());
      Files.writeString(FILE, line("guest", "reader"));
      await("guest");
      node.reset();

      http.send(body);

      assertEquals(401, http.receive().status());
      assertTrue(node.requests().isEmpty() && node.commands().isEmpty());
    }
  }

  /// At 100 a second, less two bursts of ten. A busy machine only makes it take longer.
  @Test
  void theValuesOfAListingCountAgainstTheRate() {
    for (int i = 0; i < 220; i++) {
      node.execute(
              Request.of(
                  new Operation.Put(
                      new Key("k" + i), Value.of(new byte[1]), new Condition.Always())),
              Source.HOST)
          .await()
          .indefinitely();
    }
    as("lister").get("/v1/kv?values=true").then().body("keys", hasSize(10));

    long begun = System.nanoTime();
    String lines =
        given()
            .header("Authorization", "Bearer lister")
            .accept("application/x-ndjson")
            .get("/v1/kv?values=true")
            .asString();

    assertEquals(221, lines.lines().count());
    assertTrue(System.nanoTime() - begun > TimeUnit.MILLISECONDS.toNanos(1_900));
  }

  /// At 100 a second, less a burst of ten. A busy machine only makes it take longer.
  @Test
  void eachOperationOfAnUnorderedBatchCountsAgainstTheRate() {
    String read = "{\"method\": \"GET\", \"key\": \"k\"}";
    long begun = System.nanoTime();

    as("sharer")
        .body("{\"operations\": " + Collections.nCopies(70, read) + "}")
        .post("/v1/kv:unordered")
        .then()
        .body("outcomes.count { it.status == 404 }", equalTo(70));

    assertTrue(System.nanoTime() - begun > TimeUnit.MILLISECONDS.toNanos(550));
  }

  /// A fake node with the setting.
  public static final class WithTokens implements QuarkusTestProfile {

    @Override
    public Map<String, String> getConfigOverrides() {
      try {
        Files.createDirectories(FILE.getParent());
        Files.writeString(FILE, LINES);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      Map<String, String> settings = new HashMap<>(new FakeNode().getConfigOverrides());
      settings.put("trefoil.security.tokens", FILE.toString());
      settings.put("trefoil.limits.operations-per-second", "100");
      settings.put("trefoil.health-port", Integer.toString(Ports.free(1, 1)));
      settings.put("trefoil.resp.port", "0");
      return settings;
    }

    @Override
    public Set<Class<?>> getEnabledAlternatives() {
      return Set.of(FakeFacade.class);
    }
  }
}
