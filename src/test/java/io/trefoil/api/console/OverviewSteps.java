package io.trefoil.api.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.regex.Pattern;

/// The console's first page.
final class OverviewSteps {

  private OverviewSteps() {}

  static void aFinishedBackupIsShownAndIsAnEvent(ConsoleFixture console) {
    Page page = console.open("#/", ConsoleFixture.OPERATOR);
    Locator backup = page.locator(".figures div:has-text('Last backup') dd");
    assertThat(backup).hasText("none");
    page.waitForCondition(() -> console.api().post("/v1/cluster/last-backup").statusCode() == 204);
    assertThat(backup).containsText("ago");
    console.check(page, "overview-backup");
    page.locator("nav a:has-text('Events')").click();
    assertThat(page.locator("events-page")).containsText("A backup of all keys has finished");
  }

  static void aSuggestedCommandNamesItsCluster(ConsoleFixture console) {
    Page page = console.open("#/", ConsoleFixture.OPERATOR);
    page.route(
        Pattern.compile("/v1/cluster$"),
        route -> {
          var view = new JsonObject(console.api().get("/v1/cluster").asString());
          view.getJsonObject("summary")
              .put("reason", "It is so.")
              .put("advice", "Run 'trefoil open' or 'trefoil recovery dump DIR'.");
          route.fulfill(new Route.FulfillOptions().setBody(view.encode()));
        });
    assertThat(page.locator(".cluster-summary .notice").first().locator("code"))
        .hasText(
            new String[] {
              "trefoil open -e " + console.cluster().endpoints(1), "trefoil recovery dump DIR"
            });
  }

  static void aKillAndAReturnAreSeen(ConsoleFixture console) throws IOException {
    Page page = console.open("#/", ConsoleFixture.OPERATOR);
    Locator message = page.locator("h1");
    Locator member = page.locator("member-table tr:has-text('node-4')");
    Locator ring = page.locator("ring-chart [role=img]");
    assertThat(message).containsText("All 4 members are alive");
    assertThat(member.locator("[data-title=Release]")).containsText(Pattern.compile("\\d"));
    assertThat(member.locator("[data-title=CPU]"))
        .containsText(Pattern.compile("\\d% of [\\d.]+ core"));
    console.put("charted", "text/plain", "1");
    assertThat(page.locator("time-chart:has-text('Latency') .plot"))
        .hasAccessibleName(Pattern.compile("at most [0.]*[1-9]"));

    console.cluster().kill(4);
    try {
      assertThat(member).containsText("dead");
      assertThat(message).not().containsText("All 4");
      assertThat(ring).hasAccessibleName(Pattern.compile("node-4: dead"));
      console.check(page, "overview-dead");
    } finally {
      console.cluster().restart(4);
    }
    assertThat(message).containsText("All 4 members are alive");
    assertThat(ring).hasAccessibleName(Pattern.compile("64 fully replicated"));
    console.checkDarkPhone(page, "overview");

    page.locator("nav a:has-text('Events')").press("Enter");
    assertThat(page.locator("main")).isFocused();
    assertThat(page.locator("events-page")).containsText("node-4 is dead");
    assertThat(page.locator("events-page")).containsText("node-4 is back");
  }
}
