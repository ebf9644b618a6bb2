package io.trefoil.processes;

import static org.hamcrest.Matchers.equalTo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.SingleNode;
import java.io.IOException;
import java.io.Writer;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node while it opens its store. The file `format` is a named pipe here, so opening lasts until
/// the test writes into it.
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StartIT {

  private static final String FORMAT = "trefoil 9\n";
  private static final String NO_DELAY = "-Dtrefoil.shutdown-delay=0s";
  private static final String NOT_READY = "urn:trefoil:problem:not-ready";
  private static final int ENDED_BY_SIGTERM = 143;

  @TempDir private Path folder;
  private Path format;

  @BeforeEach
  void makePipe() throws Exception {
    format = Files.createDirectory(folder.resolve("data")).resolve("format");
    assertEquals(0, new ProcessBuilder("mkfifo", format.toString()).start().waitFor());
  }

  @Test
  void itIsLiveButHasNotStarted() throws IOException {
    try (SingleNode node = new SingleNode(folder, NO_DELAY)) {
      try (Writer pipe = awaitOpening()) {
        get(node, "/q/health/live").statusCode(200);
        get(node, "/q/health/started").statusCode(503);
        get(node, "/q/health/ready").statusCode(503);
        get(node, "/q/metrics").statusCode(200);
        get(node, "/v1/cluster").statusCode(503).body("type", equalTo(NOT_READY));
        get(node, "/v1/kv").statusCode(503).body("type", equalTo(NOT_READY));
        RestAssured.given()
            .body("value")
            .put("http://" + node.endpoint() + "/v1/kv/key")
            .then()
            .statusCode(503)
            .header("Trefoil-Coordinator", "solo")
            .body("outcome", equalTo("none"));
        pipe.write(FORMAT);
      }

      node.awaitReady();
      get(node, "/q/health/started").statusCode(200);
      get(node, "/v1/kv/key").statusCode(404);
    }
  }

  @Test
  void anUnusableDirectoryEndsItWithOneMessage() throws IOException {
    try (SingleNode node = new SingleNode(folder, NO_DELAY)) {
      try (Writer pipe = awaitOpening()) {
        pipe.write("other");
      }

      assertEquals(1, exitCode(node));
      String said = Files.readString(folder.resolve("err"));
      assertEquals(1, said.lines().count(), said);
      assertTrue(said.contains("has a damaged format file, which reads 'other'"), said);
      assertNoStackTrace();
    }
  }

  @Test
  void aShutdownWaitsForTheStoreAndEndsCleanly() throws IOException {
    try (SingleNode node = new SingleNode(folder, NO_DELAY)) {
      try (Writer pipe = awaitOpening()) {
        node.process().destroy();
        pipe.write(FORMAT);
      }

      assertEquals(ENDED_BY_SIGTERM, exitCode(node));
      assertTrue(Files.exists(folder.resolve("data/store/CURRENT")));
      assertEquals("", Files.readString(folder.resolve("err")));
      assertNoStackTrace();
    }
  }

  @Test
  void idleConnectionsAreClosedWhileTheNodeStillServes() throws IOException {
    Files.delete(format);
    try (SingleNode node = new SingleNode(folder, "-Dtrefoil.shutdown-delay=20s")) {
      node.awaitReady();
      URI key = URI.create("http://" + node.endpoint() + "/v1/kv/k");
      assertEquals(404, RestAssured.get(key).statusCode());
      try (var idle = new Socket(key.getHost(), key.getPort())) {
        idle.getOutputStream()
            .write(
                "GET /v1/kv/k HTTP/1.1\r\nHost: localhost\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
        assertEquals('H', idle.getInputStream().read());
        node.process().destroy();
        idle.getInputStream().readAllBytes();
      }
      assertEquals(404, RestAssured.get(key).statusCode());
    }
  }

  /// Quarkus by itself would serve 40. So this fails if Netty no longer loads `ConnectionGuard`.
  @Test
  void oneAddressGetsOnlyHalfOfTheConnections() throws IOException {
    Files.delete(format);
    List<Socket> open = new ArrayList<>();
    try (SingleNode node = new SingleNode(folder, "-Dquarkus.http.limits.max-connections=40")) {
      node.awaitReady();
      URI address = URI.create("http://" + node.endpoint());
      int served = 0;
      while (open.size() < 30) {
        open.add(new Socket(address.getHost(), address.getPort()));
        served += isServed(open.getLast()) ? 1 : 0;
      }
      assertTrue(served > 0 && served <= 20, served + " connections were served");
    } finally {
      for (Socket each : open) {
        each.close();
      }
    }
  }

  private static boolean isServed(Socket socket) throws IOException {
    try {
      String request = "GET /v1/kv/k HTTP/1.1\r\nHost: localhost\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return socket.getInputStream().read() == 'H';
    } catch (SocketException _) {
      return false;
    }
  }

  @Test
  void theChartsHookCanSkipTheShutdownDelay() throws Exception {
    Files.delete(format);
    Path skip = folder.resolve("skip");
    String shell = "SKIP_SHUTDOWN_DELAY_FILE='%s' exec \"$@\"".formatted(skip);
    SingleNode.Program program =
        arguments ->
            Packaged.startIn(shell, folder.resolve("out"), folder.resolve("err"), arguments);
    try (SingleNode node = new SingleNode(folder, program, "-Dtrefoil.shutdown-delay=60s")) {
      node.awaitReady();
      Files.writeString(skip, "yes");
      node.process().destroy();
      assertTrue(node.process().waitFor(59, TimeUnit.SECONDS));
    }
  }

  /// Returns when the node has begun to read the pipe. It goes on when the writer is closed.
  private Writer awaitOpening() throws IOException {
    return Files.newBufferedWriter(format);
  }

  private void assertNoStackTrace() throws IOException {
    String log = Files.readString(folder.resolve("out"));
    assertFalse(log.contains("\tat "), log);
  }

  private static int exitCode(SingleNode node) {
    Awaitility.await().atMost(WaitLimit.MAX_WAIT).until(() -> !node.process().isAlive());
    return node.process().exitValue();
  }

  private static ValidatableResponse get(SingleNode node, String path) {
    return RestAssured.get("http://" + node.endpoint() + path).then();
  }
}
