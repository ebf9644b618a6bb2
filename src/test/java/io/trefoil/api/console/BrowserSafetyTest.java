package io.trefoil.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.Chromium;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Stored values never run as code. This node has no tokens, so nothing else protects it.
@QuarkusTest
@TestProfile(FakeNode.class)
class BrowserSafetyTest extends ApiTest {

  /// Adds an element to the page, and tells whether it loaded.
  private static final String EMBED =
      """
      ([tag, url]) => new Promise(done => {
        const element = document.createElement(tag);
        element.onload = element.onerror = event => done(event.type);
        element[tag === 'object' ? 'data' : 'src'] = url;
        document.body.append(element);
      })""";

  /// A page that may load anything.
  private static final String PLAIN = "/q/health/live";

  @ParameterizedTest
  @ValueSource(
      strings = {"/", "/console/", "/q/swagger-ui/", "/q/metrics", "/v1/kv/absent", "/nothing"})
  void noAnswerIsForFramesOrOtherSites(String path) {
    request()
        .get(path)
        .then()
        .header("Content-Security-Policy", containsString("frame-ancestors 'none'"))
        .header("Cross-Origin-Resource-Policy", "same-origin")
        .header("X-Content-Type-Options", "nosniff");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"script", "worker", "serviceworker", "style", "xslt", "object", "embed", "iframe"})
  void noValueIsGivenOutAsCode(String destination) {
    put("k", "v");
    for (String path : List.of("/v1/kv/k", "/v1/kv/absent", "/v1/kv?key=k")) {
      assertProblem(
          request().header("Sec-Fetch-Dest", destination).get(path).then(),
          403,
          "cross-site",
          "none");
    }
  }

  @Test
  void aValueInTheCacheKeepsItsSandbox() {
    request()
        .header("If-None-Match", put("k", "v"))
        .get("/v1/kv/k")
        .then()
        .statusCode(304)
        .header("Content-Security-Policy", containsString("sandbox; default-src 'none'"));
  }

  @Tag("external")
  @Test
  void attacksFailInABrowser() {
    String own = "http://localhost:" + RestAssured.port;
    String other = "http://127.0.0.1:" + RestAssured.port;
    store("x.js", "text/javascript", "window.ran = true");
    store("x.svg", "image/svg+xml", "<svg xmlns='http://www.w3.org/2000/svg'/>");
    store("x.html", "text/html", "<script>window.ran = true</script><img src='" + other + "/spy'>");
    try (var browser = new Chromium()) {
      Page page = browser.open(own + PLAIN);
      assertEquals("load", embed(page, "img", own + "/v1/kv/x.svg"));
      assertEquals("error", embed(page, "script", own + "/v1/kv/x.js"));

      page.navigate(other + PLAIN);
      assertEquals("error", embed(page, "img", own + "/v1/kv/x.svg"));
      assertEquals("error", embed(page, "script", own + "/v1/kv/x.js"));
      for (String path : List.of("/console/", "/q/swagger-ui/")) {
        embed(page, "iframe", own + path);
        page.waitForCondition(() -> page.frames().getLast().url().startsWith("chrome-error:"));
      }
      assertEquals(
          embed(page, "object", own + "/v1/kv/absent"),
          embed(page, "object", own + "/v1/kv/x.html"));

      List<String> spied = new ArrayList<>();
      page.route(
          "**/spy",
          route -> {
            spied.add(route.request().url());
            route.abort();
          });
      page.navigate(own + "/v1/kv/x.html");
      assertEquals("null undefined", page.evaluate("`${origin} ${window.ran}`"));
      assertEquals(List.of(), spied);
    }
  }

  private static Object embed(Page page, String tag, String url) {
    return page.evaluate(EMBED, List.of(tag, url));
  }

  private static void store(String key, String type, String value) {
    request()
        .contentType(type)
        .body(value.getBytes(UTF_8))
        .put("/v1/kv/" + key)
        .then()
        .statusCode(204);
  }
}
