package io.trefoil.api;

import static io.restassured.RestAssured.given;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.restassured.config.EncoderConfig;
import io.restassured.config.RestAssuredConfig;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import io.trefoil.api.description.DescribedAnswers;
import io.trefoil.runtime.FakeFacade;
import io.trefoil.runtime.NodeFacade;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;

/// What the tests of the HTTP layer share: a node of one map in memory, empty at first. Every
/// subclass runs under the profile [FakeNode].
public abstract class ApiTest {

  @Inject NodeFacade facade;

  public FakeFacade node;

  @BeforeEach
  void emptyNode() {
    node = (FakeFacade) facade;
    node.reset();
  }

  /// A request whose target and media type are sent as written. Its answer must be as described.
  public static RequestSpecification request() {
    return given()
        .config(
            RestAssuredConfig.config()
                .encoderConfig(
                    EncoderConfig.encoderConfig()
                        .appendDefaultContentCharsetToContentTypeIfUndefined(false)))
        .urlEncodingEnabled(false)
        .filter(new DescribedAnswers());
  }

  /// Writes a key, whatever was there, and tells its entity tag.
  public static String put(String key, String value) {
    return put(request(), key, value);
  }

  /// The same with a request that is prepared.
  static String put(RequestSpecification request, String key, String value) {
    return request
        .body(value.getBytes(StandardCharsets.UTF_8))
        .put("/v1/kv/" + key)
        .then()
        .statusCode(204)
        .extract()
        .header("ETag");
  }

  /// Asserts that an answer is the problem of that name in full, under its status and outcome.
  public static ValidatableResponse assertProblem(
      ValidatableResponse answer, int status, String name, String outcome) {
    answer
        .statusCode(status)
        .header("Content-Type", "application/problem+json")
        .header("Trefoil-Coordinator", "node-a")
        .header("Trefoil-Epoch", "7");
    // RestAssured would compile a Groovy script for each field, which takes longer than the
    // request.
    var problem = new JsonObject(answer.extract().asString());
    assertEquals("urn:trefoil:problem:" + name, problem.getString("type"));
    assertEquals(status, problem.getInteger("status"));
    assertFalse(problem.getString("title").isEmpty());
    assertFalse(problem.getString("detail").isEmpty());
    assertEquals(outcome, problem.getString("outcome"));
    return answer;
  }
}
