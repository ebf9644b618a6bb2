package io.trefoil.api.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.restassured.RestAssured;
import io.smallrye.jwt.build.Jwt;
import io.trefoil.Ports;
import io.trefoil.WaitLimit;
import io.trefoil.processes.cluster.SingleNode;
import io.trefoil.resp.RawResp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node with an identity provider that changes its key, and that confirms tokens of any audience.
class ProviderKeysIT {

  @TempDir private Path folder;

  private final Map<String, KeyPair> keys = new HashMap<>();
  private final Map<String, String> pages = new ConcurrentHashMap<>();
  private final int respPort = Ports.free(1, 1);
  private HttpServer provider;
  private String issuer;
  private volatile Duration answerDelay = Duration.ZERO;

  @BeforeEach
  void startProvider() throws Exception {
    for (String name : List.of("old", "new")) {
      keys.put(name, KeyPairGenerator.getInstance("RSA").generateKeyPair());
    }
    provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    provider.createContext(
        "/",
        exchange -> {
          try (exchange) {
            LockSupport.parkNanos(answerDelay.toNanos());
            byte[] page =
                pages.get(exchange.getRequestURI().getPath()).getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, page.length);
            exchange.getResponseBody().write(page);
          }
        });
    provider.start();
    issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
    pages.put(
        "/.well-known/openid-configuration",
        """
        {"issuer": "%1$s", "jwks_uri": "%1$s/keys", "introspection_endpoint": "%1$s/confirm"}"""
            .formatted(issuer));
    publish("old");
  }

  @AfterEach
  void stopProvider() {
    provider.stop(0);
  }

  /// Quarkus alone would keep the old key for ever, and refuse the new one for ten minutes.
  @Test
  void aWithdrawnKeyEndsOnOpenConnectionsTooAndTheNewOneCounts() throws Exception {
    try (var node = start()) {
      awaitStatus(404, node, token("old", "trefoil-reader"));
      assertEquals(403, status(node, token("old", "operator")));
      assertEquals(401, status(node, token("new", "trefoil-reader")));
      try (var open = new RawResp(respPort)) {
        open.expect("AUTH " + token("old", "trefoil-reader"), "+OK");

        publish("new");

        Awaitility.await().until(() -> open.ask("GET k").startsWith("-NOAUTH"));
        Awaitility.await()
            .until(
                () -> open.ask("AUTH " + token("old", "trefoil-reader")).startsWith("-WRONGPASS"));
      }
      assertEquals(401, status(node, token("old", "trefoil-reader")));
      awaitStatus(404, node, token("new", "trefoil-reader"));
    }
  }

  @Test
  void aTokenThatTheProviderConfirmsNeedsTheAudienceToo() throws Exception {
    String answer = "{\"active\": true, \"sub\": \"a\", \"scope\": \"trefoil-reader\"%s}";
    pages.put("/confirm", answer.formatted(", \"aud\": [\"payroll\", \"trefoil\"]"));
    try (var node = start("-Dquarkus.oidc.client-id=node", "-Dquarkus.oidc.credentials.secret=s")) {
      awaitStatus(404, node, "opaque");
      for (String other : List.of(", \"aud\": \"payroll\"", "")) {
        pages.put("/confirm", answer.formatted(other));
        assertEquals(401, status(node, "opaque"));
        assertEquals(401, status(node, token("new", "trefoil-reader")));
      }
    }
  }

  @Test
  void clientsThatBringANewKeyTogetherAllSucceed() throws Exception {
    try (var node = start();
        var clients = Executors.newCachedThreadPool()) {
      awaitStatus(404, node, token("old", "trefoil-reader"));
      String token = token("new", "trefoil-reader");
      answerDelay = Duration.ofMillis(500);
      publish("new");
      Callable<Integer> client = () -> status(node, token);
      for (var answer : clients.invokeAll(Collections.nCopies(8, client))) {
        assertEquals(404, answer.get());
      }
    }
  }

  private SingleNode start(String... more) throws IOException {
    Stream<String> settings =
        Stream.of(
            "--resp-port=" + respPort,
            "-Dquarkus.http.host=127.0.0.1",
            "-Dtrefoil.security.role-prefix=trefoil-",
            "-Dquarkus.oidc.tenant-enabled=true",
            "-Dquarkus.oidc.token.audience=trefoil",
            "-Dquarkus.oidc.auth-server-url=" + issuer);
    return new SingleNode(folder, Stream.concat(settings, Stream.of(more)).toArray(String[]::new));
  }

  private void publish(String name) throws Exception {
    JsonWebKey key = PublicJsonWebKey.Factory.newPublicJwk(keys.get(name).getPublic());
    key.setKeyId(name);
    pages.put("/keys", new JsonWebKeySet(key).toJson());
  }

  private String token(String key, String role) {
    return Jwt.audience("trefoil")
        .issuer(issuer)
        .upn("shop")
        .groups(role)
        .expiresIn(Duration.ofHours(1))
        .jws()
        .keyId(key)
        .sign(keys.get(key).getPrivate());
  }

  private static void awaitStatus(int status, SingleNode node, String token) {
    Awaitility.await()
        .ignoreExceptions()
        .until(() -> !node.process().isAlive() || status(node, token) == status);
    assertTrue(node.process().isAlive(), "the node did not start");
  }

  private static int status(SingleNode node, String token) {
    return RestAssured.given()
        .header("Authorization", "Bearer " + token)
        .header(WaitLimit.HEADER, WaitLimit.DEADLINE)
        .get("http://" + node.endpoint() + "/v1/kv/k")
        .statusCode();
  }
}
