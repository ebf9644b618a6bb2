package io.trefoil.api.proxy;

import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.notNullValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.RawHttp;
import io.trefoil.runtime.view.Readiness;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests by way of proxies and browsers: what could be misread is refused, and nothing stale is
/// shown.
@QuarkusTest
@TestProfile(FakeNode.class)
class ProxiesAndBrowsersTest extends ApiTest {

  private static final String NEXT = "GET /v1/kv/k HTTP/1.1\r\nHost: test\r\n\r\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Host: test\r\nTransfer-Encoding: gzip, chunked",
        "Host: test\r\nHost: other",
        "Accept: */*"
      })
  void aRequestThatProxiesMayReadDifferentlyIsRefusedAndTheConnectionCloses(String headers)
      throws IOException {
    try (var http = new RawHttp()) {
      http.send("PUT /v1/kv/k HTTP/1.1\r\n" + headers + "\r\n\r\n0\r\n\r\n" + NEXT);
      RawHttp.Answer answer = http.receive();
      assertEquals(400, answer.status());
      assertEquals("bad-request", answer.problem());
      assertEquals("close", answer.headers().get("connection"));
      assertTrue(http.isAtEndOrReset());
    }
    assertTrue(node.requests().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "CONNECT other:443, Host: test, 404, no-such-path",
    "OPTIONS *, Host: test, 404, no-such-path",
    "GET /v1/kv/k, Accept: */*, 400, bad-request",
    "GET /v1/kv/k, Host: a b, 400, bad-request"
  })
  void whatTheRouterRefusesIsExplainedToo(String start, String header, int status, String problem)
      throws IOException {
    try (var http = new RawHttp()) {
      http.send(start + " HTTP/1.1\r\n" + header + "\r\n\r\n");
      RawHttp.Answer answer = http.receive();
      assertEquals(status, answer.status());
      assertEquals(problem, answer.problem());
      assertTrue(answer.headers().containsKey("date"));
    }
  }

  /// The system keeps a few megabytes of what a client does not read, and the node one more answer.
  @Test
  void requestsWaitUntilTheAnswersBeforeThemAreRead() throws IOException {
    byte[] value = new byte[1 << 20];
    request().contentType("application/octet-stream").body(value).put("/v1/kv/k");
    int requests = 100;
    try (var http = new RawHttp()) {
      http.send(NEXT.repeat(requests));
      await().until(() -> node.requests().size() > 2);
      for (int i = 0; i < requests; i++) {
        request().get("/v1/kv/absent").then().statusCode(404);
      }
      assertTrue(node.requests().size() < 2 * requests, () -> "" + node.requests().size());
      for (int i = 0; i < requests; i++) {
        assertEquals(200, http.receive().status());
      }
    }
  }

  @Test
  void theRootSaysWhereToGoOn() {
    request()
        .get("/")
        .then()
        .statusCode(200)
        .body("service", equalTo("trefoil"))
        .body("node", equalTo("node-a"))
        .body("cluster", equalTo("/v1/cluster"));
    request().head("/").then().statusCode(200);
  }

  @Test
  void theCheckOfALoadBalancerSeesWhetherTheNodeIsReady() throws IOException {
    try (var http = new RawHttp()) {
      http.send("OPTIONS / HTTP/1.0\r\n\r\n");
      assertEquals(204, http.receive().status());
    }
    node.show(new Readiness(false, "The node has no lease.", Map.of()));
    assertProblem(request().options("/").then(), 503, "not-ready", "none")
        .body("detail", equalTo("The node has no lease."));
  }

  @Test
  void theNextRequestIsNotTakenForABodyThatNeverCame() throws IOException {
    try (var http = new RawHttp()) {
      http.send(
          "PUT /v1/kv/k HTTP/1.1\r\nHost: test\r\nExpect: 100-continue\r\n"
              + "Content-Length: 1048577\r\n\r\n");
      RawHttp.Answer answer = http.receive();
      assertEquals("value-too-large", answer.problem());
      assertEquals("close", answer.headers().get("connection"));
      assertTrue(http.isAtEndOrReset());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Sec-Fetch-Site, cross-site",
    "Sec-Fetch-Site, same-site",
    "Origin, https://example.org",
    "Origin, null"
  })
  void pagesOfOtherSitesChangeNothing(String header, String value) {
    put("k", "old");
    for (String method : new String[] {"PUT", "POST", "DELETE"}) {
      assertProblem(
          request().header(header, value).request(method, "/v1/kv/k").then(),
          403,
          "cross-site",
          "none");
    }
    assertProblem(
        request().header(header, value).post("/v1/cluster/members/node-b:decommission").then(),
        403,
        "cross-site",
        "none");
    assertTrue(node.commands().isEmpty());
    request().header(header, value).get("/v1/kv/k").then().body(equalTo("old"));
  }

  /// A site has its own name resolve to this machine.
  @Test
  void aNodeWithoutTokensServesBrowsersUnderNoOtherName() {
    for (String method : new String[] {"GET", "PUT"}) {
      request()
          .header("Host", "rebind.example:8080")
          .header("Origin", "http://rebind.example:8080")
          .request(method, "/v1/kv/k")
          .then()
          .statusCode(403);
    }
  }

  /// A page can name any User-Agent, but not another Host than its own site.
  @ParameterizedTest
  @CsvSource({
    "rebind.example:PORT, 403",
    "host.docker.internal:PORT, 404",
    "127.0.0.1:PORT, 404",
    "[::1]:9, 404",
    "rebind.example, 403",
    "rebind.example:8443, 403"
  })
  void aPageThatHidesItsBrowserReadsNothingEither(String host, int status) {
    request()
        .header("Host", host.replace("PORT", Integer.toString(RestAssured.port)))
        .header("User-Agent", "x")
        .get("/v1/kv/k")
        .then()
        .statusCode(status);
  }

  /// The header says that a proxy passes on what another machine has sent.
  @Test
  void adminCommandsOfOtherMachinesNeedAToken() {
    request().header("X-Forwarded-For", "10.0.0.1").put("/v1/kv/k").then().statusCode(204);
    String path = "/v1/cluster/members/node-b:decommission";
    assertProblem(
        request().header("X-Forwarded-For", "10.0.0.1").post(path).then(),
        401,
        "unauthenticated",
        "none");
    assertTrue(node.commands().isEmpty());
  }

  @Test
  void pagesOfThisNodeAndTheUserMayChangeKeys() {
    String here = RestAssured.baseURI + ":" + RestAssured.port;
    request().header("Origin", here).put("/v1/kv/k").then().statusCode(204);
    request().header("Sec-Fetch-Site", "same-origin").put("/v1/kv/k").then().statusCode(204);
    request().header("Sec-Fetch-Site", "none").delete("/v1/kv/k").then().statusCode(204);
  }

  @Test
  void everyAnswerHasADateAndMustBeCheckedBeforeItIsUsedAgain() {
    put("k", "v");
    for (String path : new String[] {"/v1/kv/k", "/v1/kv/absent", "/v1/nothing"}) {
      request()
          .get(path)
          .then()
          .header("Date", notNullValue())
          .header("Cache-Control", equalTo("no-cache"));
    }
    request().get("/q/health/live").then().header("Date", notNullValue());
  }

  @Test
  void headHasTheHeadersOfGet() {
    put("k", "v");
    var get = request().get("/v1/kv/k").headers();
    var head = request().head("/v1/kv/k").headers();
    for (var header : get) {
      if (!header.getName().equals("Date")) {
        assertEquals(header.getValue(), head.getValue(header.getName()), header.getName());
      }
    }
  }
}
