package io.trefoil.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HeadAnswerTest {

  /// Quarkus REST passes none.
  @Test
  void itEndsWithoutAHandler() {
    var ends = new AtomicInteger();
    var response =
        (HttpServerResponse)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {HttpServerResponse.class},
                (_, method, _) ->
                    method.getName().equals("end")
                        ? Future.succeededFuture(ends.incrementAndGet())
                        : 304);
    var answer = new HeadAnswer(response);

    answer.write(Buffer.buffer("a"), null);
    answer.end(Buffer.buffer("b"), null);

    assertEquals(1, ends.get());
  }
}
