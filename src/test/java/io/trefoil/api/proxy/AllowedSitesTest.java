package io.trefoil.api.proxy;

import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.api.ApiTest;
import io.trefoil.api.RealNode;
import io.trefoil.api.description.DescribedAnswers;
import io.trefoil.runtime.FakeFacade;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A node that allows the pages of some other sites to use it.
@QuarkusTest
@TestProfile(AllowedSitesTest.WithCors.class)
class AllowedSitesTest extends ApiTest {

  private static final String ALLOWED = "https://shop.example";

  /// A regular expression for sites on this machine.
  private static final String LOCAL = "/http://127[.]0[.]0[.]1:[0-9]+/";

  @Test
  void pagesOfAnAllowedSiteMayChangeKeysAndReadTheAnswer() {
    request()
        .header("Origin", ALLOWED)
        .header("Access-Control-Request-Method", "PUT")
        .options("/v1/kv/k")
        .then()
        .statusCode(200)
        .header("Access-Control-Allow-Origin", equalTo(ALLOWED));
    request()
        .header("Origin", ALLOWED)
        .header("Sec-Fetch-Site", "cross-site")
        .body("v")
        .put("/v1/kv/k")
        .then()
        .statusCode(204)
        .header("Access-Control-Allow-Origin", equalTo(ALLOWED));
    request().get("/v1/kv/k").then().body(equalTo("v"));
  }

  @Test
  void pagesOfOtherSitesStillChangeNothing() {
    put("k", "old");
    for (String method : new String[] {"PUT", "POST", "DELETE"}) {
      request()
          .header("Origin", "https://example.org")
          .header("Sec-Fetch-Site", "cross-site")
          .request(method, "/v1/kv/k")
          .then()
          .statusCode(403);
    }
    request()
        .header("Origin", "https://example.org")
        .post("/v1/cluster/members/node-b:decommission")
        .then()
        .statusCode(403);
    assertTrue(node.commands().isEmpty());
    request().get("/v1/kv/k").then().body(equalTo("old"));
  }

  @Test
  void anAllowedSiteMayReadEveryHeaderThatIsDescribed() {
    String exposed =
        request()
            .header("Origin", ALLOWED)
            .get("/v1/kv/k")
            .then()
            .header("Vary", "Origin")
            .extract()
            .header("Access-Control-Expose-Headers");
    List<String> readable = List.of((exposed + ", Content-Length, Last-Modified").split(", "));
    for (var operation : DescribedAnswers.all()) {
      for (var response : operation.responses().values()) {
        if (response.get("headers") instanceof Map<?, ?> headers) {
          assertTrue(readable.containsAll(headers.keySet()), headers.keySet()::toString);
        }
      }
    }
  }

  @Test
  void anotherSiteIsToldTheSettingThatLacksIt() {
    assertProblem(
            request().header("Origin", "https://example.org").get("/v1/kv/k").then(),
            403,
            "cross-site",
            "none")
        .header("Access-Control-Allow-Origin", nullValue())
        .body("detail", containsString("'https://example.org', which is not in"));
  }

  /// Its name can resolve to the user's machine. Then its page counts as one of this node.
  @Test
  void aSiteThatTakesTheNodesPlaceIsRefused() {
    request()
        .header("Host", "example.org")
        .header("Origin", "http://example.org")
        .body("v")
        .put("/v1/kv/k")
        .then()
        .statusCode(403)
        .body("type", equalTo("urn:trefoil:problem:cross-site"));
    request()
        .header("Host", "shop.example")
        .header("Origin", ALLOWED)
        .get("/v1/kv/none")
        .then()
        .statusCode(404);
  }

  /// A fake node with the setting that docs/reference/http.md names.
  public static final class WithCors implements QuarkusTestProfile {

    @Override
    public Map<String, String> getConfigOverrides() {
      Map<String, String> settings = new HashMap<>(RealNode.SETTINGS);
      settings.put("quarkus.http.cors.enabled", "true");
      settings.put("quarkus.http.cors.origins", ALLOWED + "," + LOCAL);
      return settings;
    }

    @Override
    public Set<Class<?>> getEnabledAlternatives() {
      return Set.of(FakeFacade.class);
    }
  }
}
