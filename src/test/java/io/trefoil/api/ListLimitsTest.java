package io.trefoil.api;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.ValidatableResponse;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The table of limits in docs/reference/limits.md. Where a text is malformed behind the limit, the
/// error shows that the rest was not read.
@QuarkusTest
@TestProfile(FakeNode.class)
class ListLimitsTest extends ApiTest {

  private static final String BATCH = "/v1/kv:batch";

  @Test
  void aHeaderHasAHundredTagsInAllItsLines() {
    request().header("If-Match", tags(100)).body("1").put("/v1/kv/a").then().statusCode(412);
    assertRefused(
        "The header If-Match has more than 100 entity tags.",
        request().header("If-Match", tags(50), tags(51) + "x").body("1").put("/v1/kv/a").then());
    assertRefused(
        "The header If-None-Match has more than 100 entity tags.",
        request().header("If-None-Match", tags(101)).get("/v1/kv/a").then());
  }

  @Test
  void anOperationHasTenTags() {
    String tooMany = "The field ifMatch has more than 10 entity tags.";
    post(BATCH, deletions(tags(10), tags(11) + "x"))
        .body("outcomes.status", contains(412, 400))
        .body("outcomes[1].detail", equalTo(tooMany));
    assertRefused("Operation 0: " + tooMany, post("/v1/kv:transaction", deletions(tags(11), "*")));
  }

  @Test
  void anErrorRepeatsOnlyTheBeginningOfMalformedTags() {
    String answer = post(BATCH, deletions("\"" + "x".repeat(100_000), "*")).extract().asString();
    assertTrue(answer.length() < 2_000, "" + answer.length());
  }

  @Test
  void theOperationsAreCountedWhileTheyAreRead() {
    assertRefused(
        "The list 'operations' has more than 1000 entries (trefoil.limits.batch-requests).",
        post(BATCH, "{\"operations\":[" + "{},".repeat(1_001) + "x"));
  }

  @Test
  void aLineHasTheTokensOfOneOperation() {
    String line = "{\"value\":[" + "{},".repeat(30) + "x";
    request()
        .contentType("application/x-ndjson")
        .body(line.getBytes(StandardCharsets.UTF_8))
        .post(BATCH)
        .then()
        .body(containsString("The operation has more than 50 JSON tokens."));
  }

  @Test
  void allBodiesHaveShortNamesAndFewLevels() {
    for (String path : List.of(BATCH, "/v1/cluster:preview")) {
      assertRefused(
          "The body has a field name of more than 100 bytes.",
          post(path, "{\"" + "n".repeat(101) + "\":1}"));
      assertRefused("The body has more than 32 levels.", post(path, "{\"a\":" + "[".repeat(32)));
    }
  }

  @Test
  void anOperatorsRequestHasShortListsAndFewTokens() {
    String path = "/v1/cluster/council:force";
    assertRefused(
        "The list 'giveUp' has more than 1000 entries.",
        post(path, "{\"giveUp\":[" + "\"a\",".repeat(1_001) + "x"));
    assertRefused(
        "The body has more than 2000 JSON tokens.",
        post(path, "{\"giveUp\":[" + "[{}],".repeat(600) + "x"));
  }

  private static String tags(int count) {
    return "\"a\",".repeat(count);
  }

  private static String deletions(String first, String second) {
    return JsonObject.of("operations", List.of(deletion(first), deletion(second))).encode();
  }

  private static JsonObject deletion(String tags) {
    return JsonObject.of("method", "DELETE", "key", "a", "ifMatch", tags);
  }

  private static ValidatableResponse post(String path, String body) {
    return request().contentType("application/json").body(body).post(path).then();
  }

  private static void assertRefused(String detail, ValidatableResponse answer) {
    answer.statusCode(400).body("detail", equalTo(detail));
  }
}
