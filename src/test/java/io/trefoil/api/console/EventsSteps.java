package io.trefoil.api.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.regex.Pattern;

/// The console's timeline.
final class EventsSteps {

  private EventsSteps() {}

  /// The admin command changes nothing, so any outcome will do.
  static void anAdminCommandAtAnotherNodeJoinsThePast(ConsoleFixture console) {
    console.awaitStable();
    Page page = console.open("#/events", ConsoleFixture.OPERATOR);
    Locator events = page.locator("events-page");
    assertThat(events).containsText("The cluster is stable");

    console
        .api()
        .baseUri(console.cluster().endpoints(2))
        .urlEncodingEnabled(false)
        .post("/v1/cluster/members/node-3:recommission");
    Locator command = events.locator("summary:has-text('node-3'):has-text('by admin')").first();
    assertThat(command.locator(".badge")).hasText(Pattern.compile("done|refused|unknown"));
    command.press("Enter");
    assertThat(events.locator("[open] dl")).containsText("node-2");
    console.check(page, "events");

    events.locator("button:has-text('Admin commands')").press("Enter");
    assertThat(events).not().containsText("The cluster is stable");
    assertThat(command).isVisible();
  }
}
