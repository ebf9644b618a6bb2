package io.trefoil.api;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ArrivalTimesTest {

  private final Vertx vertx = Vertx.vertx();
  private final CompletableFuture<Long> firstAnswered = new CompletableFuture<>();
  private final CompletableFuture<Long> secondRead = new CompletableFuture<>();

  @AfterEach
  void close() {
    vertx.close();
  }

  @Test
  void aPipelinedRequestHasTheTimeAtWhichItWasRead() throws IOException {
    int port =
        vertx
            .createHttpServer(new HttpServerOptions().setHttp2ClearTextEnabled(false))
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .join()
            .actualPort();
    String both = "GET /1 HTTP/1.1\r\nHost: a\r\n\r\nGET /2 HTTP/1.1\r\nHost: a\r\n\r\n";

    try (var client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      client.getOutputStream().write(both.getBytes(StandardCharsets.US_ASCII));
      assertTrue(secondRead.join() - firstAnswered.join() < 0);
    }
  }

  private void answer(HttpServerRequest request) {
    long readNanos = ArrivalTimes.of(request);
    if (request.path().equals("/2")) {
      secondRead.complete(readNanos);
      return;
    }
    vertx.setTimer(
        1,
        _ -> {
          firstAnswered.complete(System.nanoTime());
          request.response().end();
        });
  }
}
