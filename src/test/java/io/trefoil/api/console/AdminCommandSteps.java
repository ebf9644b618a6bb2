package io.trefoil.api.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.regex.Pattern;

/// What the admin commands about members must do.
final class AdminCommandSteps {

  private AdminCommandSteps() {}

  static void aReaderIsOfferedNoAdminCommands(ConsoleFixture console) {
    Page page = console.open("#/", ConsoleFixture.READER);
    assertThat(page.locator("tbody .member-name")).hasCount(4);
    assertThat(page.locator("member-commands button")).hasCount(0);
  }

  /// Takes node-4 out of the cluster for good.
  static void aDecommissionRunsToItsEnd(ConsoleFixture console) {
    console.awaitStable();
    Page page = console.open("#/", ConsoleFixture.OPERATOR);
    Locator dialog = page.locator("dialog");

    propose(page, "Decommission");
    assertThat(dialog.locator("dd").first()).hasText(field(console, "replicas"));
    console.check(page, "command-effect");
    close(page);
    assertThat(page.getByLabel("Decommission node-4")).isFocused();
    assertEquals("active", field(console, "status"));

    propose(page, "Decommission").click();
    assertThat(dialog).containsText(Pattern.compile("is leaving|holds no replicas"));
    close(page);
    propose(page, "Recommission").click();
    assertThat(dialog).containsText("node-4 is active again");
    close(page);
    console.awaitStable();

    propose(page, "Decommission").click();
    assertThat(dialog).containsText("node-4 holds no replicas any more");
    assertEquals("0", field(console, "replicas"));
    close(page);
    propose(page, "Prepare stop").click();
    assertThat(dialog).containsText("node-4 may stop now");
    close(page);
    console.cluster().stop(4);
    assertThat(page.getByLabel("Recommission node-4")).hasCount(0);

    page.getByLabel("Decommission node-3").click();
    assertThat(dialog).containsText("would leave 2 members, but the replication factor is 3");
    assertThat(dialog.locator(".danger")).hasCount(0);
  }

  /// Opens an admin command about node-4, waits until it is possible, and returns the button to
  /// confirm it.
  private static Locator propose(Page page, String command) {
    page.getByLabel(command + " node-4").press("Enter");
    Locator confirm = page.locator("dialog button").getByText(command);
    Locator again = page.getByText("Check again");
    page.waitForCondition(
        () -> {
          if (again.isVisible()) {
            again.click();
          }
          return confirm.isVisible();
        });
    return confirm;
  }

  private static void close(Page page) {
    page.keyboard().press("Escape");
    assertThat(page.locator("dialog")).hasCount(0);
  }

  private static String field(ConsoleFixture console, String name) {
    return console
        .api()
        .get("/v1/cluster")
        .jsonPath()
        .getString("members.find { it.name == 'node-4' }." + name);
  }
}
