package io.trefoil.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.service.Budget;
import io.trefoil.service.ClientMemory;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.net.PemKeyCertOptions;
import jakarta.inject.Inject;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The same interface over HTTP/2, where all requests share one connection. It needs TLS.
@QuarkusTest
@TestProfile(TlsTest.WithTls.class)
class Http2Test extends ApiTest {

  private static final int MAX = 1 << 20;

  @Inject Vertx vertx;
  @Inject ClientMemory memory;

  private HttpClient client;

  @BeforeEach
  void connect() {
    var options =
        new HttpClientOptions()
            .setDefaultPort(TlsTest.port())
            .setDefaultHost("localhost")
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setSsl(true)
            .setUseAlpn(true)
            .setTrustAll(true)
            .setKeyCertOptions(
                new PemKeyCertOptions()
                    .setCertPath(TlsTest.CERTIFICATE.toString())
                    .setKeyPath(TlsTest.KEY.toString()));
    client = vertx.createHttpClient(options, new PoolOptions().setHttp2MaxSize(1));
  }

  @AfterEach
  void disconnect() throws Exception {
    client
        .close()
        .toCompletionStage()
        .toCompletableFuture()
        .get(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
  }

  @Test
  void aValueRoundTrips() throws Exception {
    Buffer value = Buffer.buffer(new byte[MAX]);
    assertEquals(204, exchange(HttpMethod.PUT, "/v1/kv/k", value).statusCode());
    HttpClientResponse back = exchange(HttpMethod.GET, "/v1/kv/k", Buffer.buffer());
    assertEquals(200, back.statusCode());
    assertEquals(HttpVersion.HTTP_2, back.version());
    assertEquals(String.valueOf(MAX), back.getHeader("Content-Length"));
  }

  @Test
  void aRefusalIsAProblem() throws Exception {
    Buffer value = Buffer.buffer("v");
    HttpClientResponse answer = exchange(HttpMethod.PUT, "/v1/kv/%zz", value);
    assertEquals(400, answer.statusCode());
    assertEquals("application/problem+json", answer.getHeader("Content-Type"));
    assertEquals("node-a", answer.getHeader("Trefoil-Coordinator"));
  }

  @Test
  void aHeadRequestGetsTheHeadersOfAGetAndNoBody() throws Exception {
    for (String target : new String[] {"/v1/kv/none", "/v1/kv", "/q/health/live"}) {
      HttpClientResponse full = exchange(HttpMethod.GET, target, Buffer.buffer());
      HttpClientResponse head = exchange(HttpMethod.HEAD, target, Buffer.buffer());
      assertEquals(full.statusCode(), head.statusCode());
      assertEquals(full.getHeader("Content-Type"), head.getHeader("Content-Type"));
    }
  }

  @Test
  void anOpenRequestTakesMemoryOfItsClient() throws Exception {
    exchange(HttpMethod.GET, "/v1/kv/k", Buffer.buffer());
    Budget budget = memory.connections();
    try (Budget.Hold own = budget.open("127.0.0.1")) {
      assertTrue(own.count(budget.capacity() - budget.used()));
      assertEquals(429, exchange(HttpMethod.GET, "/v1/kv/k", Buffer.buffer()).statusCode());
    }
    assertEquals(204, exchange(HttpMethod.PUT, "/v1/kv/k", Buffer.buffer("v")).statusCode());
  }

  private HttpClientResponse exchange(HttpMethod method, String target, Buffer body)
      throws Exception {
    Future<HttpClientResponse> answer =
        client
            .request(method, target)
            .compose(
                request -> {
                  request.putHeader("Content-Length", String.valueOf(body.length()));
                  request.end(body);
                  return request.response();
                })
            .compose(response -> response.body().map(response));
    return answer
        .toCompletionStage()
        .toCompletableFuture()
        .get(WaitLimit.MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
  }
}
