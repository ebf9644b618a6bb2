package io.trefoil.api.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.restassured.response.Response;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// What the page of the keys must do.
final class KeysSteps {

  private KeysSteps() {}

  static void aKeyIsWrittenExplainedAndDeleted(ConsoleFixture console) {
    Page page = console.open("#/keys", ConsoleFixture.OPERATOR);
    page.getByText("New key").press("Enter");
    page.getByPlaceholder("folder/name").fill("written/first");
    page.locator("textarea").fill("{\"id\":12345678901234567891,\"1\":1.0}");
    press(page, "Save");
    assertThat(page.locator("pre.value")).hasText("{ \"id\": 12345678901234567891, \"1\": 1.0 }");
    console.check(page, "keys");

    page.getByText("Show on the ring").press("Enter");
    assertThat(page.locator(".ring-replicas")).containsText("has the value");
    page.goBack();

    press(page, "Delete");
    console.put("written/first", "text/plain", "not seen yet");
    assertThat(page.locator("pre.value")).hasText("not seen yet");
    press(page, "Delete key");
    assertThat(page.locator("dialog")).containsText("Nothing was done");
    press(page, "Close");
    assertThat(page.locator("dialog")).hasCount(0);
    press(page, "Delete");
    press(page, "Delete key");
    assertThat(page.locator("key-detail")).containsText("This key has no value");
    assertEquals(404, stored(console, "written/first").statusCode());
  }

  static void anEditChangesNothingUnseen(ConsoleFixture console) {
    String key = "orders/edited";
    console.put(key, "text/plain", "\ufeffone\r\ntwo\r\n");
    Page page = console.open(routeOf(key), ConsoleFixture.WRITER);
    press(page, "Edit");
    page.locator("textarea").fill("one\nmine\n");
    String type = stored(console, key).contentType();
    console.put(key, "text/csv", "\ufeffone\r\ntheirs\r\n");
    assertThat(page.locator("key-editor")).containsText("has changed since you began");
    press(page, "Save");
    assertThat(page.locator("mark")).hasText(new String[] {"theirs", "mine"});
    console.checkDarkPhone(page, "keys-conflict");
    loseTheAnswerToTheNextWrite(page);
    press(page, "Overwrite theirs");

    press(page, "Expiry");
    page.getByLabel("Time to live").fill("30");
    press(page, "Set expiry");
    Locator expiry = page.locator("key-detail > dl dd").last();
    assertThat(expiry).hasText("in 30 h");
    press(page, "Edit");
    loseTheAnswerToTheNextWrite(page);
    press(page, "Save");
    assertThat(expiry).hasText("in 30 h");
    assertArrayEquals("\ufeffone\r\nmine\r\n".getBytes(UTF_8), stored(console, key).asByteArray());
    assertEquals(type, stored(console, key).contentType());

    press(page, "Expiry");
    page.locator("dialog label select").selectOption("never");
    press(page, "Set expiry");
    assertThat(expiry).hasText("never");
  }

  static void anOverwriteHasTheTypeAndTheExpiryOfTheForm(ConsoleFixture console) {
    String key = "orders/overwritten";
    console.put(key, "application/json", "{}");
    console.api().queryParam("expire", "30h").post("/v1/kv/" + key).then().statusCode(204);
    Page page = console.open(routeOf(key), ConsoleFixture.WRITER);
    press(page, "Edit");
    page.locator("textarea").fill("[]");
    console.put(key, "application/octet-stream", "theirs");
    press(page, "Save");
    press(page, "Overwrite theirs");
    assertThat(page.locator("key-detail > dl dd").last()).hasText("in 30 h");
    assertEquals("application/json", stored(console, key).contentType());
  }

  static void aDoubtfulNameAndATooLongExpiryAreExplained(ConsoleFixture console) {
    Page page = console.open("#/keys", ConsoleFixture.OPERATOR);
    page.getByText("New key").click();
    page.getByPlaceholder("folder/name").fill("doubtful/");
    page.locator(".expiry-field label select").selectOption("1h");
    page.getByLabel("Time to live").fill("400");
    page.getByLabel("Unit").selectOption("d");
    press(page, "Save");
    assertThat(page.locator("key-editor")).containsText("like a folder");
    console.check(page, "keys-question");
    press(page, "Save with this name");
    assertThat(page.locator("key-editor")).containsText("at most 365 days");
    page.getByLabel("Time to live").fill("365");
    press(page, "Save with this name");
    assertThat(page.locator("key-detail > dl dd").last()).hasText("in 365 days");
  }

  static void aSaveWithoutAnAnswerCanBeStopped(ConsoleFixture console) {
    Page page = console.open("#/keys", ConsoleFixture.OPERATOR);
    page.getByText("New key").click();
    page.getByPlaceholder("folder/name").fill("unanswered");
    page.locator("textarea").fill("mine");
    page.route(Pattern.compile("/v1/kv\\?key="), _ -> {});
    press(page, "Save");
    press(page, "Stop waiting");
    assertThat(page.locator("key-editor")).containsText("stopped waiting. The change may or may");
    assertThat(page.locator("textarea")).isEditable();
    assertThat(page.locator("textarea")).hasValue("mine");
  }

  static void typingInTheSearchBoxLosesNothing(ConsoleFixture console) {
    Page page = console.open("#/keys", ConsoleFixture.OPERATOR);
    Locator search = page.getByLabel("Keys that begin with");
    // A character arrives after the address has changed, and before the page has followed it.
    search.evaluate(
        """
        field => navigation.addEventListener("currententrychange", () => {
          field.value += "m";
          field.dispatchEvent(new Event("input", { bubbles: true }));
        }, { once: true })""");
    search.fill("ite");
    assertThat(page).hasURL(Pattern.compile("prefix=item$"));
    assertThat(search).hasValue("item");
    page.getByText("All keys").click();
    assertThat(search).hasValue("");
  }

  static void aLateSaveLosesNoTextAndIsNoConflict(ConsoleFixture console) {
    String key = "orders/late";
    console.put(key, "text/plain", "old");
    Page page = console.open(routeOf(key), ConsoleFixture.WRITER);
    press(page, "Edit");
    page.locator("textarea").fill("first");
    holdTheNextWrite(page);
    press(page, "Save");
    page.getByLabel("Close this key").click();
    page.locator(".notice a").click();
    page.locator("textarea").fill("second");
    page.evaluate("release()");
    assertThat(page.locator("key-editor")).containsText("Your earlier save has been stored");
    assertThat(page.locator("textarea")).hasValue("second");
    press(page, "Save");
    assertThat(page.locator("pre.value")).hasText("second");

    press(page, "Edit");
    page.locator("textarea").fill("third");
    holdTheNextWrite(page);
    press(page, "Save");
    press(page, "Stop waiting");
    page.evaluate("release()");
    assertThat(page.locator("key-editor")).containsText("Your earlier save has been stored");
    page.locator("textarea").fill("fourth");
    press(page, "Save");
    assertThat(page.locator("pre.value")).hasText("fourth");
  }

  static void aKeptExpiryCountsDownAndASlowSaveDoesNotLengthenIt(ConsoleFixture console) {
    String key = "orders/slow";
    console.put(key, "text/plain", "old");
    console.api().queryParam("expire", "150m").post("/v1/kv/" + key).then().statusCode(204);
    Page page = console.open(routeOf(key), ConsoleFixture.WRITER);
    press(page, "Edit");
    Locator kept = page.locator("option[value=keep]");
    assertThat(kept).hasText(Pattern.compile("in 2\\.[45] h"));
    holdTheNextWrite(page);
    press(page, "Save");
    page.evaluate("() => { const real = Date.now; Date.now = () => real() + 3_600_000; }");
    // A read would correct the page's clock.
    page.route(Pattern.compile("/v1/kv\\?key=[^&]*$"), _ -> {});
    assertThat(kept).hasText(Pattern.compile("in [89]\\d min"));
    page.evaluate("release()");
    Instant limit = Instant.now().plus(Duration.ofHours(2));
    page.waitForCondition(
        () -> Instant.parse(stored(console, key).header("Trefoil-Expires")).isBefore(limit));
  }

  static void theExpiryOfTheValueInAConflictIsAChoice(ConsoleFixture console) {
    String key = "orders/chosen";
    console.put(key, "text/plain", "old");
    Page page = console.open(routeOf(key), ConsoleFixture.WRITER);
    press(page, "Edit");
    console.put(key, "text/plain", "theirs");
    console.api().queryParam("expire", "30d").post("/v1/kv/" + key).then().statusCode(204);
    press(page, "Save");
    Locator choice = page.locator(".expiry-field label select");
    assertThat(choice).containsText("As theirs: in 30 days");
    assertThat(choice).hasValue("never");
    choice.selectOption("other");
    press(page, "Overwrite theirs");
    assertThat(page.locator("key-detail > dl dd").last()).hasText("in 30 days");
  }

  /// The write reaches the node at the page's call `release()`, even if it was aborted before.
  private static void holdTheNextWrite(Page page) {
    page.evaluate(
        """
        () => {
          const real = window.fetch;
          window.fetch = (url, init) => {
            if (!init.body) return real(url, init);
            window.fetch = real;
            return new Promise((resolve, reject) => {
              init.signal.addEventListener("abort", reject);
              window.release = () => resolve(real(url, { ...init, signal: null }));
            });
          };
        }""");
  }

  /// A Redis client can set such an expiry.
  static void anEditKeepsAnExpiryAboveTheLongestTimeToLive(ConsoleFixture console) {
    String key = "orders/lasting";
    var put = Map.of("method", "PUT", "key", key, "value", "old", "timeLeft", "2000d");
    String batch = JsonObject.of("operations", List.of(put)).encode();
    await()
        .until(
            () -> {
              console
                  .api()
                  .urlEncodingEnabled(false)
                  .contentType("application/json")
                  .body(batch)
                  .post("/v1/kv:batch");
              return stored(console, key).statusCode() == 200;
            });
    Page page = console.open(routeOf(key), ConsoleFixture.WRITER);
    press(page, "Edit");
    page.locator("textarea").fill("grün");
    press(page, "Save");
    assertThat(page.locator("pre.value")).hasText("grün");
    assertThat(page.locator("key-detail > dl dd").last()).hasText("in 2,000 days");
  }

  static void neitherAnExpiredValueNorAProxysPageIsShown(ConsoleFixture console) {
    String key = "orders/brief";
    console.put(key, "text/plain", "soon over");
    console.api().queryParam("expire", "1h").post("/v1/kv/" + key).then().statusCode(204);
    Page page = console.open(routeOf(key), ConsoleFixture.WRITER);
    assertThat(page.getByText("Show on the ring")).isVisible();

    page.route(
        Pattern.compile("/v1/kv\\?key="),
        route ->
            route.fulfill(
                new Route.FulfillOptions().setContentType("text/html").setBody("Please log in")));
    // Nothing changes at the node: only the value's end makes the page read it again.
    page.clock().setSystemTime(Instant.now().plus(Duration.ofHours(2)).toEpochMilli());
    assertThat(page.locator("key-detail")).containsText("A proxy answered");
    assertThat(page.locator("key-detail")).not().containsText("Please log in");
  }

  static void aMebibyteGoesUpAndComesDown(ConsoleFixture console) throws IOException {
    var bytes = new byte[1 << 20];
    new Random(1).nextBytes(bytes);
    Page page = console.open("#/keys", ConsoleFixture.WRITER);
    assertThat(page.locator(".key-rows a")).hasText("orders/");
    page.getByText("New key").click();
    page.locator("[type=file]").setInputFiles(new FilePayload("scan.png", "image/png", bytes));
    assertThat(page.getByPlaceholder("folder/name")).hasValue("orders/scan.png");
    press(page, "Save");
    assertThat(page.locator("key-detail")).containsText("image/png");
    var download = page.waitForDownload(() -> press(page, "Download"));
    assertArrayEquals(bytes, Files.readAllBytes(download.path()));
  }

  static void aReaderPagesThroughHostileKeysAndValues(ConsoleFixture console) {
    String markup = "<img src=x onerror=alert(1)>";
    List<String> names = List.of("\0\n", "%2F+#?&", "..", markup, "x".repeat(507), "\u202eexe");
    IntStream.range(0, 50).forEach(i -> console.put("odd//\0\0" + i, "text/plain", "filler"));
    names.forEach(name -> console.put("odd//" + name, "text/html", markup + names.indexOf(name)));
    Page page = console.open("#/keys", ConsoleFixture.READER);
    Locator rows = page.locator(".key-rows .name");
    page.getByLabel("Keys that begin with").fill("odd/");
    assertThat(rows).hasText(new String[] {"/"});
    rows.click();
    press(page, "Next");
    assertThat(rows)
        .hasText(new String[] {"NULLF", "%2F+#?&", "..", markup, names.get(4), "U+202Eexe"});
    for (int i = 0; i < names.size(); i++) {
      rows.nth(i).click();
      assertThat(page.locator("pre.value")).hasText(markup + i);
    }
    assertThat(page.locator("main img")).hasCount(0);
    assertThat(page.locator(".key-actions button")).hasText("Download");
    assertThat(page.getByText("New key")).isHidden();
    press(page, "Previous");
    assertThat(rows).hasCount(50);
  }

  /// Without its Idempotency-Key, the repeated write would be in conflict with itself.
  private static void loseTheAnswerToTheNextWrite(Page page) {
    page.evaluate(
        """
        () => {
          const real = window.fetch;
          window.fetch = async (url, init) => {
            const answer = await real(url, init);
            if (!init.body) return answer;
            window.fetch = real;
            throw new TypeError("lost");
          };
        }""");
  }

  static void press(Page page, String name) {
    page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true))
        .click();
  }

  static String routeOf(String key) {
    return "#/keys?key=" + URLEncoder.encode(key, UTF_8);
  }

  static Response stored(ConsoleFixture console, String key) {
    return await()
        .until(
            () -> console.api().queryParam("key", key).get("/v1/kv"),
            answer -> answer.statusCode() < 500);
  }
}
