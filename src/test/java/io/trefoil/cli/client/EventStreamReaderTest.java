package io.trefoil.cli.client;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.trefoil.WaitLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventStreamReaderTest {

  private static final Duration SHORT = Duration.ofMillis(200);
  private static final Duration LONG = WaitLimit.LONGEST;

  @Test
  void aNodeThatDoesNotAnswerIsAProblem() throws IOException {
    try (ServerSocket silent = new ServerSocket(0);
        var events = new EventStreamReader(List.of(), SHORT)) {
      URI endpoint = URI.create("http://localhost:" + silent.getLocalPort());
      // On a busy machine the time may end before there is a connection.
      await()
          .untilAsserted(
              () -> {
                RequestProblem problem = events.follow(endpoint, "/", (_, _) -> true).orElseThrow();
                assertEquals(endpoint + " did not answer in time", problem.sentence());
              });
    }
  }

  @Test
  void aStreamWithoutAnyMoreLinesEnds() throws IOException {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add(Answer.COORDINATOR, "a");
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write("data: 1\n".getBytes(StandardCharsets.UTF_8));
          exchange.getResponseBody().flush();
        });
    node.start();
    try (var events = new EventStreamReader(List.of(), LONG, SHORT)) {
      URI endpoint = URI.create("http://localhost:" + node.getAddress().getPort());
      List<String> seen = new ArrayList<>();
      // On a busy machine the stream may end before its line is read.
      await()
          .until(
              () -> {
                var problem = events.follow(endpoint, "/", (_, data) -> seen.add(data));
                assertEquals(Optional.empty(), problem);
                return !seen.isEmpty();
              });
      assertEquals(List.of("1"), seen);
    } finally {
      node.stop(0);
    }
  }
}
