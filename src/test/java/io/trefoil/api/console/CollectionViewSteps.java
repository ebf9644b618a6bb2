package io.trefoil.api.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.trefoil.api.console.KeysSteps.press;
import static io.trefoil.api.console.KeysSteps.routeOf;
import static io.trefoil.api.console.KeysSteps.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.trefoil.redis.MalformedCollections;

/// How the console shows and edits the collections of Redis clients.
final class CollectionViewSteps {
  private static final String HASH =
      """
      [["user","<b>ada</b>"],["cart",{"base64":"rO0ABQ=="}],["two\\nlines",""],["note","%s"]]"""
          .formatted("ab".repeat(5000));

  private CollectionViewSteps() {}

  static void collectionsAreTablesAndStayWellFormed(ConsoleFixture console) {
    Page page = console.open("#/keys", ConsoleFixture.OPERATOR);
    Locator heading = page.locator("value-view h3");
    Locator cells = page.locator("value-view td");
    assertThat(page.locator("key-list")).isVisible();

    show(console, page, "list", "[" + "\"abcde\",".repeat(131_071) + "\"last\"]");
    assertThat(heading).hasText("A list with 131,072 elements");
    press(page, "Previous part");
    assertThat(cells.last()).hasText("last");

    show(console, page, "zset", "[[\"bob\",\"-inf\"],[\"ada\",\"1.5e+30\"]]");
    assertThat(heading).hasText("A sorted set with 2 members");
    assertThat(cells).hasText(new String[] {"bob", "-inf", "ada", "1.5e+30"});

    show(console, page, "set", "[\"a\",\"a\"]");
    assertThat(page.locator("value-view .notice")).containsText("entry 2 repeats a member");
    assertThat(page.locator("pre.value")).hasText("[ \"a\", \"a\" ]");
    console.check(page, "keys-malformed");

    show(console, page, "hash", HASH);
    String start = "ab".repeat(150) + " … 10,000 bytes in all";
    assertThat(cells)
        .hasText(
            new String[] {
              "user", "<b>ada</b>", "cart", "hex ac ed 00 05", "twoLFlines", "empty", "note", start
            });
    console.check(page, "keys-hash");
    console.checkDarkPhone(page, "keys-hash");
    onlyAWellFormedEditIsSaved(console, page);
  }

  private static void onlyAWellFormedEditIsSaved(ConsoleFixture console, Page page) {
    press(page, "Edit");
    for (var malformed : MalformedCollections.all()) {
      page.getByLabel("Media type").fill(contentType(malformed.type()));
      page.locator("textarea").fill(malformed.json());
      page.getByLabel("Media type").press("Enter");
      assertThat(page.locator("key-editor .critical")).containsText("not a well-formed");
    }
    assertEquals(HASH, stored(console, "redis/hash").asString());
    press(page, "Discard my edit");

    press(page, "Edit");
    page.locator("textarea").fill(page.locator("textarea").inputValue().replace("ada", "eve"));
    press(page, "Save");
    assertThat(page.locator("value-view td").nth(1)).hasText("<b>eve</b>");
    assertEquals(HASH.replace("ada", "eve"), stored(console, "redis/hash").asString());
    assertEquals(contentType("hash"), stored(console, "redis/hash").contentType());
  }

  private static void show(ConsoleFixture console, Page page, String type, String json) {
    console.put("redis/" + type, contentType(type), json);
    page.navigate(console.url(routeOf("redis/" + type)));
  }

  private static String contentType(String type) {
    return "application/vnd.trefoil." + type + "+json";
  }
}
