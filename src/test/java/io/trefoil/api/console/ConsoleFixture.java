package io.trefoil.api.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.ScreenshotCaret;
import io.restassured.RestAssured;
import io.restassured.config.EncoderConfig;
import io.restassured.specification.RequestSpecification;
import io.trefoil.Chromium;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.RunningCluster;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Four nodes with tokens, and a browser that shows the console of node-1.
final class ConsoleFixture implements AutoCloseable {

  /// The token of the operator `admin`.
  static final String OPERATOR = "secret-of-admin";

  /// The token of `shop`, which has the role `writer:orders/`.
  static final String WRITER = "secret-of-shop";

  /// The token of the reader `guest`.
  static final String READER = "secret-of-guest";

  private final Chromium browser = new Chromium();
  private final RunningCluster cluster;
  private final List<Page> pages = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();

  ConsoleFixture(Path folder) throws IOException {
    try {
      List<String> tokens =
          List.of(
              "admin operator " + TokenTable.hash(OPERATOR),
              "shop writer:orders/ " + TokenTable.hash(WRITER),
              "guest reader " + TokenTable.hash(READER));
      cluster =
          RunningCluster.start(
              4,
              folder,
              "trefoil.security.tokens=" + Files.write(folder.resolve("tokens"), tokens),
              // A killed node keeps its place, however long its start takes.
              "trefoil.eviction-delay=1h",
              "trefoil.cluster.partitions=64");
    } catch (IOException | RuntimeException failure) {
      browser.close();
      throw failure;
    }
  }

  RunningCluster cluster() {
    return cluster;
  }

  /// The address of a page, such as `#/ring`.
  String url(String route) {
    return cluster.endpoints(1) + "/console/" + route;
  }

  /// Opens a page, such as `#/ring`, without a token.
  Page open(String route) {
    return show(browser.open("about:blank"), route);
  }

  /// Opens a page and logs in.
  Page open(String route, String token) {
    return logIn(open(route), token);
  }

  /// Opens a page that shares its connections with another one, and logs in.
  Page openBeside(Page other, String route, String token) {
    return logIn(show(other.context().newPage(), route), token);
  }

  private Page show(Page page, String route) {
    pages.add(page);
    page.onConsoleMessage(
        message -> {
          if (message.text().matches("(?s).*(Content Security Policy|Trusted).*")) {
            violations.add(message.text());
          }
        });
    page.emulateMedia(new Page.EmulateMediaOptions().setReducedMotion(ReducedMotion.REDUCE));
    page.navigate(url(route));
    return page;
  }

  /// Types a token into the form.
  static Page logIn(Page page, String token) {
    page.locator("input[type=password]").fill(token);
    page.locator("input[type=password]").press("Enter");
    return page;
  }

  /// A request of the operator to node-1.
  RequestSpecification api() {
    return RestAssured.given()
        .baseUri(cluster.endpoints(1))
        .header("Authorization", "Bearer " + OPERATOR)
        .header(WaitLimit.HEADER, WaitLimit.DEADLINE);
  }

  /// Writes a key as another client would.
  void put(String key, String type, String value) {
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .until(
            () ->
                api()
                    .queryParam("key", key)
                    .config(
                        RestAssured.config()
                            .encoderConfig(
                                EncoderConfig.encoderConfig()
                                    .appendDefaultContentCharsetToContentTypeIfUndefined(false)))
                    .contentType(type)
                    .body(value.getBytes(UTF_8))
                    .put("/v1/kv"),
            answer -> answer.statusCode() / 100 == 2);
  }

  /// Waits until node-1 says that the cluster is stable.
  void awaitStable() {
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              var view = api().get("/v1/cluster");
              assertEquals(true, view.path("stable"), view::asString);
            });
  }

  /// Saves `target/console/NAME.png`, and fails if axe finds something serious.
  void check(Page page, String name) {
    screenshot(page, name);
    var results = new AxeBuilder(page).setLegacyMode(true).analyze();
    assertEquals(null, results.getErrorMessage());
    List<String> serious =
        results.getViolations().stream()
            .filter(rule -> List.of("serious", "critical").contains(rule.getImpact()))
            .flatMap(rule -> rule.getNodes().stream())
            .map(node -> node.getHtml() + ": " + node.getFailureSummary())
            .toList();
    assertEquals(List.of(), serious, name);
  }

  /// The same in the dark and at a phone's width, where the page must not scroll sideways.
  void checkDarkPhone(Page page, String name) {
    var size = page.viewportSize();
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
    page.setViewportSize(390, 800);
    page.waitForCondition(
        () -> (boolean) page.evaluate("document.documentElement.scrollWidth <= innerWidth"));
    check(page, name + "-dark-phone");
    page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
    page.setViewportSize(size.width, size.height);
  }

  private static void screenshot(Page page, String name) {
    page.screenshot(
        new Page.ScreenshotOptions()
            .setCaret(ScreenshotCaret.INITIAL)
            .setPath(Path.of("target/console", name + ".png")));
  }

  /// Saves what the open pages show, after a failure.
  void keepEvidence(String name) {
    pages.stream()
        .filter(page -> !page.isClosed())
        .forEach(page -> screenshot(page, "failed-" + name + "-" + pages.indexOf(page)));
  }

  /// Closes all pages. Fails if one has broken its content policy.
  void closePages() {
    pages.forEach(page -> page.context().close());
    pages.clear();
    List<String> seen = List.copyOf(violations);
    violations.clear();
    assertEquals(List.of(), seen);
  }

  @Override
  public void close() {
    try (cluster) {
      browser.close();
    }
  }
}
