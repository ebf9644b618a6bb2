package io.trefoil.api.kv;

import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.core.operation.Outcome;
import io.trefoil.core.operation.Request;
import io.trefoil.runtime.FakeFacade;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What docs/reference/http.md says of unordered batches.
@QuarkusTest
@TestProfile(FakeNode.class)
class UnorderedBatchTest extends ApiTest {
  private static final String PATH = "/v1/kv:unordered";

  @Test
  void eachOutcomeNamesItsOperationAndHasWhatHeadersWouldSay() {
    put("old", "1");
    batch(List.of(get("old"), get("none"), create("new"), get("old").put("value", "1")))
        .statusCode(200)
        .header("Content-Length", notNullValue())
        .body("outcomes.index", containsInAnyOrder(0, 1, 2, 3))
        .body("outcomes.sort { it.index }.status", contains(200, 404, 201, 400))
        .body("outcomes.find { it.index == 0 }.modified", equalTo("2026-11-22T19:30:00.123Z"))
        .body("outcomes.find { it.index == 2 }.fencingToken", notNullValue())
        .body("outcomes.find { it.index == 2 }.location", equalTo("/v1/kv/new"));
  }

  @Test
  void anOutcomeIsSentBeforeThatOfASlowKeyIsKnown() throws IOException {
    Runnable release = node.hold("slow");
    var http =
        (HttpURLConnection)
            URI.create("http://localhost:" + RestAssured.port + PATH).toURL().openConnection();
    http.setDoOutput(true);
    http.setReadTimeout((int) WaitLimit.MAX_WAIT.toMillis());
    http.setRequestProperty("Content-Type", "application/x-ndjson");
    http.getOutputStream()
        .write((create("slow") + "\n" + create("quick")).getBytes(StandardCharsets.UTF_8));

    try (var lines =
        new BufferedReader(new InputStreamReader(http.getInputStream(), StandardCharsets.UTF_8))) {
      assertEquals(1, new JsonObject(lines.readLine()).getInteger("index"));
      release.run();
      assertEquals(0, new JsonObject(lines.readLine()).getInteger("index"));
      assertNull(lines.readLine());
    }
  }

  @Test
  void aDocumentThatIsSentInPartsIsWhole() {
    Runnable release = node.hold("slow");
    Thread.startVirtualThread(
        () -> {
          await().atMost(WaitLimit.MAX_WAIT).until(() -> !node.requests().isEmpty());
          release.run();
        });

    batch(List.of(create("slow"), create("quick"))).body("outcomes.index", contains(1, 0));
  }

  @Test
  void eachOperationHasTheTimeoutOfASingleRequest() {
    batch(List.of(get("a"))).statusCode(200);
    assertEquals(Request.DEFAULT_TIMEOUT_MILLIS, node.requests().getFirst().timeoutMillis());
  }

  @Test
  void aProblemNamesTheMissingReplicas() {
    node.next(new Outcome.NotDone(new Outcome.Reason.NoQuorum(List.of(FakeFacade.PEER))));
    batch(List.of(get("a")))
        .body("outcomes[0].status", equalTo(503))
        .body("outcomes[0].missing.size()", equalTo(1));
  }

  @Test
  void valuesThatDoNotFitAreLeftToRequestsOfTheirOwn() {
    put("large", "x".repeat((16 << 10) + 1));
    put("small", "x".repeat(16 << 10));

    batch(List.of(get("large"), create("new")))
        .body("outcomes.status", contains(413, 201))
        .body("outcomes[0].detail", containsString("a request of its own"));
    batch(Collections.nCopies(20, get("small")))
        .body("outcomes.count { it.status == 200 }", equalTo(16))
        .body("outcomes.count { it.status == 413 }", equalTo(4));
  }

  @Test
  void aRefusalOfTheWholeMeansThatNothingWasDone() {
    assertProblem(batch(Collections.nCopies(101, create("a"))), 400, "bad-request", "none");
    assertProblem(
        batch(List.of(create("a"), create("b").put("value", "x".repeat(128 << 10)))),
        413,
        "value-too-large",
        "none");
    assertProblem(
        request().body("{\"operations\": [" + create("a") + ", nonsense]}").post(PATH).then(),
        400,
        "bad-request",
        "none");
    assertEquals(List.of(), node.requests());
  }

  private static JsonObject get(String key) {
    return JsonObject.of("method", "GET", "key", key);
  }

  private static JsonObject create(String key) {
    return JsonObject.of("method", "POST", "key", key, "value", "v");
  }

  private static ValidatableResponse batch(List<JsonObject> operations) {
    return request()
        .contentType("application/json")
        .body(JsonObject.of("operations", operations).encode())
        .post(PATH)
        .then();
  }
}
