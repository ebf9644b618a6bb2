package io.trefoil;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The Chromium on the PATH, driven by Playwright. No browser is downloaded: without one, the test
/// is skipped. One thread must make all calls.
public final class Chromium implements AutoCloseable {

  private static final double WAIT_MILLIS = WaitLimit.MAX_WAIT.toMillis();

  /// Pages reach only this machine.
  private static final String LOOPBACK =
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1";

  private final Playwright playwright;
  private final Browser browser;
  private final List<String> errors = new ArrayList<>();

  /// Starts the browser.
  public Chromium() {
    Path program = Programs.onPath("chromium");
    PlaywrightAssertions.setDefaultAssertionTimeout(WAIT_MILLIS);
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    try {
      browser =
          playwright
              .chromium()
              .launch(
                  new BrowserType.LaunchOptions()
                      .setExecutablePath(program)
                      .setArgs(List.of(LOOPBACK, "--disable-gpu", "--disable-software-rasterizer"))
                      .setTimeout(WAIT_MILLIS));
    } catch (RuntimeException failure) {
      playwright.close();
      throw failure;
    }
  }

  /// Opens a page with a cache and a storage of its own. Its waits have the [WaitLimit].
  public Page open(String url) {
    var context = browser.newContext();
    context.setDefaultTimeout(WAIT_MILLIS);
    context.onWebError(thrown -> errors.add(thrown.error()));
    Page page = context.newPage();
    page.navigate(url);
    return page;
  }

  /// Saves what a page shows as `target/screenshots/NAME.png`.
  public static void screenshot(Page page, String name) {
    page.screenshot(
        new Page.ScreenshotOptions().setPath(Path.of("target/screenshots", name + ".png")));
  }

  /// Ends the browser. Fails if a script has thrown an error that it did not catch.
  @Override
  public void close() {
    playwright.close();
    assertEquals(List.of(), errors, "errors of scripts");
  }
}
