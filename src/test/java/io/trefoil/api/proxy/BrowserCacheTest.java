package io.trefoil.api.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.Programs;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A page in Chromium reads a key twice, and another client writes it in between. A browser guesses
/// from Last-Modified how long it may use an answer again; the values here are a month old.
@QuarkusTest
@TestProfile(AllowedSitesTest.WithCors.class)
class BrowserCacheTest extends ApiTest {

  private static final Path CHROMIUM = Path.of("/usr/bin/chromium");

  private static final String PAGE =
      """
      <script>
      const read = async () => (await fetch('NODE/v1/kv/k')).text();
      (async () => {
        const first = await read();
        await fetch('/write');
        const second = await read();
        await fetch('/seen?' + first + '-' + second);
      })().catch(failure => fetch('/seen?' + failure));
      </script>
      """;

  private final Vertx vertx = Vertx.vertx();
  private final CompletableFuture<String> seen = new CompletableFuture<>();

  @TempDir Path folder;

  @Test
  void aBrowserReadsTheNewValue() throws Exception {
    Programs.require(CHROMIUM.toString(), Files.isExecutable(CHROMIUM));
    put("k", "old");
    HttpServer site = startSite();
    Process browser = open("http://127.0.0.1:" + site.actualPort() + "/");
    try {
      assertEquals("old-new", seen.get(WaitLimit.LONGEST.toSeconds(), TimeUnit.SECONDS));
    } finally {
      List<ProcessHandle> processes = new ArrayList<>(browser.descendants().toList());
      processes.add(browser.toHandle());
      processes.forEach(ProcessHandle::destroyForcibly);
      processes.forEach(process -> process.onExit().join());
      vertx.close();
    }
  }

  private HttpServer startSite() throws Exception {
    return vertx
        .createHttpServer()
        .requestHandler(this::answer)
        .listen(0, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .get(WaitLimit.LONGEST.toSeconds(), TimeUnit.SECONDS);
  }

  private void answer(HttpServerRequest request) {
    switch (request.path()) {
      case "/" -> {
        request.response().putHeader("Content-Type", "text/html");
        request.response().end(PAGE.replace("NODE", "http://127.0.0.1:" + RestAssured.port));
      }
      case "/write" ->
          vertx.executeBlocking(() -> put("k", "new")).onComplete(_ -> request.response().end());
      case "/seen" -> {
        seen.complete(request.query());
        request.response().end();
      }
      default -> request.response().setStatusCode(404).end();
    }
  }

  private Process open(String page) throws IOException {
    List<String> command =
        List.of(
            CHROMIUM.toString(),
            "--headless",
            "--no-sandbox",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--user-data-dir=" + folder.resolve("profile"),
            page);
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile())
        .start();
  }
}
