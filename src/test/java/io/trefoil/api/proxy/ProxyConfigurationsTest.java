package io.trefoil.api.proxy;

import static io.trefoil.api.RealNode.request;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.trefoil.Programs;
import io.trefoil.api.RealNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The configurations of docs/operations/proxies.md, each with its proxy, where that is installed.
@QuarkusTest
@TestProfile(RealNode.class)
@Tag("external")
class ProxyConfigurationsTest {

  @TempDir private Path folder;

  @BeforeEach
  void theNodeIsReady() {
    await().until(() -> request().get("/q/health/ready").statusCode() == 200);
  }

  @ParameterizedTest
  @EnumSource
  void aStoreBehindAProxyIsTheSame(RunningProxy.Kind kind) throws IOException {
    Programs.require(kind.program, kind.program().isPresent());
    try (var proxy = new RunningProxy(kind, RestAssured.port, folder)) {
      keysReachTheNodeUnchanged(proxy);
      compareAndSetWorksWithTheETagsThatTheProxySends(proxy);
      largeValuesPass(proxy);
      changesOfWatchedKeysComeAtOnce(proxy);
      theEventsOfTheClusterBeginAtOnce(proxy);
    }
  }

  private static void keysReachTheNodeUnchanged(RunningProxy proxy) {
    for (String key :
        new String[] {"a%2Fb", "a%252Fb", "a%2F%2Fb", "%C3%A9%20x", "a+b", "..%2Fc"}) {
      assertEquals(204, write(proxy, key, request().body("via " + key)), key);
      assertEquals("via " + key, request().get("/v1/kv/" + key).asString());
      assertEquals("via " + key, read(proxy, key, request()).asString());
    }
  }

  private static int write(RunningProxy proxy, String key, RequestSpecification request) {
    return fromNode(() -> request.put(proxy.url() + "/v1/kv/" + key)).statusCode();
  }

  /// A read must reach the live node at once. Only HAProxy takes a node for down if its health
  /// checks are slow, and then has none left.
  private static Response read(RunningProxy proxy, String key, RequestSpecification request) {
    String url = proxy.url() + "/v1/kv/" + key;
    return proxy.kind == RunningProxy.Kind.HAPROXY
        ? fromNode(() -> request.get(url))
        : request.get(url);
  }

  /// A proxy may not know yet which nodes are down, or take a slow one for down. Then it may answer
  /// itself, but only if nothing was done.
  private static Response fromNode(Callable<Response> request) {
    return await()
        .until(request, answer -> answer.statusCode() != 502 && answer.statusCode() != 503);
  }

  private static void compareAndSetWorksWithTheETagsThatTheProxySends(RunningProxy proxy) {
    assertEquals(204, write(proxy, "compared", request().body("first ".repeat(100))));
    String tag =
        read(proxy, "compared", request().header("Accept-Encoding", "gzip")).header("ETag");
    assertEquals(204, write(proxy, "compared", request().header("If-Match", tag).body("second")));
    assertEquals(412, write(proxy, "compared", request().header("If-Match", tag).body("third")));
    assertEquals("second", read(proxy, "compared", request()).asString());
  }

  private static void largeValuesPass(RunningProxy proxy) {
    byte[] value = new byte[900_000];
    new Random(1).nextBytes(value);
    assertEquals(204, write(proxy, "large", request().body(value)));
    assertArrayEquals(value, read(proxy, "large", request()).asByteArray());
  }

  private static void changesOfWatchedKeysComeAtOnce(RunningProxy proxy) throws IOException {
    try (HttpClient http = HttpClient.newHttpClient();
        var lines = stream(http, proxy.url() + "/v1/watch?key=watched")) {
      assertTrue(next(lines, "event:").contains("begin"));
      request().body("v").put("/v1/kv/watched");
      assertTrue(next(lines, "event:").contains("put"));
      http.shutdownNow();
    }
  }

  private static void theEventsOfTheClusterBeginAtOnce(RunningProxy proxy) throws IOException {
    try (HttpClient http = HttpClient.newHttpClient();
        var lines = stream(http, proxy.url() + "/v1/cluster/events")) {
      assertEquals(":alive", next(lines, ":"));
      http.shutdownNow();
    }
  }

  private static BufferedReader stream(HttpClient http, String url) {
    var request = HttpRequest.newBuilder(URI.create(url)).build();
    var answer =
        await()
            .until(
                () -> http.send(request, BodyHandlers.ofInputStream()), a -> a.statusCode() == 200);
    return new BufferedReader(new InputStreamReader(answer.body(), StandardCharsets.UTF_8));
  }

  private static String next(BufferedReader lines, String beginning) throws IOException {
    String line = lines.readLine();
    while (!line.startsWith(beginning)) {
      line = lines.readLine();
    }
    return line;
  }
}
