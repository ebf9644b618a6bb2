package io.trefoil.api.kv;

import static org.hamcrest.Matchers.containsString;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Mistakes that resemble each other get different messages.
@QuarkusTest
@TestProfile(FakeNode.class)
class TrueCausesTest extends ApiTest {

  @Test
  void aBodyThatCannotBeReadSaysWhy() {
    Map.of(
            "{\"a\":1,\"a\":2}",
            "Duplicate field 'a'.",
            "{",
            "expected close marker for Object.",
            "{}{}",
            "exactly one",
            "[]",
            "not a JSON object",
            "[" + "1,".repeat(200_000) + "1]",
            "A list has more than 1000 entries")
        .forEach((body, cause) -> assertCause(cause, request().body(body).post("/v1/kv:batch")));
  }

  @Test
  void aParameterInTheWrongPlaceSaysWhatIsPossible() {
    assertCause("only one", request().get("/v1/watch?key=a&prefix=b"));
    assertCause("takes prefix, delimiter", request().get("/v1/kv?separator=/"));
    assertCause(
        "the field ttl", request().header("Trefoil-TTL", "1s").body("{}").post("/v1/kv:batch"));
  }

  private static void assertCause(String cause, Response answer) {
    answer.then().statusCode(400).body("detail", containsString(cause));
  }
}
