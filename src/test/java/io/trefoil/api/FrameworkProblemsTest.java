package io.trefoil.api;

import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.description.ExampleViews;
import java.io.IOException;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the framework refuses is told as the store tells it.
@QuarkusTest
@TestProfile(FakeNode.class)
class FrameworkProblemsTest extends ApiTest {

  @ParameterizedTest
  @ValueSource(strings = {"/v1", "/v1/", "/v1/nothing", "/v1/kvx", "/v1/kv:x", "/v1/cluster/x"})
  void aPathThatIsNotThereIsNoSuchPath(String path) {
    assertProblem(request().get(path).then(), 404, "no-such-path", "none")
        .body("detail", containsString("'" + path + "'"));
  }

  @ParameterizedTest
  @CsvSource({
    "PATCH, /v1/kv/k, GET",
    "TRACE, /v1/kv/k, PUT",
    "BREW, /v1/kv/k, GET",
    "POST, /v1/cluster, GET",
    "PUT, /v1/watch, GET",
    "DELETE, /v1/cluster/keys/k, GET"
  })
  void aMethodThatIsNotTakenIsNotAllowed(String method, String path, String allowed) {
    assertProblem(request().request(method, path).then(), 405, "method-not-allowed", "none")
        .header("Allow", containsString(allowed));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/nothing",
        "/q/health/live",
        "/v1/cluster",
        "/v1/cluster/keys/k",
        "/v1/kv",
        "/v1/kv/absent",
        "/v1/kv/k",
        "/v1/watch"
      })
  @Tag("slow")
  void headHasTheHeadersOfGet(String path) throws IOException {
    node.show(ExampleViews.CLUSTER);
    put("k", "v");
    var headers = new TreeMap<>(RawHttp.exchange("GET", path).headers());
    var ofHead = new TreeMap<>(RawHttp.exchange("HEAD", path).headers());
    assertTrue(headers.containsKey("content-length"));
    assertEquals(headers.remove("date").isEmpty(), ofHead.remove("date").isEmpty());
    assertEquals(headers.remove("trefoil-time") == null, ofHead.remove("trefoil-time") == null);
    assertEquals(headers, ofHead);
  }

  /// Then the client connects to another node. It must not lose this answer.
  @ParameterizedTest
  @ValueSource(strings = {"/v1/kv/k", "/v1/kv", "/v1/cluster"})
  void aNodeThatStopsAnswersAndCloses(String path) throws IOException {
    node.show(ExampleViews.CLUSTER);
    put("k", "v");
    node.drain(true);
    try (var http = new RawHttp()) {
      http.send("GET " + path + " HTTP/1.1\r\nHost: test\r\n\r\n");
      RawHttp.Answer answer = http.receive();
      assertEquals(200, answer.status());
      assertEquals("close", answer.headers().get("connection"));
      assertTrue(http.isAtEnd());
    }
  }

  /// The second answer shows that the first one had no body.
  @ParameterizedTest
  @ValueSource(strings = {"/v1/cluster/events", "/v1/cluster/events/"})
  void headOfAStreamEnds(String path) throws IOException {
    String request = "HEAD " + path + " HTTP/1.1\r\nHost: test\r\n\r\n";
    try (var http = new RawHttp()) {
      http.send(request + request);
      assertEquals(200, http.receive().status());
      assertEquals(200, http.receive().status());
    }
  }

  @Test
  void jsonIsTheOnlyFormOfTheCluster() {
    node.show(ExampleViews.CLUSTER);
    assertProblem(
        request().accept("text/html").get("/v1/cluster").then(), 406, "not-acceptable", "none");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text/html", "application/json", "image/png;q=0", "garbage", "", ",,"})
  void aValueComesAsItIsWhateverIsAccepted(String accept) {
    put("k", "v");
    request().header("Accept", accept).get("/v1/kv/k").then().statusCode(200);
    request().header("Accept", accept).body("w".getBytes()).put("/v1/kv/k").then().statusCode(204);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/nothing/%zz", "/v1/%zz", "/q/health?a=%zz"})
  void aMalformedTargetIsABadRequestAnywhere(String target) throws IOException {
    RawHttp.Answer answer = RawHttp.exchange("GET", target);
    assertEquals(400, answer.status());
    assertEquals("bad-request", answer.problem());
  }

  @ParameterizedTest
  @ValueSource(strings = {"//v1/kv/k", "/v1/k%76/k", "/v1//kv/k", "/x/../v1/kv/k"})
  void aPathThatOnlyNormalisesToAKeyNamesNone(String target) throws IOException {
    RawHttp.Answer answer = RawHttp.exchange("GET", target);
    assertEquals(404, answer.status(), answer::text);
    assertEquals("no-such-path", answer.problem());
    assertTrue(node.requests().isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/v1/kv/k | GET, HEAD, POST, PUT, DELETE, OPTIONS",
        "/v1/kv:batch | POST, OPTIONS",
        "/v1/cluster | GET, HEAD, OPTIONS",
        "/v1/cluster/members/n1:decommission | POST, OPTIONS",
        "/v1/watch | GET, HEAD, OPTIONS"
      })
  void optionsNamesTheMethodsOfThisPath(String path, String methods) {
    request().options(path).then().statusCode(200).header("Allow", methods);
  }
}
