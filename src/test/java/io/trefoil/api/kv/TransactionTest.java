package io.trefoil.api.kv;

import static io.trefoil.api.RealNode.request;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import io.trefoil.api.RealNode;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Transactions over HTTP, at a real node.
@QuarkusTest
@TestProfile(RealNode.class)
class TransactionTest {
  private final String folder = "transactions/" + UUID.randomUUID() + "/";

  @BeforeEach
  void theNodeIsReady() {
    await().until(() -> request().get("/q/health/ready").statusCode() == 200);
  }

  @Test
  void operationsSeeEarlierOnesAndAbsentKeysAreNoFailure() {
    String version =
        run(
                request(),
                "'GET','key':'$a','ifNoneMatch':'*'",
                "'POST','key':'$a','add':5",
                "'GET','key':'$a'",
                "'GET','key':'$b'",
                "'DELETE','key':'$b'")
            .statusCode(200)
            .body("outcomes.status", contains(200, 200, 200, 404, 404))
            .body("outcomes[2].value", equalTo("5"))
            .extract()
            .path("outcomes[1].version");

    request().get("/v1/kv/" + folder + "a").then().header("ETag", '"' + version + '"');
    run(request(), "'GET','key':'$a','ifMatch':'" + version + "'", "'DELETE','key':'$a'")
        .body("outcomes.status", contains(200, 204));
  }

  @Test
  void theHeaderETagCanBeSentAsItCame() {
    String tag = request().body("1").put("/v1/kv/" + folder + "a").header("ETag");
    String put = "'PUT','key':'$a','value':'2','ifMatch':'" + tag.replace("\"", "\\\"") + "'";

    run(request(), put).statusCode(200);
    run(request(), put).statusCode(412);
  }

  @Test
  void failedOperationsAreNamedAndNothingIsWritten() {
    run(
            request(),
            "'PUT','key':'$a','value':'x'",
            "'POST','key':'$b','add':-1,'min':0",
            "'GET','key':'$c','ifMatch':'*'",
            "'POST','key':'$a','value':'y'")
        .statusCode(412)
        .body("outcome", equalTo("refused"))
        .body("failed.index", contains(1, 2, 3))
        .body("failed[0].key", equalTo(folder + "b"))
        .body("failed[0].type", containsString("out-of-bounds"));
    run(request(), "'PUT','key':'$a','value':'x'", "'POST','key':'$a','add':1")
        .statusCode(409)
        .body("failed.index", contains(1));

    request().get("/v1/kv/" + folder + "a").then().statusCode(404);
  }

  @Test
  void aRetryGetsTheFirstAnswer() {
    String[] transfer = {"'POST','key':'$a','add':-1", "'POST','key':'$b','add':1"};
    String first =
        run(request().header("Idempotency-Key", "t"), transfer)
            .statusCode(200)
            .extract()
            .asString();

    run(request().header("Idempotency-Key", "t"), transfer).body(equalTo(first));
    run(request().header("Idempotency-Key", "t"), transfer[0]).statusCode(422);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
"""
'POST','key':'$b','add':1,'min':2,'max':1 | Operation 1: The field min is 2
'POST','key':'$b','add':1,'max':1.5 | Operation 1: The field max is '1.5'
'DELETE','key':'$b','idempotencyKey':'i' | send the header Idempotency-Key
'PUT','key':'$b' | Operation 1: The operation needs
'GET','key':'trefoil/hidden/x' | belong to the store
'DELETE','key':'trefoil/outcomes/x' | belong to the store
""")
  void oneWrongOperationRefusesAll(String wrong, String cause) {
    run(request(), "'PUT','key':'$a','value':'x'", wrong)
        .statusCode(400)
        .body("detail", containsString(cause));

    request().get("/v1/kv/" + folder + "a").then().statusCode(404);
  }

  @Test
  void moreThanOneMebibyteOfWritesIsRefused() {
    String value = "'" + "x".repeat(600_000) + "'";

    run(request(), "'PUT','key':'$a','value':" + value, "'PUT','key':'$b','value':" + value)
        .statusCode(413);
  }

  @Test
  void aSingleAdditionHasBoundsToo() {
    String path = "/v1/kv/" + folder + "a";

    request().post(path + "?add=3&max=3").then().body(equalTo("3"));
    request().post(path + "?add=1&max=3").then().statusCode(412);
    request().post(path + "?min=0").then().statusCode(400);
  }

  /// @param operations JSON from the value of `method` on, with single quotes, and `$` for the
  ///   folder
  private ValidatableResponse run(RequestSpecification request, String... operations) {
    String json = "{'operations':[{'method':" + String.join("},{'method':", operations) + "}]}";
    return request
        .body(json.replace('\'', '"').replace("$", folder))
        .post("/v1/kv:transaction")
        .then();
  }
}
