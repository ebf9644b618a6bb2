package io.trefoil.api.console;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.description.ExampleViews;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The console's files, and the answers that a node gives for its sake.
@QuarkusTest
@TestProfile(FakeNode.class)
class ConsolePageTest extends ApiTest {

  @Test
  void aBrowserIsSentToTheConsoleAndAProgramGetsJson() {
    for (String path : List.of("/", "/console")) {
      request()
          .redirects()
          .follow(false)
          .header("User-Agent", "Mozilla/5.0")
          .accept("text/html,*/*;q=0.8")
          .get(path)
          .then()
          .statusCode(302)
          .header("Location", "console/");
    }
    request()
        .header("User-Agent", "Mozilla/5.0")
        .get("/")
        .then()
        .body("console", equalTo("/console/"));
    request()
        .header("User-Agent", "Java/17")
        .accept("text/html, image/gif, */*; q=.2")
        .get("/")
        .then()
        .body("service", equalTo("trefoil"));
  }

  @Test
  void eachPageHasANonceOfItsOwnAndNoCookie() {
    assertNotEquals(nonce(), nonce());
  }

  private static String nonce() {
    var page = request().get("/console/");
    String nonce =
        page.header("Content-Security-Policy").replaceAll(".*script-src 'nonce-([^']+)';.*", "$1");
    page.then()
        .header("Cache-Control", "no-store")
        .header("Set-Cookie", nullValue())
        .body(containsString("nonce=\"" + nonce + '"'));
    return nonce;
  }

  @ParameterizedTest
  @ValueSource(strings = {"/console/lib/lit/index.js", "/favicon.ico", "/v1/cluster/ring"})
  void aBodyIsCompressedAndNotSentTwice(String path) {
    node.show(ExampleViews.RING);
    var first = request().get(path);
    first.then().statusCode(200).header("Content-Encoding", "gzip");
    request()
        .header("Accept-Encoding", "gzip;q=0")
        .get(path)
        .then()
        .header("Content-Encoding", nullValue())
        .body(equalTo(first.asString()));
    request().header("If-None-Match", first.header("ETag")).get(path).then().statusCode(304);
    request().head(path).then().statusCode(200).header("ETag", first.header("ETag"));
    request().body("x").put(path).then().statusCode(405);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "none.js",
        "lib",
        "lib/",
        "..%2Fapplication.properties",
        "..%2Fconsole/index.html"
      })
  void nothingElseIsServed(String name) {
    request()
        .urlEncodingEnabled(false)
        .get("/console/" + name)
        .then()
        .statusCode(404)
        .body("type", equalTo("urn:trefoil:problem:no-such-path"));
  }

  @Test
  void aChangeOfHealthAloneIsANewRing() {
    node.show(ExampleViews.RING);
    String tag =
        request()
            .get("/v1/cluster/ring")
            .then()
            .body("health", contains(0, 2))
            .body("conditions[2]", equalTo("underReplicated"))
            .extract()
            .header("ETag");
    node.show(ExampleViews.RING.withHealth(List.of(), _ -> false));
    request()
        .header("If-None-Match", tag)
        .get("/v1/cluster/ring")
        .then()
        .body("health", contains(3, 3));
    node.show(ExampleViews.RING.withHealth(List.of(), _ -> true));
    request().get("/v1/cluster/ring").then().body("health", contains(1, 1));
  }

  @Test
  void withoutTokensOnlyThisMachineIsAnOperator() {
    request()
        .get("/v1/whoami")
        .then()
        .body("name", nullValue())
        .body("tokensRequired", equalTo(false))
        .body("grants.role", contains("operator"));
    request()
        .header("X-Forwarded-For", "10.0.0.1")
        .get("/v1/whoami")
        .then()
        .body("grants.role", contains("writer"));
  }

  @Test
  void onlyAStopHasADryRun() {
    node.show(ExampleViews.CLUSTER);
    request().post("/v1/cluster/members/node-b:decommission?dry-run=true").then().statusCode(400);
    request().post("/v1/cluster/members/node-b:prepare-stop?dry-run=true").then().statusCode(204);
    assertEquals(List.of("check-stop node-b 8000"), node.commands());
  }
}
