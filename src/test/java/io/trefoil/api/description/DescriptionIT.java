package io.trefoil.api.description;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.trefoil.Chromium;
import io.trefoil.Programs;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.SingleNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What tools make of the OpenAPI description works with a real node.
class DescriptionIT {

  /// Where the build puts the client of openapi-generator.
  private static final Path GENERATED = Path.of("target/generated-client/src/main/java");

  @TempDir private static Path folder;
  private static SingleNode node;

  @BeforeAll
  static void start() throws IOException {
    node = new SingleNode(folder, "-Dtrefoil.shutdown-delay=0s");
    node.awaitReady();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void aLinterHasNoWarning() throws Exception {
    var command =
        new ProcessBuilder(
            Programs.onPath("redocly").toString(),
            "lint",
            "--extends=recommended-strict",
            "--format=stylish",
            "src/main/resources/META-INF/openapi.yaml",
            "http://127.0.0.1:" + node.port() + "/q/openapi");
    command
        .environment()
        .putAll(
            Map.of(
                "REDOCLY_TELEMETRY",
                "off",
                "REDOCLY_SUPPRESS_UPDATE_NOTICE",
                "true",
                "NO_PROXY",
                "127.0.0.1"));
    Process linter = command.redirectErrorStream(true).start();
    String output = linter.inputReader().readAllAsString();
    assertEquals(0, linter.waitFor(), output);
  }

  @Test
  void aGeneratedClientWritesReadsListsAndCounts() throws Exception {
    Path source =
        Files.copy(
            Path.of("src/test/resources/GeneratedClientUse.java"),
            GENERATED.resolve("GeneratedClientUse.java"),
            StandardCopyOption.REPLACE_EXISTING);
    Path errors = folder.resolve("client-errors");
    Process client =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + folder,
                "-Dstdout.encoding=UTF-8",
                "-cp",
                System.getProperty("java.class.path"),
                source.toString(),
                "http://" + node.endpoint())
            .redirectError(errors.toFile())
            .start();
    assertEquals(
        List.of(
            "get: grün",
            "batch: 204 refused",
            "list: made/a b 5 [made/folder/]",
            "count: 2",
            "sum: 2",
            "watch: false",
            "cluster: solo",
            "deleted: 404"),
        client.inputReader(StandardCharsets.UTF_8).lines().toList(),
        Files.readString(errors));
  }

  @Test
  void everyExampleOfKeysSucceedsInTheOrderOfThePage() {
    try (var browser = new Chromium()) {
      Page page = browser.open("http://" + node.endpoint() + "/q/swagger-ui/");
      page.setExtraHTTPHeaders(Map.of(WaitLimit.HEADER, WaitLimit.DEADLINE));
      assertEquals("Trefoil", page.title());
      Locator operations = page.locator(".opblock[id^=operations-Keys]");
      operations.first().waitFor();
      List<String> answers = operations.all().stream().map(DescriptionIT::tryOut).toList();
      operations.first().locator("textarea").scrollIntoViewIfNeeded();
      Chromium.screenshot(page, "swagger");
      assertEquals(
          List.of(
              "createValue 201",
              "putValue 204",
              "getValue 200",
              "headValue 200",
              "deleteValue 204",
              "listKeys 200",
              "watchKeys 200",
              "addToValue 200",
              "expireValue 204",
              "runBatch 200",
              "runUnorderedBatch 200",
              "runTransaction 200",
              "announce 204"),
          answers);
      assertEquals("hello", body(operations.nth(2)));
      assertTrue(body(operations.nth(5)).contains("\"ready\""));
      assertTrue(body(operations.nth(9)).contains("bonjour"));
    }
  }

  private static String tryOut(Locator operation) {
    operation.locator(".opblock-summary-control").click();
    operation.getByText("Try it out").click();
    operation.locator("button.execute").click();
    String status =
        operation.locator(".live-responses-table tbody .response-col_status").innerText();
    return operation.getAttribute("id").replaceFirst(".*-", "") + " " + status;
  }

  private static String body(Locator operation) {
    return operation.locator(".live-responses-table pre").first().innerText();
  }
}
