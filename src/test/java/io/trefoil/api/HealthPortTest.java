package io.trefoil.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trefoil.WaitLimit;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// What the port serves is in TokensTest.
class HealthPortTest {

  @Test
  void aConnectionWithoutUseIsClosed() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      HttpServer server =
          vertx
              .createHttpServer(HealthPort.options(Duration.ofMillis(10)))
              .requestHandler(_ -> {})
              .listen(0, "127.0.0.1")
              .toCompletionStage()
              .toCompletableFuture()
              .join();
      try (var client = new Socket("127.0.0.1", server.actualPort())) {
        client.setSoTimeout((int) WaitLimit.MAX_WAIT.toMillis());
        assertEquals(-1, client.getInputStream().read());
      }
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }

  @Test
  void itSpeaksNoHttp2() {
    assertFalse(HealthPort.options(Duration.ZERO).isHttp2ClearTextEnabled());
  }
}
