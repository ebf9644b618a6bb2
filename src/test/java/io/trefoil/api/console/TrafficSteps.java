package io.trefoil.api.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.restassured.RestAssured;
import io.trefoil.WaitLimit;

/// What the console tells of the applications.
final class TrafficSteps {

  private TrafficSteps() {}

  /// The requests go to other nodes than the console's.
  static void aBusyKeyAndARefusalAreNamedToThoseWhoMayKnow(ConsoleFixture console) {
    console.put("private/report", "text/plain", "v".repeat(1_000_000));
    Page page = console.open("#/traffic", ConsoleFixture.OPERATOR);
    Page limited = console.open("#/traffic", ConsoleFixture.WRITER);
    page.locator("button:has-text('Bytes')").press("Enter");
    Locator firstKey = page.locator("[aria-label='Busiest keys'] tbody tr").first();
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .pollInSameThread()
        .until(
            () -> {
              console.api().baseUri(console.cluster().endpoints(2)).get("/v1/kv/private/report");
              return firstKey.isVisible() && firstKey.innerText().contains("private/report");
            });
    assertThat(page.locator("[aria-label='Busiest clients'] tbody tr").first())
        .containsText("admin at 127.0.0.1");

    String put =
        "{\"method\":\"PUT\",\"key\":\"orders/%d\",\"value\":\"" + "v".repeat(600_000) + "\"}";
    RestAssured.given()
        .baseUri(console.cluster().endpoints(3))
        .urlEncodingEnabled(false)
        .header("Authorization", "Bearer " + ConsoleFixture.WRITER)
        .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
        .body("{\"operations\":[" + put.formatted(1) + "," + put.formatted(2) + "]}")
        .post("/v1/kv:transaction");
    Locator refusal = page.locator("[aria-label='Refused for a limit'] li:has-text('orders/1')");
    assertThat(refusal).containsText("A transaction may use");
    assertThat(refusal).containsText("shop at 127.0.0.1");
    assertThat(page.locator("traffic-page")).not().containsText("/v1/whoami");
    console.check(page, "traffic");
    console.checkDarkPhone(page, "traffic");

    assertThat(limited.locator("traffic-page")).containsText("orders/1");
    assertThat(limited.locator("traffic-page")).not().containsText("private/report");
    assertThat(limited.locator("traffic-page")).not().containsText("admin");
  }

  static void aFolderShowsItsSizeAndItsDeletionIsAnEvent(ConsoleFixture console) {
    console.put("sizes/large/a", "text/plain", "v".repeat(2_035));
    console.put("sizes/large/b/c", "text/plain", "v".repeat(1_009));
    console.put("sizes/small/a", "text/plain", "v");
    Page page = console.open("#/keys?prefix=sizes/", ConsoleFixture.OPERATOR);

    page.locator("button:has-text('Show sizes')").click();

    assertThat(page.locator(".key-rows li:has-text('large')")).containsText("2 keys, 3 KiB");
    assertThat(page.locator("key-list footer")).containsText("in all 3 keys");
    console.check(page, "folder-sizes");
    console.put("sizes/large/d", "text/plain", "v");
    assertThat(page.locator(".key-rows li:has-text('large')")).containsText("3 keys");
    assertThat(page.locator("key-list footer")).containsText("in all 4 keys");

    console
        .api()
        .baseUri(console.cluster().endpoints(2))
        .urlEncodingEnabled(false)
        .post("/v1/kv:announce?action=delete&prefix=sizes/large/");
    page.locator("nav a:has-text('Events')").click();
    assertThat(page.locator("summary:has-text('sizes/large/')"))
        .containsText("Requested by admin at 127.0.0.1");
  }
}
