package io.trefoil.processes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restassured.RestAssured;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.Packaged;
import io.trefoil.processes.cluster.SingleNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The log of a packaged node on its standard output: as text, as JSON, and when nobody reads it.
@Timeout(900)
class NodeLogIT {

  private static final String IN_MEMORY = "-Dtrefoil.storage.engine=memory";

  @TempDir private Path folder;

  @Test
  void everyLineIsADocumentTheOperationsToo() throws Exception {
    List<String> lines =
        serve(IN_MEMORY, "-Dtrefoil.log.json=true", "-Dtrefoil.operations-log=true");
    for (String line : lines) {
      JsonNode json = new ObjectMapper().readTree(line);
      assertTrue(json.isObject(), line);
      for (String field : List.of("timestamp", "level", "loggerName", "message")) {
        assertTrue(json.hasNonNull(field), () -> field + " in " + line);
      }
    }
    assertTrue(
        lines.stream().anyMatch(line -> line.contains("io.trefoil.operations")), lines::toString);
    assertTrue(lines.stream().anyMatch(line -> line.contains("ready")), lines::toString);
    assertEquals("", Files.readString(folder.resolve("err")));
  }

  @Test
  void withoutItNoLineIsAndNothingIsWarnedOf() throws Exception {
    // On a busy machine Vert.x would warn of a slow event loop.
    String slowLoop = "-Dquarkus.vertx.max-event-loop-execute-time=" + WaitLimit.MAX_WAIT;
    List<String> lines = serve(IN_MEMORY, "-Dquarkus.log.level=INFO", slowLoop);
    List<String> odd = lines.stream().filter(l -> l.startsWith("{") || l.contains("WARN")).toList();
    assertEquals(List.of(), odd);
  }

  @Test
  void aNodeThatMayOpenFewFilesSaysSo() throws Exception {
    SingleNode.Program limited =
        arguments ->
            Packaged.startIn(
                "ulimit -n 1024; exec \"$@\"",
                folder.resolve("out"),
                folder.resolve("err"),
                arguments);
    try (SingleNode node = new SingleNode(folder, limited, IN_MEMORY)) {
      node.awaitReady();
      String scrape = RestAssured.get("http://" + node.endpoint() + "/q/metrics").asString();
      assertTrue(scrape.contains("trefoil_connections_limit 384.0"), scrape);
    }
    String log = Files.readString(folder.resolve("out"));
    assertTrue(log.contains("This process may open only 1024 files and sockets: 384 are for"), log);
  }

  /// Its standard output is a pipe that holds 64 KiB. Each request writes some 600 bytes.
  @Test
  void aLogThatNobodyReadsStopsNeitherClientsNorTheEnd() throws Exception {
    try (SingleNode node =
            new SingleNode(
                folder,
                arguments -> Packaged.startUnread(folder.resolve("err"), arguments),
                IN_MEMORY,
                "-Dtrefoil.operations-log=true",
                "-Dquarkus.http.access-log.enabled=true");
        HttpClient http = HttpClient.newHttpClient()) {
      node.awaitReady();
      URI key = URI.create("http://" + node.endpoint() + "/v1/kv/key");
      for (int i = 0; i < 1_000; i++) {
        var write =
            HttpRequest.newBuilder(key)
                .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
                .PUT(BodyPublishers.ofString("" + i))
                .build();
        assertEquals(204, http.send(write, BodyHandlers.discarding()).statusCode());
      }
      assertTrue(node.process().getInputStream().available() > 60_000, "the pipe is full");
    }
  }

  private List<String> serve(String... settings) throws IOException {
    try (SingleNode node = new SingleNode(folder, settings)) {
      node.awaitReady();
    }
    return Files.readAllLines(folder.resolve("out"));
  }

  @Test
  void ordersAreLoggedWhenNothingElseIs() throws IOException {
    try (var node =
        new SingleNode(folder, "-Dquarkus.log.level=OFF", "-Dquarkus.log.console.level=WARN")) {
      node.awaitReady();
      RestAssured.given()
          .urlEncodingEnabled(false)
          .post("http://" + node.endpoint() + "/v1/cluster/members/nobody:decommission");
      Awaitility.await()
          .until(
              () ->
                  Files.readString(folder.resolve("out"))
                      .contains("decommission nobody. Outcome: refused"));
    }
  }
}
