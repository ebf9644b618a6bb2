package io.trefoil.api.watch;

import static io.trefoil.api.RealNode.request;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.trefoil.api.RealNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What docs/reference/http.md says of watching, against a real node.
@QuarkusTest
@TestProfile(RealNode.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WatchTest {

  /// The position before a value was written that soon expires. Its expiry comes seconds later;
  /// meanwhile the other tests run.
  private static String beforeExpiry;

  @BeforeEach
  void theNodeIsReady() {
    await().until(() -> request().get("/q/health/ready").statusCode() == 200);
    if (beforeExpiry == null) {
      beforeExpiry = position("/v1/watch?key=short&wait=60s");
      request().header("Trefoil-TTL", "200ms").body("x").put("/v1/kv/short").then().statusCode(204);
    }
  }

  @Test
  void aClientThatPollsMissesNothing() {
    String begin = position("/v1/watch?prefix=polled/&wait=60s");
    put("polled/a", "1");
    put("polled/b", "2");
    put("other", "3");
    request().delete("/v1/kv/polled/a").then().statusCode(204);
    String next =
        await()
            .until(
                () ->
                    request()
                        .get("/v1/watch?prefix=polled/&wait=60s&values=true&since=" + begin)
                        .then()
                        .statusCode(200)
                        .body("resumed", equalTo(true))
                        .extract()
                        .jsonPath(),
                json ->
                    json.getList("changes").size() == 2
                        && json.getList("changes.event").contains("delete"))
            .getString("position");
    // A short poll gives the node little time to begin.
    await()
        .until(
            () -> request().get("/v1/watch?prefix=polled/&wait=50ms&since=" + next),
            answer -> answer.statusCode() != 503)
        .then()
        .statusCode(200)
        .body("changes", empty())
        .body("resumed", equalTo(true));
  }

  /// Otherwise a client that asks often would never get anything.
  @Test
  void aPollWithLittleTimeGetsWhatIsKnown() {
    String begin = position("/v1/watch?prefix=brief/&wait=60s");
    for (int i = 0; i < 40; i++) {
      put("brief/" + i, "v");
    }
    String encoded = begin.replace("-", "%2D");
    await()
        .until(
            () ->
                request()
                    .urlEncodingEnabled(false)
                    .get("/v1/watch?prefix=brief/&wait=1ms&values=true&since=" + encoded)
                    .jsonPath()
                    .getList("changes"),
            changes -> changes != null && changes.size() == 40);
  }

  @Test
  void aPollEndsAsSoonAsSomethingChanges() throws InterruptedException {
    String begin = position("/v1/watch?key=awaited&wait=60s");
    Thread writer = Thread.ofVirtual().start(() -> put("awaited", "here"));
    request()
        .get("/v1/watch?key=awaited&wait=60s&values=true&since=" + begin)
        .then()
        .statusCode(200)
        .body("changes", hasSize(1))
        .body("changes.event", contains("put"))
        .body("changes.value", contains("here"));
    writer.join();
  }

  @Test
  void aPollThatWouldAnswerTooManyBytesSaysWhatToDo() {
    String begin = position("/v1/watch?prefix=heavy/&wait=60s");
    String value = "x".repeat(1_000_000);
    for (int i = 0; i < 9; i++) {
      put("heavy/" + i, value);
    }
    await()
        .until(
            () -> request().get("/v1/watch?prefix=heavy/&wait=60s&since=" + begin),
            answer -> answer.jsonPath().getList("changes").size() == 9);
    request()
        .get("/v1/watch?prefix=heavy/&wait=60s&values=true&since=" + begin)
        .then()
        .statusCode(429)
        .body("detail", containsString("trefoil.limits.batch-bytes"));
  }

  @Test
  void changesComeAsEvents() throws IOException, InterruptedException {
    List<String> lines = new CopyOnWriteArrayList<>();
    try (HttpClient client = HttpClient.newHttpClient()) {
      Thread reader = follow(client, "/v1/watch?prefix=told/&values=true", "", lines);
      await().until(() -> lines.contains("data:{\"resumed\":false}"));
      put("told/a", "1");
      await().until(() -> lines.stream().anyMatch(line -> line.contains("\"told/a\"")));
      request().delete("/v1/kv/told/a").then().statusCode(204);
      await().until(() -> lines.contains("event:delete"));
      client.shutdownNow();
      reader.join();
    }
    int put = lines.indexOf("event:put");
    assertTrue(lines.get(put + 1).contains("\"value\":\"1\""), lines::toString);

    String id = lines.stream().filter(line -> line.startsWith("id:")).toList().getLast();
    put("told/b", "2");
    List<String> resumed = new CopyOnWriteArrayList<>();
    try (HttpClient client = HttpClient.newHttpClient()) {
      Thread reader = follow(client, "/v1/watch?prefix=told/", id.substring(3), resumed);
      await().until(() -> resumed.stream().anyMatch(line -> line.contains("\"told/b\"")));
      client.shutdownNow();
      reader.join();
    }
    assertTrue(resumed.contains("data:{\"resumed\":true}"), resumed::toString);
    assertFalse(resumed.contains("event:delete"), resumed::toString);
  }

  @Test
  @Tag("slow")
  void thePositionOfAQuietKeyMovesOn() throws InterruptedException {
    List<String> lines = new CopyOnWriteArrayList<>();
    try (HttpClient client = HttpClient.newHttpClient()) {
      Thread reader = follow(client, "/v1/watch?key=quiet", "", lines);
      await().until(() -> lines.contains("event:begin"));
      put("loud", "1");
      await()
          .until(
              () -> lines.stream().filter(line -> line.startsWith("id:")).distinct().count() > 1);
      client.shutdownNow();
      reader.join();
    }
    assertEquals(1, lines.stream().filter(line -> line.startsWith("event:")).count());
  }

  /// The values are more than a connection takes at once, and more than are read together.
  @Test
  void aClientThatMissedManyLargeValuesGetsThemAll() {
    String begin = position("/v1/watch?prefix=large/&wait=60s");
    String value = "x".repeat(500_000);
    for (int i = 0; i < 40; i++) {
      put("large/" + i, value);
    }
    await()
        .until(
            () -> keysOfOneWatch("/v1/watch?prefix=large/&values=true&since=" + begin, 40) == 40);
  }

  @Test
  void aStreamNamesItsCharsetAndHasNoLineEndOfUnicode() throws IOException {
    String begin = position("/v1/watch?key=unicode&wait=60s");
    request().body("Å\u2028".getBytes(StandardCharsets.UTF_8)).put("/v1/kv/unicode");
    String path = "/v1/watch?key=unicode&values=true&since=" + begin;
    var watch = URI.create("http://localhost:" + RestAssured.port + path).toURL().openConnection();

    assertEquals("text/event-stream; charset=utf-8", watch.getContentType());
    try (var text =
        new BufferedReader(new InputStreamReader(watch.getInputStream(), StandardCharsets.UTF_8))) {
      String data = text.lines().filter(line -> line.contains("\"value\"")).findFirst().get();
      assertTrue(data.contains("Å\\u2028"), data);
    }
  }

  /// How many different keys the first events of a watch have. On a busy machine this client may
  /// read too slowly, and then the watch ends early.
  private static long keysOfOneWatch(String path, int events) throws IOException {
    URL url = URI.create("http://localhost:" + RestAssured.port + path).toURL();
    URLConnection watch = url.openConnection();
    watch.setRequestProperty("Accept", "text/event-stream");
    try (var text =
        new BufferedReader(new InputStreamReader(watch.getInputStream(), StandardCharsets.UTF_8))) {
      return text.lines()
          .filter(line -> line.startsWith("data:{\"key\""))
          .limit(events)
          .map(line -> line.substring(0, 24))
          .distinct()
          .count();
    } catch (UncheckedIOException _) {
      return 0;
    }
  }

  /// The answer is small enough for the client only after it has read for a while. A busy machine
  /// may give it that time, so that several attempts may be needed.
  @Test
  @Tag("slow")
  void aClientThatDoesNotReadIsToldWhyItsWatchEnds() {
    await().until(() -> endOfUnreadWatch().contains("slow-watcher"));
  }

  private static String endOfUnreadWatch() throws IOException, InterruptedException {
    try (Socket socket = new Socket()) {
      socket.setReceiveBufferSize(16_384);
      socket.connect(new InetSocketAddress("127.0.0.1", RestAssured.port));
      String head = "GET /v1/watch?prefix=unread/&values=true HTTP/1.1\r\nHost: localhost\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      InputStream input = socket.getInputStream();
      input.readNBytes(64);
      String value = "x".repeat(1_000_000);
      for (int i = 0; i < 12; i++) {
        put("unread/" + i, value);
      }
      Thread.sleep(1_500);
      socket.setSoTimeout(2_000);
      String text = "";
      try {
        byte[] part = new byte[65_536];
        for (int size = input.read(part); size >= 0; size = input.read(part)) {
          text = (text + new String(part, 0, size, StandardCharsets.US_ASCII));
          text = text.substring(Math.max(0, text.length() - 1_000));
        }
      } catch (SocketException | SocketTimeoutException _) {
        // What came before it counts.
      }
      return text;
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void anExpiryIsTold() {
    await()
        .until(
            () ->
                request()
                    .get("/v1/watch?key=short&wait=60s&since=" + beforeExpiry)
                    .jsonPath()
                    .getList("changes.event"),
            events -> events.equals(List.of("expire")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "?key=a&prefix=b",
        "?prefix=&wait=soon",
        "?prefix=&wait=2h",
        "?prefix=&values=1",
        "?prefix=&since=nowhere",
        "?prefix=&limit=1"
      })
  void aWrongParameterIsNamed(String query) {
    request()
        .get("/v1/watch" + query)
        .then()
        .statusCode(400)
        .body("type", equalTo("urn:trefoil:problem:bad-request"));
  }

  @Test
  void aPositionOfAnotherClusterResyncs() {
    request()
        .get("/v1/watch?prefix=&wait=60s&since=1.00000000000000ff-1-17")
        .then()
        .statusCode(200)
        .body("resumed", equalTo(false))
        .body("position", containsString("-"));
    assertEquals(400, request().get("/v1/watch?key=%ff&wait=1s").statusCode());
  }

  private static void put(String key, String value) {
    request().contentType("text/plain").body(value).put("/v1/kv/" + key).then().statusCode(204);
  }

  private static String position(String path) {
    return request().get(path).then().statusCode(200).extract().path("position");
  }

  private static Thread follow(HttpClient client, String path, String id, List<String> lines) {
    URI uri = URI.create("http://localhost:" + RestAssured.port + path);
    HttpRequest.Builder watch = HttpRequest.newBuilder(uri);
    HttpRequest sent = id.isEmpty() ? watch.build() : watch.header("Last-Event-ID", id).build();
    return Thread.ofVirtual()
        .start(
            () -> {
              try (Stream<String> text = client.send(sent, BodyHandlers.ofLines()).body()) {
                text.forEach(lines::add);
              } catch (IOException | UncheckedIOException | InterruptedException _) {
                // The test has seen enough.
              }
            });
  }
}
