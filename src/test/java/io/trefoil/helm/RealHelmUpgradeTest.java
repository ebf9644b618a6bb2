package io.trefoil.helm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.trefoil.helm.HelmProgram.Said;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What an upgrade makes of the release it finds. The API server is a stand-in that knows a
/// StatefulSet of five pods, founded by three, and one of another release.
@Tag("external")
class RealHelmUpgradeTest {

  private static final String SETS =
      """
      {"apiVersion":"apps/v1","kind":"StatefulSetList","metadata":{},"items":[
       {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"birch-trefoil",
        "namespace":"wood","labels":{"app.kubernetes.io/name":"trefoil",
         "app.kubernetes.io/instance":"birch"},"annotations":{"trefoil.io/founders":"3:",
         "trefoil.io/cluster":"wood.birch-trefoil"}},"spec":{"replicas":5,
        "volumeClaimTemplates":[{"spec":{"resources":{"requests":{"storage":"10Gi"}}}}]}},
       {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"elm","namespace":"wood",
        "labels":{"app.kubernetes.io/name":"trefoil","app.kubernetes.io/instance":"elm"},
        "annotations":{"trefoil.io/cluster":"elm"}},"spec":{"replicas":1}}]}
      """;

  private static final String[] UPGRADE = {
    "--is-upgrade", "--dry-run=server", "--disable-openapi-validation"
  };

  @TempDir private Path folder;
  private final Map<String, String> answers = new TreeMap<>();
  private HttpServer server;
  private HelmProgram helm;

  @BeforeAll
  static void findHelm() {
    HelmProgram.require();
  }

  @BeforeEach
  void start() throws IOException {
    answers.put("/version", "{\"major\":\"1\",\"minor\":\"34\",\"gitVersion\":\"v1.34.0\"}");
    answers.put("/api", "{\"kind\":\"APIVersions\",\"versions\":[\"v1\"]}");
    answers.put("/api/v1", kinds("v1", "Service", "ServiceAccount", "ConfigMap", "Pod", "Secret"));
    String rbac = "rbac.authorization.k8s.io";
    answers.put("/apis", groups("apps", "policy", "networking.k8s.io", "batch", rbac));
    answers.put("/apis/" + rbac + "/v1", kinds(rbac + "/v1", "Role", "RoleBinding"));
    answers.put("/apis/apps/v1", kinds("apps/v1", "StatefulSet"));
    answers.put("/apis/policy/v1", kinds("policy/v1", "PodDisruptionBudget"));
    answers.put("/apis/networking.k8s.io/v1", kinds("networking.k8s.io/v1", "NetworkPolicy"));
    answers.put("/apis/batch/v1", kinds("batch/v1", "Job", "CronJob"));
    answers.put("/apis/apps/v1/namespaces/wood/statefulsets", SETS);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    String config =
        """
        {"apiVersion":"v1","kind":"Config","current-context":"a","users":[{"name":"a","user":{}}],
         "contexts":[{"name":"a","context":{"cluster":"a","user":"a"}}],
         "clusters":[{"name":"a","cluster":{"server":"http://127.0.0.1:%d"}}]}
        """
            .formatted(server.getAddress().getPort());
    helm = new HelmProgram(folder, Files.writeString(folder.resolve("cluster"), config));
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void anUpgradeThatChangesTheSeedsIsRefused() throws Exception {
    Said said = helm.template("replicas: 5\ncluster: {seeds: 5}", UPGRADE);
    assertEquals(1, said.exit());
    assertTrue(said.text().contains("different seed lists can found two clusters"), said.text());
  }

  @Test
  void aReleaseWithOneSeedMayGetMore() throws Exception {
    answers.put("/apis/apps/v1/namespaces/wood/statefulsets", SETS.replace("\"3:\"", "\"1:\""));
    Said said = helm.template("replicas: 5\ncluster: {seeds: 3}", UPGRADE);
    assertEquals(0, said.exit(), said.text());
  }

  @Test
  void anUpgradeThatChangesTheClustersNameIsRefused() throws Exception {
    Said said = helm.template("cluster: {name: oak}", UPGRADE);
    assertEquals(1, said.exit());
    assertTrue(said.text().contains("set cluster.name=wood.birch-trefoil"), said.text());
  }

  /// Helm would delete the pods, and the new ones would found an empty cluster.
  @ParameterizedTest
  @ValueSource(strings = {"fullnameOverride: oak", "nameOverride: store"})
  void anUpgradeThatChangesTheNameOfThePodsIsRefused(String values) throws Exception {
    Said said = helm.template(values, UPGRADE);
    assertEquals(1, said.exit(), said.text());
    assertTrue(said.text().contains("set fullnameOverride=birch-trefoil"), said.text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas: 3", "persistence: {size: 10240Mi}"})
  void anUpgradeThatKeepsTheseIsTaken(String values) throws Exception {
    Said said = helm.template(values, UPGRADE);
    assertEquals(0, said.exit(), said.text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"size: 30Gi", "size: 10G", "storageClassName: fast"})
  void anUpgradeThatChangesTheVolumesPointsToTheManual(String value) throws Exception {
    Said said = helm.template("persistence: {" + value + "}", UPGRADE);
    assertEquals(1, said.exit(), said.text());
    assertTrue(said.text().contains("\"A larger volume\""), said.text());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewKeyLetsUnencryptedPacketsPassOnlyOnRequest(boolean isAsked) throws Exception {
    Said said = helm.template("peerEncryption: {fromUnencrypted: " + isAsked + "}", UPGRADE);
    assertEquals(0, said.exit(), said.text());
    assertEquals(isAsked, said.text().contains("\"none,"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup                        | backup: {to: ""}
          tls.existingSecret            | tls: {existingSecret: ""}
          peerEncryption.existingSecret | peerEncryption: {existingSecret: ""}
          token/shop                    | access: {clients: {shop: null, new: [reader]}}
          token/till                    | access: {tokens: []}
          """)
  void anUpgradeRemovesOnlyWhatItNames(String removed, String values) throws Exception {
    String file = giveARelease("birch-trefoil-tokens").toString();
    Path less = Files.writeString(folder.resolve("less.yaml"), values);
    assertEquals(0, upgrade("-f", file).exit());

    Said said = upgrade("-f", file, "-f", less.toString(), "--set", "allowRemoval={token/other}");
    assertEquals(1, said.exit(), said.text());
    String consent = "allowRemoval={" + removed + "}";
    assertTrue(said.text().contains(consent), said.text());

    said = upgrade("-f", file, "-f", less.toString(), "--set", consent);
    assertEquals(0, said.exit(), said.text());
  }

  @Test
  void anUpgradeWithForgottenValuesNamesAllThatItWouldRemove() throws Exception {
    giveARelease("own");
    String all =
        "{backup,tls.existingSecret,peerEncryption.existingSecret,access.existingSecret,token/shop,token/till}";
    assertTrue(upgrade().text().contains(all));
  }

  @Test
  void switchingBackupsOffAsksForTheirRemoval() throws Exception {
    String file = giveARelease("birch-trefoil-tokens").toString();
    assertEquals(0, upgrade("-f", file, "--set", "backup.enabled=false").exit());
  }

  private Said upgrade(String... options) throws Exception {
    return helm.template(
        "", Stream.of(UPGRADE, options).flatMap(Arrays::stream).toArray(String[]::new));
  }

  /// Gives the release backups, TLS, a key of its own and tokens. Returns the file with its values.
  private Path giveARelease(String tokensSecret) throws IOException {
    String volumes =
        """
        "replicas":5,"template":{"spec":{"volumes":[{"name":"tmp","emptyDir":{}},
         {"name":"tls","secret":{"secretName":"birch-trefoil-tls"}},
         {"name":"peers","secret":{"secretName":"key"}},
         {"name":"tokens","secret":{"secretName":"%s"}}]}},
        """
            .formatted(tokensSecret);
    answers.put(
        "/apis/apps/v1/namespaces/wood/statefulsets", SETS.replace("\"replicas\":5,", volumes));
    answers.put(
        "/apis/batch/v1/namespaces/wood/cronjobs/birch-trefoil-backup",
        "{\"apiVersion\":\"batch/v1\",\"kind\":\"CronJob\"}");
    String till = "till reader " + "c".repeat(64);
    String tokens =
        "release operator %s\nshop writer %s\n%s\n".formatted("a".repeat(64), "b".repeat(64), till);
    answers.put(
        "/api/v1/namespaces/wood/secrets/birch-trefoil-tokens",
        "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"data\":{\"tokens\":\"%s\"}}"
            .formatted(
                Base64.getEncoder().encodeToString(tokens.getBytes(StandardCharsets.UTF_8))));
    return Files.writeString(
        folder.resolve("all.yaml"),
        """
        backup: {to: "s3://vault"}
        tls: {existingSecret: birch-trefoil-tls}
        peerEncryption: {existingSecret: key}
        access: {clients: {shop: [writer]}, tokens: [%s]}
        """
            .formatted(till));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String found = answers.get(exchange.getRequestURI().getPath());
      String none = "{\"kind\":\"Status\",\"reason\":\"NotFound\",\"code\":404}";
      byte[] body = (found == null ? none : found).getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(found == null ? 404 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static String groups(String... names) {
    String one = "{\"groupVersion\":\"%s/v1\",\"version\":\"v1\"}";
    return Arrays.stream(names)
        .map(
            name ->
                "{\"name\":\"%s\",\"versions\":[%s],\"preferredVersion\":%s}"
                    .formatted(name, one.formatted(name), one.formatted(name)))
        .collect(Collectors.joining(",", "{\"kind\":\"APIGroupList\",\"groups\":[", "]}"));
  }

  private static String kinds(String group, String... kinds) {
    String one = "{\"name\":\"%s\",\"namespaced\":true,\"kind\":\"%s\",\"verbs\":[\"get\"]}";
    return List.of(kinds).stream()
        .map(kind -> one.formatted(plural(kind), kind))
        .collect(
            Collectors.joining(
                ",",
                "{\"kind\":\"APIResourceList\",\"groupVersion\":\"%s\",\"resources\":["
                    .formatted(group),
                "]}"));
  }

  private static String plural(String kind) {
    return (kind.replaceAll("y$", "ie") + "s").toLowerCase(Locale.ROOT);
  }
}
