package io.trefoil.api.proxy;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import io.restassured.RestAssured;
import io.trefoil.Chromium;
import io.trefoil.Programs;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.SingleNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The script of docs/reference/http.md, in a page of another site, with a token, behind nginx.
class BrowserExampleIT {

  /// The hash is that of the token `guest`.
  private static final String TOKENS =
      "page writer:greetings/ 84983c60f7daadc1cb8698621f802c0d9f9a3c3c295c810748fb048115c186ec";

  private static final String SEND =
      """
      async ([method, path, headers]) => {
        headers = {Authorization: 'Bearer guest', 'Trefoil-Timeout': '60s', ...headers};
        const answer = await fetch(STORE + path, {method, headers});
        return [answer.status, answer.headers.get('ETag'), await answer.text()];
      }""";

  @TempDir private Path folder;

  @Test
  void aPageWatchesThroughARestartAndComparesAndSets() throws Exception {
    Programs.require("nginx", RunningProxy.Kind.NGINX.program().isPresent());
    try (var browser = new Chromium();
        var node =
            new SingleNode(
                Files.createDirectory(folder.resolve("node")),
                "-Dtrefoil.security.tokens=" + Files.writeString(folder.resolve("tokens"), TOKENS),
                "-Dquarkus.http.host=127.0.0.1",
                "-Dtrefoil.shutdown-delay=0s",
                "-Dquarkus.http.cors.enabled=true",
                "-Dquarkus.http.cors.origins=/http://localhost:[0-9]+/");
        var proxy = new RunningProxy(RunningProxy.Kind.NGINX, node.port(), folder)) {
      put(node, "first");
      Page page = browser.open("http://" + node.endpoint() + "/q/health/live");
      page.addScriptTag(
          new Page.AddScriptTagOptions()
              .setContent(example().replace("https://store.example", proxy.url())));
      page.evaluate("void watch('greetings/', () => 'guest', keys => window.keys = keys)");
      awaitShown(page, "first");
      put(node, "second");
      awaitShown(page, "second");
      List<Request> failed = new ArrayList<>();
      page.onRequestFailed(failed::add);
      node.process().destroyForcibly().waitFor();
      page.waitForCondition(() -> !failed.isEmpty());
      node.startAgain();
      put(node, "after the restart");
      awaitShown(page, "after the restart");
      comparesAndSets(page);
      readsWhyItIsRefused(page);
    }
  }

  private static void comparesAndSets(Page page) {
    String key = "/v1/kv/greetings/en";
    Map<String, ?> condition = Map.of("If-Match", send(page, "GET", key, Map.of()).get(1));
    assertEquals(204, send(page, "PUT", key, condition).getFirst());
    assertEquals(412, send(page, "PUT", key, condition).getFirst());
    assertEquals(204, send(page, "DELETE", key, Map.of()).getFirst());
    page.waitForFunction("keys.size === 0");
  }

  private static void readsWhyItIsRefused(Page page) {
    assertEquals(200, send(page, "GET", "/", Map.of()).getFirst());
    assertEquals(400, send(page, "GET", "/v1/kv/greetings/%ff", Map.of()).getFirst());
    assertEquals(403, send(page, "GET", "/v1/kv/other", Map.of()).getFirst());
    Object error =
        page.evaluate("watch('', () => 'wrong', () => {}).catch(error => error.message)");
    assertTrue(error.toString().contains("not in this node's file"), error::toString);
  }

  /// nginx may still try a node that is down, and then nothing is done.
  private static List<?> send(Page page, String method, String path, Map<String, ?> headers) {
    return await()
        .atMost(WaitLimit.MAX_WAIT)
        .pollInSameThread()
        .ignoreExceptions()
        .until(
            () -> (List<?>) page.evaluate(SEND, List.of(method, path, headers)),
            answer -> !answer.getFirst().equals(503));
  }

  private static void awaitShown(Page page, String value) {
    page.waitForFunction("value => window.keys?.get('greetings/en')?.value === value", value);
  }

  private static void put(SingleNode node, String value) {
    await()
        .atMost(WaitLimit.MAX_WAIT)
        .ignoreExceptions()
        .until(
            () ->
                RestAssured.given()
                        .header("Authorization", "Bearer guest")
                        .body(value)
                        .put("http://" + node.endpoint() + "/v1/kv/greetings/en")
                        .statusCode()
                    == 204);
  }

  private static String example() throws IOException {
    String document = Files.readString(Path.of("docs/reference/http.md"));
    int begin = document.indexOf("const STORE");
    return document.substring(begin, document.indexOf("```", begin));
  }
}
