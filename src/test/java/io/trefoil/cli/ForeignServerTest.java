package io.trefoil.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.trefoil.client.http.Answer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// At the address of a wrong port, another server may answer every request with 200. No command may
/// take that for a success.
class ForeignServerTest {

  private final TestConsole captured = new TestConsole();
  private HttpServer server;
  private boolean isNode;

  @TempDir private Path folder;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          if (isNode) {
            exchange.getResponseHeaders().add(Answer.COORDINATOR, "a");
          }
          exchange.sendResponseHeaders(200, 2);
          try (OutputStream body = exchange.getResponseBody()) {
            body.write("{}".getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  /// Writes may have been done, if a proxy removed the header of a node.
  @ParameterizedTest
  @CsvSource({
    "2, get k",
    "4, put k v",
    "4, delete k",
    "2, list",
    "2, list --values",
    "2, count",
    "4, load FILE --retry-timeout 0",
    "1, load FILE --verify-only --retry-timeout 0",
    "2, watch",
    "2, cluster --watch",
    "2, explain k",
    "4, decommission a",
    "4, prepare-stop a",
    "1, backup FOLDER",
    "77, lock l -- true",
  })
  void aForeignServerIsToldFromANode(int exitCode, String command) throws IOException {
    String file = Files.writeString(folder.resolve("records"), "a\tb\n").toString();
    String endpoint = "http://localhost:" + server.getAddress().getPort();
    String line =
        command
            .replace("FILE", file)
            .replace("FOLDER", folder.resolve("backup").toString())
            .replaceFirst(" |$", " -e " + endpoint + " ");

    assertEquals(exitCode, captured.run(line.strip().split(" ")), captured.err());

    String message = " answered with status 200, but not like a Trefoil node";
    assertTrue((captured.out() + captured.err()).contains(message), captured.err());
  }

  /// As a proxy that replaces bodies would send it.
  @ParameterizedTest
  @CsvSource({
    "2, keys, list",
    "2, count, count",
    "2, members, cluster",
    "2, members, ring",
    "2, stable, await-stable",
    "4, replicas, decommission a",
    "4, replicas, recommission a",
  })
  void anAnswerWithoutWhatWasAskedForIsNoSuccess(int exitCode, String field, String command) {
    isNode = true;
    String endpoint = "http://localhost:" + server.getAddress().getPort();

    assertEquals(exitCode, captured.run((command + " -e " + endpoint).split(" ")), captured.err());

    String message = " sent an answer without the field '" + field + "'";
    assertTrue(captured.err().contains(message), captured.err());
  }
}
