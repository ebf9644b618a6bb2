package io.trefoil.api.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.Chromium;
import io.trefoil.api.ApiTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A page in Chromium reads a key twice, and another client writes it in between. A browser guesses
/// from Last-Modified how long it may use an answer again; the values here are a month old.
@QuarkusTest
@TestProfile(AllowedSitesTest.WithCors.class)
@Tag("external")
class BrowserCacheTest extends ApiTest {

  private static final String READ = "async url => (await fetch(url)).text()";

  @Test
  void aBrowserReadsTheNewValue() {
    try (var browser = new Chromium()) {
      Page page = browser.open("http://127.0.0.1:" + RestAssured.port + "/q/health/live");
      String url = "http://localhost:" + RestAssured.port + "/v1/kv/k";
      put("k", "old");
      assertEquals("old", page.evaluate(READ, url));
      put("k", "new");
      assertEquals("new", page.evaluate(READ, url));
    }
  }
}
