package io.trefoil.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trefoil.cli.console.CommandFailedException;
import io.trefoil.cli.console.ExitCode;
import io.trefoil.cli.console.Subcommand;
import io.trefoil.runtime.access.TokenTable;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `trefoil chart-secrets`: the job that the Helm chart runs before each installation, upgrade and
/// rollback. It writes only what has changed, and replaces a token only if it was revoked, or if
/// its Secret has the annotation `trefoil.io/replace`. That annotation then gets the hash of the
/// old token, which works until the annotation is removed.
///
/// A token is revoked when its line leaves the token file. Its hash is then kept beside the file,
/// so that no earlier revision brings it back. The job cannot simply empty the Secret of a client
/// that was removed, because its Role names only the present clients.
///
/// The plan is a JSON object with these fields:
/// - `metadata`: the labels and annotations of new Secrets.
/// - `generated`: the Secrets with a random value. Each has a `name`, and `entries` that all get
///   that value; the first one is the original. It may have a `prefix` for a new value, further
///   `data`, and a `client`, which is the name and roles of its line in the token file.
/// - `tokenFile`: the `name` of the Secret with the token file, and the file's further `lines`.
/// - `pods` and `ca`: see [ReleasePods].
/// - `founded`: the Secret in which to note that the release has a cluster, once a pod is ready.
@Command(
    name = "chart-secrets",
    hidden = true,
    header = "Create the missing Secrets of a Helm release, and write its token file.")
public final class ChartSecretsCommand extends Subcommand {

  private static final String TOKENS = "tokens";
  private static final String REVOKED = "revoked";
  private static final String REPLACE = "trefoil.io/replace";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  @Parameters(paramLabel = "PLAN", description = "The Secrets, as the chart describes them.")
  private String planText;

  @Option(
      names = "--server",
      paramLabel = "URL",
      description = "The Kubernetes API. Default: that of this pod.")
  private URI server;

  @Option(
      names = "--account",
      paramLabel = "DIR",
      defaultValue = "/var/run/secrets/kubernetes.io/serviceaccount",
      description = "The files of the service account. Default: those of this pod.")
  private Path account;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      defaultValue = "180",
      description = "How long the pods may take to accept a new token. Default: ${DEFAULT-VALUE}.")
  private int waitSeconds;

  private KubernetesSecrets secrets;
  private JsonNode plan;
  private final Set<String> revoked = new TreeSet<>();
  private final List<String> lines = new ArrayList<>();

  /// The writes of Secrets that must wait until the pods accept their tokens, by those tokens.
  private final Map<String, Runnable> replacements = new LinkedHashMap<>();

  @Override
  protected void run() throws IOException, InterruptedException {
    plan = new ObjectMapper().readTree(planText);
    secrets = new KubernetesSecrets(server == null ? serverOfThisPod() : server, account);
    Optional<ObjectNode> tokenFile =
        plan.optional("tokenFile").flatMap(file -> secrets.find(file.path("name").asText()));
    entry(tokenFile, REVOKED).lines().forEach(revoked::add);
    plan.path("generated").forEach(this::generate);
    if (plan.has("tokenFile")) {
      plan.at("/tokenFile/lines").forEach(line -> lines.add(line.asText()));
      writeTokenFile(plan.at("/tokenFile/name").asText(), tokenFile);
    }
    for (var replacement : replacements.entrySet()) {
      awaitAccepted(replacement.getKey());
      replacement.getValue().run();
    }
    if (plan.has("founded")) {
      noteFounding(plan.get("founded").asText());
    }
  }

  /// A pod that does not run is no obstacle, because it starts with the present token file. But one
  /// that has refused the token must accept it: its silence may only mean that it is busy.
  private void awaitAccepted(String token) throws InterruptedException {
    long end = System.nanoTime() + Duration.ofSeconds(waitSeconds).toNanos();
    Set<String> refusing = new TreeSet<>();
    while (true) {
      var answers = new ReleasePods(plan).ask("/v1/whoami", Optional.of(token));
      answers.keySet().stream()
          .filter(pod -> answers.get(pod).equals("401"))
          .forEach(refusing::add);
      refusing.removeIf(pod -> answers.get(pod).equals("200"));
      if (answers.containsValue("200") && refusing.isEmpty()) {
        return;
      }
      if (System.nanoTime() - end >= 0) {
        throw new CommandFailedException(
            ExitCode.NOT_DONE,
            "the pods do not accept the new token, so the old one stays. They answer: " + answers);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /// Nodes ignore the variable while they have a cluster. Before that, it would close the first
  /// one.
  private void noteFounding(String name) throws InterruptedException {
    Map<String, String> answers = Map.of();
    while (!answers.containsValue("200")) {
      Thread.sleep(POLL_INTERVAL);
      var before = answers;
      answers = new ReleasePods(plan).ask("/q/health/ready", Optional.empty());
      if (!answers.equals(before)) {
        console.print("Asked whether they are ready, the pods answer: " + answers);
      }
    }
    ObjectNode variables = JsonNodeFactory.instance.objectNode();
    write(name, secrets.find(name), variables.put("TREFOIL_CLUSTER_AWAIT_RESTORE", "true"));
  }

  /// The address does not depend on name servers, unlike `kubernetes.default.svc`.
  private static URI serverOfThisPod() {
    String host = System.getenv("KUBERNETES_SERVICE_HOST");
    if (host == null) {
      throw new CommandFailedException(ExitCode.USAGE, "this command runs only in a pod");
    }
    String authority = host.contains(":") ? "[" + host + "]" : host;
    return URI.create("https://" + authority + ":" + System.getenv("KUBERNETES_SERVICE_PORT"));
  }

  private void generate(JsonNode wanted) {
    String name = wanted.path("name").asText();
    String original = wanted.at("/entries/0").asText();
    Optional<ObjectNode> found = secrets.find(name);
    String present = entry(found, original);
    boolean isRevoked = revoked.contains(TokenTable.hash(present.strip()));
    if (isRevoked) {
      console.print(
          "The token in the Secret "
              + name
              + " was revoked, so it is replaced. Restart its application.");
    }
    Optional<String> mark =
        found
            .filter(_ -> wanted.has("client"))
            .flatMap(secret -> secret.at("/metadata/annotations").optional(REPLACE))
            .map(JsonNode::asText);
    boolean isReplaced = mark.filter(text -> !text.matches("[0-9a-f]{64}")).isPresent();
    Optional<String> oldHash = isReplaced ? Optional.of(TokenTable.hash(present.strip())) : mark;
    String value =
        found.isEmpty() || isRevoked || isReplaced
            ? wanted.path("prefix").asText() + TokenTable.newSecret()
            : present;
    if (value.isBlank()) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "the Secret %s exists, but has no entry %s. Add the entry, or delete the Secret to get a new one"
              .formatted(name, original));
    }
    ObjectNode data = JsonNodeFactory.instance.objectNode();
    wanted.path("entries").forEach(entry -> data.put(entry.asText(), value.strip()));
    data.put(original, value);
    data.setAll(wanted.withObjectProperty("data"));
    if (wanted.has("client")) {
      Stream.concat(oldHash.stream(), Stream.of(TokenTable.hash(value.strip())))
          .distinct()
          .forEach(hash -> lines.add(wanted.get("client").asText() + " " + hash));
    }
    if (isReplaced) {
      found.orElseThrow().withObject("/metadata/annotations").put(REPLACE, oldHash.orElseThrow());
      replacements.put(value, () -> write(name, found, data));
    } else {
      write(name, found, data);
    }
  }

  private void writeTokenFile(String name, Optional<ObjectNode> found) {
    try {
      TokenTable.parse(lines);
    } catch (IllegalArgumentException error) {
      throw new CommandFailedException(
          ExitCode.REFUSED,
          "the values under access give a wrong token file: " + error.getMessage());
    }
    var file = new StringBuilder();
    for (String line : lines) {
      if (Collections.disjoint(hashesOf(List.of(line)), revoked)) {
        file.append(line).append('\n');
      } else {
        console.print("This token was revoked, and stays so. Make a new one in its place: " + line);
      }
    }
    Set<String> kept = hashesOf(lines);
    hashesOf(entry(found, TOKENS).lines().toList()).stream()
        .filter(hash -> !kept.contains(hash))
        .forEach(revoked::add);
    ObjectNode entries = JsonNodeFactory.instance.objectNode().put(TOKENS, file.toString());
    write(
        name,
        found,
        revoked.isEmpty() ? entries : entries.put(REVOKED, String.join("\n", revoked) + "\n"));
  }

  /// Wrong lines are no reason to fail, because somebody may have edited the file that is replaced.
  private static Set<String> hashesOf(List<String> lines) {
    return lines.stream()
        .map(TokenTable::fieldsOf)
        .filter(fields -> fields.length == 3 && !fields[2].equals(TokenTable.NO_TOKEN))
        .map(fields -> fields[2])
        .collect(Collectors.toSet());
  }

  /// Empty text if there is no such Secret or entry.
  private static String entry(Optional<ObjectNode> secret, String key) {
    return secret.map(found -> decode(found.path("data").path(key).asText())).orElse("");
  }

  /// Sets these entries of a Secret, and keeps all else.
  private void write(String name, Optional<ObjectNode> found, ObjectNode entries) {
    ObjectNode secret = found.map(ObjectNode::deepCopy).orElseGet(() -> newSecret(name));
    entries.forEachEntry(
        (key, text) -> secret.withObjectProperty("data").put(key, encode(text.asText())));
    boolean isKept = found.equals(Optional.of(secret));
    if (!isKept) {
      secrets.save(secret);
    }
    console.print(
        (isKept ? "Kept" : found.isPresent() ? "Updated" : "Created")
            + " the Secret "
            + name
            + ".");
  }

  private ObjectNode newSecret(String name) {
    ObjectNode secret =
        JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Secret");
    secret.putObject("metadata").put("name", name).setAll(plan.withObjectProperty("metadata"));
    return secret;
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String decode(String base64) {
    return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
  }
}
