package io.trefoil.api.access;

import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.matchesPattern;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.restassured.RestAssured;
import io.restassured.specification.RequestSpecification;
import io.smallrye.jwt.build.Jwt;
import io.smallrye.jwt.build.JwtClaimsBuilder;
import io.trefoil.WaitLimit;
import io.trefoil.api.ApiTest;
import io.trefoil.api.FakeNode;
import io.trefoil.api.access.ClientProtocol.Action;
import io.trefoil.api.description.ExampleViews;
import io.trefoil.resp.RawResp;
import io.trefoil.runtime.FakeFacade;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/// A node that takes the tokens (JWT) of an identity provider, by the provider's public key.
@QuarkusTest
@TestProfile(IdentityProviderTest.WithProvider.class)
class IdentityProviderTest extends ApiTest {

  /// The provider's private key. Quarkus loads the profile apart from the test.
  private static final Path KEY = Path.of("target/test-nodes/provider.key");

  private static KeyPair newKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static int status(String method, String path, String token) {
    return with(token).request(method, path).statusCode();
  }

  private static RequestSpecification with(String token) {
    return request().header("Authorization", "Bearer " + token);
  }

  private static PrivateKey privateKey() throws IOException, GeneralSecurityException {
    var key = new PKCS8EncodedKeySpec(Files.readAllBytes(KEY));
    return KeyFactory.getInstance("RSA").generatePrivate(key);
  }

  private static String token(Duration life, String... roles) throws Exception {
    return token(privateKey(), life, roles);
  }

  private static String token(PrivateKey signer, Duration life, String... roles) {
    return claims()
        .upn("shop")
        .groups(Set.of(roles))
        .expiresAt(Instant.now().plus(life))
        .sign(signer);
  }

  @Test
  void theTokensOfAFileCountBesideThem() {
    node.show(ExampleViews.CLUSTER);
    assertStatus(200, "GET", "/v1/cluster", "guest");
    assertStatus(403, "PUT", "/v1/kv/k", "guest");
  }

  @Test
  void theRolesOfATokenCountAsInTheTokenFile() throws Exception {
    String shop = token(Duration.ofHours(1), "writer:orders/", "cook");
    assertStatus(204, "PUT", "/v1/kv/orders/1", shop);
    assertStatus(403, "PUT", "/v1/kv/k", shop);
    assertStatus(200, "GET", "/v1/kv?prefix=orders/&delimiter=/", shop);
    assertStatus(403, "GET", "/v1/kv?delimiter=/", shop);
    assertStatus(403, "POST", "/v1/cluster/members/node-b:decommission", shop);
    assertStatus(403, "GET", "/v1/kv/k", token(Duration.ofHours(1), "cook"));
  }

  @Test
  void bothProtocolsTakeTheSameTokens() throws Exception {
    String shop = token(Duration.ofHours(1), "writer:orders/");
    ClientProtocol.assertBoth("served", shop, Action.WRITE, "orders/1");
    ClientProtocol.assertBoth("403", shop, Action.WRITE, "k");
    ClientProtocol.assertBoth("served", "guest", Action.READ, "k");
    Map<String, String> refused =
        Map.of(
            "it has expired", token(Duration.ofHours(-1), "writer"),
            "its signature", token(newKeys().getPrivate(), Duration.ofHours(1), "writer"),
            "its audience", claims().upn("shop").audience("other").sign(privateKey()),
            "this node does not know it", "opaque");
    for (var each : refused.entrySet()) {
      ClientProtocol.assertBoth(
          "401 The token is not valid: " + each.getKey(), each.getValue(), Action.READ, "k");
    }
  }

  @Test
  void aTokenExpiresOnAnOpenConnection() throws Exception {
    try (var client = new RawResp(ClientProtocol.respPort())) {
      var eventually = Awaitility.await().atMost(WaitLimit.MAX_WAIT);
      eventually.until(
          () ->
              client
                  .ask("AUTH " + token(Duration.ofSeconds(2), "reader") + "; GET k")
                  .equals("+OK; nil"));
      eventually.untilAsserted(() -> client.expect("GET k", "-NOAUTH *it has expired*"));
      client.expect("AUTH " + token(Duration.ofHours(1), "reader") + "; GET k", "+OK; nil");
    }
  }

  @Test
  void aClientLearnsItsRolesAndTheEndOfItsToken() throws Exception {
    String end = "2100-01-01T00:00:00Z";
    String shop =
        claims()
            .upn("shop")
            .groups(Set.of("writer:a%20b/", "cook"))
            .expiresAt(Instant.parse(end))
            .sign(privateKey());
    assertEquals(
        Map.of(
            "name",
            "shop",
            "tokensRequired",
            true,
            "grants",
            List.of(Map.of("role", "writer", "prefix", "a b/")),
            "expires",
            end),
        with(shop).get("/v1/whoami").jsonPath().getMap(""));
    assertStatus(401, "GET", "/v1/whoami", "no-token");
  }

  @Test
  void eachCauseOfARefusalIsNamed() throws Exception {
    assertRefused("has expired", token(Duration.ofHours(-1), "reader"));
    assertRefused("signature", token(newKeys().getPrivate(), Duration.ofHours(1), "reader"));
    assertRefused("not a JWT", "no-token");
    for (String malformed : List.of("a.b.c", "..", "e30..", "e30.e30.", "W10.W10.a", "....")) {
      assertRefused("JWT|signature|algorithm", malformed);
    }
    assertRefused("its type", claims().claim("typ", "Refresh").sign(privateKey()));
    assertRefused("its audience", claims().audience("other").sign(privateKey()));
    assertRefused("no audience", claims().remove("aud").sign(privateKey()));
    assertRefused("its issuer", claims().issuer("other").sign(privateKey()));
    assertRefused("required-claims", claims().claim("team", "other").sign(privateKey()));
    assertRefused("algorithm", claims().signWithSecret("s".repeat(32)));
    Instant later = Instant.now().plus(Duration.ofHours(1));
    assertRefused(
        "not begun",
        claims().claim("nbf", later.getEpochSecond()).expiresAt(later).sign(privateKey()));
    request()
        .header("Authorization", "Basic YTpi")
        .get("/v1/kv/k")
        .then()
        .body("detail", containsString("the form 'Bearer TOKEN'"));
    assertProblem(request().get("/v1/kv/k").then(), 401, "unauthenticated", "none");
  }

  private static JwtClaimsBuilder claims() {
    return Jwt.audience("trefoil").issuer("provider").claim("team", "shop");
  }

  private static void assertRefused(String cause, String token) {
    assertProblem(with(token).get("/v1/kv/k").then(), 401, "unauthenticated", "none")
        .header("WWW-Authenticate", "Bearer")
        .body("detail", matchesPattern(".*(" + cause + ").*"));
  }

  @Test
  void aTokenNeedNotNameItsClient() throws Exception {
    String reader =
        claims()
            .groups("reader")
            .expiresAt(Instant.now().plus(Duration.ofHours(1)))
            .sign(privateKey());
    assertStatus(404, "GET", "/v1/kv/k", reader);
    assertStatus(403, "PUT", "/v1/kv/k", reader);
  }

  /// A busy machine may be too slow for the brief token at first.
  @Test
  void aWatchLastsAsLongAsItsToken() throws Exception {
    HttpClient http = HttpClient.newHttpClient();
    try {
      var lasting = http.sendAsync(watch(Duration.ofHours(1)), BodyHandlers.ofString());
      String brief =
          await()
              .atMost(WaitLimit.MAX_WAIT)
              .until(
                  () -> http.send(watch(Duration.ofSeconds(3)), BodyHandlers.ofString()),
                  answer -> answer.statusCode() == 200)
              .body();
      assertTrue(brief.contains("no longer has the rights"), brief);
      assertFalse(lasting.isDone());
    } finally {
      http.shutdownNow();
    }
  }

  private static HttpRequest watch(Duration life) throws Exception {
    return HttpRequest.newBuilder(
            URI.create("http://localhost:" + RestAssured.port + "/v1/watch?prefix="))
        .header("Authorization", "Bearer " + token(life, "reader"))
        .build();
  }

  private static void assertStatus(int expected, String method, String path, String token) {
    assertEquals(expected, status(method, path, token), path);
  }

  /// A fake node with the provider's key.
  public static final class WithProvider implements QuarkusTestProfile {

    @Override
    public Map<String, String> getConfigOverrides() {
      Map<String, String> settings = new HashMap<>(new FakeNode().getConfigOverrides());
      settings.put("trefoil.security.tokens", "src/test/resources/guest.tokens");
      settings.put("quarkus.oidc.tenant-enabled", "true");
      settings.put("trefoil.security.role-prefix", "");
      settings.put("quarkus.oidc.token.audience", "trefoil");
      settings.put("quarkus.oidc.token.issuer", "provider");
      settings.put("quarkus.oidc.token.required-claims.team", "shop");
      settings.put(
          "quarkus.oidc.public-key", Base64.getEncoder().encodeToString(publicKey().getEncoded()));
      settings.put("trefoil.resp.port", "0");
      return settings;
    }

    /// Quarkus asks for the settings more than once.
    private static PublicKey publicKey() {
      try {
        if (Files.notExists(KEY)) {
          Files.createDirectories(KEY.getParent());
          Files.write(KEY, newKeys().getPrivate().getEncoded());
        }
        var key = (RSAPrivateCrtKey) privateKey();
        var numbers = new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent());
        return KeyFactory.getInstance("RSA").generatePublic(numbers);
      } catch (IOException | GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public Set<Class<?>> getEnabledAlternatives() {
      return Set.of(FakeFacade.class);
    }
  }
}
