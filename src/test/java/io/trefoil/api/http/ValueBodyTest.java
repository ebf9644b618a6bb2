package io.trefoil.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.WaitLimit;
import io.trefoil.core.memory.Allowance;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Uploads that are slow, announced and never sent, or too many: the memory stays bounded, and
/// others are served.
class ValueBodyTest {

  private static final int MIB = 1 << 20;

  /// The share of one client.
  private static final int MEMORY = 4 * MIB;

  private final Vertx vertx = Vertx.vertx();
  private final Budget memory = Budget.ofBytes("uploads", new Allowance(2 * MEMORY));
  private final List<Socket> clients = new ArrayList<>();
  private HttpServer server;
  private Duration time = Duration.ofMinutes(5);

  @BeforeEach
  void listen() throws Exception {
    server =
        vertx
            .createHttpServer()
            .requestHandler(this::store)
            .listen(0, "localhost")
            .toCompletionStage()
            .toCompletableFuture()
            .get(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
  }

  @AfterEach
  void close() throws IOException {
    for (Socket client : clients) {
      client.close();
    }
    vertx.close();
  }

  /// Answers 200, or the status of the problem. The value's memory is freed after the answer.
  private void store(HttpServerRequest request) {
    Budget.Hold upload = memory.open("client");
    ValueBody.read(request, MIB, upload, time)
        .onTermination()
        .invoke(upload::close)
        .subscribe()
        .with(
            value -> request.response().end(String.valueOf(value.bytes().length)),
            failure ->
                request
                    .response()
                    .setStatusCode(((ProblemException) failure).problem().kind().status())
                    .end());
  }

  @Test
  void anAnnouncedLengthTakesNoMemory() throws IOException {
    for (int client = 0; client < 150; client++) {
      send(MIB, 10);
    }
    Awaitility.await().until(() -> memory.used() >= 150 * (16 << 10));
    assertEquals(150 * (16 << 10), memory.used());
    assertEquals("200", status(send(MIB, MIB)));
  }

  @Test
  void withoutMemoryAnUploadIsRefusedUntilOthersEnd() throws IOException {
    for (int client = 0; client < 4; client++) {
      send(MIB, MIB - 1);
    }
    Awaitility.await().until(() -> memory.used() == MEMORY);
    assertEquals("429", status(send(MIB, MIB)));
    assertEquals("200", status(send(100, 100)), "a small value of the same client");
    clients.getFirst().close();
    Awaitility.await().until(() -> memory.used() == MEMORY - MIB);
    assertEquals("200", status(send(MIB, MIB)));
  }

  @Test
  void anUploadThatTakesTooLongEnds() throws IOException {
    time = Duration.ofMillis(50);
    assertEquals("408", status(send(MIB, 10)));
    Awaitility.await().until(() -> memory.used() == 0);
  }

  private Socket send(int announced, int sent) throws IOException {
    Socket client = new Socket("localhost", server.actualPort());
    clients.add(client);
    client.setSoTimeout((int) WaitLimit.MAX_WAIT.toMillis());
    String head = "PUT / HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n".formatted(announced);
    client.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
    client.getOutputStream().write(new byte[sent]);
    client.getOutputStream().flush();
    return client;
  }

  private static String status(Socket client) throws IOException {
    byte[] line = client.getInputStream().readNBytes("HTTP/1.1 200".length());
    return new String(line, StandardCharsets.US_ASCII).substring("HTTP/1.1 ".length());
  }

  @Test
  void aLineBreakInAMediaTypeIsCalledAControlCharacter() {
    var thrown =
        assertThrows(ProblemException.class, () -> ValueBody.requireMediaType("It", "a/b\n"));
    assertEquals("It has a control character.", thrown.problem().detail());
  }
}
