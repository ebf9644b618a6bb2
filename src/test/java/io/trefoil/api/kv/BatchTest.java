package io.trefoil.api.kv;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.ValidatableResponse;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What docs/reference/http.md says of batches.
@QuarkusTest
@TestProfile(FakeNode.class)
class BatchTest extends ApiTest {

  @Test
  void eachOperationHasTheOutcomeOfARequestOfItsOwn() {
    String version = put("old", "1").replace("\"", "");
    request().contentType("text/plain").body("1").put("/v1/kv/kept").then().statusCode(204);
    batch(
            operation("GET", "kept"),
            operation("GET", "none"),
            operation("POST", "new").put("value", "grün"),
            operation("POST", "old").put("value", "2"),
            operation("PUT", "old").put("value", "2").put("ifMatch", version),
            operation("PUT", "old").put("value", "3").put("ifMatch", version),
            operation("PUT", "bytes").put("base64", "/w==").put("ifNoneMatch", "*"),
            operation("DELETE", "new"),
            operation("DELETE", "none"))
        .statusCode(200)
        .body("outcomes.status", contains(200, 404, 201, 409, 204, 412, 201, 204, 404))
        .body("outcomes[0].value", equalTo("1"))
        .body("outcomes[0].contentType", equalTo("text/plain"))
        .body("outcomes[1].type", equalTo("urn:trefoil:problem:not-found"))
        .body("outcomes[5].type", equalTo("urn:trefoil:problem:precondition-failed"))
        .body("outcomes[5].outcome", equalTo("refused"));
    request().get("/v1/kv/old").then().body(equalTo("2"));
    assertEquals(1, request().get("/v1/kv/bytes").asByteArray().length);
  }

  @Test
  void everyReadSeesExactlyTheChangesBeforeIt() {
    JsonObject[] many =
        IntStream.range(0, 1_000)
            .mapToObj(
                i -> i % 2 == 0 ? operation("POST", "a").put("add", 1) : operation("GET", "a"))
            .toArray(JsonObject[]::new);

    request()
        .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
        .body(JsonObject.of("operations", List.of(many)).encode())
        .post("/v1/kv:batch")
        .then()
        .body(
            "outcomes.value",
            equalTo(IntStream.range(0, 1_000).mapToObj(i -> "" + (i / 2 + 1)).toList()));
  }

  @Test
  void aWrongOperationFailsAlone() {
    batch(
            operation("PUT", "a").put("value", "1"),
            operation("PATCH", "a"),
            operation("PUT", "a"),
            operation("PUT", "").put("value", "1"),
            operation("PUT", "a").put("value", "1").put("vlaue", "1"),
            operation("PUT", "a").put("value", "1").put("ttl", "soon"),
            operation("PUT", "a").put("base64", "%"),
            operation("GET", "a").put("value", "1"),
            operation("PUT", "a").put("value", "1").putNull("ifMatch"),
            operation("PUT", "b").put("value", "2"))
        .statusCode(200)
        .body("outcomes.status", contains(204, 400, 400, 400, 400, 400, 400, 400, 400, 204))
        .body("outcomes[1].detail", containsString("PATCH"))
        .body("outcomes[4].detail", containsString("vlaue"))
        .body("outcomes[5].detail", containsString("trefoil.limits.ttl"));
    assertEquals(2, node.requests().size());
  }

  @Test
  void onlyACopyMayOutliveTheLongestTimeToLive() {
    batch(
            operation("PUT", "a").put("value", "1").put("timeLeft", "366d"),
            operation("PUT", "a").put("value", "1").put("ttl", "366d"),
            operation("PUT", "a").put("value", "1").put("timeLeft", "0s"),
            operation("PUT", "a").put("value", "1").put("timeLeft", "1d").put("ttl", "1d"))
        .body("outcomes.status", contains(204, 400, 400, 400));
  }

  /// It becomes a header of later answers.
  @ParameterizedTest
  @ValueSource(strings = {"text/caf\u00e9", "text/plain\r\nSet-Cookie: a", "LONG"})
  void aMediaTypeThatNoClientCouldReadIsRefused(String type) {
    String given = type.equals("LONG") ? "x".repeat(100_000) : type;
    batch(operation("PUT", "a").put("value", "1").put("contentType", given))
        .statusCode(200)
        .body("outcomes[0].status", equalTo(400))
        .body("outcomes[0].detail", containsString("The field contentType"));
    assertEquals(0, node.requests().size());
  }

  @Test
  void aDeletionOfAnyVersionIsACondition() {
    batch(operation("DELETE", "none").put("ifMatch", "*"))
        .statusCode(200)
        .body("outcomes[0].status", equalTo(412));
  }

  /// The second operation of a line would be left out, and so would the first key.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"method\":\"DELETE\",\"key\":\"a\"} {\"method\":\"DELETE\",\"key\":\"b\"}",
        "{\"method\":\"DELETE\",\"key\":\"a\",\"key\":\"b\"}"
      })
  void nothingOfALineIsLeftOut(String line) {
    request()
        .contentType("application/x-ndjson")
        .body(line.getBytes())
        .post("/v1/kv:batch")
        .then()
        .statusCode(200)
        .body(containsString("\"status\":400"));
    assertEquals(0, node.requests().size());
  }

  @Test
  void operationsMayComeOneALine() {
    String lines =
        operation("PUT", "a").put("value", "1").encode()
            + "\n\nnonsense\n"
            + operation("GET", "a").encode()
            + "\n";
    List<JsonObject> outcomes =
        request()
            .contentType("application/x-ndjson")
            .body(lines.getBytes())
            .post("/v1/kv:batch")
            .then()
            .statusCode(200)
            .header("Content-Type", "application/x-ndjson")
            .extract()
            .asString()
            .lines()
            .map(JsonObject::new)
            .toList();
    assertEquals(
        List.of(204, 400, 200), outcomes.stream().map(each -> each.getInteger("status")).toList());
  }

  @Test
  void theHeadersHoldForAllOperations() {
    request()
        .header("Trefoil-Ack", "all")
        .header("Trefoil-Timeout", "7s")
        .body(
            new JsonObject().put("operations", new JsonArray().add(operation("GET", "a"))).encode())
        .post("/v1/kv:batch")
        .then()
        .statusCode(200);
    assertEquals(7_000, node.requests().getFirst().timeoutMillis());
    batch(operation("GET", "a")).statusCode(200);
    assertEquals(8_000, node.requests().getLast().timeoutMillis());
  }

  @Test
  void tooManyOperationsAreRefusedBeforeAnythingIsDone() {
    JsonObject[] many =
        IntStream.range(0, 1_001)
            .mapToObj(i -> operation("GET", "a" + i))
            .toArray(JsonObject[]::new);
    assertProblem(batch(many), 400, "bad-request", "none")
        .body("detail", containsString("trefoil.limits.batch-requests"));
    assertProblem(batch(), 400, "bad-request", "none");
    assertEquals(List.of(), node.requests());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{",
        "[]",
        "{}",
        "{\"operations\": 1}",
        "{\"operations\": [{\"method\": \"GET\", \"key\": \"a\"}], \"ifMatch\": \"1\"}"
      })
  void aBodyThatIsNoBatchIsRefused(String body) {
    assertProblem(request().body(body).post("/v1/kv:batch").then(), 400, "bad-request", "none");
  }

  /// A client relies on such a header, so it must not be ignored.
  @ParameterizedTest
  @CsvSource({
    "/v1/kv:batch, If-None-Match, *",
    "/v1/kv:batch, Idempotency-Key, once",
    TransactionRoute.ROOT + ", If-None-Match, *",
    TransactionRoute.ROOT + ", Trefoil-Ack, all"
  })
  void aHeaderThatWouldNotProtectTheWritesIsRefused(String path, String header, String value) {
    String body =
        JsonObject.of("operations", List.of(operation("PUT", "a").put("value", "1"))).encode();

    var answer = request().header(header, value).body(body).post(path).then();

    assertProblem(answer, 400, "bad-request", "none");
    assertEquals(List.of(), node.requests());
  }

  /// Half a character, a byte that is no UTF-8, and a condition that is not supported.
  @ParameterizedTest
  @ValueSource(strings = {"'\\ud800'", "'ÿ'", "'1', 'ifNoneMatch': '7'"})
  void aWriteThatCannotBeDoneAsItWasSentIsRefused(String value) {
    String body = "{'operations': [{'method': 'PUT', 'key': 'a', 'value': " + value + "}]}";

    request()
        .contentType("application/json")
        .body(body.replace('\'', '"').getBytes(StandardCharsets.ISO_8859_1))
        .post("/v1/kv:batch")
        .then()
        .body(containsString("urn:trefoil:problem:bad-request"));

    assertEquals(List.of(), node.requests());
  }

  private static JsonObject operation(String method, String key) {
    return new JsonObject().put("method", method).put("key", key);
  }

  private static ValidatableResponse batch(JsonObject... operations) {
    return request()
        .contentType("application/json")
        .body(new JsonObject().put("operations", new JsonArray(List.of(operations))).encode())
        .post("/v1/kv:batch")
        .then();
  }
}
