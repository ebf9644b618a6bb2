package io.trefoil.helm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.trefoil.WaitLimit;
import io.trefoil.cli.TestConsole;
import io.trefoil.runtime.access.ClientRights;
import io.trefoil.runtime.access.TokenTable;
import io.trefoil.wire.packet.ClusterKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the rendered job for secrets against a stand-in for the API server, which allows only what
/// the rendered role allows.
@Tag("external")
class ChartSecretsTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PATH = "/api/v1/namespaces/wood/secrets";
  private static final String REPLACE = "trefoil.io/replace";
  private static final String SHOP = "access: {clients: {shop: ['writer:$(a)/', reader]}}";

  @TempDir private Path account;
  private final TestConsole captured = new TestConsole();
  private final Map<String, ObjectNode> secrets = new ConcurrentHashMap<>();
  private final List<String> writes = new CopyOnWriteArrayList<>();
  private volatile List<PolicyRule> rules;
  private volatile boolean isRoleBound = true;
  private volatile Function<String, Integer> lastPod = this::statusFor;
  private long waitSeconds = WaitLimit.MAX_WAIT.toSeconds();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    Files.writeString(account.resolve("namespace"), "wood");
    Files.writeString(account.resolve("token"), "of-the-job");
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(PATH, this::answer);
    server.createContext("/pods", this::answerAsPod);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void theDefaultIsClosedAndASecondRunChangesNothing() {
    apply("");
    assertFalse(ClusterKeys.parseFile(List.of(entry("peers", "keys"))).isNone());
    assertEquals(Optional.of("operator"), rolesOf(entry("access", "token")));
    assertEquals(Optional.of("backup"), rolesOf(entry("backup-token", "token")));
    assertEquals(Optional.empty(), tokens().withoutToken());

    writes.clear();
    apply("");
    assertEquals(List.of(), writes);
  }

  @Test
  void theSecretsOfAnEarlierChartAreLeftAsTheyAre() {
    give("peers", "keys", "old key");
    give("access", "token", "old");
    apply("");
    assertEquals(
        List.of("create birch-trefoil-backup-token", "create birch-trefoil-tokens"), writes);
    assertEquals(Optional.of("operator"), rolesOf("old"));
  }

  @Test
  void accessIsWhatTheRevisionSaysButNoRevokedTokenReturns() {
    apply(SHOP);
    String token = entry("client-shop", "TREFOIL_TOKEN");
    assertEquals(token, entry("client-shop", "QUARKUS_TREFOIL_TOKEN"));
    assertEquals(Optional.of("writer:$(a)/,reader"), rolesOf(token));

    apply("access: {clients: {shop: [reader]}}");
    assertEquals(Optional.of("reader"), rolesOf(token));

    String till =
        "access: {withoutToken: [writer], tokens: ['till reader %s']}"
            .formatted(TokenTable.hash("t"));
    apply(till);
    assertEquals(
        List.of(Optional.empty(), Optional.of("reader")), List.of(rolesOf(token), rolesOf("t")));
    assertTrue(tokens().withoutToken().isPresent());

    apply(SHOP);
    assertEquals(Optional.empty(), rolesOf(token));
    assertTrue(rolesOf(entry("client-shop", "QUARKUS_TREFOIL_TOKEN")).isPresent());
    assertEquals(Optional.empty(), rolesOf("t"));
    assertEquals(Optional.empty(), tokens().withoutToken());

    apply(till);
    assertEquals(Optional.empty(), rolesOf("t"));
    assertTrue(tokens().withoutToken().isPresent());
    assertTrue(captured.out().contains("was revoked, and stays so"), captured.out());
  }

  @Test
  void aDeletedSecretGetsANewToken() {
    apply(SHOP);
    String old = entry("client-shop", "TREFOIL_TOKEN");
    secrets.remove("birch-trefoil-client-shop");
    apply(SHOP);
    assertNotEquals(old, entry("client-shop", "TREFOIL_TOKEN"));
    assertEquals(Optional.empty(), rolesOf(old));
  }

  @ParameterizedTest
  @CsvSource({"client-shop,TREFOIL_TOKEN", "access,token", "backup-token,token"})
  void aReplacedTokenWorksUntilItsAnnotationIsRemoved(String secret, String key) {
    apply(SHOP);
    String old = entry(secret, key);
    Optional<String> roles = rolesOf(old);
    annotations(secret).put(REPLACE, "now");
    apply(SHOP);
    String next = entry(secret, key);
    assertNotEquals(old, next);

    writes.clear();
    apply(SHOP);
    assertEquals(List.of(), writes);
    assertEquals(List.of(roles, roles), List.of(rolesOf(old), rolesOf(next)));

    annotations(secret).remove(REPLACE);
    apply(SHOP);
    assertEquals(List.of(Optional.empty(), roles), List.of(rolesOf(old), rolesOf(next)));
  }

  @Test
  void aNewTokenGetsIntoItsSecretOnlyWhenNoPodRefusesIt() {
    apply("");
    String old = entry("access", "token");
    annotations("access").put(REPLACE, "now");
    lastPod = _ -> 401;
    waitSeconds = 0;
    assertFails("the pods do not accept the new token");
    assertEquals(old, entry("access", "token"));
    assertTrue(rolesOf(old).isPresent());

    lastPod = _ -> 503;
    waitSeconds = WaitLimit.MAX_WAIT.toSeconds();
    apply("");
    assertNotEquals(old, entry("access", "token"));
    assertTrue(rolesOf(old).isPresent());
  }

  @Test
  void aPodThatHasRefusedANewTokenMustAcceptIt() {
    apply("");
    annotations("access").put(REPLACE, "now");
    var statuses = new ConcurrentLinkedQueue<>(List.of(401, 503, 200));
    lastPod = _ -> statuses.remove();
    apply("");
    assertTrue(statuses.isEmpty());
  }

  @Test
  void onceAPodIsReadyTheNextClusterIsFoundedClosed() {
    Chart chart = Chart.of("");
    String name = "birch-trefoil-founded";
    var node = chart.one(StatefulSet.class, "birch-trefoil").getSpec().getTemplate().getSpec();
    assertEquals(
        name, node.getContainers().getFirst().getEnvFrom().getLast().getSecretRef().getName());
    assertEquals(Map.of(), chart.one(Secret.class, name).getData());
    give("founded", "other", "");
    var statuses = new ConcurrentLinkedQueue<>(List.of(503, 200));
    lastPod = _ -> writes.isEmpty() ? statuses.remove() : 500;

    assertEquals(0, run(chart, name, foundingJob("").orElseThrow()), captured::err);

    assertTrue(statuses.isEmpty());
    assertEquals("true", entry("founded", "TREFOIL_CLUSTER_AWAIT_RESTORE"));
  }

  @Test
  void theFoundingJobIsNeverChangedAndOnlyReleasesWithVolumesHaveIt() {
    assertNotEquals(
        foundingJob("").orElseThrow().getMetadata().getName(),
        foundingJob("image: {repository: other}").orElseThrow().getMetadata().getName());
    assertEquals(Optional.empty(), foundingJob("persistence: {enabled: false}"));
    assertEquals(Optional.empty(), foundingJob("cluster: {closeAfterLoss: false}"));
  }

  private static Optional<Job> foundingJob(String values) {
    return Chart.of(values).all(Job.class).stream()
        .filter(job -> job.getMetadata().getName().contains("-founded-"))
        .findFirst();
  }

  @Test
  void aSavedTokenIsTakenAndGetsThePresentAddress() {
    give("client-shop", "TREFOIL_TOKEN", "saved\n");
    apply(SHOP + "\ntls: {existingSecret: own}\nservice: {port: 443}");
    assertTrue(rolesOf("saved").isPresent());
    assertEquals("saved", entry("client-shop", "QUARKUS_TREFOIL_TOKEN"));
    for (String variable : List.of("TREFOIL_ENDPOINT", "QUARKUS_TREFOIL_ENDPOINTS")) {
      assertEquals(
          "https://birch-trefoil-peers.wood.svc.cluster.local:8080,https://birch-trefoil.wood.svc.cluster.local:443",
          entry("client-shop", variable));
    }
  }

  @Test
  void theJobMayReadAndChangeOnlyItsOwnSecrets() {
    apply(SHOP);
    for (String verb : List.of("get", "list", "watch", "update", "patch", "delete")) {
      assertFalse(isAllowed(verb, "other"), verb);
    }
    assertFalse(isAllowed("update", "birch-trefoil-peers"));
  }

  @Test
  void aJobThatCannotDoItsWorkFailsAndSaysWhy() {
    isRoleBound = false;
    assertFails("answered GET of the Secret birch-trefoil-tokens with 403: forbidden");
    isRoleBound = true;
    give("peers", "other", "key");
    assertFails("the Secret birch-trefoil-peers exists, but has no entry keys");
    server.stop(0);
    assertFails("network policies must let it reach the API server");
    assertEquals(List.of(), writes);
  }

  private void assertFails(String reason) {
    assertNotEquals(0, run(""));
    assertTrue(captured.err().contains(reason), captured.err());
  }

  private void apply(String values) {
    assertEquals(0, run(values), captured::err);
  }

  private int run(String values) {
    Chart chart = Chart.of(values);
    Job job = chart.one(Job.class, "birch-trefoil-secrets");
    assertEquals(
        "pre-install,pre-upgrade,pre-rollback", job.getMetadata().getAnnotations().get(Chart.HOOK));
    return run(chart, "birch-trefoil-secrets", job);
  }

  private int run(Chart chart, String role, Job job) {
    rules = chart.one(Role.class, role).getRules();
    var command = job.getSpec().getTemplate().getSpec().getContainers().getFirst().getCommand();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    String plan =
        command
            .get(2)
            .replace("$$", "$")
            .replaceFirst(
                "\"pods\":\\[.*?]",
                "\"pods\":[\"%s/pods/first\",\"%1$s/pods/last\"]".formatted(url));
    return captured.run(
        command.get(1), plan, "--server=" + url, "--account=" + account, "--wait=" + waitSeconds);
  }

  private void answerAsPod(HttpExchange exchange) throws IOException {
    try (exchange) {
      String header = exchange.getRequestHeaders().getFirst("Authorization");
      String token = header == null ? "" : header.substring("Bearer ".length());
      boolean isLast = exchange.getRequestURI().getPath().startsWith("/pods/last");
      exchange.sendResponseHeaders(isLast ? lastPod.apply(token) : statusFor(token), -1);
    }
  }

  /// A pod that has the present token file. Its readiness is asked without a token.
  private int statusFor(String token) {
    return token.isEmpty() ? 503 : rolesOf(token).isPresent() ? 200 : 401;
  }

  private ObjectNode annotations(String suffix) {
    return secrets.get("birch-trefoil-" + suffix).withObject("/metadata/annotations");
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String verb =
          Map.of("GET", "get", "POST", "create", "PUT", "update").get(exchange.getRequestMethod());
      ObjectNode sent =
          verb.equals("get") ? null : JSON.readValue(exchange.getRequestBody(), ObjectNode.class);
      String name =
          sent == null
              ? exchange.getRequestURI().getPath().substring(PATH.length() + 1)
              : sent.at("/metadata/name").asText();
      boolean mayAct =
          isAllowed(verb, name)
              && "Bearer of-the-job".equals(exchange.getRequestHeaders().getFirst("Authorization"));
      if (mayAct && sent != null) {
        writes.add(verb + " " + name);
        sent.withObjectProperty("metadata").put("resourceVersion", "1");
        secrets.put(name, sent);
      }
      exchange.sendResponseHeaders(!mayAct ? 403 : secrets.containsKey(name) ? 200 : 404, 0);
      exchange
          .getResponseBody()
          .write((mayAct ? "" + secrets.get(name) : "forbidden").getBytes(UTF_8));
    }
  }

  private boolean isAllowed(String verb, String name) {
    return isRoleBound
        && rules.stream()
            .filter(rule -> rule.getVerbs().contains(verb))
            .anyMatch(
                rule ->
                    rule.getResourceNames().isEmpty() || rule.getResourceNames().contains(name));
  }

  private void give(String suffix, String key, String value) {
    ObjectNode secret = JSON.createObjectNode();
    secret.putObject("metadata").put("name", "birch-trefoil-" + suffix).put("resourceVersion", "1");
    secret.putObject("data").put(key, value.getBytes(UTF_8));
    secrets.put("birch-trefoil-" + suffix, secret);
  }

  private String entry(String suffix, String key) {
    String text = secrets.get("birch-trefoil-" + suffix).path("data").get(key).asText();
    return new String(Base64.getDecoder().decode(text), UTF_8);
  }

  private TokenTable tokens() {
    return TokenTable.parse(entry("tokens", "tokens").lines().toList());
  }

  private Optional<String> rolesOf(String token) {
    return tokens().find(token).map(ClientRights::roles);
  }
}
