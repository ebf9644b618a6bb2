package io.trefoil.api.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.restassured.path.json.JsonPath;

/// What the page of the ring must do, with four active members.
final class RingSteps {

  private RingSteps() {}

  static void aTypedKeyShowsItsPlaceAndItsReplicas(ConsoleFixture console) {
    String key = "ring/../a b+c&<i>#?";
    console.put(key, "text/plain", "hello");
    console.awaitStable();
    JsonPath place = console.api().queryParam("key", key).get("/v1/cluster/keys").jsonPath();
    Page page = console.open("#/ring", ConsoleFixture.READER);
    Locator field = page.locator("input[aria-label=Key]");
    field.fill(key);

    assertThat(page.locator(".ring-centre strong")).hasText(place.getString("partition"));
    assertThat(page.locator(".ring-needle circle")).hasCount(3);
    assertThat(page.locator(".ring-replicas .member-name"))
        .hasText(place.getList("replicas.name", String.class).toArray(String[]::new));
    assertThat(page.locator(".ring-replicas")).containsText("has the value");
    console.check(page, "ring-key");
    console.checkDarkPhone(page, "ring-key");

    page.reload();
    assertThat(field).hasValue(key);
    assertThat(page.getByText(place.getString("ringPosition"))).isVisible();
  }

  static void previewsShowWhatWouldMove(ConsoleFixture console) {
    console.awaitStable();
    int held =
        console.api().get("/v1/cluster/ring").path("members.find { it.name == 'node-2' }.replicas");
    Page page = console.open("#/ring", ConsoleFixture.READER);
    Locator card = page.locator("preview-card");
    Locator receivers = page.locator(".ring-moves path");

    card.locator("form button").click();
    assertThat(card.locator("tbody")).containsText("node-5");
    assertThat(receivers).hasCount(1);

    card.getByText("Removal").click();
    card.locator("select").selectOption("node-2");
    card.locator("form button").click();
    assertThat(card.locator("dd").first()).hasText(String.valueOf(held));
    assertThat(page.locator(".ring-legend")).containsText(held + " would move");
    assertThat(receivers).hasCount(3);
    console.check(page, "ring-preview");

    card.getByText("Back to the live ring").click();
    assertThat(receivers).hasCount(0);
  }
}
