package io.trefoil.api.access;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trefoil.WaitLimit;
import io.trefoil.service.Budget;
import io.trefoil.service.problem.ProblemException;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CallersTest {

  private final Budget limit = Budget.ofCount("watches", 4);

  /// The end of a closed answer is told to nobody: the request would count for ever.
  @Test
  void aClientThatBrokeOffIsNotCounted() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      var request = new CompletableFuture<RoutingContext>();
      Router router = Router.router(vertx);
      router.route().handler(request::complete);
      HttpServer server = vertx.createHttpServer().requestHandler(router);
      server.listen(0, "localhost").toCompletionStage().toCompletableFuture().join();
      RoutingContext http;
      try (var client = new Socket("localhost", server.actualPort())) {
        client.getOutputStream().write("GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(US_ASCII));
        http = request.get(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
      }
      await().atMost(WaitLimit.MAX_WAIT).until(http.response()::closed);
      assertThrows(ProblemException.class, () -> Callers.count(http, limit));
      assertEquals(0, limit.used());
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().join();
    }
  }
}
