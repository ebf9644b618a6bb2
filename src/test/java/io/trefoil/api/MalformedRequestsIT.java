package io.trefoil.api;

import static io.restassured.RestAssured.get;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusIntegrationTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.WaitLimit;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests that the server library cannot read. In a test inside Quarkus it does not load the
/// handlers that limit them.
@QuarkusIntegrationTest
@TestProfile(MalformedRequestsIT.InMemory.class)
class MalformedRequestsIT {

  private static final String NEXT = "GET / HTTP/1.1\r\nHost: test\r\n\r\n";

  /// A node without a data directory, beside others.
  public static final class InMemory implements QuarkusTestProfile {

    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.ofEntries(
          Map.entry("trefoil.storage.engine", "memory"),
          Map.entry("trefoil.peer.port", "0"),
          Map.entry("quarkus.http.idle-timeout", "5S"));
    }
  }

  @BeforeEach
  void theNodeIsReady() {
    await().atMost(WaitLimit.MAX_WAIT).until(() -> get("/q/health/ready").statusCode() == 200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "GET /v1/kv/k HTTP/1.1\r\nHost:"})
  void aConnectionWithoutUseIsClosed(String begun) throws IOException {
    try (var client = new Socket("localhost", RestAssured.port)) {
      client.setSoTimeout((int) WaitLimit.MAX_WAIT.toMillis());
      client.getOutputStream().write(begun.getBytes(StandardCharsets.US_ASCII));
      assertEquals(-1, client.getInputStream().read());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "PUT /v1/kv/k HTTP/1.1,    Transfer-Encoding: xchunked, 400",
    "PUT /v1/kv/k HTTP/1.1,    Transfer-Encoding: identity, 400",
    "PUT /v1/kv/k HTTP/1.0,    Transfer-Encoding: chunked,  400",
    "PUT /v1/kv/k HTTP/1.1,    Content-Length: abc,         400",
    "PUT /v1/kv/k HTTP/1.1,    Content-Length: -1,          400",
    "GET /v1/kv/k HTTP/1.1,    Content-Length: 5,           400",
    "DELETE /v1/kv/k HTTP/1.1, Content-Length: 5,           400",
    "GET /v1/kv/k HTTP/1.1,    Bad Header: a,               400",
    "GET /v1/kv/k HTTP/1.1,    : a,                         400",
    "GET /v1/kv/k HTTP/3.7,    Accept: */*,                 400",
    "GARBAGE,                  Accept: */*,                 400",
    "GET /LONG HTTP/1.1,       Accept: */*,                 414",
    "GET /v1/kv/k HTTP/1.1,    A: LONG,                     431",
    "GET /v1/kv/k HTTP/1.1,    A: MANY,                     431"
  })
  void theyAreRefusedAndTheConnectionCloses(String start, String header, int status)
      throws IOException {
    String head = start + "\r\nHost: test\r\n" + header + "\r\n\r\n";
    String whole = head.replace("LONG", "x".repeat(40_000)).replace("MANY", "b\r\na:b".repeat(150));
    assertRefused(whole, status);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 60\r\nTransfer-Encoding: chunked",
        "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked"
      })
  void twoLengthsAreRefused(String headers) throws IOException {
    assertRefused("PUT /v1/kv/k HTTP/1.1\r\nHost: test\r\n" + headers + "\r\n\r\n0\r\n\r\n", 400);
  }

  /// The first has more than 32 bits, the second two numbers.
  @ParameterizedTest
  @ValueSource(strings = {"100000005", "5 6", "+5", "0x5", "-5", "zz"})
  void aMalformedChunkClosesTheConnectionAndStoresNothing(String size) throws IOException {
    try (var http = new RawHttp()) {
      http.send(
          "PUT /v1/kv/k HTTP/1.1\r\nHost: test\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nab\r\n"
              + size
              + "\r\nhello\r\n0\r\n\r\n"
              + NEXT);
      assertTrue(http.isAtEndOrReset());
    }
    RestAssured.given()
        .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
        .get("/v1/kv/k")
        .then()
        .statusCode(404);
  }

  private static void assertRefused(String request, int status) throws IOException {
    try (var http = new RawHttp()) {
      http.send(request + NEXT);
      RawHttp.Answer answer = http.receive();
      assertEquals(status, answer.status());

      assertTrue(http.isAtEndOrReset());
    }
  }

  /// Its headers are in memory until it ends.
  @Test
  void aHeadWithManyHeadersIsRefusedBeforeItEnds() throws IOException {
    try (var http = new RawHttp()) {
      http.send("GET / HTTP/1.1\r\nHost: test\r\n" + "a:b\r\n".repeat(150));
      assertEquals(431, http.receive().status());
    }
  }

  @Test
  void aRequestBeforeIsAnsweredFirst() throws IOException {
    try (var http = new RawHttp()) {
      http.send(NEXT + "GARBAGE\r\n\r\n");
      assertEquals(200, http.receive().status());
      assertEquals(400, http.receive().status());
    }
  }

  @Test
  void aConnectionDoesNotChangeToHttp2() throws IOException {
    try (var http = new RawHttp()) {
      http.send(
          "GET / HTTP/1.1\r\nHost: test\r\nConnection: Upgrade, HTTP2-Settings\r\n"
              + "Upgrade: h2c\r\nHTTP2-Settings: AAMAAABkAAQAAP__\r\n\r\n");
      assertEquals(200, http.receive().status());
    }
  }
}
