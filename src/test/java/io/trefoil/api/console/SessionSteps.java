package io.trefoil.api.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import io.trefoil.WaitLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// What holds for the console as a whole.
final class SessionSteps {

  private SessionSteps() {}

  static void aWrongTokenIsRefused(ConsoleFixture console) {
    Page page = console.open("");
    page.navigate(console.cluster().endpoints(1));
    assertThat(page).hasURL(console.url(""));
    ConsoleFixture.logIn(page, "wrong");
    assertThat(page.locator("main")).containsText("The token was refused");
    assertThat(page.locator("nav a")).hasCount(0);
    console.check(page, "login-refused");

    ConsoleFixture.logIn(page, ConsoleFixture.WRITER);
    assertThat(page.locator(".user")).hasText("shop");
    assertEquals(List.of(), page.context().cookies());
    page.getByText("Log out").press("Enter");
    assertThat(page.locator("login-page")).isVisible();
    assertEquals(0, page.evaluate("sessionStorage.length"));
  }

  static void theConsoleIsSmallAndNeedsOnlyItsNode(ConsoleFixture console) {
    Page page = console.open("");
    assertThat(page.locator("login-page")).isVisible();
    String loaded = "performance.getEntries().filter(entry => entry.initiatorType)";
    assertEquals(
        List.of(console.cluster().endpoints(1)),
        page.evaluate("[...new Set(" + loaded + ".map(entry => new URL(entry.name).origin))]"));
    int bytes =
        (int) page.evaluate(loaded + ".reduce((sum, entry) => sum + entry.encodedBodySize, 0)");
    assertTrue(bytes > 30_000 && bytes < 150_000, bytes + " bytes");
  }

  /// All tabs are visible, and share six connections.
  static void fiveTabsStayLive(ConsoleFixture console) {
    console.put("tabs/before", "text/plain", "1");
    String route = "#/keys?prefix=tabs/";
    List<Page> tabs = new ArrayList<>(List.of(console.open(route, ConsoleFixture.READER)));
    while (tabs.size() < 5) {
      tabs.add(console.openBeside(tabs.getFirst(), route, ConsoleFixture.READER));
    }
    tabs.forEach(tab -> assertThat(tab.locator("main")).containsText("before"));
    console.put("tabs/seen-by-all", "text/plain", "2");
    tabs.forEach(tab -> assertThat(tab.locator("main")).containsText("seen-by-all"));
  }

  static void theConsoleOutlivesItsNode(ConsoleFixture console) throws IOException {
    Page page = console.open("#/", ConsoleFixture.OPERATOR);
    assertThat(page.locator(".verdict")).containsText("Healthy");
    console.cluster().kill(1);
    try {
      assertThat(page.locator(".no-contact")).containsText("does not answer");
      console.check(page, "no-contact");
      await()
          .atMost(WaitLimit.MAX_WAIT)
          .until(
              () ->
                  console.api().baseUri(console.cluster().endpoints(2)).get("/v1/cluster/timeline"),
              answer -> answer.asString().contains("node-1 is dead"));
    } finally {
      console.cluster().restart(1);
    }
    assertThat(page.locator(".verdict")).containsText("Healthy");
    assertThat(page.locator(".no-contact")).hasCount(0);
    page.locator("nav a:has-text('Events')").click();
    assertThat(page.locator("events-page")).containsText("node-1 is dead");
    assertThat(page.locator("events-page")).containsText("node-1 is back");
    assertThat(page.locator("events-page")).containsText("so earlier ones may be missing");
  }
}
